//! Finds the attributes of `<raft-cluster>` that the element would refuse or ignore. In a browser,
//! `www/src/app/element/mistakes.ts` warns of the same values.

use base64ct::{Base64Unpadded, Encoding as _};
use percent_encoding::percent_decode_str;
use raftarium_input::link::{EXERCISE, RUN, fragment, is_link_of};
use raftarium_input::plain::echo;
use raftarium_raft::NUMBER_MAX;
use raftarium_runs::findings::attribute_warning;
use raftarium_runs::link::TestLink;
use raftarium_runs::test_file;
use raftarium_sim::scenario::{Shipped, demonstrations, shipped};

use super::html_tokens::StartTag;
use super::tag_mistakes::TagSyntax;
use crate::adapters::cluster_figure::{self, TagFinding, TagShowing};
use crate::adapters::solutions::holds_solution;
use crate::story::typos::nearest;
use crate::translation::Language;

const LESSON_COUNT: usize = 10;
const LEVELS: &str = "none, play, steps, all";
const LAYOUTS: &str = "ring, rows, disk, regions";
const THEMES: &str = "light, dark";
const PARTS: &str = "ring, logs, stores, story, narration, form, network, score";

const CUT_OFF: &str = "A quotation mark or an apostrophe has cut off the JSON in `scenario`. \
    Write scenario='…', and each apostrophe inside it as &#39;.";

pub(super) fn findings(tag: &StartTag, syntax: TagSyntax) -> Vec<TagFinding> {
    let scenario = tag.attributes.get("scenario");
    if scenario.is_some_and(|value| !is_placeholder(value, syntax) && is_cut_off(value, tag)) {
        // The other attributes may be words of that JSON.
        return vec![TagFinding::invalid(CUT_OFF.into())];
    }
    let mut findings = Vec::new();
    for (name, value) in &tag.attributes {
        findings.extend(attribute_warning(name, value).map(TagFinding::warning));
        // An empty value selects the default.
        if value.is_empty() || is_placeholder(value, syntax) {
            continue;
        }
        match name.as_str() {
            "scenario" => findings.extend(scenario_findings(value, showing(tag))),
            "link" => findings.extend(link_findings(value, showing(tag))),
            _ => findings.extend(allowed_instead(name, value).map(|allowed| {
                let value = echo(value);
                TagFinding::warning(format!(
                    "{name}=\"{value}\" is not valid. Allowed: {allowed}."
                ))
            })),
        }
    }
    findings
}

/// True if the tag itself holds an exercise with a solution. Any attribute counts, because Vue writes `:scenario`.
pub(super) fn has_solution(tag: &StartTag) -> bool {
    tag.attributes.values().any(|value| {
        let data = text_in_data_address(value);
        holds_solution(data.as_deref().unwrap_or(value.as_str()))
    })
}

/// Returns the text in an address such as `data:application/json;base64,e30=`.
fn text_in_data_address(address: &str) -> Option<String> {
    let (header, data) = address.trim().split_once(',')?;
    let header = header.to_ascii_lowercase();
    if !header.starts_with("data:") {
        return None;
    }
    let mut bytes: Vec<u8> = percent_decode_str(data).collect();
    if header.ends_with("base64") {
        // A browser ignores line breaks, and needs no padding.
        bytes.retain(|byte| !byte.is_ascii_whitespace() && *byte != b'=');
        bytes = Base64Unpadded::decode_vec(&String::from_utf8_lossy(&bytes)).ok()?;
    }
    Some(raftarium_input::decode_lossy(&bytes).into_owned())
}

pub(super) fn showing(tag: &StartTag) -> TagShowing {
    let attribute = |name| tag.attributes.get(name);
    TagShowing {
        seed: attribute("seed").and_then(|seed| seed.trim().parse().ok()),
        names_guide: attribute("parts").map(|parts| parts.to_lowercase().contains("guide")),
    }
}

/// Returns the address in `src`, unless it is on another server, holds its data or is filled in by a generator.
pub(super) fn file_address(tag: &StartTag, syntax: TagSyntax) -> Option<&str> {
    let address = tag.attributes.get("src")?.trim();
    let has_scheme = address.split(['/', '?', '#']).next()?.contains(':');
    let is_elsewhere = has_scheme || address.starts_with("//");
    (!address.is_empty() && !is_elsewhere && !is_placeholder(address, syntax)).then_some(address)
}

/// True for a value that a generator fills in.
fn is_placeholder(value: &str, syntax: TagSyntax) -> bool {
    let marks = ["{{", "{%", "${", "<%", "<?"];
    if marks.iter().any(|mark| value.contains(mark)) {
        return true;
    }
    if is_json(value) {
        // MDX writes an expression in braces.
        syntax == TagSyntax::SelfClosing && !value.contains("\":")
    } else {
        value.contains(['{', '$', '<'])
    }
}

fn is_json(value: &str) -> bool {
    let text = value.trim_start();
    text.starts_with('{') || text.starts_with("/*") || text.starts_with("// ")
}

/// True if the rest of the JSON has turned into further attributes.
fn is_cut_off(scenario: &str, tag: &StartTag) -> bool {
    let mut names = tag.attributes.keys();
    is_json(scenario) && names.any(|name| name.contains(['"', '\'']))
}

/// Describes the allowed values of an attribute, unless it has one of them.
fn allowed_instead(name: &str, value: &str) -> Option<String> {
    let is_among = |word: &str, list: &str| list.split(", ").any(|known| known == word);
    let word = value.trim().to_lowercase();
    let (is_valid, allowed) = match name {
        "level" => (is_among(&word, LEVELS), LEVELS.into()),
        "layout" => (is_among(&word, LAYOUTS), LAYOUTS.into()),
        "poster" | "data-poster" => (is_time(value), "a time in seconds, such as 0.332".into()),
        "theme" => (is_among(value, THEMES), THEMES.into()),
        "parts" => {
            let mut parts = word.split(',').flat_map(str::split_whitespace);
            let is_valid = word == "guide" || parts.all(|part| is_among(part, PARTS));
            (is_valid, format!("{PARTS}; or guide alone"))
        }
        "speed" => (
            matches!(word.parse::<f64>(), Ok(0.01..=100.0)),
            "a number from 0.01 to 100".into(),
        ),
        "seed" => (
            matches!(word.parse(), Ok(0..=NUMBER_MAX)),
            format!("an integer from 0 to {NUMBER_MAX}"),
        ),
        "paused" | "instruments" => (
            !is_among(&word, "false, no, off, 0"),
            "no value; remove the attribute to turn it off".into(),
        ),
        "lang" => {
            let codes: Vec<_> = Language::all().map(|language| language.code).collect();
            (Language::find(value).is_some(), codes.join(", "))
        }
        _ => return None,
    };
    (!is_valid).then_some(allowed)
}

/// True for a decimal number of seconds, with or without the clock's unit.
fn is_time(value: &str) -> bool {
    let text = value.trim();
    let number = text.strip_suffix('s').unwrap_or(text).trim_end();
    let digits = number.replacen('.', "", 1);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}

fn scenario_findings(value: &str, showing: TagShowing) -> Vec<TagFinding> {
    if is_json(value) {
        cluster_figure::check(value, showing).unwrap_or_else(|error| {
            vec![TagFinding::invalid(format!(
                "This scenario can't be run: {error}"
            ))]
        })
    } else if value.contains('#') || is_link(value) {
        link_findings(value, showing)
    } else {
        name_error(value)
            .map(TagFinding::invalid)
            .into_iter()
            .collect()
    }
}

fn name_error(value: &str) -> Option<String> {
    let tests = test_file::shipped().iter().map(|&(name, _)| name);
    let is_test = tests.clone().any(|name| name == value.trim());
    if Shipped::by_name(value).is_some() || is_test || is_lesson(value.trim()) {
        return None;
    }
    let name = echo(value);
    if value.contains('/') || value.to_lowercase().contains(".json") {
        return Some(format!(
            "`scenario` can't load a file. Write src=\"{name}\" instead."
        ));
    }
    let all = shipped().iter().chain(demonstrations());
    let known: Vec<&str> = all.map(|scenario| scenario.name).chain(tests).collect();
    let advice = match nearest(value, &known) {
        Some(meant) => format!("Did you mean `{meant}`?"),
        None => "The site's “Embed” writes the tag for any scenario.".into(),
    };
    Some(format!("There is no scenario `{name}`. {advice}"))
}

fn is_link(value: &str) -> bool {
    is_link_of(RUN, value) || is_link_of(EXERCISE, value)
}

fn link_findings(value: &str, showing: TagShowing) -> Vec<TagFinding> {
    // Only the page knows the parts and pages of the lessons.
    if fragment(value).starts_with("learn.") {
        return Vec::new();
    }
    let checked = if TestLink::is_one(value) {
        check_test_link(value).map(|()| Vec::new())
    } else if is_link(value) {
        cluster_figure::check(value, showing).map_err(|error| error.fault)
    } else {
        Err("it has no `#run.`, `#exercise.`, `#course.` or `#learn.`".into())
    };
    checked.unwrap_or_else(|reason| {
        vec![TagFinding::invalid(format!(
            "The link can't be opened: {reason}."
        ))]
    })
}

fn check_test_link(value: &str) -> Result<(), String> {
    let link = TestLink::open(value).map_err(|error| error.to_string())?;
    link.scenario().map(drop).map_err(|error| error.fault)
}

/// True for a name such as `lesson-3.2`, as `destinationIn` in the page's `course.ts` reads it. The part is not checked.
fn is_lesson(name: &str) -> bool {
    let chapter = name.split('.').next().unwrap_or_default();
    match chapter.strip_prefix("lesson-") {
        Some(number) => matches!(number.parse(), Ok(1..=LESSON_COUNT)),
        None => matches!(chapter, "exam-before" | "exam-after"),
    }
}
