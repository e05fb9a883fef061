//! Finds the step at which a command is stuck when a test fails: it is not sent, not committed, or not applied.

use std::collections::BTreeSet;

use super::starts::Accepted;
use crate::data::failure::{Breach, Cause, Failure, Kind, LabAct, Seconds};
use crate::mit::calls::Call;
use crate::mit::replies::Meaning;
use crate::mit::rpc::Append;
use crate::mit::{Watch, When};

/// A step is overdue after this long. The tester waits 2 s for all steps together.
pub(super) const OVERDUE_US: u64 = 1_000_000;
/// The longest round trip of a call that the lab's network has not held back.
const PROMPT_US: u64 = 30_000;

/// The `AppendEntries` of the latest leader.
struct Reign<'a> {
    watch: &'a Watch,
    leader: usize,
    term: i64,
    calls: Vec<(&'a Call, &'a Append)>,
    now_us: u64,
}

/// Returns the overdue step, if the RPCs show one. `pending` has the commands that no peer has applied.
pub(super) fn find(watch: &Watch, pending: &[Accepted], now_us: u64) -> Option<Failure> {
    let term = watch
        .votes
        .last_led_term()
        .filter(|_| watch.tally.obstacles.commits.is_none())?;
    let appends = watch
        .calls
        .history
        .iter()
        .filter_map(|call| Some((call, call.append()?)));
    let reign = Reign {
        watch,
        leader: watch.votes.leader_of(term)?,
        term,
        calls: appends
            .filter(|(call, append)| append.term == term && call.caller != call.receiver)
            .collect(),
        now_us,
    };
    let oldest = pending
        .iter()
        .find(|call| call.term == term && call.when.node == reign.leader);
    reign
        .unapplied(reign.leader)
        .or_else(|| reign.unsent(oldest?))
        .or_else(|| reign.uncommitted(oldest?))
        .or_else(|| (0..watch.names.len()).find_map(|node| reign.unapplied(node)))
}

impl Reign<'_> {
    fn unapplied(&self, node: usize) -> Option<Failure> {
        // The tester does not make a peer apply its log again after a restart.
        let changes = self
            .watch
            .logs
            .changes
            .iter()
            .filter(|(when, _)| when.node == node);
        let index = changes.map(|(_, peer)| peer.applied).max().unwrap_or(0) + 1;
        let leads = node == self.leader;
        let has_entry = if leads {
            self.watch.logs.end_of(node).entry.index >= index
                && self.watch.applies.commands_started() > 0
        } else {
            // A follower that needs a snapshot first has another reason to wait.
            self.watch.replication.has_stored(node, index)
                && self
                    .calls
                    .iter()
                    .any(|(call, append)| call.receiver == node && stores(call, append, index))
        };
        let since = self.lasting(|call, append| {
            let has_heard = call.receiver == node && call.says(Meaning::Yes) && append.end >= index;
            has_entry && append.commit >= Some(index) && (leads || has_heard)
        })?;
        let causes = if leads {
            &[Cause::CommitNotApplied]
        } else {
            &[Cause::CommitNotLearned]
        };
        Some(self.blame(
            node,
            LabAct::Unapplied {
                index,
                leads,
                since,
            },
            causes,
        ))
    }

    fn unsent(&self, &Accepted { when, index, .. }: &Accepted) -> Option<Failure> {
        let is_later = |call: &Call| call.caller == self.leader && call.out.sent_us >= when.at_us;
        let since = self.lasting(|call, _| is_later(call) && call.says(Meaning::Yes))?;
        let mut later = self
            .watch
            .calls
            .history
            .iter()
            .filter(|call| is_later(call));
        // An RPC may carry the entry before `Start` returns, and may count from 0.
        let was_sent = self.calls.iter().any(|(_, append)| {
            append
                .entries
                .iter()
                .any(|entry| entry.index >= index || !self.watch.understands_entries())
        });
        let is_idle = later.all(|call| {
            !call.says(Meaning::No)
                && call
                    .append()
                    .is_some_and(|append| append.entries.is_empty())
        });
        (is_idle && !was_sent).then(|| {
            self.blame(
                self.leader,
                LabAct::Unsent { index, since },
                &[Cause::EntriesNotSent],
            )
        })
    }

    fn uncommitted(&self, command: &Accepted) -> Option<Failure> {
        let id = self
            .watch
            .given
            .as_ref()?
            .at(&command.value, command.index)
            .id()?;
        let mut entries = self.calls.iter().flat_map(|(_, append)| &append.entries);
        let sent = entries
            .find(|entry| entry.command == Some(id) && entry.term == self.term)?
            .index;
        let copies = self
            .calls
            .iter()
            .filter(|(call, append)| stores(call, append, sent));
        // A leader may ignore a reply that comes after its next request, as many do on the unreliable network.
        let replies: BTreeSet<_> = copies
            .filter_map(|(call, _)| {
                Some((
                    call.returned_us()
                        .filter(|us| us - call.out.sent_us < PROMPT_US)?,
                    call.receiver,
                ))
            })
            .collect();
        let mut followers = BTreeSet::new();
        let (majority_us, _) = replies.into_iter().find(|&(_, node)| {
            followers.insert(node) && followers.len() == self.watch.names.len() / 2
        })?;
        self.lasting(|call, append| {
            call.out.sent_us > majority_us && append.commit.is_some_and(|commit| commit < sent)
        })?;
        let did = LabAct::Uncommitted {
            index: command.index,
            since: Seconds(majority_us),
        };
        (self.calls.last()?.1.commit < Some(sent))
            .then(|| self.blame(self.leader, did, &[Cause::CommitStands]))
    }

    /// Returns the time of the first RPC that fits, if such RPCs have gone on for long, and until the end.
    fn lasting(&self, fits: impl Fn(&Call, &Append) -> bool) -> Option<Seconds> {
        let calls = self
            .calls
            .iter()
            .filter(|(call, append)| fits(call, append));
        let mut times = calls.map(|(call, _)| call.out.sent_us);
        let (first_us, last_us) = (times.next()?, times.next_back()?);
        (first_us + OVERDUE_US <= last_us && self.now_us <= last_us + OVERDUE_US)
            .then_some(Seconds(first_us))
    }

    fn blame(&self, node: usize, did: LabAct, causes: &'static [Cause]) -> Failure {
        let when = When {
            node,
            at_us: self.now_us,
        };
        Failure {
            kind: Kind::Silent,
            ..*self.watch.blame(when, Breach::HoldsUp, did, causes)
        }
    }
}

/// True if a follower has accepted the entry at this index in this call.
fn stores(call: &Call, append: &Append, index: i64) -> bool {
    call.says(Meaning::Yes) && append.previous < index && index <= append.end
}
