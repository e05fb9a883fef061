//! Infers from the tester's checks which servers lead, and when they stop leading.

use std::collections::BTreeMap;

use super::faults::{Faults, groups};
use crate::draft::Draft;
use crate::prose::{self, Said};
use crate::text::{Parsed, between, number, start};
use crate::time::Span;

#[derive(Default)]
pub(super) struct Leaders {
    /// The servers that the tester found to be leaders, each with its term.
    found: BTreeMap<usize, Option<u64>>,
    /// The servers that accept the commands that the tester offers to all servers, with the most recent one
    /// last.
    takers: Vec<usize>,
    pub(super) said: Vec<Said<'static>>,
    /// Inferred events that say that a server has stopped leading, though it may not have noticed yet. They
    /// are used only if no annotation of a server reports a step-down.
    pub(super) concluded: Vec<Said<'static>>,
}

impl Leaders {
    /// Reads one annotation of the tester. Annotations must come in the order of their ends, because a check
    /// has its result at its end.
    pub(super) fn take(&mut self, draft: &mut Draft, text: &str, span: Span, faults: &Faults) {
        let at_us = span.until_us;
        if let Some(node) = taker(text).map(|it| prose::lane(draft, it)) {
            // Any other server that last accepted a command before this server's previous command has since
            // been passed over, so it no longer leads.
            let passed = self
                .takers
                .iter()
                .position(|&it| it == node)
                .map_or(0, |it| it + 1);
            let deposed = self.takers.drain(..passed).filter(|&it| it != node);
            self.said.extend(deposed.map(|it| Said::stops(it, at_us)));
            self.said.push(Said::leads(node, at_us, None));
            self.takers.push(node);
            return draft.note("A server is shown to lead while it takes the tester's commands. The tester does not record the term.");
        }
        if let Some(Named { term, nodes }) = named(draft, text) {
            for node in nodes {
                self.said.push(Said::leads(node, at_us, term));
                self.found.insert(node, term);
            }
            return draft.note("The tester looks for a leader only now and then: one that it found was elected earlier, and others may be missing.");
        }
        let is_agreement = text.starts_with("agreement of ");
        if is_agreement {
            self.concluded.extend(
                self.takers
                    .drain(..)
                    .map(|it| Said::stops(it, span.from_us)),
            );
        }
        let has_none = text.starts_with("no leader") || text.starts_with("no unexpected leader");
        let agreed_term =
            between(text, "term agreement: term = ", ")").and_then(|it| it.parse::<u64>().ok());
        let has_ended =
            text.contains(" is no longer a leader") || text.contains("term of the leader (");
        self.found.retain(|&node, term| {
            // The tester asks only connected servers. So if they agree on a command while this leader is
            // disconnected from them or down, one of them must have replaced it.
            let (ends, list) = if faults.is_apart(draft, node, span) {
                (
                    is_agreement && text.contains(" reached"),
                    &mut self.concluded,
                )
            } else {
                let is_past = term.is_some() && *term < agreed_term;
                (has_none || has_ended || is_past, &mut self.said)
            };
            list.extend(ends.then(|| Said::stops(node, at_us)));
            !ends
        });
    }
}

/// Returns the server in `submitted command 77 to server 2`. The tests of Figure 8 name their leaders in no
/// other way.
fn taker(text: &str) -> Option<u64> {
    let command = text.strip_prefix("submitted command ")?;
    let (_, server) = command.split_once(" to server ")?;
    prose::server_in(server)
}

/// The leaders that a check of the tester found, with their term if the check names it.
struct Named {
    term: Option<u64>,
    nodes: Vec<usize>,
}

/// Returns the term and the leaders in `leader in term 3 = 1`, `multiple leaders in term 3 = [0 1]` or
/// `leader found = 1`.
fn named(draft: &mut Draft, text: &str) -> Option<Named> {
    let after = |marks: &[&str]| {
        let (_, rest) = marks.iter().find_map(|it| text.split_once(it))?;
        Some(rest)
    };
    // Lab 4A's test of a partitioned leader names the leader only as the server that gets the decrements.
    let (term, servers) =
        if let Some(server) = after(&["leader found = ", ": leader = ", " Dec to "]) {
            (None, server)
        } else {
            let Parsed { value: term, rest } =
                number(after(&["leader in term ", "leaders in term "])?)?;
            (Some(term), start(rest.strip_prefix(" = ")?, 100))
        };
    let nodes = match number(servers).map(|it| it.value) {
        Some(server @ ..prose::SERVERS_MAX) => vec![prose::lane(draft, server)],
        _ => groups(draft, start(servers, 100)).concat(),
    };
    Some(Named { term, nodes })
}

/// A leader that an annotation names.
#[derive(Clone, Copy)]
pub(super) struct MarkedLeader {
    pub(super) server: u64,
    pub(super) term: Option<u64>,
}

/// Returns the leader and term that another tester annotated, as in `2 leads term 3`, or `node 2` in a row
/// with the tag “leader”.
pub(super) fn marked(tag: &str, text: &str) -> Option<MarkedLeader> {
    let (who, term) = text.split_once("term ").unwrap_or((text, ""));
    let who = match who.split_once(" leads") {
        Some((who, _)) => who,
        None if tag.eq_ignore_ascii_case("leader") => who.trim_end_matches([' ', ',', '(']),
        None => return None,
    };
    let server = prose::server_in(who)
        .filter(|_| who.ends_with(|it: char| it.is_ascii_digit()) && who.split(' ').count() <= 2)?;
    let term = number(term).map(|it| it.value);
    Some(MarkedLeader { server, term })
}
