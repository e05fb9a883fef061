//! Wraps a caption or another styled text into lines.
//!
//! Lines begin at the left edge. In Hebrew and Arabic, they begin at the right edge. Those lines lose their styles,
//! because librsvg, which converts pictures for PDF, would put the differently styled parts into the wrong order.

use std::ops::Range;

use raftarium_runs::svg::scripts::{is_right_to_left, may_break};
use raftarium_runs::svg::times;
use raftarium_runs::svg::typeset::{Font, line_ranges};

use crate::story::painter::content::styled::{Level, StyledText};
use crate::story::painter::drawing::{Drawing, Ink, Lettering, Shape, SizedDrawing, point};
use crate::story::painter::sizes::TypeSize;

/// The width of a character of code, in hundredths of the font's size.
const CODE_ADVANCE: i32 = 61;

/// Returns a text in lines of this width. An empty text has the height 0.
pub(crate) fn place(text: &StyledText, size: TypeSize, ink: Ink, width: i32) -> SizedDrawing {
    let begins_at_right = is_right_to_left(&text.plain());
    let mut drawing = Drawing::default();
    let mut height = 0;
    for line in lines(text, size.font, width) {
        let mut lettering = Lettering {
            at: point(0, size.font.baseline(height + size.line_height / 2)),
            is_centred: false,
            font: size.font,
            ink,
        };
        if begins_at_right {
            lettering.at.x = width;
            drawing.add(Shape::RightToLeftLine(lettering, text.plain_part(line)));
        } else {
            drawing.add(Shape::StyledLine(lettering, text.runs(line)));
        }
        height += size.line_height;
    }
    SizedDrawing {
        drawing,
        width,
        height,
    }
}

/// Returns the height of a text in lines of this width.
pub(crate) fn height(text: &StyledText, size: TypeSize, width: i32) -> i32 {
    times(lines(text, size.font, width).len(), size.line_height)
}

/// Returns the width of the widest line, if the text wraps in this much room.
pub(crate) fn used_width(text: &StyledText, font: Font, room: i32) -> i32 {
    let mut widest = 0;
    for line in lines(text, font, room) {
        let hundredths: i32 = line.map(|at| advance(text, font, at)).sum();
        widest = widest.max((hundredths + 99) / 100);
    }
    widest
}

/// Returns the least width in which no word of a text breaks.
pub(crate) fn widest_word(text: &StyledText, font: Font) -> i32 {
    let mut widest = 0;
    let mut hundredths = 0;
    for (at, &character) in text.characters.iter().enumerate() {
        if at > 0 && may_break(text.characters[at - 1], character) {
            hundredths = 0;
        }
        hundredths += advance(text, font, at);
        widest = widest.max((hundredths + 99) / 100);
    }
    widest
}

fn lines(text: &StyledText, font: Font, width: i32) -> Vec<Range<usize>> {
    line_ranges(&text.characters, &|at| advance(text, font, at), width)
}

/// Returns the width of the character at a position, in hundredths of a pixel.
fn advance(text: &StyledText, font: Font, at: usize) -> i32 {
    let style = text.styles[at];
    let font = if style.is_strong { font.bold() } else { font };
    let mut advance = font.advance(text.characters[at]);
    // A line without styles writes `_` before a subscript, or `^` before a superscript.
    if style.level != Level::Baseline && text.styles[..at].last() != Some(&style) {
        advance += font.advance('^');
    }
    if style.is_code {
        advance.max(CODE_ADVANCE * font.size)
    } else {
        advance
    }
}
