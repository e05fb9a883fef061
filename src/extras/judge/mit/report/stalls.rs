//! Finds the RPC that a leader repeats in vain, while the cluster or a peer makes no progress.

use std::collections::BTreeMap;

use raftarium_sentence::sentence;

use super::culprit::RpcSteps;
use crate::data::failure::Cause;
use crate::mit::Watch;
use crate::mit::calls::Call;
use crate::mit::replies::Meaning;
use crate::mit::rpc::Request;

/// A leader is stuck if it has heard this many rejections of one `PrevLogIndex`, and has tried it again after each.
const ROUNDS_MIN: usize = 10;

impl Watch {
    /// Blames the rejection that the latest leader has heard most often before a deadline, from `follower` or from any.
    pub(super) fn endless_rejection(
        &self,
        at_us: u64,
        follower: Option<usize>,
    ) -> Option<RpcSteps> {
        let since_us = at_us.saturating_sub(self.wait_us);
        let is_recent = |call: &&Call| {
            call.returned_us()
                .is_some_and(|us| (since_us..=at_us).contains(&us))
        };
        let appends = self
            .calls
            .history
            .iter()
            .filter(is_recent)
            .filter_map(|call| Some((call, call.append()?)));
        let term = appends.clone().map(|(_, append)| append.term).max()?;
        let mut rounds: BTreeMap<(usize, i64), Vec<&Call>> = BTreeMap::new();
        for (call, append) in appends {
            if append.term != term || follower.is_some_and(|node| node != call.receiver) {
                continue;
            }
            if !call.says(Meaning::No) {
                rounds
                    .retain(|&(node, previous), _| node != call.receiver || previous > append.end);
            } else if call.reply.as_ref()?.term <= Some(term) {
                let earlier = rounds.entry((call.receiver, append.previous)).or_default();
                if earlier.last().and_then(|last| last.returned_us()) <= Some(call.out.sent_us) {
                    earlier.push(call);
                }
            }
        }
        let stuck = rounds
            .into_iter()
            .filter(|(_, calls)| calls.len() >= ROUNDS_MIN)
            // Some followers never set `Success` for a heartbeat, which does no harm while the logs match.
            .filter(|((_, previous), calls)| {
                !self.logs_match(calls[0]) || calls.iter().any(|call| call.end() > Some(*previous))
            });
        let ((_, previous), calls) = stuck.max_by_key(|(_, calls)| calls.len())?;
        let (caller, receiver) = self.parties(calls[0]);
        let event = sentence!(
            endless_rejection,
            caller,
            receiver,
            previous,
            repeats = calls.len() - 1
        );
        let steps = RpcSteps::of(calls[0].reply_step(&event)?).about(previous);
        // A leader that answers the rejections with snapshots has done its part.
        let snapshots = self.calls.history.iter().filter(is_recent).filter(|call| {
            matches!(call.request, Request::Snapshot(_))
                && (call.caller, call.receiver) == (calls[0].caller, calls[0].receiver)
        });
        Some(steps.because(if snapshots.count() >= ROUNDS_MIN / 2 {
            Cause::SnapshotIgnored
        } else if self.applies.may_be_compacted(previous.max(1)) {
            Cause::SnapshotNotSent
        } else if self.logs_match(calls[0]) {
            Cause::AppendRejected
        } else {
            Cause::LogNotRepaired
        }))
    }

    /// True if the receiver of an `AppendEntries` is known to have had the entry before the new ones.
    fn logs_match(&self, call: &Call) -> bool {
        call.append()
            .zip(call.reply.as_ref())
            .is_some_and(|(append, reply)| {
                let log = self.logs.ending(reply.log);
                let is_at_start = append.previous <= 0 && append.previous_term <= Some(0);
                is_at_start
                    || log.is_current()
                        && log
                            .term_at(append.previous)
                            .is_some_and(|term| Some(term) == append.previous_term)
            })
    }
}
