//! Tracks when each member was running and was a voter. A trace has no event for a member that stops, so a
//! stop is inferred from silence.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{FaultKind, Role};

use crate::draft::{Draft, OPEN};
use crate::finish::elections;
use crate::text::short;
use crate::traffic::flight_time_us;

/// The usual election timeout, in heartbeats. A member that is still running, but can't reach the others,
/// campaigns within two such timeouts.
const TIMEOUT_BEATS: u64 = 10;

#[derive(Default)]
pub(super) struct Members<'a> {
    /// The time of each member's latest event.
    last_us: BTreeMap<usize, u64>,
    /// The term of the latest leader, and the voters that it knows.
    term: u64,
    voters: BTreeSet<&'a str>,
}

impl<'a> Members<'a> {
    pub(super) fn acts(&mut self, draft: &mut Draft, node: usize, at_us: u64, starts: bool) {
        if let Some(last_us) = self.last_us.insert(node, at_us)
            && starts
            && draft.state(node).term > 0
        {
            down(draft, node, last_us, at_us);
            draft.note("A member that starts again is shown as down since its last event.");
        }
    }

    /// Updates the set of voters from a leader's configuration. A member that is removed from the voters gets
    /// a fault, which lasts until it is added again. A follower's configuration is not used, because it may
    /// be old or half replayed.
    pub(super) fn configure(&mut self, draft: &mut Draft, at_us: u64, term: u64, conf: &'a str) {
        let voters: BTreeSet<&str> = conf.split('"').skip(1).step_by(2).collect();
        if term < self.term || voters.is_empty() {
            return;
        }
        for id in self.voters.symmetric_difference(&voters) {
            let node = draft.node(id);
            if voters.contains(id) {
                draft.end(node, at_us, FaultKind::Other);
            } else {
                let place = draft.run.faults.len();
                draft.begin(node, at_us, FaultKind::Other);
                if let Some(fault) = draft.run.faults.get_mut(place) {
                    fault.text = Some(format!("{} removed from the voters", short(id)));
                }
            }
        }
        (self.term, self.voters) = (term, voters);
    }

    /// Marks a member as down if it stays silent until the end while others keep sending to it. Also ends the
    /// reign of a leader whose events stop before a later election. The run must already have its messages.
    pub(super) fn end_silent(mut self, draft: &mut Draft) {
        // A member's file may end early. The member counts as alive for as long as others receive its
        // messages.
        for it in &draft.run.messages {
            if let Some(last_us) = self.last_us.get_mut(&it.from) {
                *last_us = it.sent_us.max(*last_us);
            }
        }
        // Measure a member's silence by the heartbeats and vote requests that each sender sent it after its
        // last event, because a trace may have no times.
        let mut missed: BTreeMap<(usize, usize), u64> = BTreeMap::new();
        // Ignore the messages that may still be in flight when the trace ends. There may be many, since each
        // read also sends heartbeats.
        let (messages, end_us) = (&draft.run.messages, self.last_us.values().max());
        let delays = messages
            .iter()
            .filter_map(|it| Some(it.arrived_us? - it.sent_us));
        let due_us = end_us.map_or(0, |us| us.saturating_sub(flight_time_us(delays.collect())));
        for it in messages.iter().filter(|it| it.sent_us <= due_us) {
            if self.last_us.get(&it.to).is_some_and(|&us| us < it.sent_us) {
                *missed.entry((it.to, it.from)).or_default() += match &*it.kind {
                    "MsgHeartbeat" => 1,
                    "MsgVote" | "MsgRequestVote" => TIMEOUT_BEATS,
                    _ => 0,
                };
            }
        }
        missed.retain(|_, beats| *beats > 2 * TIMEOUT_BEATS);
        let stopped: BTreeSet<usize> = missed.keys().map(|&(receiver, _)| receiver).collect();
        let elected: BTreeSet<u64> = elections(&draft.run).map(|it| it.at_us).collect();
        for (node, last_us) in self.last_us {
            if stopped.contains(&node) {
                down(draft, node, last_us, OPEN);
                draft.note(
                    "A member that falls silent for good, while others keep calling it, is shown \
                     as down since its last event. A learner that is cut off looks the same.",
                );
            } else if draft.state(node).role == Role::Leader
                && let Some(&next_us) = elected.range(last_us + 1..).next()
            {
                // A leader traces each heartbeat, even if no member receives it, so its reign ends with its
                // last event. If messages were filtered out of the trace, its silence shows nothing, so its
                // reign ends at the next election.
                if draft.run.messages.is_empty() {
                    draft.steps_down(node, next_us);
                    draft.note(
                        "A leader that is not heard of again is shown to lead until the next \
                         election.",
                    );
                } else {
                    draft.steps_down(node, last_us);
                    draft.note(
                        "A leader whose events end before the next election is shown to lead \
                         until its last event.",
                    );
                }
            }
        }
    }
}

fn down(draft: &mut Draft, node: usize, from_us: u64, until_us: u64) {
    draft.steps_down(node, from_us);
    draft
        .run
        .fault(FaultKind::Kill, vec![node], from_us..until_us, None);
}
