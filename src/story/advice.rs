//! Proposes lines to an author. Each proposal is performed first, and is made only if the story accepts it.
//!
//! If `A sends to B` fails, `A sends to B, lost` is tried in its place. That works if a link is cut, and so becomes the
//! advice. It fails too if A does not lead, and then there is no advice.

use raftarium_sentence::{Text, sentence};

use super::Bugs;
use super::director::{self, LostVote};
use super::grammar::{Claim, Statement};
use super::lines::normalised;
use super::script::{Line, Script};
use super::tables::written_name;
use crate::raft::ReplicaId;
use crate::sim::view::RoleKind;

/// A story to which lines can be proposed.
pub(super) struct Adviser<'a> {
    pub(super) text: &'a str,
    pub(super) script: &'a Script,
    pub(super) bugs: Bugs,
}

/// The place of a proposed line, relative to the line that it is to mend.
#[derive(Clone, Copy)]
enum Placement {
    Instead,
    Before,
    AmongSettings,
}

impl Adviser<'_> {
    /// Returns advice for the line at which the story stops.
    pub(super) fn for_error(&self, number: usize) -> Option<Text> {
        let failed = self
            .script
            .lines
            .iter()
            .find(|line| line.number == number)?;
        match &failed.statement {
            // Authors confuse the event `wins` with the claim `leads`.
            Statement::Claim(Claim::Role {
                replicas,
                role: RoleKind::Leader,
                term: None,
            }) => {
                let line = format!("{} wins", self.names(replicas));
                self.accepts(failed, &line, Placement::Instead)
                    .then(|| sentence!(advice_elect, line))
            }
            Statement::Elect {
                candidate,
                wins: true,
                ..
            } => {
                let line = format!("{} leads", self.name(*candidate));
                self.accepts(failed, &line, Placement::Instead)
                    .then(|| sentence!(advice_claim, line))
            }

            // A message cannot arrive.
            Statement::Send {
                leader,
                followers,
                through,
                ..
            } => {
                let part = through.map_or(String::new(), |index| format!(" entry {index}"));
                self.try_as_lost(failed, *leader, &format!("sends{part} to"), followers)
            }
            Statement::Ask {
                candidate, voters, ..
            } => self
                .try_before(failed, &format!("{} times out", self.name(*candidate)))
                .or_else(|| self.try_as_lost(failed, *candidate, "asks", voters)),
            Statement::DelayedArrives { .. } | Statement::ReplyArrives => {
                self.try_before(failed, "heal")
            }

            // The line needs a setting or an earlier event.
            Statement::StepDown(_) => self.try_setting(failed, "check-quorum: yes"),
            Statement::TimeOut {
                term: Some(term @ 2..),
                ..
            } => self.try_setting(failed, &format!("term: {}", term - 1)),
            Statement::Append { leader, .. } => self.try_ending_handover(failed, *leader),
            // A leader refuses a change during a handover, while the last change is not committed, and before it has
            // committed an entry of its own term.
            Statement::Change(change) => self
                .try_ending_handover(failed, change.leader)
                .or_else(|| {
                    self.try_before(
                        failed,
                        &format!("{} sends to all", self.name(change.leader)),
                    )
                })
                .or_else(|| self.try_setting(failed, "no-op: yes")),
            _ => None,
        }
    }

    /// A replica whose disk has lost its vote can vote twice, but only in that same term. So this proposes to name that
    /// term in the next election that asks the replica.
    pub(super) fn for_lost_vote(&self, lost: &LostVote) -> Option<Text> {
        // An empty group means all.
        let asks_voter = |voters: &[ReplicaId]| voters.is_empty() || voters.contains(&lost.voter);
        let lines = &self.script.lines;
        for later in lines.iter().filter(|line| line.number > lost.line) {
            if let Statement::Elect {
                candidate,
                voters,
                term: None,
                wins: true,
            } = &later.statement
                && asks_voter(voters)
            {
                let line = format!(
                    "{} wins term {} with {}",
                    self.name(*candidate),
                    lost.term,
                    self.names(voters)
                );
                return self
                    .accepts(later, &line, Placement::Instead)
                    .then(|| sentence!(advice_same_term, line));
            }
        }
        None
    }

    /// Proposes the failed line with the ending `lost`.
    fn try_as_lost(
        &self,
        failed: &Line,
        from: ReplicaId,
        verb: &str,
        to: &[ReplicaId],
    ) -> Option<Text> {
        let line = format!("{} {verb} {}, lost", self.name(from), self.names(to));
        self.accepts(failed, &line, Placement::Instead)
            .then(|| sentence!(advice_attempt, line))
    }

    /// Proposes to end a handover first, because a leader accepts no new entries while it hands over.
    fn try_ending_handover(&self, failed: &Line, leader: ReplicaId) -> Option<Text> {
        self.try_before(
            failed,
            &format!("{} gives up the handover", self.name(leader)),
        )
    }

    /// Proposes to insert a line before the failed one.
    fn try_before(&self, failed: &Line, line: &str) -> Option<Text> {
        self.accepts(failed, line, Placement::Before)
            .then(|| sentence!(advice_before, line))
    }

    /// Proposes to add a line to the settings.
    fn try_setting(&self, failed: &Line, line: &str) -> Option<Text> {
        self.accepts(failed, line, Placement::AmongSettings)
            .then(|| sentence!(advice_setting, line))
    }

    /// True if the story with the proposed line plays up to and including the line that is to be mended.
    fn accepts(&self, mended: &Line, proposal: &str, placement: Placement) -> bool {
        let text = normalised(self.text);
        let mut lines: Vec<&str> = text.lines().collect();
        match placement {
            Placement::Instead => lines[mended.number - 1] = proposal,
            Placement::Before => lines.insert(mended.number - 1, proposal),
            Placement::AmongSettings => lines.insert(self.script.lines[0].number - 1, proposal),
        }
        let new_number = match placement {
            Placement::Instead => mended.number,
            Placement::Before | Placement::AmongSettings => mended.number + 1,
        };
        let Ok(script) = Script::read(&lines.join("\n")) else {
            return false;
        };
        let Ok(mut director) = director::prepare(&script, self.bugs) else {
            return false;
        };
        // An error in a later line is another mistake, and no fault of the proposal.
        let error = director.play(usize::MAX).error;
        error.is_none_or(|error| error.line > new_number)
    }

    fn name(&self, id: ReplicaId) -> String {
        written_name(self.script.name(id))
    }

    fn names(&self, group: &[ReplicaId]) -> String {
        if group.is_empty() {
            return "all".into();
        }
        let names: Vec<String> = group.iter().map(|&id| self.name(id)).collect();
        names.join(" ")
    }
}
