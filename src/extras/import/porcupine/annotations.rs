//! Reads the annotations of a page: the tester's actions and findings, and the servers' own lines.

use super::faults::Faults;
use super::leaders::{self, Leaders};
use super::{Item, Times};
use crate::advice;
use crate::draft::Draft;
use crate::prose::{self, Said};

/// The tag of the row that shows partitions and crashes.
pub(super) const FAULTS: &str = "$ Failure";
/// The background colour of a failed check. The tester marks a failure in no other way.
const FAILED: &str = "#FFCDD2";

/// Adds the annotations of Porcupine's page to the draft, as lines, faults and the tester's verdict. Returns
/// what they say about the servers' roles and requests.
pub(super) fn read<'a>(draft: &mut Draft, annotations: &'a [Item], times: &Times) -> Vec<Said<'a>> {
    if times.is_estimated {
        draft.note("The page has the times of operations, but only the order of annotations. Their times are estimates.");
    }
    let (mut said, mut stopped) = (Vec::new(), Vec::new());
    let (mut faults, mut leaders) = (Faults::default(), Leaders::default());
    // If the MIT tester wrote annotations, take faults only from those, since it reports all faults itself. A
    // student's annotation “killed” comes late, and has no end.
    let has_mit_tester = annotations.iter().any(Item::is_testers);
    let is_check = |it: &Item| it.is_testers() && it.tag() != FAULTS;
    let mut in_order: Vec<&Item> = annotations.iter().collect();
    in_order.sort_by_key(|it| {
        if is_check(it) {
            it.end.max(it.start)
        } else {
            it.start
        }
    });
    for item in in_order {
        let (tag, text, span) = (item.tag(), &item.text, times.span(item));
        let stops = |node| Said::stops(node, span.from_us);
        if tag.is_empty() {
            let client = draft.client(&item.client());
            draft.line(Some(client), span.from_us, text);
        } else if tag == FAULTS {
            stopped.extend(
                faults
                    .add(draft, &item.description, span)
                    .into_iter()
                    .map(stops),
            );
        } else if is_check(item) {
            draft.line(None, span.until_us, text);
            leaders.take(draft, text, span, &faults);
        } else if !has_mit_tester && let Some(down) = faults.add_marked(draft, item, span) {
            draft.line(None, span.from_us, &format!("{tag}: {text}"));
            stopped.extend(down.into_iter().map(stops));
        } else if let Some(line) = own(draft, item, span.from_us) {
            said.push(line);
        }
    }
    if !said.iter().any(Said::steps_down) {
        stopped.append(&mut leaders.concluded);
    }
    said.extend(leaders.said.into_iter().chain(stopped));
    report(draft, annotations, |at| times.at_us(at));
    said
}

/// Adds a free-text annotation to the draft as a line. If the annotation belongs to a server, also returns
/// what it says about that server's role or requests.
fn own<'a>(draft: &mut Draft, item: &'a Item, at_us: u64) -> Option<Said<'a>> {
    let (tag, text) = (item.tag(), &item.text);
    let owner = prose::server_in(tag);
    let leader = leaders::marked(tag, text).filter(|_| owner.is_none());
    let server = owner
        .or(leader.map(|leader| leader.server))
        .or_else(|| prose::server_in(text));
    let node = server.map(|it| prose::lane(draft, it));
    match owner {
        Some(_) => draft.line(node, at_us, text),
        None => draft.line(node, at_us, &format!("{tag}: {text}")),
    }
    Some(match leader {
        Some(leader) => Said::wins(node?, at_us, leader.term),
        None => Said::by(node?, &format!("S{}", server?), at_us, text),
    })
}

fn report(draft: &mut Draft, annotations: &[Item], time: impl Fn(i64) -> u64) {
    let test = title(annotations).map_or("The test", |title| title.name);
    let testers = || annotations.iter().filter(|it| it.is_testers());
    let title = format!("{test} failed");
    if let Some(check) = failed_check(annotations) {
        let failure = draft.report(
            time(check.end.max(check.start)),
            &title,
            &format!("The tester says: {}", check.text),
        );
        failure.causes.extend(advice::on(&check.text));
    } else if let Some(end) = testers().find(|it| it.description == "test failed") {
        draft.report(
            time(end.start),
            &title,
            "The page does not say why the test failed; the output of `go test` does",
        );
    } else if testers().any(|it| it.description == "interrupted") {
        draft.note("The test was interrupted before its end.");
    } else if testers().any(|it| it.description == "test passed") {
        draft.note("The tester says that the test passed.");
    }
}

pub(super) fn failed_check(annotations: &[Item]) -> Option<&Item> {
    let testers = annotations.iter().filter(|it| it.is_testers());
    let failed = testers.filter(|it| it.background_color.eq_ignore_ascii_case(FAILED));
    failed.min_by_key(|it| it.end)
}

pub(super) fn text(item: &Item) -> String {
    let Item {
        description,
        details,
        ..
    } = item;
    let mut details = details.as_str();
    if item.tag() == "$ Checker" {
        // Remove the prefix of the details where it is misleading: the tester puts the name of the last check
        // that it began there, even if that check ended long ago.
        details = match details.split_once(": ") {
            _ if details.ends_with(description) => "",
            Some((_, error)) if description == "apply error" => error,
            // The tester also writes “OK” after some checks that failed.
            _ => details.trim_end_matches(": OK"),
        };
    }
    if details.contains(description) {
        details.into()
    } else if details.is_empty() {
        description.clone()
    } else {
        format!("{description} ({details})")
    }
}

/// The name of a test, and its number of servers.
#[derive(Clone, Copy)]
pub(super) struct Title<'a> {
    pub(super) name: &'a str,
    pub(super) servers: u64,
}

/// Returns the test's title, from an annotation such as `TestBackup3B (5 servers)`.
pub(super) fn title(annotations: &[Item]) -> Option<Title<'_>> {
    annotations
        .iter()
        .rev()
        .filter(|it| it.is_testers())
        .find_map(|it| {
            let (name, servers) = it
                .description
                .strip_suffix(" servers)")?
                .rsplit_once(" (")?;
            Some(Title {
                name: name.trim_end_matches(['.', ' ']),
                servers: servers.parse().ok()?,
            })
        })
}
