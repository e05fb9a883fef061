//! The sources of rules, such as `Raft §7, Figure 13; thesis §5.1`.

use raftarium_sentence::{Join, Template, Text, sentence, template};

include!(concat!(env!("OUT_DIR"), "/sources.rs"));

// These two sources are more than a list of places.
pub(crate) const MAILING_LIST: Source = Source::Sentence(template!(mailing_list));
pub(crate) const STABLE_STORAGE: Source = Source::Sentence(template!(stable_storage));

/// The source of a flaw.
#[derive(Clone, Copy)]
pub(crate) enum Source {
    /// A list of places, in the notation of [`cited`].
    Places(&'static str),
    Sentence(Template),
}

impl Source {
    pub(crate) fn text(self) -> Text {
        match self {
            Self::Places(places) => cited(places),
            Self::Sentence(sentence) => sentence.into(),
        }
    }
}

/// Returns the text for a list of places. Semicolons separate its works, and commas the places in one work. A place
/// is a section, which is the same in every language, or begins with `thesis`, `Figure` or `Raft Figure`.
pub fn cited(source: &str) -> Text {
    let works = source
        .split("; ")
        .map(|work| Text::list(Join::Items, work.split(", ").map(place)));
    Text::list(Join::Clauses, works)
}

fn place(place: &str) -> Text {
    match place.rsplit_once(' ') {
        Some(("thesis", section)) => sentence!(thesis, section),
        Some(("Figure", number)) => sentence!(figure, number),
        Some(("Raft Figure", number)) => sentence!(raft_figure, number),
        _ => Text::Plain(place.into()),
    }
}
