//! Makes the sources of rules translatable. Frozen types hold them as strings, such as `Raft §7, Figure 13; thesis §5.1`.

use raftarium_sentence::{Join, Template, Text, sentence, template};

include!(concat!(env!("OUT_DIR"), "/sources.rs"));

// These two sources are more than a list of places.
pub(crate) const MAILING_LIST: Template = template!(mailing_list);
pub(crate) const STABLE_STORAGE: Template = template!(stable_storage);

/// Returns a source for translation. Semicolons separate its works, and commas the places in one work.
pub fn cited(source: &str) -> Text {
    for known in [MAILING_LIST, STABLE_STORAGE] {
        if source == known.as_str() {
            return known.into();
        }
    }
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
