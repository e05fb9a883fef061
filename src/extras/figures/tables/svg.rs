//! Draws a table as a self-contained SVG file.

use raftarium_runs::svg::log::{
    CELL_HEIGHT, CELL_PADDING, CellSizes, CellStyle, LogPainter, SWATCH, TERM_FONT, swatch,
};
use raftarium_runs::svg::typeset::Font;
use raftarium_runs::svg::{Colours, Svg, Translate, times};

use super::answers::{Answers, Fate};
use super::labels::{fate_label, highest_term};
use super::table::{Entry, Row, Table};
use super::words;

pub(super) const MARGIN: i32 = 20;
/// The top of the first row, below the indexes.
pub(super) const TOP: i32 = 36;
pub(super) const ROW: i32 = 40;
const LINE: i32 = 20;
pub(super) const GAP: i32 = 14;
/// The distance from the top of a row to the baseline of its texts.
pub(super) const BASELINE: i32 = 20;
const NAME: Font = Font::of(13).bold();
pub(super) const PROSE: Font = Font::of(12);
/// The least width of a picture with sentences.
const ANSWERS_WIDTH: i32 = 560;
pub(super) const FATES: [Fate; 4] = [
    Fate::Safe,
    Fate::MayBeLost,
    Fate::NeverCommitted,
    Fate::Undecided,
];

/// Draws the table, with its answers if they are given. `language` is the code of the language that `translate` writes.
pub fn svg(
    table: &Table,
    answers: Option<&Answers>,
    colours: &Colours,
    language: &str,
    translate: Translate,
) -> String {
    sized_svg(table, answers, Findings::All, colours, language, translate).svg
}

/// The sentences below a table with answers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Findings {
    All,
    /// Only whether the logs can occur, and who can win. A slide needs the room for the rows, which show the fates too.
    Brief,
}

/// An SVG file with its size in CSS pixels.
pub(crate) struct SizedSvg {
    pub(crate) svg: String,
    pub(crate) width: i32,
    pub(crate) height: i32,
}

/// Draws the table as [`svg`] does, and also returns its size.
pub(crate) fn sized_svg(
    table: &Table,
    answers: Option<&Answers>,
    findings: Findings,
    colours: &Colours,
    language: &str,
    translate: Translate,
) -> SizedSvg {
    let (logs, columns) = log_painter(table, colours);
    let mut svg = Svg::default();
    draw_indexes(&mut svg, &logs, table, columns);
    let (notes_x, mut width) = (logs.left_of(columns) + GAP, 0);
    for (number, row) in table.rows.iter().enumerate() {
        let top = TOP + times(number, ROW);
        let fates = answers.map_or(&[][..], |answers| &answers.fates[number]);
        draw_row(&mut svg, &logs, row, top, fates);
        let note = translate(&words::row_note(table, answers, number));
        svg.text(notes_x, top + BASELINE, PROSE, &note)
            .fill(&colours.muted);
        width = width.max(notes_x + PROSE.width(&note) + MARGIN);
    }
    // The answers follow below the rows, and wrap at the table's width.
    let mut y = TOP + times(table.rows.len(), ROW);
    let mut sentences: Vec<String> = table.term.map(highest_term).iter().map(translate).collect();
    width = width.max(PROSE.width(&sentences.concat()) + 2 * MARGIN);
    if let Some(answers) = answers {
        let mut paragraphs = words::paragraphs(table, answers).to_vec();
        let mut fates = FATES.to_vec();
        if findings == Findings::Brief {
            paragraphs.truncate(2);
            fates.retain(|fate| answers.fates.iter().any(|row| row.contains(fate)));
        } else {
            width = width.max(ANSWERS_WIDTH);
        }
        for cell in &answers.marked {
            logs.alarm(
                &mut svg,
                cell.index - table.first_index,
                TOP + times(cell.row, ROW),
            );
        }
        // Logs that cannot occur have no fates to explain.
        if answers.safe_through.is_some() {
            let right = legend(&mut svg, &fates, colours, y, translate);
            width = width.max(right);
            y += LINE;
        }
        sentences.extend(paragraphs.iter().map(translate));
    }
    for line in sentences
        .iter()
        .flat_map(|it| PROSE.wrap(it, width - 2 * MARGIN))
    {
        y += LINE;
        svg.text(MARGIN, y, PROSE, &line).fill(&colours.ink);
    }
    let (mut file, mut panel) = (Svg::default(), Svg::default());
    panel
        .rect(0, 0, width, y + MARGIN)
        .set("rx", 12)
        .fill(&colours.panel);
    file.root(width, y + MARGIN)
        .in_language(language)
        .titled(&table.to_string().trim_end().replace('\n', "; "))
        .containing(panel)
        .containing(svg);
    SizedSvg {
        svg: file.into_file(),
        width,
        height: y + MARGIN,
    }
}

/// Returns a painter whose cells fit all entries, and the number of columns.
pub(super) fn log_painter<'a>(table: &Table, colours: &'a Colours) -> (LogPainter<'a>, usize) {
    let entries = || table.rows.iter().flat_map(Row::entries);
    let columns = entries().map(|(column, _)| column + 1).max().unwrap_or(1);
    let index_width = Font::SMALL.width(&(table.first_index + columns - 1).to_string());
    let widths = entries().map(|(_, Entry { term, command })| {
        let command_width = Font::SMALL.width(command.as_deref().unwrap_or_default());
        command_width.max(TERM_FONT.width(&term.to_string()))
    });
    let names = table.rows.iter().map(|row| NAME.width(&row.name) + GAP);
    let painter = LogPainter {
        colours,
        sizes: &CellSizes::READING,
        left: MARGIN + names.fold(CELL_HEIGHT, i32::max) + GAP,
        cell_width: CELL_HEIGHT.max(widths.fold(index_width, i32::max) + CELL_PADDING),
    };
    (painter, columns)
}

pub(super) fn draw_indexes(svg: &mut Svg, logs: &LogPainter, table: &Table, columns: usize) {
    for column in 0..columns {
        logs.label(
            svg,
            column,
            TOP - 8,
            &(table.first_index + column).to_string(),
        );
    }
}

pub(super) fn draw_row(svg: &mut Svg, logs: &LogPainter, row: &Row, top: i32, fates: &[Fate]) {
    let colours = logs.colours;
    let (fill, ink, dashes) = match (row.crashed, row.leader) {
        (true, _) => (&colours.ground, &colours.muted, "3 2"),
        (false, true) => (&colours.accent, &colours.ground, ""),
        (false, false) => (&colours.ground, &colours.ink, ""),
    };
    let width = logs.left - GAP - MARGIN;
    svg.rect(MARGIN, top, width, CELL_HEIGHT)
        .set("rx", CELL_HEIGHT / 2)
        .fill(fill)
        .stroke(&colours.muted, 1)
        .dashed(dashes);
    svg.text(MARGIN + width / 2, top + BASELINE, NAME, &row.name)
        .centred()
        .fill(ink);
    if row.log.is_none() {
        logs.label(svg, 0, top + BASELINE, "?");
    }
    for (column, Entry { term, command }) in row.entries() {
        let entry = (u64::from(*term), command.as_deref().unwrap_or_default());
        let fate = fates.get(column).copied().unwrap_or(Fate::Safe);
        logs.entry(svg, column, top, entry, style_of(fate));
    }
}

/// Draws the keys to these fates in one line, and returns its right edge.
fn legend(svg: &mut Svg, fates: &[Fate], colours: &Colours, top: i32, translate: Translate) -> i32 {
    let mut x = MARGIN;
    for &fate in fates {
        let label = translate(&fate_label(fate));
        swatch(svg, colours, x, top, style_of(fate));
        svg.text(x + LINE, top + SWATCH - 3, Font::SMALL, &label)
            .fill(&colours.muted);
        x += LINE + Font::SMALL.width(&label) + GAP;
    }
    x
}

pub(super) fn style_of(fate: Fate) -> CellStyle {
    match fate {
        Fate::Safe => CellStyle::Solid,
        Fate::MayBeLost => CellStyle::Dashed,
        Fate::NeverCommitted => CellStyle::StruckOut,
        Fate::Undecided => CellStyle::Pale,
    }
}
