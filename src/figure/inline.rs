//! Draws the parts of a table for a page that has its sentences as HTML.

use raftarium_sentence::Text;

use super::labels::{fate_label, highest_term};
use super::svg::{
    BASELINE, FATES, GAP, MARGIN, PROSE, ROW, TOP, draw_indexes, draw_row, log_painter, style_of,
};
use super::{Answers, Table, words};
use crate::svg::log::{SWATCH, swatch};
use crate::svg::typeset::Font;
use crate::svg::{Colours, Svg, Translate};

/// The distance between the lines of a note below a row.
const NOTE_LINE: i32 = 15;

/// Draws the rows. Their notes go below them if they don't fit beside them into `room`.
pub(crate) fn rows(
    table: &Table,
    answers: Option<&Answers>,
    room: i32,
    colours: &Colours,
    translate: Translate,
) -> String {
    let (logs, columns) = log_painter(table, colours);
    let notes: Vec<_> = (0..table.rows.len())
        .map(|row| translate(&words::row_note(table, answers, row)))
        .collect();
    let notes_x = logs.left_of(columns) + GAP;
    let fit_beside = notes.iter().all(|note| notes_x + PROSE.width(note) <= room);
    let (mut svg, mut top, width) = (Svg::default(), TOP, room.max(notes_x));
    draw_indexes(&mut svg, &logs, table, columns);
    for (number, (row, note)) in table.rows.iter().zip(&notes).enumerate() {
        draw_row(
            &mut svg,
            &logs,
            row,
            top,
            answers.map_or(&[], |it| &it.fates[number]),
        );
        for cell in answers
            .iter()
            .flat_map(|it| &it.marked)
            .filter(|cell| cell.row == number)
        {
            logs.alarm(&mut svg, cell.index - table.first_index, top);
        }
        if fit_beside {
            svg.text(notes_x, top + BASELINE, PROSE, note)
                .fill(&colours.muted);
        } else if !note.is_empty() {
            let left = logs.left.min(room / 3);
            for line in PROSE.wrap(note, room - left) {
                svg.text(left, top + ROW + 4, PROSE, &line)
                    .fill(&colours.muted);
                top += NOTE_LINE;
            }
        }
        top += ROW;
    }
    if let Some(term) = table.term {
        svg.text(MARGIN, top + 10, PROSE, &translate(&highest_term(term)))
            .fill(&colours.ink);
        top += NOTE_LINE;
    }
    element(svg, width, top)
}

/// Returns a swatch and a label for each fate that an entry has.
pub(crate) fn keys(answers: &Answers, colours: &Colours) -> Vec<(String, Text)> {
    let occurs = |fate: &_| {
        answers.safe_through.is_some() && answers.fates.iter().any(|row| row.contains(fate))
    };
    let key = |fate| {
        let mut svg = Svg::default();
        swatch(&mut svg, colours, 1, 1, style_of(fate));
        (element(svg, SWATCH + 2, SWATCH + 2), fate_label(fate))
    };
    FATES.into_iter().filter(occurs).map(key).collect()
}

/// The page's style sheet sizes the element by the variable `--_width`.
fn element(drawing: Svg, width: i32, height: i32) -> String {
    let (mut svg, mut content) = (Svg::default(), Svg::default());
    content.group(drawing).set("font-size", Font::SMALL.size);
    svg.element("svg")
        .set("viewBox", format_args!("0 0 {width} {height}"))
        .set("style", format_args!("--_width:{width}"))
        .containing(content);
    svg.into_markup()
}
