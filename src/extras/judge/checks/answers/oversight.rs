//! Collects the evidence about an answer that overlooks a write, and decides what it shows.
//!
//! An old value has two very different causes. In a *stale read*, the cluster still has the write, and a replica
//! answers without it. In a *lost write*, the replica that speaks for the cluster no longer has it, and no way of
//! reading would help. Where the evidence does not decide, the cause is undecided.

use std::collections::BTreeSet;

use raftarium_history::{Record, Value};

use super::leaders::{Leaders, Position};
use super::reason::{answer, is_before, seen, written};
use super::trace::{self, Delivery, Service};
use super::{Case, end_us};
use crate::data::run::{FaultKind, Operation, State};

/// The number of later operations that are traced in search of evidence.
const TRACED_MAX: usize = 100;

/// The evidence about an answer that overlooks a write.
pub(super) struct Oversight<'a> {
    pub(super) wrong: &'a Operation,
    /// The overlooked write. If that write was not acknowledged, this is instead the operation that saw its
    /// value.
    pub(super) earlier: &'a Operation,
    pub(super) value: &'a Value,
    /// The facts about how the wrong answer (`service`) and the earlier operation (`earlier_service`) were
    /// served: by which replica, and whether it heard from a majority.
    pub(super) service: Service,
    pub(super) earlier_service: Service,
    pub(super) is_acknowledged: bool,
    /// True if the wrong answer says that its own request changed the key.
    has_written: bool,
    /// The relation of the replica that served the wrong answer to the newest leader at that time.
    pub(super) position: Position<'a>,
    /// The state of the newest leader, if that leader had already replaced the replica that acknowledged the
    /// overlooked write, at the time of the acknowledgement.
    pub(super) successor: Option<&'a State>,
    pub(super) comeback: Option<Comeback<'a>>,
    /// A write to any key, after the overlooked write, that was acknowledged by the replica which gave the
    /// wrong answer. That replica still returned the old value afterwards.
    pub(super) later_write: Option<&'a Operation>,
    /// The evidence on whether the write reached the replica that served the wrong answer.
    pub(super) delivery: Delivery,
    /// The replicas that had the value when its write was acknowledged, if the messages show that they were no majority.
    pub(super) minority: Option<BTreeSet<usize>>,
}

/// A later operation that saw the overlooked value again.
#[derive(Clone, Copy)]
pub(super) struct Comeback<'a> {
    pub(super) operation: &'a Operation,
    /// True if the replica that gave the wrong answer also served this operation, with no election in between.
    is_same_reign: bool,
}

/// The kind of bug that the evidence shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Conclusion {
    /// A replica that did not lead answered a read.
    StaleReplica,
    /// The replica had the write, but had not applied it yet.
    NotYetApplied,
    /// A write was acknowledged without a majority.
    Unreplicated,
    /// A replaced leader still got the consent of a majority.
    OldLeaderCommits,
    Lost,
    Undecided,
}

impl Oversight<'_> {
    /// Returns the cause. `is_cut_off` is true if the replica that gave the wrong answer was under a fault,
    /// such as a cut or a pause, that had begun by the time another replica served the earlier operation.
    pub(super) fn conclusion(&self, is_cut_off: bool) -> Conclusion {
        let has_majority = self.service.has_majority;
        // The answering replica counts as the leader only if it served the write too, or was elected after
        // the write was requested. Otherwise an election must have gone unnoticed.
        let is_leader = matches!(self.position, Position::Leader(state)
            if state.at_us > self.earlier.called_us || state.node == self.earlier_service.node);
        let is_behind = matches!(self.position, Position::Behind(_));
        let speaks_for_cluster = is_leader || has_majority == Some(true);
        let is_logged =
            self.has_written || has_majority == Some(true) && self.service.is_replicated;
        let was_alone = self.is_acknowledged && self.earlier_service.has_majority == Some(false);
        if was_alone || has_majority == Some(false) && self.has_written {
            return Conclusion::Unreplicated;
        }
        match has_majority {
            Some(_) if is_logged && is_behind => Conclusion::OldLeaderCommits,
            Some(_) if is_logged => Conclusion::Lost,
            None if is_logged => Conclusion::Undecided,
            _ if is_behind => Conclusion::StaleReplica,
            _ if !speaks_for_cluster && (is_cut_off || self.comeback.is_some()) => {
                Conclusion::StaleReplica
            }
            _ if !speaks_for_cluster => Conclusion::Undecided,
            _ if self.comeback.is_some_and(|it| it.is_same_reign) => Conclusion::NotYetApplied,
            _ if self.later_write.is_some() => Conclusion::Lost,
            // A write that never arrived proves a loss only at a leader. A follower may have asked the leader
            // for a read index, and then failed to wait for the entries.
            _ if self.delivery == Delivery::Never && is_leader => Conclusion::Lost,
            _ => Conclusion::Undecided,
        }
    }
}

impl<'a> Case<'a> {
    /// Collects the evidence. Returns `None` if `overlooked` neither wrote nor saw a value, or if the run
    /// does not say which replicas answered.
    pub(super) fn oversight(&self, last: &Record, overlooked: &Record) -> Option<Oversight<'a>> {
        let run = self.run;
        let overlooked = &self.history.records()[self.place(overlooked)];
        let value = written(overlooked).or(seen(overlooked))?;
        let source = self.only_source(value);
        let earlier = source
            .filter(|it| is_before(it, last))
            .unwrap_or(overlooked);
        let wrong = self.shown(last);
        let service = Service::of(run, wrong)?;
        let comeback = self.on_key().find(|record| {
            source.is_some() && record.called_at > last.called_at && seen(record) == Some(value)
        });
        let leaders = Leaders::of(run);
        // A new leader may serve a request that was made before its election.
        let position = match leaders.position(service.node, end_us(wrong)) {
            Position::Behind(_) => leaders.position(service.node, wrong.called_us),
            position => position,
        };
        let is_same_reign = |later: &Operation| {
            let (from_us, until_us) = (end_us(wrong), end_us(later));
            Service::of(run, later).is_some_and(|it| it.node == service.node)
                && !leaders.changes_during(from_us, until_us)
        };
        let comeback = comeback.map(|record| self.shown(record));
        let earlier_service = Service::of(run, self.shown(earlier))?;
        let successor = match leaders.position(earlier_service.node, end_us(self.shown(earlier))) {
            Position::Behind(state) if written(earlier).is_some() => Some(state),
            _ => None,
        };
        let delivery = source
            .filter(|_| service.node != earlier_service.node)
            .map_or(Delivery::Unknown, |write| {
                let (from_us, until_us) = (self.shown(write).called_us, end_us(wrong));
                trace::delivery(run, &format!("{value:#}"), service.node, from_us, until_us)
            });
        let is_traced = earlier_service.has_majority.is_some();
        let minority = if is_traced && source.is_some() && written(earlier).is_some() {
            let write = self.shown(earlier);
            trace::holders(run, &format!("{value:#}"), write.called_us, end_us(write))
                .filter(|holders| 2 * holders.len() <= run.nodes.len())
        } else {
            None
        };
        Some(Oversight {
            minority,
            wrong,
            earlier: self.shown(earlier),
            value,
            service,
            earlier_service,
            successor,
            delivery,
            is_acknowledged: written(earlier).is_some(),
            has_written: answer(last).is_some() && written(last).is_some(),
            position,
            comeback: comeback.map(|operation| Comeback {
                operation,
                is_same_reign: is_same_reign(operation),
            }),
            later_write: self.later_write(last, earlier, service.node),
        })
    }

    /// Returns a write to any key that was made after `earlier`, and that `node` acknowledged although it
    /// returned the old value (the one that `last` saw) afterwards. A correct replica applies entries in
    /// order, so such a write shows that `earlier` was lost, and not merely applied late.
    fn later_write(&self, last: &Record, earlier: &Record, node: usize) -> Option<&'a Operation> {
        let is_served = |record: &&Record| {
            Service::of(self.run, self.shown(record)).is_some_and(|it| it.node == node)
        };
        let is_unique =
            |value: &&Value| **value == Value::Null || self.only_source(value).is_some();
        let is_deleted = self.on_key().any(|it| written(it) == Some(&Value::Null));
        let old = seen(last).filter(is_unique).filter(|_| !is_deleted);
        let repetitions = self.on_key().filter(|record| {
            old.is_some() && record.called_at > last.called_at && seen(record) == old
        });
        let latest = repetitions.take(TRACED_MAX).filter(is_served).last();
        let latest = latest.unwrap_or(last);
        // A restarted replica applies its log anew, so the writes that it acknowledged before the restart
        // prove nothing.
        let kills = self.run.faults.iter().filter(|fault| {
            fault.kind == FaultKind::Kill
                && fault.nodes.contains(&node)
                && fault.from_us <= end_us(self.shown(latest))
        });
        let alive_us = kills.map(|fault| fault.until_us).max().unwrap_or(0);
        let writes = self.history.records().iter().rev().filter(|record| {
            written(record).is_some()
                && is_before(earlier, record)
                && is_before(record, latest)
                && end_us(self.shown(record)) >= alive_us
        });
        let write = writes.take(TRACED_MAX).find(is_served)?;
        Some(self.shown(write))
    }
}
