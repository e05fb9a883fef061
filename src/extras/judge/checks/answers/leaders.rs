//! Finds the leaders around a wrong answer, and the fault that made one replace another.

use raftarium_sentence::{Text, sentence};

use crate::data::failure::Circumstance;
use crate::data::run::{Fault, FaultKind, Reign, Run, State};

/// A fault that ended this long before an event may still be its cause.
pub(super) const AFTERMATH_US: u64 = 200_000;

/// A fault that began less than this long before an election has not caused the election.
const ELECTION_US_MIN: u64 = 20_000;

/// The reigns of a run (the periods in which a replica led a term), as reported or as inferred from the
/// messages.
pub(super) struct Leaders<'a> {
    run: &'a Run,
    reigns: Vec<Reign<'a>>,
}

/// A replica's relation to the current leader at a given time.
#[derive(Clone, Copy, Debug)]
pub(super) enum Position<'a> {
    /// The run shows no leader up to that time.
    Unknown,
    /// The replica leads the highest term that has had a leader.
    Leader(&'a State),
    /// Another replica is the newest leader, and was elected in a higher term than any that this replica has
    /// led. Holds that leader's state.
    Behind(&'a State),
}

/// A change from one leader to another.
pub(super) struct Change<'a> {
    /// The fault that is most likely to have caused the change.
    pub(super) fault: Option<&'a Fault>,
    pub(super) clue: Text,
    /// True if the run shows the election. Otherwise the change is assumed, because two replicas served.
    pub(super) is_seen: bool,
}

impl<'a> Leaders<'a> {
    pub(super) fn of(run: &'a Run) -> Self {
        let reigns = run.reigns();
        Self { run, reigns }
    }

    fn begun_by(&self, at_us: u64) -> impl Iterator<Item = &'a State> + Clone {
        let states = self.reigns.iter().map(|reign| reign.state);
        states.filter(move |state| state.at_us <= at_us)
    }

    /// Returns whether a replica is the newest leader at `at_us`, or another replica is, or no leader is
    /// known yet.
    pub(super) fn position(&self, node: usize, at_us: u64) -> Position<'a> {
        let begun = self.begun_by(at_us);
        match begun.max_by_key(|state| (state.term, state.node == node)) {
            None => Position::Unknown,
            Some(state) if state.node == node => Position::Leader(state),
            Some(state) => Position::Behind(state),
        }
    }

    /// True if any replica became the leader in this interval.
    pub(super) fn changes_during(&self, from_us: u64, until_us: u64) -> bool {
        self.begun_by(until_us).any(|state| state.at_us > from_us)
    }

    /// Returns a clue that names two replicas which led the same term, if at least one of them led at
    /// some time between `from_us` and `until_us`.
    pub(super) fn rivals(&self, from_us: u64, until_us: u64) -> Option<Text> {
        let recent = self.reigns.iter().filter(|reign| {
            reign.state.term > 0
                && reign.state.at_us <= until_us
                && reign.until_us.is_none_or(|us| us >= from_us)
        });
        recent.into_iter().find_map(|&Reign { state: one, .. }| {
            let mut all = self.begun_by(until_us);
            let other = all.find(|it| it.term == one.term && it.node != one.node)?;
            let both = sentence!(
                rival_leaders,
                first = self.run.name(one.node),
                second = self.run.name(other.node),
                term = one.term
            );
            Some(hedged(one, &both))
        })
    }

    /// Returns the change of leader between a request that `old` served at `from_us` and one that `new` served
    /// at `until_us`. That is the first election after `old`'s own, even if `old` won again. If the run shows no
    /// such election, a change is assumed if `old` and `new` differ, and otherwise the result is `None`.
    pub(super) fn change(
        &self,
        old: usize,
        new: usize,
        from_us: u64,
        until_us: u64,
    ) -> Option<Change<'a>> {
        let run = self.run;
        let own = self.begun_by(until_us).filter(|it| it.node == old);
        let own = own.filter(|it| it.at_us <= from_us).last();
        let successor = own.and_then(|own| self.begun_by(until_us).find(|it| it.term > own.term));
        let (heir, at_us) = successor.map_or((new, until_us), |it| (it.node, it.at_us));
        // The old leader may have been replaced before it served the request, without knowing it.
        let fault = self.fault_before(old, heir, from_us.min(at_us), at_us);
        let after = fault.map(|fault| Circumstance::of(run, fault, at_us));
        let after = after.map_or_else(Text::default, |fault| sentence!(after_fault, fault));
        let is_same = old == heir;
        let (old, new) = (run.name(old), run.name(heir));
        let clue = match successor {
            Some(state) => {
                let (term, at) = (state.term, run.at(at_us));
                let changed = if is_same {
                    sentence!(elected_again, node = old, term, at, after)
                } else {
                    sentence!(leader_changed, old, new, term, at, after)
                };
                hedged(state, &changed)
            }
            None if is_same => return None,
            None => sentence!(other_server, old, new, after),
        };
        Some(Change {
            fault,
            clue,
            is_seen: successor.is_some(),
        })
    }

    /// Returns the fault that best explains why `heir` replaced `old` at some time in this interval.
    fn fault_before(
        &self,
        old: usize,
        heir: usize,
        from_us: u64,
        until_us: u64,
    ) -> Option<&'a Fault> {
        let is_near = |fault: &&Fault| {
            fault.from_us + ELECTION_US_MIN <= until_us
                && fault.until_us.saturating_add(AFTERMATH_US) >= from_us
        };
        let near = self.run.faults.iter().filter(is_near);
        near.max_by_key(|fault| {
            // `Deaf` is left out, because the followers of a leader that only fails to receive still get its
            // heartbeats.
            let silences_leader = fault.nodes.contains(&old)
                && matches!(
                    fault.kind,
                    FaultKind::Cut | FaultKind::Mute | FaultKind::Pause | FaultKind::Kill
                );
            let hits = fault.nodes.contains(&old) || fault.nodes.contains(&heir);
            // A kill ends the leadership for good, so it counts as lasting even if the replica has restarted
            // since.
            let lasts = fault.until_us.saturating_add(AFTERMATH_US) >= until_us
                || silences_leader && fault.kind == FaultKind::Kill;
            (
                silences_leader && lasts,
                hits && lasts && fault.kind != FaultKind::Loss,
                silences_leader,
                lasts,
                hits,
                // If two faults are equally likely, prefer the earlier one, which has had the time to cause
                // an election.
                std::cmp::Reverse(fault.from_us),
            )
        })
    }
}

/// Returns the clue for a fact that rests on this state, which may be a guess.
pub(super) fn hedged(state: &State, fact: &Text) -> Text {
    if state.guessed {
        sentence!(guessed_fact, fact)
    } else {
        sentence!(known_fact, fact)
    }
}
