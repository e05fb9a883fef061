//! Advises an author how to mend a line. Each proposal is performed first, and is made only if it works.
//!
//! If `A sends to B` fails, `A sends to B, lost` is tried in its place. That works if a link is cut, and so becomes the
//! advice. It fails too if A does not lead, and then there is no advice.

mod proposals;

use raftarium_sentence::Text;

use super::director::LostVote;
use super::lines::normalised;
use super::script::{Line, Script};
use super::{ALL_STEPS, Bugs, director};
use proposals::{Placement, Proposal};

/// A story to which lines can be proposed.
pub(super) struct Adviser<'a> {
    pub(super) text: &'a str,
    pub(super) script: &'a Script,
    pub(super) bugs: Bugs,
}

impl Adviser<'_> {
    /// Returns advice for the line with this number, at which the story stops.
    pub(super) fn for_error(&self, number: usize) -> Option<Text> {
        let lines = &self.script.lines;
        let failed = lines.iter().find(|line| line.number == number)?;
        for proposal in proposals::for_failed(self.script, &failed.statement) {
            if self.works(&proposal, failed) {
                return Some(proposal.advice);
            }
        }
        None
    }

    /// A replica whose disk has lost its vote can vote twice, but only in that same term. So this proposes to name that
    /// term in the next election that asks the replica.
    pub(super) fn for_lost_vote(&self, lost: &LostVote) -> Option<Text> {
        let lines = &self.script.lines;
        for later in lines.iter().filter(|line| line.number > lost.line) {
            if let Some(proposal) = proposals::in_lost_term(self.script, &later.statement, lost) {
                return self.works(&proposal, later).then_some(proposal.advice);
            }
        }
        None
    }

    /// True if the story with the proposed line plays up to and including the line that is to be mended.
    fn works(&self, proposal: &Proposal, mended: &Line) -> bool {
        let text = self.text_with(proposal, mended);
        let new_number = match proposal.placement {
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
    fn text_with(&self, proposal: &Proposal, mended: &Line) -> String {
        let text = normalised(self.text);
        let mut lines: Vec<&str> = text.lines().collect();
        // Line numbers count from 1, and positions from 0.
        let position = mended.number - 1;
        let first_statement = self.script.lines[0].number - 1;
        match proposal.placement {
            Placement::Instead => lines[position] = &proposal.line,
            Placement::Before => lines.insert(position, &proposal.line),
            Placement::AmongSettings => lines.insert(first_statement, &proposal.line),
        }
        lines.join("\n")
    }
}
