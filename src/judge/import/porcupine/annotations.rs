//! The annotations of a page: what the tester did and found, and what the servers said.

use std::collections::BTreeMap;

use super::{Item, Times};
use crate::judge::import::draft::Draft;
use crate::judge::import::prose::{self, Said};
use crate::judge::import::text::{number, short, start};
use crate::judge::run::FaultKind;

/// The tester marks a check that failed by this colour alone.
const FAILED: &str = "#FFCDD2";

/// Adds lines, faults and the tester's verdict. Returns what is said of the servers.
pub(super) fn read<'a>(draft: &mut Draft, annotations: &'a [Item], times: &Times) -> Vec<Said<'a>> {
    if times.is_estimated {
        draft.note("The page has the times of operations, but only the order of annotations. Their times are estimates.");
    }
    let mut said = Vec::new();
    let mut faults = Faults::default();
    let mut takers = Vec::new();
    for item in annotations {
        let text = &item.text;
        let (from_us, until_us) = times.span(item);
        if item.tag().is_empty() {
            let client = draft.client(&item.client());
            draft.line(Some(client), from_us, text);
        } else if let Some(server) = prose::server_in(item.tag()) {
            let node = prose::lane(draft, server);
            draft.line(Some(node), from_us, text);
            said.push(Said::by(node, &format!("S{server}"), from_us, text));
        } else if item.tag() == "$ Failure"
            || item.description.starts_with("partition") && from_us < until_us
        {
            for node in faults.add(draft, &item.description, (from_us, until_us)) {
                said.push(Said::stops(node, from_us));
            }
        } else if item.tag().starts_with('$') {
            // A check has its result when it ends.
            draft.line(None, until_us, text);
            if let Some(node) = taker(text).map(|it| prose::lane(draft, it)) {
                // The tester offers each command to all servers. Who has taken none since this one's last no longer leads.
                let passed = takers
                    .iter()
                    .position(|&it| it == node)
                    .map_or(0, |it| it + 1);
                let deposed = takers.drain(..passed).filter(|&it| it != node);
                said.extend(deposed.map(|it| Said::stops(it, until_us)));
                said.push(Said::leads(node, until_us, None));
                takers.push(node);
                draft.note("A server is shown to lead while it takes the tester's commands. The tester does not tell in which term.");
            } else if let Some((term, nodes)) = leaders(draft, text) {
                said.extend(nodes.into_iter().map(|it| Said::leads(it, until_us, term)));
                draft.note("The tester looks for a leader only now and then: one that it found was elected earlier, and others may be missing.");
            }
        } else {
            let speaker =
                prose::server_in(text).map(|it| (prose::lane(draft, it), format!("S{it}")));
            draft.line(
                speaker.as_ref().map(|it| it.0),
                from_us,
                &format!("{}: {text}", item.tag()),
            );
            said.extend(speaker.map(|(node, name)| Said::by(node, &name, from_us, text)));
        }
    }
    report(draft, annotations, |at| times.at_us(at));
    said
}

/// Adds only lines and the tester's verdict. `time` is asked in the page's order, with the page's own time, and with
/// the leader and term that the tester found then.
pub(super) fn read_as_text(
    draft: &mut Draft,
    annotations: &[Item],
    mut time: impl FnMut(i64, Option<(usize, u64)>) -> u64,
) {
    let mut events = Vec::new();
    for item in annotations {
        let end = item.end.max(item.start);
        match item.tag() {
            "$ Failure" => events.extend([(item.start, "begins: ", item), (end, "ends: ", item)]),
            tag if tag.starts_with('$') => events.push((end, "", item)),
            _ => events.push((item.start, "", item)),
        }
    }
    events.sort_by_key(|it| it.0);
    for (at, verb, item) in events {
        let leader =
            leaders(draft, &item.text).and_then(|(term, nodes)| Some((*nodes.first()?, term?)));
        let lane = prose::server_in(item.tag()).map(|it| prose::lane(draft, it));
        let tag = item.tag().trim_start_matches("$ ");
        draft.line(
            lane,
            time(at, leader),
            &format!("(page, {tag}) {verb}{}", item.text),
        );
    }
    report(draft, annotations, |at| time(at, None));
}

fn report(draft: &mut Draft, annotations: &[Item], mut time: impl FnMut(i64) -> u64) {
    let test = title(annotations).map_or("The test", |it| it.0);
    let testers = || annotations.iter().filter(|it| it.tag().starts_with('$'));
    let title = format!("{test} failed");
    if let Some(check) = failed_check(annotations) {
        draft.report(
            time(check.end.max(check.start)),
            &title,
            &format!("The tester says: {}", check.text),
        );
    } else if let Some(end) =
        testers().find(|it| it.description == "test failed" && draft.reported.is_none())
    {
        draft.report(
            time(end.start),
            &title,
            "The page does not say why the test failed; the output of `go test` does",
        );
    } else if testers().any(|it| it.description == "interrupted") {
        draft.note("The test was interrupted before its end.");
    }
}

pub(super) fn failed_check(annotations: &[Item]) -> Option<&Item> {
    let testers = annotations.iter().filter(|it| it.tag().starts_with('$'));
    let failed = testers.filter(|it| it.background_color.eq_ignore_ascii_case(FAILED));
    failed.min_by_key(|it| it.end)
}

pub(super) fn text(item: &Item) -> String {
    let Item {
        description,
        details,
        ..
    } = item;
    if details.contains(description) {
        details.clone()
    } else if details.is_empty() {
        description.clone()
    } else {
        format!("{description} ({details})")
    }
}

/// `TestBackup3B (5 servers)`.
pub(super) fn title(annotations: &[Item]) -> Option<(&str, u64)> {
    annotations
        .iter()
        .rev()
        .filter(|it| it.tag().starts_with('$'))
        .find_map(|it| {
            let (name, servers) = it
                .description
                .strip_suffix(" servers)")?
                .rsplit_once(" (")?;
            Some((name, servers.parse().ok()?))
        })
}

/// `submitted command 77 to server 2`. The tests of Figure 8 tell of leaders in no other way.
fn taker(text: &str) -> Option<u64> {
    let (_, server) = text
        .strip_prefix("submitted command ")?
        .split_once(" to server ")?;
    server.parse().ok()
}

/// `leader in term 3 = 1`, `multiple leaders in term 3 = [0 1]`, or without a term `leader found = 1`.
fn leaders(draft: &mut Draft, text: &str) -> Option<(Option<u64>, Vec<usize>)> {
    if let Some((_, server)) = text
        .split_once("leader found = ")
        .or(text.split_once(": leader = "))
    {
        return Some((None, vec![prose::lane(draft, number(server)?.0)]));
    }
    let (_, rest) = text
        .split_once("leader in term ")
        .or_else(|| text.split_once("leaders in term "))?;
    let (term, rest) = number(rest)?;
    let servers = start(rest.strip_prefix(" = ")?, 100);
    let nodes = match number(servers) {
        Some((server, _)) => vec![prose::lane(draft, server)],
        None => groups(draft, servers).concat(),
    };
    Some((Some(term), nodes))
}

/// The tester tells the whole state of the network at each change. A fault that goes on stays one.
#[derive(Default)]
struct Faults {
    /// The places of the faults, by kind and servers.
    latest: BTreeMap<(FaultKind, Vec<usize>), usize>,
}

impl Faults {
    /// Takes `partition = [0] [1 2] / crash = [3]`, and returns who is down.
    fn add(&mut self, draft: &mut Draft, text: &str, span: (u64, u64)) -> Vec<usize> {
        /// The tester leaves a gap between two states.
        const GAP_US: u64 = 1000;
        let text = start(text, 1000);
        let (parted, crashed) = text.split_once("crash").unwrap_or((text, ""));
        let (mut sides, crashed) = (groups(draft, parted), groups(draft, crashed).concat());
        if sides.is_empty() && crashed.is_empty() {
            draft
                .run
                .fault(FaultKind::Other, Vec::new(), span, Some(short(text)));
        }
        // The largest side is “the others”.
        sides.sort_by_key(Vec::len);
        sides.pop();
        let sides = sides.into_iter().map(|it| (FaultKind::Cut, it));
        for key in sides.chain(crashed.iter().map(|&it| (FaultKind::Kill, vec![it]))) {
            match self.latest.get(&key).map(|&it| &mut draft.run.faults[it]) {
                Some(fault) if span.0 <= fault.until_us + GAP_US => fault.until_us = span.1,
                _ => {
                    draft.run.fault(key.0, key.1.clone(), span, None);
                    self.latest.insert(key, draft.run.faults.len() - 1);
                }
            }
        }
        crashed
    }
}

fn groups(draft: &mut Draft, text: &str) -> Vec<Vec<usize>> {
    let lists = text
        .split('[')
        .skip(1)
        .filter_map(|it| Some(it.split_once(']')?.0));
    let group = |list: &str| {
        let servers = list.split([' ', ',']).filter_map(|it| it.parse().ok());
        servers.map(|it| prose::lane(draft, it)).collect::<Vec<_>>()
    };
    lists.map(group).filter(|it| !it.is_empty()).collect()
}
