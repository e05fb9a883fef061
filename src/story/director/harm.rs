//! Describes the world's notices, above all the broken properties, with the author's names.

use raftarium_sentence::{Text, ToText, sentence};

use super::Director;
use crate::raft::{LogIndex, ReplicaId};
use crate::sim::notice::TraceEvent;
use crate::sim::property::NO_STALE_READ;
use crate::sim::property::harm::{HarmKind, HarmReport, Party};
use crate::sim::violation::Violation;
use crate::story::StoryPerformance;

impl Director<'_> {
    pub(super) fn describe_notices(&mut self) {
        self.refusal = None;
        let notices = self.world.take_notices();
        // The world reports a commit last, but a next configuration and a removed leader's end follow from it.
        let commit = notices.iter().find_map(|notice| match notice.what {
            TraceEvent::Committed { commit_index, .. } => Some(commit_index),
            _ => None,
        });
        let follows = |what: &TraceEvent| {
            commit.is_some_and(|index| match what {
                TraceEvent::MembershipAppended { membership, .. } => membership.index > index,
                other => matches!(other, TraceEvent::SteppedDown { .. }),
            })
        };
        for is_late in [false, true] {
            for notice in notices
                .iter()
                .filter(|notice| follows(&notice.what) == is_late)
            {
                self.describe_notice(&notice.what);
            }
        }
    }

    fn describe_notice(&mut self, notice: &TraceEvent) {
        let sentence = match *notice {
            TraceEvent::MembershipAppended {
                replica,
                ref membership,
            } => return self.describe_configuration(replica, membership.index),
            TraceEvent::MessageRefused { refusal, .. } => {
                self.refusal = Some(refusal);
                return;
            }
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
                    HarmReport::new(HarmKind::StaleRead, text, &[replica], None),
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
    pub(super) fn note_harm(&mut self, harm: HarmReport) {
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
        let index = index.map(LogIndex);
        self.note_harm(HarmReport::new(HarmKind::Stalled, text, &[id], index));
    }

    fn note_broken(&mut self, property: &str, harm: HarmReport) {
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

    fn harm_of(&self, violation: &Violation) -> HarmReport {
        let mut harm = violation.harm(self.world.first_vote(violation), &|party| {
            Some(match party {
                Party::Replica(id) => self.name(id).to_text(),
                Party::Client(_) => sentence!(harm_client),
                Party::Request(client, _) => self.command_by(client).to_text(),
            })
        });
        harm.text = match *violation {
            // The usual clause blames the replica for the commit, though its disk may only have dropped the entry.
            Violation::CommittedOnQuorum { index, .. } => sentence!(harm_no_majority, index),
            // The clause may begin with an author's name, which must keep its case.
            _ => sentence!(harm, what = harm.text),
        };
        if let Violation::ExactlyOnce { index, .. } = violation {
            let appliers = self.or_those(&[], &|id| self.commit_index(id) >= index.0);
            harm.replicas = appliers.iter().map(|id| id.0).collect();
        }
        harm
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

fn gravity(harm: &HarmReport) -> u8 {
    match harm.kind {
        HarmKind::Broken | HarmKind::EntryLost | HarmKind::NotOnDisk | HarmKind::Stalled => 0,
        HarmKind::TwoVotes => 1,
        _ => 2,
    }
}
