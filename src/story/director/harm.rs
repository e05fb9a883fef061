//! Describes the world's notices, above all the broken properties, with the author's names.

use raftarium_sentence::{Text, sentence};

use super::Director;
use crate::raft::{LogIndex, ReplicaId};
use crate::sim::notice::TraceEvent;
use crate::sim::property::NO_STALE_READ;
use crate::sim::violation::Violation;
use crate::story::{StoryHarm, StoryPerformance};

impl Director<'_> {
    pub(super) fn describe_notice(&mut self, notice: &TraceEvent) {
        let sentence = match *notice {
            TraceEvent::LeaderElected { replica, term } => {
                sentence!(is_elected, name = self.name(replica), term = term.0)
            }
            TraceEvent::SteppedDown { replica, term } => {
                sentence!(steps_down, name = self.name(replica), term = term.0)
            }
            TraceEvent::Committed {
                replica,
                commit_index,
            } => sentence!(commits, name = self.name(replica), index = commit_index.0),
            TraceEvent::LogTruncated {
                replica,
                last_index,
            } if last_index.0 < self.picture.log(replica).len() as u64 => {
                sentence!(
                    truncates,
                    name = self.name(replica),
                    index = last_index.0 + 1
                )
            }
            TraceEvent::SnapshotInstalled { replica, index } => {
                sentence!(installs, name = self.name(replica), index = index.0)
            }
            TraceEvent::StaleRead {
                replica,
                committed_index,
                ..
            } => {
                let text = sentence!(
                    harm_stale_read,
                    name = self.name(replica),
                    index = committed_index.0
                );
                return self.note_broken(
                    NO_STALE_READ.name,
                    harm("stale_read", text, &[replica], None),
                );
            }
            TraceEvent::Violated { ref violation } => {
                return self.note_broken(violation.property().name, self.harm_of(violation));
            }
            _ => return,
        };
        self.narrate(sentence);
    }

    /// Gives the present event this harm, unless it has one that is as grave.
    pub(super) fn note_harm(&mut self, harm: StoryHarm) {
        if self
            .event
            .harm
            .as_ref()
            .is_none_or(|known| gravity(known) < gravity(&harm))
        {
            self.event.harm = Some(harm);
        }
    }

    /// Notes a bug that breaks no safety property, but prevents progress.
    pub(super) fn note_stall(&mut self, text: Text, id: ReplicaId, index: Option<u64>) {
        self.note_harm(harm("stalled", text, &[id], index.map(LogIndex)));
    }

    fn note_broken(&mut self, property: &str, harm: StoryHarm) {
        if !self
            .performance
            .broken
            .iter()
            .any(|known| known == property)
        {
            self.performance.broken.push(property.into());
        }
        self.note_harm(harm);
    }

    fn harm_of(&self, violation: &Violation) -> StoryHarm {
        let rule = violation.property().statement_text();
        let name = |id| self.name(id);
        let at_entry = |kind, text, id, index| harm(kind, text, &[id], Some(index));
        match *violation {
            Violation::ElectionSafety {
                term,
                first,
                second,
            } => {
                let text = sentence!(harm_two_leaders, names = self.names(&[first, second]), term);
                harm("two_leaders", text, &[second, first], None)
            }
            Violation::LeaderCompleteness { leader, index, .. } => {
                let text = sentence!(harm_leader_lacks, name = name(leader), index);
                at_entry("committed_lost", text, leader, index)
            }
            Violation::CommittedStays { replica, index } => {
                let text = sentence!(harm_replaced, name = name(replica), index);
                at_entry("committed_lost", text, replica, index)
            }
            Violation::IndexOrder {
                replica,
                commit,
                last,
                ..
            } if commit > last => {
                let text = sentence!(harm_deleted, name = name(replica), index = commit);
                at_entry("committed_lost", text, replica, commit)
            }
            Violation::CommittedOnQuorum { replica, index } => at_entry(
                "no_majority",
                sentence!(harm_no_majority, index),
                replica,
                index,
            ),
            Violation::StateMachineSafety { replica, index }
            | Violation::EqualState { replica, index } => {
                let text = sentence!(harm_other_state, name = name(replica), index);
                at_entry("disagree", text, replica, index)
            }
            Violation::LogMatching { replica, index, .. } => {
                let text = sentence!(harm_other_log, name = name(replica), index);
                at_entry("disagree", text, replica, index)
            }
            Violation::ExactlyOnce { index, client, .. } => {
                let appliers = self.or_those(&[], &|id| self.commit_index(id) >= index.0);
                let text = sentence!(harm_applied_twice, command = self.command_by(client), index);
                harm("applied_twice", text, &appliers, Some(index))
            }
            Violation::WriteBeforeSend { replica, to, .. } => {
                let text = sentence!(harm_not_on_disk, name = name(replica), other = name(to));
                harm("not_on_disk", text, &[replica], None)
            }
            Violation::MatchIndex {
                leader,
                follower,
                match_index: index,
                ..
            } => {
                let (name, other) = (name(leader), name(follower));
                let text = sentence!(harm_match_index, name, other, index);
                at_entry("broken", text, follower, index)
            }
            Violation::NeverBack { replica, .. }
            | Violation::OneVoteATerm { replica, .. }
            | Violation::IndexOrder { replica, .. } => {
                let text = sentence!(harm_at, name = name(replica), rule);
                harm("broken", text, &[replica], None)
            }
            _ => harm("broken", sentence!(harm, rule), &[], None),
        }
    }
}

/// Removes the lesser harms from the picture. An unsaved vote, for example, is only a step towards two leaders.
pub(super) fn keep_the_gravest(performance: &mut StoryPerformance) {
    let events = performance.steps.iter().flat_map(|step| &step.events);
    let gravest = events
        .filter_map(|event| event.harm.as_ref())
        .map(gravity)
        .max();
    for event in performance
        .steps
        .iter_mut()
        .flat_map(|step| &mut step.events)
    {
        event.harm.take_if(|harm| Some(gravity(harm)) < gravest);
    }
}

fn gravity(harm: &StoryHarm) -> u8 {
    match harm.kind {
        "broken" | "not_on_disk" | "stalled" => 0,
        "two_votes" => 1,
        _ => 2,
    }
}

fn harm(
    kind: &'static str,
    text: Text,
    replicas: &[ReplicaId],
    index: Option<LogIndex>,
) -> StoryHarm {
    StoryHarm {
        kind,
        text,
        replicas: replicas.iter().map(|id| id.0).collect(),
        index: index.map(|index| index.0),
    }
}
