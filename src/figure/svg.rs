//! Draws a table as a self-contained SVG file, in the page's light colours.

use super::answers::{Answers, Fate};
use super::labels::{fate_label, highest_term};
use super::parse::Doubt;
use super::table::{Entry, Row, Table};
use super::words;
use crate::export::svg::{Colours, escaped};

/// The page's colours for terms, each with a legible colour for text on it.
pub(crate) const TERMS: [(&str, &str); 7] = [
    ("#0072b2", "#fff"),
    ("#e69f00", "#000"),
    ("#007d5b", "#fff"),
    ("#cc79a7", "#000"),
    ("#56b4e9", "#000"),
    ("#b84f00", "#fff"),
    ("#f0e442", "#000"),
];
pub(crate) const PANEL: &str = "#f3f5f8";
const MARGIN: usize = 20;
/// The top of the first row, below the indexes.
const TOP: usize = 40;
const CELL: usize = 34;
const CELL_GAP: usize = 4;
const ROW: usize = 44;
const LINE: usize = 20;
const SWATCH: usize = 14;
/// Generous widths of a character, since the viewer chooses the font.
const NAME_CHARACTER: usize = 10;
pub(crate) const SMALL_CHARACTER: usize = 7;
/// The least width of a picture with sentences.
const ANSWERS_WIDTH: usize = 560;

/// Draws the table and the doubts about its text, with its answers if they are given.
pub fn svg(table: &Table, doubts: &[Doubt], answers: Option<&Answers>) -> String {
    let entries = || table.rows.iter().flat_map(Row::entries);
    let columns = entries().map(|(column, _)| column + 1).max().unwrap_or(1);
    let last_index = (table.first_index + columns - 1).to_string();
    let labels = entries()
        .filter_map(|(_, entry)| entry.command.as_ref())
        .chain([&last_index]);
    let mut picture = Picture {
        colours: Colours::of(false),
        name_width: CELL
            .max(widest(table.rows.iter().map(|row| &row.name)) * NAME_CHARACTER + SWATCH),
        cell_width: CELL.max(widest(labels) * SMALL_CHARACTER + 2 * CELL_GAP),
        elements: Vec::new(),
    };
    let Colours {
        muted, ink, danger, ..
    } = picture.colours;
    for column in 0..columns {
        let x = picture.left_of(column) + picture.cell_width / 2;
        picture.centred(
            x,
            TOP - LINE / 2,
            muted,
            "",
            &(table.first_index + column).to_string(),
        );
    }
    let notes: Vec<String> = (0..table.rows.len())
        .map(|row| words::row_note(table, answers, row))
        .collect();
    let notes_x = picture.left_of(columns) + SWATCH;
    for (row, note) in notes.iter().enumerate() {
        let y = TOP + row * ROW;
        picture.row(
            &table.rows[row],
            y,
            answers.map_or(&[], |it| &it.fates[row]),
        );
        picture.text(notes_x, baseline(y), muted, "", note);
    }
    // The answers follow below the rows, and wrap at the table's width.
    let mut width = notes_x + widest(notes.iter()) * SMALL_CHARACTER + MARGIN;
    let mut y = TOP + table.rows.len() * ROW;
    let mut sentences: Vec<String> = table.term.map(highest_term).into_iter().collect();
    width = width.max(widest(sentences.iter()) * SMALL_CHARACTER + 2 * MARGIN);
    sentences.extend(doubts.iter().map(|doubt| words::doubt(doubt).english()));
    if answers.is_some() || !doubts.is_empty() {
        width = width.max(ANSWERS_WIDTH);
    }
    if let Some(answers) = answers {
        for cell in &answers.marked {
            let x = picture.left_of(cell.index - table.first_index);
            let paint = format!(r#"fill="none" stroke="{danger}" stroke-width="3""#);
            picture.rectangle(x, TOP + cell.row * ROW, picture.cell_width, CELL, &paint);
        }
        // Logs that cannot occur have no fates to explain.
        if answers.safe_through.is_some() {
            picture.legend(y);
            y += LINE;
        }
        let said = words::sentences(table, answers);
        sentences.extend([
            said.occurs,
            said.winners,
            said.fates.join(" "),
            said.assumptions.join(" "),
        ]);
    }
    for line in sentences
        .iter()
        .flat_map(|it| wrap(it, (width - 2 * MARGIN) / SMALL_CHARACTER))
    {
        y += LINE;
        picture.text(MARGIN, y, ink, "", &line);
    }
    let height = y + MARGIN;
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}" height="{height}" font-family="system-ui, sans-serif" font-size="12" role="img">
<title>{}</title>
<rect width="{width}" height="{height}" rx="16" fill="{PANEL}"/>
{}
</svg>
"#,
        escaped(&table.to_string().trim_end().replace('\n', "; ")),
        picture.elements.join("\n")
    )
}

struct Picture {
    colours: Colours,
    name_width: usize,
    cell_width: usize,
    elements: Vec<String>,
}

impl Picture {
    fn left_of(&self, column: usize) -> usize {
        MARGIN + self.name_width + SWATCH + column * (self.cell_width + CELL_GAP)
    }

    fn row(&mut self, row: &Row, y: usize, fates: &[Fate]) {
        const BOLD: &str = r#" font-size="14" font-weight="700""#;
        let Colours {
            ground,
            ink,
            muted,
            accent,
            ..
        } = self.colours;
        let (fill, name_ink, dashes) = match (row.crashed, row.leader) {
            (true, _) => (ground, muted, "3 2"),
            (false, true) => (accent, ground, "none"),
            (false, false) => (ground, ink, "none"),
        };
        let (width, radius) = (self.name_width, CELL / 2);
        self.elements.push(format!(r#"<rect x="{MARGIN}" y="{y}" width="{width}" height="{CELL}" rx="{radius}" fill="{fill}" stroke="{muted}" stroke-dasharray="{dashes}"/>"#));
        self.centred(MARGIN + width / 2, baseline(y), name_ink, BOLD, &row.name);
        if row.log.is_none() {
            self.centred(
                self.left_of(0) + self.cell_width / 2,
                baseline(y),
                muted,
                BOLD,
                "?",
            );
        }
        for (column, Entry { term, command }) in row.entries() {
            let (colour, on_colour) = TERMS[term.saturating_sub(1) as usize % TERMS.len()];
            let fate = fates.get(column).copied().unwrap_or(Fate::Safe);
            let ink = if fate == Fate::Safe { on_colour } else { ink };
            let x = self.left_of(column);
            self.cell(x, y, self.cell_width, CELL, colour, fate);
            let middle = x + self.cell_width / 2;
            if let Some(command) = command {
                self.centred(middle, y + CELL / 2 - 2, ink, BOLD, &term.to_string());
                self.centred(
                    middle,
                    y + CELL - CELL_GAP,
                    ink,
                    r#" font-size="11""#,
                    command,
                );
            } else {
                self.centred(middle, baseline(y), ink, BOLD, &term.to_string());
            }
        }
    }

    fn legend(&mut self, y: usize) {
        let (mut x, muted) = (MARGIN, self.colours.muted);
        for fate in [
            Fate::Safe,
            Fate::MayBeLost,
            Fate::NeverCommitted,
            Fate::Undecided,
        ] {
            let label = fate_label(fate);
            self.cell(x, y, SWATCH, SWATCH, muted, fate);
            self.text(x + LINE, y + SWATCH - 2, muted, "", &label);
            x += LINE + width_of(&label) * SMALL_CHARACTER + SWATCH;
        }
    }

    fn cell(&mut self, x: usize, y: usize, width: usize, height: usize, colour: &str, fate: Fate) {
        let pale = format!(r#"fill="{colour}" fill-opacity="0.18""#);
        let paint = match fate {
            Fate::Safe => format!(r#"fill="{colour}""#),
            Fate::MayBeLost => format!(
                r#"{pale} stroke="{}" stroke-width="1.5" stroke-dasharray="4 3""#,
                self.colours.muted
            ),
            Fate::NeverCommitted | Fate::Undecided => pale,
        };
        self.rectangle(x, y, width, height, &paint);
        if fate == Fate::NeverCommitted {
            // The stroke ends inside the round corners.
            let inset = height / 10;
            let (x, bottom) = (x + inset, y + height - inset);
            let (width, height) = (width - 2 * inset, height - 2 * inset);
            self.elements.push(format!(r#"<path d="M{x} {bottom}l{width} -{height}" stroke="{colour}" stroke-width="1.5"/>"#));
        }
    }

    fn rectangle(&mut self, x: usize, y: usize, width: usize, height: usize, paint: &str) {
        let radius = height / 5;
        self.elements.push(format!(
            r#"<rect x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}" {paint}/>"#
        ));
    }

    fn centred(&mut self, x: usize, y: usize, ink: &str, attributes: &str, text: &str) {
        self.text(
            x,
            y,
            ink,
            &format!(r#" text-anchor="middle"{attributes}"#),
            text,
        );
    }

    fn text(&mut self, x: usize, y: usize, ink: &str, attributes: &str, text: &str) {
        let text = escaped(text);
        self.elements.push(format!(
            r#"<text x="{x}" y="{y}" fill="{ink}"{attributes}>{text}</text>"#
        ));
    }
}

/// Returns the baseline of a text in the middle of the row whose top is `y`.
fn baseline(y: usize) -> usize {
    y + CELL * 2 / 3
}

/// Estimates a text's width in characters. East Asian characters and emoji count twice.
pub(crate) fn width_of(text: &str) -> usize {
    text.chars().map(|c| 1 + usize::from(c >= '\u{2e80}')).sum()
}

fn widest<'a>(texts: impl Iterator<Item = &'a String>) -> usize {
    texts.map(|text| width_of(text)).max().unwrap_or(0)
}

pub(crate) fn wrap(text: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        let characters: Vec<char> = word.chars().collect();
        for (place, piece) in characters
            .chunk_by(|&one, &next| !may_break(one, next))
            .enumerate()
        {
            let space = if place == 0 { " " } else { "" };
            let needed = space.len() + width_of(&String::from_iter(piece));
            match lines.last_mut() {
                Some(line) if width_of(line) + needed <= width => line.push_str(space),
                _ => lines.push(String::new()),
            }
            // A long name may need several lines.
            for &character in piece {
                match lines.last_mut() {
                    Some(line) if width_of(line) < width => line.push(character),
                    _ => lines.push(character.into()),
                }
            }
        }
    }
    lines
}

/// True if a line may end between two characters, as in Chinese and Japanese. Punctuation stays with its text.
/// This is a small part of UAX #14, because every reader of a story would download a library's tables.
fn may_break(before: char, after: char) -> bool {
    let is_unspaced = |sign| matches!(sign, '\u{2e80}'..='\u{9fff}' | '！'..='～');
    (is_unspaced(before) || is_unspaced(after))
        && !"（【《「『“‘([".contains(before)
        && !"，。、：；！？）】》」』”’…,.:;!?)]".contains(after)
}
