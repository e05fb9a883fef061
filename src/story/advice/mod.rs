//! Proposes lines to an author. Each proposal is performed first, and is made only if the story accepts it.
//!
//! If `A sends to B` fails, `A sends to B, lost` is tried in its place. That works if a link is cut, and so becomes the
//! advice. It fails too if A does not lead, and then there is no advice.

use raftarium_sentence::{Text, sentence};

use super::director::{self, LostVote};
use super::grammar::{ALL, Claim, Statement};
use super::lines::normalised;
use super::script::{Line, Script};
use super::tables::written_name;
use super::{ALL_STEPS, Bugs};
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
    /// Returns advice for the line with this number, at which the story stops. The first accepted proposal wins:
    ///
    /// | attempt | failed line | proposal | `Placement` |
    /// |---|---|---|---|
    /// | other verb | `A leads` | `A wins` | `Instead` |
    /// | earlier event | `A asks B` | `A times out` | `Before` |
    /// | lost message | `A sends to B` | `A sends to B, lost` | `Instead` |
    /// | setting | `A steps down` | `check-quorum: yes` | `AmongSettings` |
    pub(super) fn for_error(&self, number: usize) -> Option<Text> {
        let lines = &self.script.lines;
        let failed = lines.iter().find(|line| line.number == number)?;
        self.try_other_verb(failed)
            .or_else(|| self.try_earlier_event(failed))
            .or_else(|| self.try_lost_message(failed))
            .or_else(|| self.try_setting(failed))
    }

    /// Authors confuse the event `wins` with the claim `leads`, so this proposes one for the other.
    fn try_other_verb(&self, failed: &Line) -> Option<Text> {
        match &failed.statement {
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
            _ => None,
        }
    }

    /// Proposes to insert an event that the failed line needs.
    fn try_earlier_event(&self, failed: &Line) -> Option<Text> {
        let proposals = match &failed.statement {
            Statement::Ask { candidate, .. } => vec![self.event(*candidate, "times out")],
            Statement::DelayedArrives { .. } | Statement::ReplyArrives => vec!["heal".into()],
            // A leader accepts no new entries while it hands over.
            Statement::Append { leader, .. } => vec![self.event(*leader, "gives up the handover")],
            // A change of the membership must also wait until the previous one is committed.
            Statement::Change(change) => vec![
                self.event(change.leader, "gives up the handover"),
                self.event(change.leader, "sends to all"),
            ],
            _ => return None,
        };
        let line = proposals
            .into_iter()
            .find(|line| self.accepts(failed, line, Placement::Before))?;
        Some(sentence!(advice_before, line))
    }

    /// Proposes the failed line with the ending `lost`, for a message that cannot arrive.
    fn try_lost_message(&self, failed: &Line) -> Option<Text> {
        let (sender, verb, receivers) = match &failed.statement {
            Statement::Ask {
                candidate, voters, ..
            } => (candidate, "asks".into(), voters),
            Statement::Send {
                leader,
                followers,
                through,
                ..
            } => match through {
                Some(index) => (leader, format!("sends entry {index} to"), followers),
                None => (leader, "sends to".into(), followers),
            },
            _ => return None,
        };
        let line = self.event(*sender, &format!("{verb} {}, lost", self.names(receivers)));
        self.accepts(failed, &line, Placement::Instead)
            .then(|| sentence!(advice_attempt, line))
    }

    /// Proposes to add a setting that the failed line needs.
    fn try_setting(&self, failed: &Line) -> Option<Text> {
        let line = match &failed.statement {
            Statement::StepDown(_) => "check-quorum: yes".into(),
            // The story can begin in the term before the wanted one.
            Statement::TimeOut {
                term: Some(term), ..
            } if *term > 1 => format!("term: {}", term - 1),
            // A leader changes the membership only after it has committed an entry of its own term.
            Statement::Change(_) => "no-op: yes".into(),
            _ => return None,
        };
        self.accepts(failed, &line, Placement::AmongSettings)
            .then(|| sentence!(advice_setting, line))
    }

    /// A replica whose disk has lost its vote can vote twice, but only in that same term. So this proposes to name that
    /// term in the next election that asks the replica.
    pub(super) fn for_lost_vote(&self, lost: &LostVote) -> Option<Text> {
        let lines = &self.script.lines;
        for later in lines.iter().filter(|line| line.number > lost.line) {
            if let Some(line) = self.election_in_lost_term(&later.statement, lost) {
                return self
                    .accepts(later, &line, Placement::Instead)
                    .then(|| sentence!(advice_same_term, line));
            }
        }
        None
    }

    /// Rewrites `B wins with C` as `B wins term 2 with C`, if C has lost its vote of term 2.
    fn election_in_lost_term(&self, statement: &Statement, lost: &LostVote) -> Option<String> {
        let Statement::Elect {
            candidate,
            voters,
            term: None,
            wins: true,
        } = statement
        else {
            return None;
        };
        let asks_voter = *voters == ALL || voters.contains(&lost.voter);
        let action = format!("wins term {} with {}", lost.term, self.names(voters));
        asks_voter.then(|| self.event(*candidate, &action))
    }

    /// True if the story with the proposed line plays up to and including the line that is to be mended.
    fn accepts(&self, mended: &Line, proposal: &str, placement: Placement) -> bool {
        let text = self.text_with(mended, proposal, placement);
        let new_number = match placement {
            Placement::Instead => mended.number,
            Placement::Before | Placement::AmongSettings => mended.number + 1,
        };
        let Ok(script) = Script::read(&text) else {
            return false;
        };
        let Ok(mut director) = director::prepare(&script, self.bugs) else {
            return false;
        };
        // An error in a later line is another mistake, and no fault of the proposal.
        let error = director.play(ALL_STEPS).error;
        error.is_none_or(|error| error.line > new_number)
    }

    /// Returns the story's text with the proposed line.
    fn text_with(&self, mended: &Line, proposal: &str, placement: Placement) -> String {
        let text = normalised(self.text);
        let mut lines: Vec<&str> = text.lines().collect();
        // Line numbers count from 1, and positions from 0.
        let position = mended.number - 1;
        let first_statement = self.script.lines[0].number - 1;
        match placement {
            Placement::Instead => lines[position] = proposal,
            Placement::Before => lines.insert(position, proposal),
            Placement::AmongSettings => lines.insert(first_statement, proposal),
        }
        lines.join("\n")
    }

    fn event(&self, actor: ReplicaId, action: &str) -> String {
        format!("{} {action}", self.name(actor))
    }

    fn name(&self, id: ReplicaId) -> String {
        written_name(self.script.name(id))
    }

    fn names(&self, group: &[ReplicaId]) -> String {
        if group == ALL {
            return "all".into();
        }
        let names: Vec<String> = group.iter().map(|&id| self.name(id)).collect();
        names.join(" ")
    }
}
