//! Records *harms*: the damage that a story's picture marks in red.
//!
//! One bug often does several harms in a row. A replica fails to save its vote, then votes again, and so a term gets two
//! leaders. The reader should look at the worst of them. So an event keeps only one harm, and the finished story keeps
//! only those of its highest [`Gravity`].

use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sentence::Text;
use raftarium_sim::property::harm::{HarmKind, HarmReport};

use super::Transcript;

/// How bad a harm is, in ascending order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Gravity {
    /// A lesser harm, such as an unsaved vote or a lack of progress.
    Symptom,
    SecondVote,
    /// An outcome that Raft exists to prevent, such as two leaders in one term or a stale read.
    BrokenGuarantee,
}

impl Transcript {
    /// True if the present line has done a harm of the gravest kind.
    pub(crate) fn line_breaks_guarantee(&self) -> bool {
        let mut harms = self
            .events_of_line()
            .filter_map(|event| event.harm.as_ref());
        harms.any(|harm| gravity(harm) == Gravity::BrokenGuarantee)
    }

    /// Gives the present event this harm, unless it has one that is as grave.
    pub(crate) fn note_harm(&mut self, harm: HarmReport) {
        let known = self.event.harm.as_ref();
        if known.is_none_or(|known| gravity(known) < gravity(&harm)) {
            self.event.harm = Some(harm);
        }
    }

    /// Notes a bug that breaks no safety property, but prevents progress.
    pub(crate) fn note_liveness_bug(&mut self, text: Text, id: ReplicaId, index: Option<u64>) {
        let index = index.map(LogIndex);
        self.note_harm(HarmReport::new(HarmKind::Stalled, text, &[id], index));
    }

    /// Records that the safety property with this name is broken, and the harm that shows it.
    pub(crate) fn note_broken(&mut self, property: &str, harm: HarmReport) {
        let broken = &mut self.performance.broken;
        if !broken.iter().any(|known| known == property) {
            broken.push(property.into());
        }
        self.note_harm(harm);
    }

    /// Removes the lesser harms from the picture. An unsaved vote, for example, is only a step towards two leaders.
    pub(crate) fn keep_the_gravest(&mut self) {
        let events = self.performance.steps.iter().flat_map(|step| &step.events);
        let harms = events.filter_map(|event| event.harm.as_ref());
        let Some(gravest) = harms.map(gravity).max() else {
            return;
        };
        for step in &mut self.performance.steps {
            for event in &mut step.events {
                event.harm.take_if(|harm| gravity(harm) < gravest);
            }
        }
    }
}

fn gravity(harm: &HarmReport) -> Gravity {
    match harm.kind {
        HarmKind::Broken | HarmKind::EntryLost | HarmKind::NotOnDisk | HarmKind::Stalled => {
            Gravity::Symptom
        }
        HarmKind::TwoVotes => Gravity::SecondVote,
        _ => Gravity::BrokenGuarantee,
    }
}
