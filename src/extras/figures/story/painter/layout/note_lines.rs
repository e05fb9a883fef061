//! Fits *notes*, the few words about what happens to a replica, into two lines: one above its line in the picture, and one
//! below. A note's *tone* decides its colour and its weight.
//!
//! | notes | first line | second line |
//! |---|---|---|
//! | a short one | `timeout` | |
//! | a long one | its first half | its second half |
//! | several | `commit 3 · steps down` | `deletes entry 4` |

use raftarium_runs::svg::typeset::Font;

use super::measure::note_font;
use crate::story::painter::content::notes::LifelineNote;
use crate::story::painter::drawing::DASH_PERIOD;
use crate::story::painter::sizes::Sizes;

/// The step in which widths are tried. The picture's columns are rounded to the same unit.
const WIDTH_STEP: i32 = DASH_PERIOD;

/// Returns at most two lines, each at most `room` pixels wide.
pub(super) fn fit(sizes: &Sizes, notes: &[LifelineNote], room: i32) -> Vec<LifelineNote> {
    match notes {
        [only] => wrap_note(sizes, only, room),
        _ => join_notes(sizes, notes, room),
    }
}

/// Leaves a short note in one line, and breaks a long one into two.
fn wrap_note(sizes: &Sizes, note: &LifelineNote, room: i32) -> Vec<LifelineNote> {
    let tone = note.tone;
    let font = note_font(sizes, tone);
    if font.width(&note.words) <= sizes.column.note_width.min(room) {
        return vec![note.clone()];
    }
    // The narrowest width that breaks no word gives the most even lines.
    let mut width = sizes.column.note_width / 2;
    while width < room && !fits_two_lines(font, &note.words, width) {
        width += WIDTH_STEP;
    }
    let lines = font.two_lines(&note.words, width.min(room));
    lines
        .into_iter()
        .map(|words| LifelineNote { words, tone })
        .collect()
}

fn fits_two_lines(font: Font, words: &str, width: i32) -> bool {
    let keeps_words_whole = words.split(' ').all(|word| font.width(word) <= width);
    keeps_words_whole && font.wrap(words, width).len() <= 2
}

/// Gives the last note the second line, and joins all others in the first, which keeps the first note's tone.
fn join_notes(sizes: &Sizes, notes: &[LifelineNote], room: i32) -> Vec<LifelineNote> {
    let mut lines = notes.to_vec();
    while lines.len() > 2 {
        let second = lines.remove(1);
        lines[0].words = format!("{} · {}", lines[0].words, second.words);
    }
    for line in &mut lines {
        line.words = note_font(sizes, line.tone).fit(&line.words, room);
    }
    lines
}
