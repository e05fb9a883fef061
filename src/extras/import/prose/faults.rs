//! Reads the lines with which a tester logs disconnections and crashes.

use std::collections::BTreeSet;

use raftarium_judge::run::{Clock, FaultKind};

use super::thresholds::{MOMENT_US, SERVERS_MAX};
use super::words::{is, is_mark, number};
use super::{Said, known_lane, lane};
use crate::draft::Draft;

/// Something that a tester does to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    Disconnect,
    Connect,
    Crash,
    Restart,
    /// The line may report a reconnection, but its wording is not fully understood.
    Unclear,
}

/// An action of the tester on a server.
#[derive(Clone, Copy)]
pub(super) struct Incident {
    pub(super) action: Action,
    pub(super) server: u64,
    /// The time of the line, or 0 until the log's clock is known.
    pub(super) at_us: u64,
}

impl Incident {
    fn new(action: Action, server: u64) -> Self {
        Self {
            action,
            server,
            at_us: 0,
        }
    }
}

/// Returns the tester's action that a line reports.
pub(super) fn read(words: &[&str]) -> Option<Incident> {
    plain_action(words).or_else(|| {
        let at = words.iter().position(|word| {
            matches!(
                *word,
                "connect" | "connected" | "reconnect" | "reconnected" | "reconnecting" | "rejoin"
            )
        })?;
        let mut near = words[at..].iter().chain(words[..at].iter().rev());
        let server = near.find_map(|word| number(word))?;
        Some(Incident::new(Action::Unclear, server))
    })
}

/// Reads a line that has only an action and a server, such as `S1 disconnected` or `connect(1)`.
fn plain_action(words: &[&str]) -> Option<Incident> {
    let is_noun = |word: &str| {
        is(
            word,
            "s server node peer raft leader follower old the is was test tester",
        )
    };
    let mut rest = words.iter().filter(|word| !is_mark(word) && !is_noun(word));
    let (&first, &second) = (rest.next()?, rest.next()?);
    let (verb, server) = match number(first) {
        Some(server) => (second, server),
        None => (first, number(second)?),
    };
    let action = match verb {
        "disconnect" | "disconnected" | "disconnecting" => Action::Disconnect,
        "connect" | "connected" | "reconnect" | "reconnected" => Action::Connect,
        "crash" | "crashed" | "shutdown" => Action::Crash,
        "restart" | "restarted" => Action::Restart,
        _ => return None,
    };
    (rest.next().is_none() && server < SERVERS_MAX).then_some(Incident::new(action, server))
}

/// Adds the tester's disconnections and crashes to the draft as guessed faults. For each crash or restart,
/// also adds to `said` that the server has probably stopped leading.
pub(super) fn add(draft: &mut Draft, incidents: &[Incident], said: &mut Vec<Said>) {
    // Use disconnections only if the log also has reconnections, and crashes only if it has restarts.
    // Otherwise each fault would last for ever.
    let has = |wanted| incidents.iter().any(|incident| incident.action == wanted);
    let (connects, restarts) = (has(Action::Connect), has(Action::Restart));
    let requests = said.iter().filter(|line| line.has_request());
    let requests_us: BTreeSet<u64> = requests.map(|line| line.at_us).collect();
    let has_times = draft.run.clock == Clock::Real;
    let first = draft.run.faults.len();
    for (place, incident) in incidents.iter().enumerate() {
        let Incident {
            action,
            server,
            at_us,
        } = *incident;
        if action == Action::Unclear {
            let is_explained = incidents.get(place + 1).is_some_and(|next| {
                next.action == Action::Connect
                    && next.server == server
                    && next.at_us <= at_us + MOMENT_US
            });
            if let Some(node) = known_lane(draft, server).filter(|_| !is_explained)
                && let Some(from_us) = draft.open_fault_since(node, FaultKind::Cut)
            {
                // It is unclear when the disconnection ended, so give it zero length, which hides it.
                draft.end(node, from_us, FaultKind::Cut);
            }
            continue;
        }
        let node = lane(draft, server);
        match action {
            Action::Disconnect if connects => draft.begin(node, at_us, FaultKind::Cut),
            Action::Crash if restarts => draft.begin(node, at_us, FaultKind::Kill),
            Action::Connect => {
                draft.end(node, at_us, FaultKind::Cut);
                draft.end(node, at_us, FaultKind::Kill);
            }
            Action::Restart => draft.end(node, at_us, FaultKind::Kill),
            Action::Disconnect | Action::Crash | Action::Unclear => {}
        }
        if matches!(action, Action::Crash | Action::Restart) {
            said.push(Said::seems_gone(node, at_us, None));
        }
    }
    for fault in &mut draft.run.faults[first..] {
        fault.guessed = true;
        // Hide very short faults by giving them zero length, because the tester briefly disconnects each
        // server while starting it. In a log without times, a fault of a few lines may have been long, so
        // keep it if a request occurs during it.
        let next_us = requests_us.range(fault.from_us..).next();
        let is_used = !has_times && next_us.is_some_and(|&us| us < fault.until_us);
        if fault.until_us < fault.from_us + MOMENT_US && !is_used {
            fault.until_us = fault.from_us;
        }
    }
}
