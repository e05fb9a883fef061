//! Finds a replica that began to lead while it was cut off with a minority, and so can't have had enough votes.

use std::ops::Range;

use raftarium_judge::failure::{Cause, CourseClue, Seconds};
use raftarium_judge::inferred;
use raftarium_judge::run::{FaultKind, Role, Run};

use super::Simulator;
use super::values::Explanation;

/// A replica may still count votes from before a partition this long after the partition began.
const LATE_VOTES_US: u64 = 20_000;

/// The evidence of a leader in a minority.
pub(super) struct MinorityLeader {
    pub(super) explanation: Explanation,
    /// True if the replica that answered the get had no right to lead, so its code for reads may be correct.
    pub(super) explains_get: bool,
}

/// An election that a replica won, as far as its messages show.
struct Win {
    node: usize,
    asked_us: u64,
    led_us: u64,
}

impl Simulator {
    /// Looks for a leader in a minority, after the replica `by` has answered a get wrongly.
    pub(super) fn minority_leader(&self, by: usize) -> Option<MinorityLeader> {
        let wins = wins(&self.recorder.run);
        let in_minority = wins.iter().filter(|win| {
            self.cuts_us(win.node)
                .any(|cut_us| cut_us.start < win.asked_us && win.led_us < cut_us.end)
        });
        let (clue, explains_get) = if let Some(win) = in_minority.max_by_key(|win| win.node == by) {
            let (node, at) = (self.ids[win.node].clone(), Seconds(win.led_us));
            (CourseClue::LedInMinority { node, at }, win.node == by)
        } else {
            // The field `leader` is weaker evidence, because some candidates name themselves in it.
            let at_us = self.leads_since_us(by)?;
            let cut_us = self
                .cuts_us(by)
                .find(|cut_us| (cut_us.start + LATE_VOTES_US..cut_us.end).contains(&at_us))?;
            // A winner with votes from before the partition may have been slow to announce itself.
            let has_earlier_votes =
                |win: &Win| win.node == by && (win.asked_us..win.led_us).contains(&cut_us.start);
            if wins.iter().any(has_earlier_votes) {
                return None;
            }
            let (node, at) = (self.ids[by].clone(), Seconds(at_us));
            let clue = CourseClue::NamedItselfInMinority { node, at };
            // After the partition, the replica may have won correctly.
            (clue, cut_us.contains(&self.now_us))
        };
        Some(MinorityLeader {
            explanation: Explanation::of(clue, None, &[Cause::VotesMiscounted]),
            explains_get,
        })
    }

    /// Returns the time since which a replica seems to lead, if it names itself as the leader.
    pub(super) fn leads_since_us(&self, node: usize) -> Option<u64> {
        let named_us = self.claims.leads_since_us(node)?;
        // A replica that already named itself when it asked for votes leads only from its win on.
        let wins = wins(&self.recorder.run);
        let win = wins
            .iter()
            .rfind(|win| win.node == node && named_us <= win.asked_us);
        Some(win.map_or(named_us, |win| win.led_us))
    }

    /// Returns the periods in which a replica was in the minority of a partition.
    fn cuts_us(&self, node: usize) -> impl Iterator<Item = Range<u64>> {
        let faults = self.recorder.run.faults.iter();
        faults
            .filter(move |fault| fault.kind == FaultKind::Cut && fault.nodes.contains(&node))
            .map(|fault| fault.from_us..fault.until_us)
    }
}

fn wins(run: &Run) -> Vec<Win> {
    let states = inferred::states(run);
    let wins = states.iter().enumerate().filter_map(|(place, state)| {
        if state.role != Role::Leader {
            return None;
        }
        let before = states[..place].iter().rfind(|it| it.node == state.node)?;
        (before.role == Role::Candidate && before.term == state.term).then_some(Win {
            node: state.node,
            asked_us: before.at_us,
            led_us: state.at_us,
        })
    });
    wins.collect()
}
