//! Withholds advice about a mechanism that the run does not show.

use crate::Run;
use crate::checks::diagnosis;
use crate::data::failure::{Breach, Clue, Failure, Kind, LabAct, Premise, Symptom};
use crate::mit::Watch;
use crate::mit::replies::Meaning;
use crate::mit::rpc::Request;

/// A peer that miscounts a vote shows that it leads within this time.
const ELECTED_US_MAX: u64 = 1_000_000;

impl Watch {
    pub(in crate::mit) fn keep_supported(&self, run: &mut Run) {
        diagnosis::drop_unsupported(run, |failure, premise| self.shows(failure, premise));
        // `go-test` says this in its own words.
        if self.given.is_none() {
            diagnosis::admit_unknown_cause(run);
        }
    }

    /// Decides a premise by the RPCs and events, or returns `None` to leave it to the run's states and faults.
    fn shows(&self, failure: &Failure, premise: Premise) -> Option<bool> {
        let (node, breach, did) = match failure.symptom.as_deref() {
            Some(Symptom::Lab {
                node, breach, did, ..
            }) => (Some(node), Some(breach), Some(did)),
            _ => (None, None, None),
        };
        let is_blamed = |peer: usize| node.is_none_or(|node| self.names[peer] == *node);
        let is_within =
            |us: Option<u64>, span_us| us.is_some_and(|us| us + span_us >= failure.at_us);
        let calls = || self.calls.history.iter();
        let led = self.votes.last_led_term();
        let term = || {
            calls()
                .filter_map(|call| Some(call.vote()?.term))
                .max()
                .max(led)
        };
        let claimed = match did {
            Some(&(LabAct::Led { term, .. } | LabAct::LedMinority { term, .. })) => Some(term),
            _ => None,
        };
        Some(match premise {
            Premise::Election if term().is_some() => true,
            Premise::SecondElection if term() > Some(1) => true,
            Premise::Leader if led.or(claimed).is_some() => true,
            Premise::Request if self.applies.commands_started() > 0 => true,
            Premise::Hang if self.stuck.is_some() => true,
            Premise::Responsive => self.stuck.is_none(),
            Premise::Rejection => calls().any(|call| {
                is_blamed(call.receiver)
                    && call.append().is_some()
                    && call.says(Meaning::No)
                    && is_within(call.handled_us(), self.wait_us)
            }),
            Premise::Follower => {
                node.is_none()
                    || !led
                        .and_then(|term| self.votes.leader_of(term))
                        .is_some_and(is_blamed)
            }
            // A named test stops clocks, so a reply may take effect much later.
            Premise::VoteReply => calls().any(|call| {
                is_blamed(call.caller)
                    && call
                        .vote()
                        .is_some_and(|vote| claimed.is_none_or(|term| vote.term <= term))
                    && is_within(
                        call.returned_us(),
                        self.test.map_or(ELECTED_US_MAX, |_| failure.at_us),
                    )
            }),
            Premise::LongLog => {
                matches!(breach, Some(Breach::KeepsLog))
                    || matches!(failure.clues[..], [Clue::NeverShrank(_), ..])
            }
            Premise::Snapshot => {
                self.applies.may_be_compacted(1)
                    || !self.service.snapshots.is_empty()
                    || calls().any(|call| matches!(call.request, Request::Snapshot(_)))
            }
            Premise::SnapshotReceived => calls().any(|call| {
                is_blamed(call.receiver)
                    && matches!(call.request, Request::Snapshot(_))
                    && call.handled_us().is_some()
            }),
            Premise::Restart => self.boots_us.iter().any(|boots| boots.len() > 1),
            // The tester repeats its values, so in its runs a broken rule alone may be about another entry.
            Premise::Damage => {
                failure.steps.iter().any(|step| step.is_culprit)
                    || breach == Some(&Breach::LosesCommitted)
                    || self.given.is_none() && failure.kind == Kind::Raft
            }
            _ => return None,
        })
    }
}
