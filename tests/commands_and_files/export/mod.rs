//! Reads each export back, or checks it against the documentation of its format.

mod schema;

use std::collections::{BTreeMap, BTreeSet};

use raftarium_history::{History, Verdict};
use raftarium_runs::export::{
    self, ExportFormat, NotFromTheStart, Stretch, chrome, history, lines, mermaid, shiviz, svg, tla,
};
use raftarium_sim::causality::{HAPPENINGS_MAX, HappeningId};
use raftarium_sim::scenario::{Scenario, Shipped};
use raftarium_sim::{Timeline, Tracing};
use serde_json::{Value, json};

/// Text that is special in some export format, ends a line, or reverses the writing direction.
const HOSTILE: &str = "style=color:#fff; classDef a:b#c; </svg><script>\"'&amp;\\ ]]> \
                       \n\r\u{2028};#%%{init}%% $$ <br/>\u{202e}\u{fffe}\u{7f} \\* ==== R1 \
                       {\"R1\":9} 🦀 >> end";

/// A traced stretch of a run, with the run's title and seed.
struct Traced {
    tracing: Tracing,
    title: String,
    seed: u64,
    from_us: u64,
    to_us: u64,
}

impl Traced {
    fn new(scenario: Scenario, from_us: u64, to_us: u64) -> Self {
        Self::with_room(scenario, from_us, to_us, HAPPENINGS_MAX)
    }

    fn with_room(scenario: Scenario, from_us: u64, to_us: u64, room: usize) -> Self {
        let (title, seed) = (scenario.title.clone(), scenario.seed.unwrap_or(1));
        let mut timeline = Timeline::new(scenario, seed);
        while timeline.due_at().is_some_and(|at_us| at_us <= to_us)
            && timeline.world().violation().is_none()
        {
            timeline.step().expect("nothing broke before");
        }
        let tracing = timeline.trace(timeline.shown(), from_us, to_us);
        let room = u32::try_from(room).expect("it is small");
        let mut tracing = tracing.expect("it is shown").with_room(room);
        while !tracing.advance(&timeline, 100_000).done {}
        Self {
            tracing,
            title,
            seed,
            from_us,
            to_us,
        }
    }

    fn shipped(name: &str, from_us: u64, to_us: u64) -> Self {
        let file = Shipped::by_name(name).expect("it ships");
        Self::new(file.scenario(), from_us, to_us)
    }

    fn stretch(&self) -> Stretch<'_> {
        Stretch {
            graph: self.tracing.graph(),
            title: &self.title,
            seed: self.seed,
            from_us: self.from_us,
            to_us: self.to_us,
            json: export::json,
        }
    }
}

/// A world in which a key, a value and the title are hostile.
fn hostile() -> Traced {
    let request = |operation: Value| json!({"request": {"operation": operation}});
    let put = request(json!({"put": {"key": HOSTILE, "value": HOSTILE}}));
    let get = request(json!({"get": {"key": HOSTILE}}));
    let scenario = json!({
        "title": HOSTILE,
        "seed": 2,
        "replicas": 3,
        "actions": [
            {"at_us": 600_000, "do": put},
            {"at_us": 1_000_000, "do": get},
            {"at_us": 1_300_000, "do": {"crash": {"replica": 1}}},
            {"at_us": 1_500_000, "do": {"restart": {"replica": 1}}},
        ],
    });
    let scenario = Scenario::from_json(&scenario.to_string()).expect("it is a scenario");
    Traced::new(scenario, 0, 2_000_000)
}

/// Calls `check` with many kinds of stretches: from the start and from later, with a crash, lost and
/// duplicated messages, a membership change, a snapshot, a broken rule, and hostile keys.
fn each(check: impl Fn(&Stretch<'_>)) {
    for (name, from_us, to_us) in [
        ("replicated-put", 0, 2_000_000),
        ("leader-crash", 1_000_000, 3_000_000),
        ("lossy-network", 500_000, 2_000_000),
        ("membership-change", 1_800_000, 2_600_000),
        ("snapshot-catch-up", 0, 2_000_000),
        ("reads-without-round", 0, 3_000_000),
    ] {
        check(&Traced::shipped(name, from_us, to_us).stretch());
    }
    check(&hostile().stretch());
}

/// Calls `check` with stretches that begin at the start of a run, as a history requires.
fn each_history(check: impl Fn(&str, &Stretch<'_>)) {
    for (name, to_us) in [
        ("lost-answer", 5_000_000),
        ("session-expiry", 10_000_000),
        ("leader-crash", 5_000_000),
        ("reads-without-round", 3_000_000),
        ("lease-ignores-drift", 8_000_000),
    ] {
        check(name, &Traced::shipped(name, 0, to_us).stretch());
    }
    check("hostile", &hostile().stretch());
}

#[test]
fn json_lines_are_as_the_schema_says_and_lose_nothing() {
    let schema: Value = serde_json::from_str(include_str!("../../../docs/src/trace.schema.json"))
        .expect("the schema is JSON");
    each(|stretch| {
        let text = lines(stretch);
        let mut all = text.lines().map(|line| -> Value {
            serde_json::from_str(line).expect("each line is a JSON value")
        });
        let head = all.next().expect("there is a head");
        schema::check(&schema, &schema, &head);
        schema::check(&schema, &schema["$defs"]["head"], &head);
        assert_eq!(head["title"], stretch.title);
        let mut count = 0;
        for value in all {
            schema::check(&schema, &schema["$defs"]["happening"], &value);
            assert_eq!(value["id"], count);
            count += 1;
        }
        assert_eq!(count, stretch.graph.len());
    });
    let text = lines(&hostile().stretch());
    let asked = text.lines().find_map(|line| {
        let value: Value = serde_json::from_str(line).expect("JSON");
        let operation = value["what"].get("asked")?.get("operation")?.clone();
        Some(operation)
    });
    let put = json!({"put": {"key": HOSTILE, "value": HOSTILE}});
    assert_eq!(asked, Some(put));
}

/// The schema check is not vacuous: it rejects invalid traces.
#[test]
fn the_schema_refuses_what_is_not_as_it_says() {
    let schema: Value = serde_json::from_str(include_str!("../../../docs/src/trace.schema.json"))
        .expect("the schema is JSON");
    let traced = Traced::shipped("replicated-put", 0, 1_000_000);
    let text = lines(&traced.stretch());
    let whole: Value = text
        .lines()
        .nth(1)
        .and_then(|line| serde_json::from_str(line).ok())
        .expect("there is a happening");
    schema::check(&schema, &schema, &whole);
    for (field, wrong) in [
        ("id", json!("0")),
        ("at_us", json!(-1)),
        ("place", json!("elsewhere")),
        ("place", json!({"replica": 1, "client": 1})),
        ("causes", json!([0.5])),
        ("clock", json!({"R1": 0})),
        ("what", json!({"exploded": {}})),
        ("what", json!({"sent": {"message": 1}})),
        ("more", json!(1)),
    ] {
        let mut value = whole.clone();
        value[field] = wrong;
        assert!(schema::fits(&schema, &schema, &value).is_err(), "{value}");
    }
}

/// Checks the export against Chromium's "Trace Event Format": metadata, complete events, and flows. A flow's
/// two ends share an id, name and category, are in order, and each lie within a slice.
#[test]
fn chrome_trace_events_have_threads_slices_and_flows_that_end() {
    each(|stretch| {
        let whole: Value = serde_json::from_str(&chrome(stretch)).expect("it is JSON");
        let events = whole["traceEvents"].as_array().expect("a list");
        let number = |event: &Value, field: &str| {
            let number = event[field].as_u64();
            number.unwrap_or_else(|| panic!("{field} is no number: {event}"))
        };
        let mut named = BTreeSet::new();
        let mut starts = BTreeSet::new();
        let mut flows: BTreeMap<u64, (Vec<&Value>, Vec<&Value>)> = BTreeMap::new();
        for event in events {
            assert_eq!(number(event, "pid"), 1);
            let tid = number(event, "tid");
            match event["ph"].as_str().expect("a phase") {
                "M" if event["name"] == "thread_sort_index" => {
                    number(&event["args"], "sort_index");
                }
                "M" => {
                    assert!(event["args"]["name"].is_string(), "{event}");
                    named.insert(tid);
                }
                "X" => {
                    number(event, "dur");
                    assert!(!event["name"].as_str().expect("a name").is_empty());
                    starts.insert((tid, number(event, "ts")));
                }
                "s" => flows.entry(number(event, "id")).or_default().0.push(event),
                "f" => flows.entry(number(event, "id")).or_default().1.push(event),
                other => panic!("{other}"),
            }
        }
        assert!(starts.iter().all(|(tid, _)| named.contains(tid)));
        assert!(flows.len() > 10, "{}", flows.len());
        for ends in flows.values() {
            let ([start], [end]) = (&ends.0[..], &ends.1[..]) else {
                panic!("one start and one end: {ends:?}");
            };
            assert_eq!(end["bp"], "e");
            assert_eq!((&start["name"], &start["cat"]), (&end["name"], &end["cat"]));
            let (begins, ends) = (number(start, "ts"), number(end, "ts"));
            assert!(begins <= ends, "{start} {end}");
            assert!(starts.contains(&(number(start, "tid"), begins)), "{start}");
            assert!(starts.contains(&(number(end, "tid"), ends)), "{end}");
        }
        let slices = events.iter().filter(|it| it["ph"] == "X").count();
        assert!(slices >= stretch.graph.len());
    });
}

/// Perfetto sorts events by their time, keeps the file's order of those of one moment, and binds the end of
/// an arrow to the slice of its thread that began last and is still open.
#[test]
fn perfetto_binds_each_arrow_to_the_sending_and_the_receiving_of_its_message() {
    each(|stretch| {
        let whole: Value = serde_json::from_str(&chrome(stretch)).expect("it is JSON");
        let mut events: Vec<&Value> = whole["traceEvents"]
            .as_array()
            .expect("a list")
            .iter()
            .filter(|it| it["ph"] != "M")
            .collect();
        let number = |event: &Value, field: &str| event[field].as_u64().expect("a number");
        events.sort_by_key(|event| number(event, "ts"));
        let mut open: BTreeMap<u64, Vec<(u64, &Value)>> = BTreeMap::new();
        let mut begun: BTreeMap<u64, HappeningId> = BTreeMap::new();
        let mut bound = 0;
        for event in events {
            let now = number(event, "ts");
            let slices = open.entry(number(event, "tid")).or_default();
            while slices.last().is_some_and(|&(end, _)| end <= now) {
                slices.pop();
            }
            if event["ph"] == "X" {
                slices.push((now + number(event, "dur"), event));
                continue;
            }
            let (_, slice) = slices.last().expect("a slice is open");
            let id = u32::try_from(number(&slice["args"], "id")).expect("it is an id");
            let happening = stretch.graph.get(HappeningId(id)).expect("it happened");
            let message = number(event, "id");
            if event["ph"] == "s" {
                begun.insert(message, HappeningId(id));
                continue;
            }
            let letter = happening.letter().expect("it is about a message");
            assert_eq!(letter.message.0, message);
            let causes: Vec<HappeningId> = stretch.graph.causes(HappeningId(id)).collect();
            assert!(causes.contains(&begun[&message]), "{event} at {slice}");
            bound += 1;
        }
        assert!(bound > 10, "{bound}");
    });
}

/// Before parsing, Mermaid drops the last `;` of any match of `/style.*:\S*#.*;/` or `/classDef.*:\S*#.*;/`.
/// The `;` that ends an entity must not be dropped.
#[test]
fn mermaid_keeps_the_ends_of_texts() {
    each(|stretch| {
        for line in mermaid(stretch).lines() {
            for word in ["style", "classDef"] {
                let Some((_, after)) = line.split_once(word) else {
                    continue;
                };
                let mut runs = after.split(':').skip(1).map(|it| it.split(' ').next());
                assert!(
                    runs.all(|run| run.is_none_or(|it| !it.contains('#'))),
                    "{line}"
                );
            }
        }
    });
    let text = mermaid(&hostile().stretch());
    assert!(
        text.contains("style=color#58;#35;fff#59; classDef a#58;b#35;c#59; "),
        "{text}"
    );
}

/// Each format reports the cut in its own way, and the part before the cut is complete.
#[test]
fn a_stretch_with_more_than_there_is_room_for_says_from_when_on_it_is_left_out() {
    let scenario = || {
        Shipped::by_name("leader-crash")
            .expect("it ships")
            .scenario()
    };
    let cut = Traced::with_room(scenario(), 0, 5_000_000, 1_000);
    let stretch = cut.stretch();
    let full_at_us = stretch.graph.full_at_us().expect("it is full");
    assert!((1..5_000_000).contains(&full_at_us));
    assert_eq!(stretch.graph.len(), 1_000);
    let from = raftarium_text::seconds(full_at_us);
    let said = format!("the end is left out: the size limit was reached at {from}");
    let mut texts = BTreeSet::new();
    for format in ExportFormat::ALL {
        let text = format.write(&stretch).expect("it is from the start");
        match format {
            ExportFormat::Jsonl => {
                let head = text
                    .lines()
                    .next()
                    .and_then(|it| serde_json::from_str(it).ok());
                let head: Value = head.expect("it is JSON");
                assert_eq!(
                    (&head["full"], &head["to_us"]),
                    (&json!(true), &json!(full_at_us))
                );
            }
            ExportFormat::Mermaid => {
                assert!(text.contains("too many events to draw from"), "{text}");
            }
            _ => assert!(text.contains(&said), "{format:?}"),
        }
        let from_us = format
            .left_out_from(&stretch)
            .expect("something is left out");
        assert!(from_us <= full_at_us, "{format:?}");
        assert!(texts.insert(text));
    }
    let chrome: Value = serde_json::from_str(&chrome(&stretch)).expect("it is JSON");
    let last = chrome["traceEvents"].as_array().and_then(|it| it.last());
    assert_eq!(last.map(|it| &it["name"]), Some(&json!(said)));
    let read = history(&stretch).expect("it is from the start");
    let read = History::from_text(read.as_bytes()).expect("it is a history");
    assert_eq!(read.check(History::STEPS_MAX), Verdict::Linearizable);
    roxmltree::Document::parse(&svg(&stretch, false)).expect("it is XML");
    // With enough room, only Mermaid leaves anything out.
    let whole = Traced::new(scenario(), 0, 5_000_000);
    for format in ExportFormat::ALL {
        let from_us = format.left_out_from(&whole.stretch());
        assert_eq!(
            from_us.is_some(),
            format == ExportFormat::Mermaid,
            "{format:?}"
        );
    }
}

/// Parses the log as ShiViz's regular expression does, where `.` stops at every JavaScript line terminator.
/// Also checks the vector clocks: each host counts its own events one by one, no component decreases, and no
/// clock refers to a missing event.
#[test]
fn shiviz_reads_the_log_and_the_clocks_are_whole() {
    each(|stretch| {
        let log = shiviz(stretch);
        let ends = |it: char| matches!(it, '\n' | '\r' | '\u{2028}' | '\u{2029}');
        let log = log.strip_suffix('\n').expect("the last line ends");
        let all: Vec<&str> = log.split(ends).collect();
        let mut latest: BTreeMap<String, BTreeMap<String, u64>> = BTreeMap::new();
        for pair in all.chunks(2) {
            let [first, event] = pair else {
                panic!("two lines an event");
            };
            let (host, clock) = first.split_once(' ').expect("a host and a clock");
            assert!(!host.is_empty() && !host.contains(char::is_whitespace));
            assert!(clock.starts_with('{') && clock.ends_with('}'), "{first}");
            let clock: BTreeMap<String, u64> = serde_json::from_str(clock).expect("JSON");
            let before = latest.get(host).cloned().unwrap_or_default();
            assert_eq!(clock[host], before.get(host).unwrap_or(&0) + 1);
            assert!(before.iter().all(|(other, known)| clock[other] >= *known));
            assert!(!event.is_empty());
            for (other, known) in clock.iter().filter(|(other, _)| *other != host) {
                let there = latest.get(other).map(|it| it[other]);
                assert!(there >= Some(*known), "{first}");
            }
            latest.insert(host.into(), clock);
        }
        assert!(latest.len() >= 3, "{latest:?}");
    });
}

/// The grammar of Mermaid's sequence diagrams, as far as it is used: participants, arrows with a
/// text, notes. Nothing in a text may end it or mean something else.
#[test]
fn mermaid_has_only_lines_of_its_grammar() {
    each(|stretch| {
        let text = mermaid(stretch);
        assert!(text.len() < 50_000, "{}", text.len());
        let mut all = text.lines();
        assert_eq!(all.next(), Some("sequenceDiagram"));
        let mut names: Vec<String> = Vec::new();
        let mut arrows = 0;
        for line in all {
            let line = line.trim_start();
            if let Some(name) = line.strip_prefix("participant ") {
                names.push(name.into());
                continue;
            }
            let (head, text) = line.split_once(": ").expect("a text");
            assert!(!text.is_empty());
            let mut parts = text.split('#');
            let plain = parts.next().unwrap_or_default().to_owned()
                + &parts.map(after_entity).collect::<String>();
            let means = |it: char| "#;%$<>&{}\\`*[]|~^\"".contains(it) || it.is_control();
            assert!(!plain.contains(means), "{line}");
            let ends: Vec<&str> = if let Some(over) = head.strip_prefix("Note over ") {
                over.split(',').collect()
            } else {
                arrows += 1;
                let mark = if head.contains("->>") { "->>" } else { "--x" };
                head.split(mark).collect()
            };
            assert!(
                ends.iter().all(|it| names.iter().any(|name| name == it)),
                "{line}"
            );
        }
        assert!(arrows > 10, "{arrows}");
    });
}

/// Returns the text after an entity. `part` starts just after the entity's `#`.
fn after_entity(part: &str) -> &str {
    let (number, after) = part.split_once(';').expect("an entity ends");
    assert!(number.bytes().all(|it| it.is_ascii_digit()), "{part}");
    after
}

/// The SVG is well-formed XML, has no active content, and includes user input only as text.
#[test]
fn the_picture_is_well_formed_and_only_a_picture() {
    each(|stretch| {
        for dark in [false, true] {
            let text = svg(stretch, dark);
            let document = roxmltree::Document::parse(&text).expect("it is XML");
            let elements = || document.descendants().filter(roxmltree::Node::is_element);
            let harmless = [
                "svg", "g", "title", "text", "rect", "line", "path", "circle",
            ];
            for element in elements() {
                let name = element.tag_name().name();
                assert!(harmless.contains(&name), "{name}");
                assert!(element.attributes().all(|it| !it.name().starts_with("on")));
            }
            assert!(text.contains(if dark { "#0f141a" } else { "#ffffff" }));
            let lines =
                elements().filter(|it| it.has_tag_name(("http://www.w3.org/2000/svg", "line")));
            assert!(lines.count() > 20);
            let title = document.root_element().first_element_child();
            let title = title.and_then(|it| it.text()).unwrap_or_default();
            let visible = |text: &str| -> String {
                let all = text.chars();
                all.filter(char::is_ascii_alphanumeric).collect()
            };
            let plain = visible(stretch.title);
            assert!(visible(title).starts_with(&plain[..5]), "{title}");
        }
    });
}

/// The module's brackets are balanced, and it contains only names and numbers.
#[test]
fn the_tla_module_is_a_sequence_of_records() {
    each(|stretch| {
        let text = tla(stretch);
        let mut all = text.lines();
        assert_eq!(all.next(), Some("---- MODULE RaftariumTrace ----"));
        assert!(all.next().is_some_and(|line| line.starts_with("\\* ")));
        assert_eq!(all.next(), Some("EXTENDS Integers, Sequences"));
        assert!(text.ends_with("\n====\n"));
        let (_, trace) = text.split_once("\nTrace == <<\n").expect("a sequence");
        let (trace, _) = trace.split_once("\n>>\n").expect("it ends");
        let steps: Vec<&str> = trace.lines().collect();
        assert!(steps.len() > 20);
        for (number, step) in steps.iter().enumerate() {
            let last = number + 1 == steps.len();
            let step = step.trim();
            let record = if last {
                Some(step)
            } else {
                step.strip_suffix(',')
            };
            let record = record.expect("records are separated");
            let fields = record
                .strip_prefix("[action |-> \"")
                .and_then(|it| it.strip_suffix(']'));
            let fields = fields.unwrap_or_else(|| panic!("no record: {step}"));
            for field in format!("action |-> \"{fields}").split(", ") {
                let (name, value) = field.split_once(" |-> ").expect("a field");
                assert!(name.bytes().all(|it| it.is_ascii_alphabetic()), "{field}");
                let text = value.strip_prefix('"').and_then(|it| it.strip_suffix('"'));
                let value = text.unwrap_or(value);
                let plain = |it: u8| it.is_ascii_alphanumeric() || it == b'_';
                assert!(value.bytes().all(plain), "{field}");
            }
        }
    });
    let whole = tla(&Traced::shipped("lost-answer", 0, 2_000_000).stretch());
    let count = |action: &str| whole.matches(&format!("[action |-> \"{action}\"")).count();
    for action in ["Timeout", "RequestVote", "BecomeLeader", "ClientRequest"] {
        assert!(count(action) > 0, "no {action}");
    }
    assert!(count("Receive") > 20 && count("AdvanceCommitIndex") > 3);
    // Only a leader appends what a client asks, and only to followers.
    let leader = whole
        .lines()
        .find(|it| it.contains("\"BecomeLeader\""))
        .and_then(|it| it.split("server |-> ").nth(1))
        .and_then(|it| it.split(',').next())
        .expect("somebody leads");
    let asked = whole.lines().filter(|it| it.contains("\"ClientRequest\""));
    for line in asked {
        assert!(line.contains(&format!("server |-> {leader}")), "{line}");
    }
}

/// The history of a correct run is linearizable. If a read was stale, the checker finds that from the export
/// alone.
#[test]
fn the_checker_of_histories_reads_the_clients_history_and_judges_it() {
    each_history(|name, stretch| {
        let text = history(stretch).expect("it is from the start");
        let read = History::from_text(text.as_bytes()).expect("it is a history");
        assert!(!read.keys().is_empty(), "{name}");
        let verdict = read.check(History::STEPS_MAX);
        let stale = ["reads-without-round", "lease-ignores-drift"].contains(&name);
        assert_eq!(
            matches!(verdict, Verdict::NotLinearizable { .. }),
            stale,
            "{name}"
        );
        assert_eq!(verdict == Verdict::Linearizable, !stale, "{name}");
    });
    let later = Traced::shipped("leader-crash", 1, 2_000_000);
    let refused = history(&later.stretch());
    assert_eq!(refused, Err(NotFromTheStart { from_us: 1 }));
}
