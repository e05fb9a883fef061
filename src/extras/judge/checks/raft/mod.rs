//! Checks the state that replicas report against the rules of the paper's Figure 2 and the properties of its
//! Figure 3.
//!
//! The reports of real processes arrive in no reliable order. So a rule compares a replica with its own past,
//! or compares facts that carry their term and stay true. A step that depends on other replicas' reports,
//! such as a majority of votes or of copies, is a `Claim`, which is checked once those replicas have had time
//! to report. A field that is never reported never causes a failure.

mod elections;
mod entries;
mod heard;
mod log;
mod progress;
mod report;
mod snapshots;
#[cfg(test)]
mod tests;
mod unsent;
mod view;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

pub use elections::{FORGETS_VOTE, VOTES_TWICE};
pub use entries::{DROPS_ENTRY, FORGETS_ENTRY, LEADER_COMPLETENESS};
use log::{Applied, Log};
use raftarium_sentence::sentence;
use report::StateUpdate;
pub(crate) use report::read;
use snapshots::Snapshot;
use unsent::Unsent;
pub(crate) use view::{ANSWERS_EARLY, View};

use crate::data::failure::{
    Act, Breach, Cause, Earlier, Kind, Minority, Names, Objection, Seconds, Symptom,
};
use crate::data::keys::{EntryId, NodeInTerm};
use crate::data::run::{Entry, Failure, Role, State, Step};
use crate::data::stage::Stage;

/// The maximum number of states and entries that are kept.
const FACTS_MAX: usize = 500_000;

type Verdict = Result<(), Box<Failure>>;

/// The checker of Raft's rules. It holds everything that the replicas of a run have reported.
#[derive(Debug, Default)]
pub(crate) struct Checker {
    names: Vec<String>,
    replicas: Vec<Replica>,
    /// The first reported leader of each term.
    leaders: BTreeMap<u64, When>,
    /// Each voter's first vote in a term.
    votes: BTreeMap<NodeInTerm, Vote>,
    /// Each candidate's latest report in a term, if it shows where the candidate's log ends.
    candidates: BTreeMap<NodeInTerm, Candidacy>,
    /// Every entry that any replica has stored.
    entries: BTreeMap<EntryId, Stored>,
    /// The committed entries, by index.
    committed: BTreeMap<u64, Committed>,
    claims: VecDeque<Deferred>,
    facts: usize,
    /// The keys of `entries`, in the order in which they were first reported.
    appended: Vec<EntryId>,
    /// The fields that any replica has reported, among `term`, `role`, `vote`, `commit` and `log`.
    fields: BTreeSet<&'static str>,
    /// The stage of the run. The rules of later stages don't apply.
    pub(crate) stage: Option<Stage>,
    /// True if the states are polled from outside the replicas, and so may show a term that is not persisted
    /// yet.
    pub(crate) misses_steps: bool,
    /// True if the caller passes on each message that a replica sends.
    pub(crate) sees_messages: bool,
    /// True if each report is heard in the moment of its step, as in lock-step.
    pub(crate) is_exact: bool,
    /// If this is not empty, [`Checker::view`] returns these states instead of the reported ones. No rule checks them.
    pub(crate) implied: Vec<View>,
    /// The last report that showed an excused loss.
    excused: Option<When>,
}

#[derive(Debug, Default)]
struct Replica {
    /// The last reported state, without its log change.
    state: Option<State>,
    log: Option<Log>,
    reports_votes: bool,
    /// The highest commit index that the replica ever reported, or 0 if its log is not reported or not
    /// checked. A restart may lose the index, but must not lose the entries.
    commit_max: u64,
    /// True if the replica has reported nothing since it was restarted.
    is_back: bool,
    /// A term that a named test allows the replica to lose in a kill.
    excused_term: Option<u64>,
    /// The time of the replica's last restart.
    restarted_us: u64,
    /// The time at which a message from each other replica last arrived.
    heard_us: BTreeMap<usize, u64>,
    /// The time at which the replica first reported its current term as a candidate, or 0.
    candidate_us: u64,
    /// The changes that no message of the replica has followed yet.
    unsent: VecDeque<Unsent>,
    /// The changes that the last kill may have taken, until the replica has reported what survived.
    may_lose: Option<Unsent>,
}

/// The replica that made a report, and the time of the report.
#[derive(Clone, Copy, Debug)]
struct When {
    node: usize,
    at_us: u64,
}

impl When {
    fn in_term(self, term: u64) -> NodeInTerm {
        let node = self.node;
        NodeInTerm { term, node }
    }
}

/// A vote that a replica has reported.
#[derive(Clone, Copy, Debug)]
struct Vote {
    candidate: usize,
    when: When,
    /// True if a kill took the vote before it was sent, so that the replica may vote again.
    is_lost: bool,
}

/// A replica's report that it is a candidate.
#[derive(Clone, Copy, Debug)]
struct Candidacy {
    log_end: EntryId,
    when: When,
}

#[derive(Debug)]
struct Stored {
    entry: Entry,
    term_before: Option<u64>,
    first: When,
    /// All replicas that have ever stored the entry.
    holders: BTreeSet<usize>,
}

#[derive(Debug)]
struct Committed {
    entry: Entry,
    /// The current term of the first replica that reported the commit. The entry was committed in this term
    /// or an earlier one.
    in_term: u64,
    first: When,
}

/// A reported step that can be judged only when the replicas have had time to report more.
#[derive(Clone, Copy, Debug)]
enum Claim {
    Elected {
        term: u64,
    },
    Committed {
        index: u64,
        term: u64,
    },
    /// A leader believes that this follower has its entry with this index and term.
    Matched {
        follower: usize,
        index: u64,
        term: u64,
    },
    /// A replica has cleared its vote. That is allowed only if it goes on to report a higher term.
    Withdrawn {
        term: u64,
    },
    /// A replica has a new snapshot, which ends at this index.
    Compacted {
        index: u64,
    },
    /// A replica has acknowledged a write that the client with this number first sent at this time.
    Acknowledged {
        client: u64,
        called_us: u64,
    },
}

/// A claim that has not been checked yet.
#[derive(Debug)]
struct Deferred {
    when: When,
    claim: Claim,
}

/// The result of processing a state report.
pub(crate) struct Observation {
    /// The new state, if it has changed.
    pub(crate) state: Option<State>,
    /// The verdict on whether Raft allows the change.
    pub(crate) verdict: Verdict,
}

/// One reported change of a replica's state.
struct Change {
    when: When,
    old: State,
    new: State,
    /// The term and index of the replica's last entry before the change.
    old_end: Option<EntryId>,
    old_snapshot: Snapshot,
    /// The term that the snapshot's last entry must have according to earlier reports, if that is known.
    term_at_snapshot: Option<u64>,
    /// The entries that the change removed from the log.
    gone: BTreeMap<u64, Entry>,
    is_back: bool,
}

/// A rule of Raft.
pub struct Rule {
    breach: Breach,
    /// The usual cause.
    cause: Cause,
}

impl Rule {
    /// Returns the failure for a replica that broke this rule, in an importer's words.
    pub fn broken_by(&self, name: &str, node: usize, at_us: u64, what: String) -> Failure {
        let failure = Failure::new(Kind::Raft, format!("{name} {}", self.breach), what);
        self.blame(name, node, at_us, failure)
    }

    /// Returns the failure for a step that broke this rule.
    pub(crate) fn failure(
        &self,
        name: &str,
        node: usize,
        at_us: u64,
        did: Act,
        though: Objection,
    ) -> Failure {
        let symptom = Symptom::BrokenRule {
            node: name.into(),
            breach: self.breach,
            did,
            at: Seconds(at_us),
            though,
        };
        self.blame(name, node, at_us, Failure::of(Kind::Raft, symptom))
    }

    fn blame(&self, name: &str, node: usize, at_us: u64, failure: Failure) -> Failure {
        Failure {
            steps: vec![Step::new(at_us, Some(node), failure.what.clone())],
            at_us,
            node: Some(name.into()),
            causes: vec![self.cause],
            ..failure
        }
    }
}

impl Checker {
    pub(crate) fn new(names: Vec<String>) -> Self {
        Self {
            replicas: names.iter().map(|_| Replica::default()).collect(),
            names,
            ..Self::default()
        }
    }

    pub(crate) fn is_full(&self) -> bool {
        self.facts > FACTS_MAX
    }

    /// Processes a state report.
    pub(crate) fn observe(
        &mut self,
        node: usize,
        at_us: u64,
        mut update: StateUpdate,
    ) -> Observation {
        let (next, matched) = (
            std::mem::take(&mut update.next),
            std::mem::take(&mut update.matched),
        );
        let fields = [
            ("term", update.term.is_some()),
            ("role", update.role.is_some()),
            ("vote", update.vote.is_some()),
            ("commit", update.commit.is_some()),
            ("log", update.log.is_some()),
        ];
        self.fields.extend(
            fields
                .into_iter()
                .filter_map(|(name, is_there)| is_there.then_some(name)),
        );
        let Observation { state, verdict } = self.take_step(node, at_us, update);
        if !self.has_reached(Stage::Replication) {
            return Observation { state, verdict };
        }
        let verdict =
            verdict.and_then(|()| self.check_progress(When { node, at_us }, &next, &matched));
        Observation { state, verdict }
    }

    /// True if the rules that `stage` introduces apply: the run is of that stage or a later one, or has no
    /// stage.
    fn has_reached(&self, stage: Stage) -> bool {
        self.stage.is_none_or(|own| own >= stage)
    }

    fn take_step(&mut self, node: usize, at_us: u64, update: StateUpdate) -> Observation {
        let term_at_snapshot = update.snapshot.and_then(|snapshot| {
            let term = update.term.unwrap_or(self.view(node).term);
            self.term_at_snapshot(node, snapshot.index, term)
        });
        let replica = &mut self.replicas[node];
        let is_first = replica.state.is_none();
        let old = replica.state.clone().unwrap_or_default();
        let term = update.term.unwrap_or(old.term);
        let is_same_term = term == old.term;
        let mut new = State {
            node,
            at_us,
            term,
            // If the term changes, a leader that reports no role becomes a follower, and a replica that
            // reports no vote has none.
            role: update
                .role
                .unwrap_or(if is_same_term || old.role != Role::Leader {
                    old.role
                } else {
                    Role::Follower
                }),
            vote: update.vote.unwrap_or(old.vote.filter(|_| is_same_term)),
            commit: update.commit.or(old.commit),
            log: None,
            guessed: false,
        };
        // A replica that never reports its votes may have cast any, so their absence proves nothing.
        replica.reports_votes |= update.vote.is_some();
        replica.state = Some(new.clone());
        let is_back = std::mem::take(&mut replica.is_back);
        let may_lose = replica.may_lose;
        // The term and the log may be reported in separate lines.
        if update.log.is_some() || replica.log.is_none() {
            replica.may_lose = None;
        }
        let old_end = replica.log.as_ref().and_then(Log::end);
        let old_snapshot = replica.log.as_ref().map_or_default(|log| log.snapshot);
        let mut snapshot = update.snapshot.map_or(old_snapshot, |snapshot| Snapshot {
            term: snapshot.term.or(term_at_snapshot),
            ..snapshot
        });
        if update.log.is_some() || replica.log.is_some() {
            // A replica that comes back with its whole log need not say that it has no snapshot.
            if is_back
                && update.snapshot.is_none()
                && update.log.as_ref().is_some_and(|log| log.from == 1)
            {
                snapshot = Snapshot::default();
            }
            let log = replica.log.get_or_insert_default();
            log.compacted.clear();
            log.compact(snapshot);
        }
        let mut gone = BTreeMap::new();
        if let Some(update) = update.log {
            Applied {
                news: new.log,
                gone,
            } = replica.log.get_or_insert_default().change(update);
        }
        // Many replicas print their state after every message. Ignore an unchanged state, so that it does not
        // count towards the memory limit.
        let is_news = is_first
            || new
                != (State {
                    at_us,
                    ..old.clone()
                });
        if !is_news && snapshot == old_snapshot {
            return Observation {
                state: None,
                verdict: Ok(()),
            };
        }
        self.facts += 1 + new.log.as_ref().map_or(0, |log| log.entries.len());
        let mut change = Change {
            when: When { node, at_us },
            old,
            new,
            old_end,
            old_snapshot,
            term_at_snapshot,
            gone,
            is_back,
        };
        if let Some(unsent) = may_lose {
            self.excuse(&mut change, unsent);
        }
        self.note_unsent(&change);
        let mut verdict = self
            .check_election(&change)
            .and_then(|()| self.check_heard(&change));
        if self.has_reached(Stage::Replication) {
            verdict = verdict
                .and_then(|()| self.check_snapshot(&change))
                .and_then(|()| self.check_entries(&change));
        }
        if let Err(failure) = &mut verdict {
            // The verdict on a loss rests on the order of a report and a message, which a slow machine can blur.
            failure.misses_deadline |= change.is_back && !self.is_exact;
        }
        let state = is_news.then_some(change.new);
        Observation { state, verdict }
    }

    /// Records a restart, and returns the replica's new state: a follower whose commit index is reset.
    /// Returns `None` if the replica has never reported a state.
    pub(crate) fn restart(&mut self, node: usize, at_us: u64) -> Option<State> {
        self.note_kill(node);
        let replica = &mut self.replicas[node];
        let state = replica.state.as_mut()?;
        replica.is_back = true;
        replica.restarted_us = at_us;
        state.role = Role::Follower;
        // The commit index is volatile (Figure 2), so its fall after a restart breaks no rule.
        state.commit = state.commit.and(Some(0));
        Some(State {
            at_us,
            ..state.clone()
        })
    }

    /// Checks the steps reported up to `until_us` whose check was deferred until other replicas had reported
    /// too, such as elections and commits.
    pub(crate) fn settle(&mut self, until_us: u64) -> Verdict {
        // Stop checking once the memory limit is reached. Later reports are discarded, so a correct step
        // could seem to lack support.
        while !self.is_full()
            && let Some(Deferred { when, claim }) =
                self.claims.pop_front_if(|it| it.when.at_us <= until_us)
        {
            match claim {
                Claim::Elected { term } => self.check_elected(when, term)?,
                Claim::Committed { index, term } => self.check_copies(when, index, term)?,
                Claim::Matched {
                    follower,
                    index,
                    term,
                } => self.check_matched(when, follower, index, term)?,
                Claim::Withdrawn { term } => self.check_withdrawn(when, term)?,
                Claim::Compacted { index } => self.check_compacted(when, index)?,
                Claim::Acknowledged { client, called_us } => {
                    self.check_acknowledged(when, client, called_us)?;
                }
            }
        }
        Ok(())
    }

    /// Returns the replicas for which `holds` is true, or `None` if they are a majority.
    fn minority(&self, holds: impl Fn(usize, &Replica) -> bool) -> Option<Minority> {
        let nodes = self
            .replicas
            .iter()
            .enumerate()
            .filter(|(node, it)| holds(*node, it));
        let names: Names = nodes.map(|(node, _)| &*self.names[node]).collect();
        let all = self.names.len();
        (names.0.len() <= all / 2).then_some(Minority { names, all })
    }

    /// Returns a failure for a step that contradicts an earlier one: “n2 `did` at 1.000 s, though n1 had
    /// `done` at 0.500 s”.
    fn contradicts(&self, rule: &Rule, when: When, did: Act, earlier: When, done: Act) -> Verdict {
        let other = &self.names[earlier.node];
        let event = sentence!(reported, node = other, done);
        let though = Objection::Earlier(Earlier {
            other: (earlier.node != when.node).then(|| other.clone()),
            done,
            at: Seconds(earlier.at_us),
        });
        self.broken(rule, when, did, though).map_err(|mut failure| {
            failure
                .steps
                .insert(0, Step::of(earlier.at_us, Some(earlier.node), &event));
            failure
        })
    }

    /// Returns a failure for a broken rule: “n2 `did` at 1.000 s, though …”.
    fn broken(
        &self,
        rule: &Rule,
        When { node, at_us }: When,
        did: Act,
        though: Objection,
    ) -> Verdict {
        let name = &self.names[node];
        Err(Box::new(rule.failure(name, node, at_us, did, though)))
    }
}

impl Change {
    /// True if the replica led this term before the change, and still does.
    fn keeps_leading(&self) -> bool {
        (self.old.role, self.new.role) == (Role::Leader, Role::Leader)
            && self.old.term == self.new.term
    }

    fn begins_to_lead(&self) -> bool {
        self.new.role == Role::Leader && !self.keeps_leading()
    }

    /// Returns the replica and the time of its previous report.
    fn before(&self) -> When {
        When {
            at_us: self.old.at_us,
            ..self.when
        }
    }
}
