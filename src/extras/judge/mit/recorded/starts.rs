//! Checks the results of `Start` against the applied commands. A wrong result makes the tester submit a command
//! again, which Raft's rules would take for an entry that has moved, so these checks come first.

use std::collections::BTreeMap;

use serde_json::Value as Json;

use super::Commands;
use crate::data::command::Command;
use crate::data::failure::{Breach, Cause, Failure, LabAct};
use crate::mit::replies::Meaning;
use crate::mit::{Verdict, Watch, When};

/// A call of `Start` that has returned true.
pub(super) struct Accepted {
    pub(super) when: When,
    pub(super) value: Json,
    pub(super) index: i64,
    pub(super) term: i64,
    /// True if the solution itself has made the call, as for a no-op.
    pub(super) is_own: bool,
}

#[derive(Default)]
pub(super) struct Starts {
    /// The calls whose commands no peer has applied yet, oldest first.
    pub(super) pending: Vec<Accepted>,
    /// By term: the first index that its leader has returned for two commands.
    reuses: BTreeMap<i64, (i64, Failure)>,
    /// The first applied index whose command the tester never gave to `Start`.
    pub(super) own_index: Option<i64>,
    /// The latest command by term and index.
    values: BTreeMap<(i64, i64), (When, Json)>,
}

impl Starts {
    pub(super) fn add(&mut self, watch: &Watch, call: Accepted) {
        let Accepted {
            when, index, term, ..
        } = call;
        // The tester ignores the term that `Start` returns, so it may be any number.
        if watch.votes.leader_of(term) == Some(when.node)
            && let Some((first, value)) = self
                .values
                .insert((term, index), (when, call.value.clone()))
            && value != call.value
            && watch.restart_since(when.node, first.at_us).is_none()
            && !self.reuses.contains_key(&term)
        {
            let did = returned(&call.value, index, term);
            let failure = watch.blame(when, Breach::InvalidIndex, did, &[Cause::IndexReused]);
            let failure = watch.though(failure, first, returned(&value, index, term));
            self.reuses.insert(term, (index, *failure));
        }
        self.pending.push(call);
    }

    /// Takes the first reused index that can have done harm: its leader is the latest, or has had that index copied.
    pub(super) fn take_harmful_reuse(&mut self, watch: &Watch) -> Option<Failure> {
        let (&term, _) = self.reuses.iter().find(|&(&term, &(index, _))| {
            watch.votes.last_led_term() == Some(term)
                || watch.calls.history.iter().any(|call| {
                    call.term() == Some(term)
                        && call.end() >= Some(index)
                        && call.reply.is_some()
                        && !call.says(Meaning::No)
                })
        })?;
        self.reuses.remove(&term).map(|(_, failure)| failure)
    }

    pub(super) fn first_reuse(&self) -> Option<&Failure> {
        self.reuses.values().next().map(|(_, failure)| failure)
    }

    pub(super) fn check_apply(
        &mut self,
        watch: &Watch,
        commands: &Commands,
        when: When,
        value: &Json,
        index: i64,
    ) -> Verdict {
        let is_new =
            index == watch.applies.highest() + 1 && index == watch.applies.index_of(when.node) + 1;
        if commands.may_be_at(value, index) {
            let place = self
                .pending
                .iter()
                .position(|call| call.index == index && call.value == *value);
            if let Some(place) = place.filter(|_| is_new) {
                let call = self.pending.remove(place);
                if call.is_own {
                    self.own_index.get_or_insert(index);
                }
            }
            return Ok(());
        }
        let command = commands.at(value, index);
        // No RPC can have changed the log of a peer that still leads.
        let still_leads = |call: &Accepted| {
            call.when.node == when.node && watch.votes.last_led_term() == Some(call.term)
        };
        let may_be_no_op = value.is_null() || *value == 0;
        let same = self
            .pending
            .iter()
            .filter(|call| call.value == *value && !may_be_no_op);
        if let Some(call) = same
            .min_by_key(|call| !still_leads(call))
            .filter(|call| is_new || still_leads(call))
        {
            let did = LabAct::Promised {
                index: call.index,
                command,
                applier: watch.names[when.node].clone(),
                applied: index,
            };
            let causes: &[Cause] = if still_leads(call) {
                &[Cause::StartIndex]
            } else {
                &[Cause::StartIndex, Cause::EntryMisplaced]
            };
            let when = When {
                node: call.when.node,
                ..when
            };
            return Err(watch.blame(when, Breach::PromisesOtherIndex, did, causes));
        }
        if !is_new || command.id().is_some() {
            return Ok(());
        }
        if !may_be_no_op && leaders_refusal(watch, commands.refusals(value), when, index).is_some()
        {
            let did = LabAct::AppliedRefused { command, index };
            return Err(watch.blame(when, Breach::AppliesRefused, did, &[Cause::StartRefuses]));
        }
        // If the RPCs can't be read, a later leader may have put its no-op there unseen.
        if let Some(call) = self
            .pending
            .iter()
            .find(|call| call.index == index && still_leads(call) && !call.value.is_null())
            && watch.tally.obstacles.commits.is_none()
        {
            let did = LabAct::Applied { command, index };
            let failure = watch.blame(
                when,
                Breach::AppliesOtherCommand,
                did,
                &[Cause::CommandChanged],
            );
            return Err(watch.though(failure, call.when, returned(&call.value, index, call.term)));
        }
        self.own_index.get_or_insert(index);
        Ok(())
    }
}

/// Returns a refusal by the leader of an applied entry, after its election. Followers refuse every command.
fn leaders_refusal(watch: &Watch, refusals: &[When], applied: When, index: i64) -> Option<When> {
    let term = watch
        .log_of(applied.node)
        .and_then(|log| log.term_at(index));
    let term = term.or(watch.votes.last_led_term())?;
    let mut calls = watch.calls.history.iter();
    let first = calls.find(|call| call.append().is_some_and(|append| append.term == term))?;
    refusals.iter().copied().find(|when| {
        when.node == first.caller && (first.out.sent_us..=applied.at_us).contains(&when.at_us)
    })
}

fn returned(value: &Json, index: i64, term: i64) -> LabAct {
    let command = Command::Other(value.to_string());
    LabAct::Returned {
        command,
        index,
        term,
    }
}
