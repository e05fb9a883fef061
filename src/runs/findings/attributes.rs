//! Finds the attributes of `<raft-cluster>` that are not what their author meant. The warnings stay in English, so
//! that people can search for them.

use raftarium_input::plain::echo;
use raftarium_sim::scenario::{Scenario, from_json};
use serde::de::IgnoredAny;

/// The element's attributes.
const OURS: [&str; 13] = [
    "scenario",
    "src",
    "seed",
    "speed",
    "paused",
    "link",
    "level",
    "layout",
    "parts",
    "poster",
    "instruments",
    "theme",
    "lang",
];
/// The attributes of HTML that are only one slip away from one of ours.
const OF_HTML: [&str; 1] = ["part"];
/// A name of this length may have two slips, and a shorter name only one.
const LONG_NAME_LETTERS: usize = 8;
const TYPOGRAPHIC_QUOTES: [char; 8] = ['“', '”', '„', '‘', '’', '‚', '«', '»'];

/// Returns a warning if an attribute is really a field of the scenario, is misspelt, or has typographic quotes.
pub fn attribute_warning(attribute: &str, value: &str) -> Option<String> {
    if OURS.contains(&attribute) {
        return wrong_quotes(attribute, value);
    }
    misplaced_field(attribute, value).or_else(|| misspelling(attribute))
}

fn wrong_quotes(attribute: &str, value: &str) -> Option<String> {
    let rest = value.strip_prefix(TYPOGRAPHIC_QUOTES)?;
    // Without real quotes, a value ends at its first space.
    let meant = echo(rest.strip_suffix(TYPOGRAPHIC_QUOTES).unwrap_or("…"));
    Some(format!(
        "The attribute `{attribute}` has typographic quotes. Write {attribute}=\"{meant}\"."
    ))
}

fn misspelling(attribute: &str) -> Option<String> {
    // Frameworks add signs to a correct name, as in Vue's `:scenario`.
    if OF_HTML.contains(&attribute) || !attribute.bytes().all(|it| it.is_ascii_alphanumeric()) {
        return None;
    }
    let meant = OURS.into_iter().find(|name| {
        let slips_max = if name.len() < LONG_NAME_LETTERS { 1 } else { 2 };
        name.len().abs_diff(attribute.len()) <= slips_max
            && strsim::osa_distance(attribute, name) <= slips_max
    })?;
    Some(format!(
        "The attribute `{attribute}` is ignored. Did you mean `{meant}`?"
    ))
}

fn misplaced_field(attribute: &str, value: &str) -> Option<String> {
    let field = attribute.replace('-', "_");
    // `title` is an attribute of HTML too.
    if !Scenario::FIELDS.contains(&field.as_str()) || attribute == "title" {
        return None;
    }
    let json = if value.is_empty() {
        "true".into()
    } else if from_json::<IgnoredAny>(value).is_ok() {
        echo(value)
    } else {
        format!("\"{}\"", echo(value).replace('"', "\\\""))
    };
    let json = json.replace('\'', "&#39;");
    Some(format!(
        "The attribute `{attribute}` is ignored. It belongs in the scenario's JSON, as in scenario='{{\"{field}\": {json}}}'."
    ))
}
