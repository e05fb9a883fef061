//! Checks that the manual's reference matches the code. In each table row, the example is written by hand and
//! parsed here. The rest of the row comes from the doc comments in the code; [`RENEW`] regenerates it.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;

use raftarium_raft::flaw::Flaw;
use raftarium_sim::property::WATCHED;
use raftarium_sim::scenario::{Scenario, ScenarioError, from_json, shipped, validate_action};
use raftarium_sim::view::MessageKind;
use raftarium_sim::{Goal, World};
use serde_json::Value;

use super::root;
use crate::pins::assert_pinned;

const PAGE: &str = "docs/src/reference.md";
const RENEW: &str = "UPDATE_PINS=1 cargo test --test commands_and_files manual::reference";

/// The source files that define the documented types.
const SOURCES: &[&str] = &[
    "src/raft/kv/command.rs",
    "src/sim/goal/mod.rs",
    "src/sim/scenario/action.rs",
    "src/sim/scenario/mod.rs",
    "src/sim/scenario/settings.rs",
    "src/sim/scenario/narration.rs",
];

/// The file that defines the groups of actions, whose table has no type.
const GROUPS: &str = "src/sim/goal/actions.rs";

/// For each table: its heading, the type whose parts it lists, and the JSON template for its examples. An
/// empty template means the scenario field named by the heading.
const TABLES: &[(&str, &str, &str)] = &[
    ("do", "Action", "…"),
    ("write", "UnfinishedWrite", WRITE),
    ("operation", "Operation", r#"{"request": {"operation": …}}"#),
    ("on", "StoryEvent", r#"{"story": [{"say": "A", "on": …}]}"#),
    ("story", "StoryStep", ""),
    ("condition", "Goal", "…"),
    ("is", "ReplicaIs", r#"{"replica": 1, "is": …}"#),
    ("did", GROUPS, r#"{"did": …}"#),
    ("broken", "Property", r#"{"broken": …}"#),
    ("scenario", "Scenario", "…"),
    ("workload", "Workload", ""),
    ("clients", "ClientSettings", ""),
    ("timing", "Timing", ""),
    ("clocks", "Clock", ""),
    ("network", "LinkQuality", ""),
    ("latency", "Latency", r#"{"network": {"latency": …}}"#),
    ("links", "Link", ""),
    ("client_links", "ClientLink", ""),
    ("disk", "DiskSettings", ""),
    ("protocol", "Protocol", ""),
    ("replication", "ReplicationMode", REPLICATION),
    ("reads", "ReadMode", READS),
    ("batch", "Batch", ""),
    ("snapshots", "SnapshotSettings", ""),
    ("store", "StoreSettings", ""),
    ("flaw", "Flaw", ""),
];
const WRITE: &str = r#"{"crash": {"replica": 1, "write": …}}"#;
const REPLICATION: &str = r#"{"protocol": {"replication": …}}"#;
const READS: &str = r#"{"protocol": {"check_quorum": true, "reads": …}}"#;

/// The head of the page's last table, all of whose rows are generated.
const SCENARIOS_HEAD: &str = "| name | subject |\n|---|---|\n";

/// The doc comment of each field or variant, for each type that has a table.
type Comments = BTreeMap<&'static str, BTreeMap<String, String>>;

#[test]
fn the_reference_says_what_the_code_says() {
    let page = fs::read_to_string(root().join(PAGE)).expect("the page is there");
    let (page, _) = page.split_once(SCENARIOS_HEAD).expect("the table is there");
    let mut comments = comments();
    let defaults = serde_json::to_value(Scenario::default()).expect("it is data");
    let mut faults = Vec::new();
    let mut table = None;
    let mut renewed = String::new();
    for (number, line) in (1..).zip(page.lines()) {
        let example = line
            .strip_prefix("| `")
            .and_then(|it| it.split_once("` | "));
        if let (Some((head, of, whole)), Some((example, _))) = (table, example) {
            if let Err(error) = read(head, of, whole, example) {
                faults.push(format!("{PAGE}:{number}: `{example}`: {error}"));
                continue;
            }
            let left = comments.get_mut(of).expect("the type is there");
            let text = explain(example, left, head, &defaults);
            let _ = writeln!(renewed, "| `{example}` | {text} |");
            continue;
        }
        let _ = writeln!(renewed, "{line}");
        let head = line.split(" | ").next().unwrap_or_default();
        let head = head.trim_matches(['|', ' ', '`', '"', ':']);
        table = TABLES
            .iter()
            .copied()
            .find(|it| it.0 == head)
            .or(table.filter(|_| !line.is_empty()));
    }
    for (head, of, _) in TABLES {
        faults.extend(comments[of].keys().map(|name| {
            format!(
                "{PAGE} has no example of `{name}`: add a line \"| `EXAMPLE` | |\" to a table with the head `{head}`, \
                 then run: {RENEW}"
            )
        }));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert_pinned(PAGE, &(renewed + SCENARIOS_HEAD + &other_scenarios()));
}

#[test]
fn the_reference_lists_every_kind_of_message() {
    let page = fs::read_to_string(root().join(PAGE)).expect("the page is there");
    let (_, rest) = page
        .split_once("| kinds of messages |")
        .expect("it has the table");
    let (table, _) = rest.split_once("\n\n").expect("the table ends");
    let listed: Vec<&str> = table.split('`').skip(1).step_by(2).collect();
    assert_eq!(listed.len(), MessageKind::ALL.len());
    for kind in MessageKind::ALL {
        let name = serde_json::to_value(kind).expect("it is data");
        assert!(listed.iter().any(|listed| name == *listed), "{name}");
    }
}

/// Returns a row for each scenario without a flaw that the gallery lacks, with its label in the menu.
fn other_scenarios() -> String {
    let text_of = |path: &str| fs::read_to_string(root().join(path)).expect("the file is there");
    let gallery = text_of("docs/src/gallery.md");
    let labels: BTreeMap<String, String> =
        serde_json::from_str(&text_of("src/text/en/scenario-labels.json")).expect("it is JSON");
    let mut rows = String::new();
    for file in shipped() {
        if !gallery.contains(&format!("scenario=\"{}\"", file.name)) {
            let label = labels.get(file.name).map_or(file.title, String::as_str);
            let _ = writeln!(rows, "| `{}` | {label} |", file.name);
        }
    }
    rows
}

/// Reads an example as a person would write it.
fn read(head: &str, of: &str, whole: &str, example: &str) -> Result<(), ScenarioError> {
    let text = match whole {
        "" => format!("{{\"{head}\": {example}}}"),
        _ => whole.replace('…', example),
    };
    match of {
        "Action" | "UnfinishedWrite" | "Operation" => validate_action(&from_json(&text)?, 5),
        "Goal" | "ReplicaIs" | "Property" | GROUPS => {
            World::new(Scenario::default(), 1).pursue(vec![Goal::from_json(&text)?], 0)
        }
        _ => Scenario::from_json(&text).map(drop),
    }
}

/// Returns the comments of the parts that this example is the first to use, and removes them from `left`.
fn explain(
    example: &str,
    left: &mut BTreeMap<String, String>,
    head: &str,
    defaults: &Value,
) -> String {
    let value: Value = serde_json::from_str(example)
        .unwrap_or_else(|error| panic!("{PAGE}: `{example}` is no strict JSON: {error}"));
    let mut names: Vec<&str> = match value.get(0).unwrap_or(&value) {
        Value::Object(fields) => fields.keys().map(String::as_str).collect(),
        name => name.as_str().into_iter().collect(),
    };
    names.sort_by_key(|name| example.find(&format!("\"{name}\":")));
    let parts = names.iter().filter_map(|name| {
        let text = left.remove(*name)?;
        let default = match head {
            "scenario" => defaults[name].as_u64().map(Value::from),
            _ => Some(defaults[head][name].clone()).filter(|it| !it.is_null()),
        };
        let default = default.map(|it| format!(" Default: `{it}`."));
        Some((name, text + &default.unwrap_or_default()))
    });
    match &parts.collect::<Vec<_>>()[..] {
        [(_, text)] => text.clone(),
        parts => {
            let lines = parts.iter().map(|(name, text)| format!("`{name}`: {text}"));
            lines.collect::<Vec<_>>().join("<br>")
        }
    }
}

/// Collects the doc comments line by line. It relies on rustfmt indenting a type's part by four spaces, and a
/// variant's field by eight.
fn comments() -> Comments {
    let mut comments = Comments::new();
    for source in SOURCES {
        let source = fs::read_to_string(root().join(source)).expect("the source is there");
        let mut parts = None;
        let mut variant = String::new();
        let mut comment = String::new();
        let mut is_in_attribute = false;
        for line in source.lines() {
            let code = line.trim_start();
            if is_in_attribute || code.starts_with("#[") {
                is_in_attribute = !code.ends_with(']');
                continue;
            }
            let words = code.trim_start_matches("pub ");
            let name = words.split([' ', ':', ',', '(']).next().unwrap_or_default();
            if let Some(text) = code.strip_prefix("///") {
                comment.push_str(text);
            } else if let Some(item) = line.strip_prefix("pub ") {
                let of = item.split([' ', '(', '<', ';']).nth(1);
                let table = TABLES.iter().find(|table| Some(table.1) == of);
                parts = table.map(|table| comments.entry(table.1).or_default());
                comment.clear();
            } else if line == "}" {
                parts = None;
            } else if let Some(parts) = parts.as_mut().filter(|_| !comment.is_empty()) {
                let text = without_links(&std::mem::take(&mut comment));
                if text == format!("Which {name}.") {
                    continue;
                }
                if line.starts_with("        ") {
                    let said: &mut String = parts.get_mut(&variant).expect("it is in a variant");
                    if !said.contains(&format!("`{name}`")) {
                        let _ = write!(said, "<br>`{name}`: {text}");
                    }
                } else {
                    variant = snake_case(name);
                    parts.insert(variant.clone(), text);
                }
            }
        }
    }
    // Properties and flaws carry their own descriptions.
    let owned = |(name, text): (&str, &str)| (name.to_owned(), text.to_owned());
    let properties = WATCHED.iter().map(|it| (it.name, it.statement));
    comments.insert("Property", properties.map(owned).collect());
    let flaws = Flaw::all().map(|it| (it.name().to_owned(), it.title().english()));
    comments.insert("Flaw", flaws.collect());
    comments.insert(GROUPS, groups());
    comments
}

/// The actions of each group.
fn groups() -> BTreeMap<String, String> {
    let mut groups: BTreeMap<String, String> = BTreeMap::new();
    let actions = fs::read_to_string(root().join(GROUPS)).expect("the source is there");
    for line in actions.lines() {
        // `    ("cut", "links"),`
        if let ["    (", name, ", ", group, "),"] = *line.split('"').collect::<Vec<_>>()
            && !group.is_empty()
        {
            let all = groups.entry(group.to_owned()).or_default();
            let comma = if all.is_empty() { "" } else { ", " };
            let _ = write!(all, "{comma}`{name}`");
        }
    }
    groups
}

/// A comment without its links into the code.
fn without_links(comment: &str) -> String {
    let mut text = comment.trim().to_owned();
    while let Some((before, after)) = text.split_once("](") {
        let (_, after) = after.split_once(')').expect("the link ends");
        let (start, shown) = before.rsplit_once('[').expect("the link begins");
        text = format!("{start}{shown}{after}");
    }
    text
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.extend(letter.to_lowercase());
    }
    snake
}
