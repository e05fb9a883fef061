//! Mermaid's sequence diagram. Its arrows have no duration, so a message is drawn at the time when it is
//! received or lost. A long stretch is cut short, because Mermaid limits the size of a diagram.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use raftarium_sim::causality::{Happening, Place, What};
use raftarium_sim::view::RoleKind;

use super::{Stretch, words};

/// The size limits of a diagram. By default Mermaid rejects a text of more than 50,000 characters, and it
/// takes minutes to draw more than a few hundred arrows.
const BYTES_MAX: usize = 45_000;
const ARROWS_MAX: usize = 400;

/// Exports a part of a run as a Mermaid sequence diagram.
pub fn mermaid(stretch: &Stretch<'_>) -> String {
    drawn(stretch).text
}

/// A sequence diagram, which may be cut short.
pub(super) struct Diagram {
    text: String,
    /// The time from which events are missing, or `None` if the diagram is complete.
    pub(super) ends_us: Option<u64>,
}

pub(super) fn drawn(stretch: &Stretch<'_>) -> Diagram {
    let mut text = String::from("sequenceDiagram\n");
    let all = stretch.graph.iter().map(|(_, it)| it.place);
    let all = all.filter(|it| matches!(it, Place::Replica(_) | Place::Client(_)));
    let places: BTreeSet<Place> = all.collect();
    for &place in &places {
        say(&mut text, &format!("participant {}", words::place(place)));
    }
    let (Some(&first), Some(&last)) = (places.first(), places.last()) else {
        return Diagram {
            text,
            ends_us: None,
        };
    };
    let all = format!("{},{}", words::place(first), words::place(last));
    let mut arrows = 0;
    let mut ends_us = stretch.graph.full_at_us();
    for (_, happening) in stretch.graph.iter() {
        let Some(line) = line(happening, &all) else {
            continue;
        };
        arrows += usize::from(happening.letter().is_some());
        if arrows > ARROWS_MAX || text.len() + line.len() > BYTES_MAX {
            ends_us = Some(happening.at_us);
            break;
        }
        say(&mut text, &line);
    }
    if let Some(from) = ends_us.map(raftarium_text::seconds) {
        say(
            &mut text,
            &format!("Note over {all}: too many events to draw from {from} on"),
        );
    }
    Diagram { text, ends_us }
}

fn say(text: &mut String, line: &str) {
    writeln!(text, "    {line}").expect("it is a string");
}

/// Returns the diagram's line for a happening, if it has one: an arrow, a note over its place, or a note over
/// `all` places.
fn line(happening: &Happening, all: &str) -> Option<String> {
    let note = |over: &str| {
        let label = escaped(&words::label(happening));
        Some(format!("Note over {over}: {label}"))
    };
    match &happening.what {
        What::Received {
            letter: message, ..
        }
        | What::Lost {
            letter: message, ..
        } => {
            let lost = matches!(happening.what, What::Lost { .. });
            Some(format!(
                "{}{}{}: {}",
                words::place(message.from.into()),
                if lost { "--x" } else { "->>" },
                words::place(message.to.into()),
                escaped(&words::message(message)),
            ))
        }
        What::Became {
            role: RoleKind::Leader | RoleKind::Candidate,
            ..
        }
        | What::Crashed {}
        | What::Started {}
        | What::Truncated { .. }
        | What::Committed { .. }
        | What::Told { .. } => note(&words::place(happening.place)),
        What::Done(_) | What::Noted(_) if happening.place == Place::Outside => note(all),
        _ => None,
    }
}

/// Escapes every character that could be Mermaid syntax as an entity: `;` and `#` end a text, `%%` starts a
/// comment, `$$` starts a formula, and `<br>` breaks a line. A colon without a following space is escaped
/// too, because Mermaid drops an entity's `;` if `style` or `classDef` and such a colon precede it.
fn escaped(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for (at, it) in text.char_indices() {
        let plain = match it {
            ':' => text[at..].starts_with(": "),
            _ => !it.is_ascii_punctuation() || ".,-_()='/".contains(it),
        };
        if plain {
            safe.push(it);
        } else {
            write!(safe, "#{};", u32::from(it)).expect("it is a string");
        }
    }
    safe
}
