//! Distinguishes wrong fields in a `RequestVote` from a lost log, as far as the RPCs can.

use raftarium_sentence::sentence;

use crate::data::failure::{CAUSES_MAX, Cause, Citation, Clue, Failure, Seconds};
use crate::data::keys::EntryId;
use crate::mit::rpc::Vote;
use crate::mit::{Watch, When};

/// A `RequestVote` whose last entry is unset, or has a term that the candidate's log can't have.
#[derive(Clone, Copy, Debug)]
pub(in crate::mit) struct Misreport {
    /// The index of the request in the history of calls.
    call: usize,
    claimed: EntryId<i64>,
    /// The candidate's last entry, according to the earlier RPCs.
    held: EntryId<i64>,
}

impl Watch {
    /// Keeps the run's first misreport. This must precede the other uses of a request, since the implied logs trust it.
    pub(in crate::mit) fn note_misreport(&mut self, when: When, vote: &Vote) {
        let Some((claimed, held)) = vote.log_end.zip(self.logs.end_before(when.node, vote)) else {
            return;
        };
        if self.misreport.is_some() || held.index == 0 || !self.understands_entries() {
            return;
        }
        let claimed = self.logs.meant_by(claimed);
        self.votes.fills_fields |= claimed == held;
        // If the solution is known to fill the fields, the log may really be empty.
        if self.votes.fills_fields && claimed.term <= 0 && claimed.index <= 0 {
            return;
        }
        // Some solutions count the last index from 0.
        let is_unset = claimed.term <= 0 || claimed.index <= 0 && held.index > 1;
        // A leader may have appended an entry of its own that no RPC has carried.
        let is_impossible = match self.votes.leader_of(claimed.term) {
            Some(leader) => leader != when.node && claimed.term > held.term,
            None => claimed.term >= vote.term || !self.votes.has_votes(when.in_term(claimed.term)),
        };
        if claimed != held && (is_unset || is_impossible) {
            self.misreport = Some(Misreport {
                call: self.calls.history.len(),
                claimed,
                held,
            });
        }
    }

    /// Adds the misreport to a failure that may come from comparing the wrong logs.
    pub(super) fn add_misreport(&self, failure: &mut Failure) {
        let Some(Misreport {
            call,
            claimed,
            held,
        }) = self.misreport
        else {
            return;
        };
        let call = self.calls.history.get(call);
        let Some(call) = call.filter(|call| call.out.sent_us <= failure.at_us) else {
            return;
        };
        let is_first = match failure.causes[..] {
            // The voter was wrong even by the fields that it got.
            [.., Cause::VotesForOlderLog] => false,
            [.., Cause::VoteFields]
            | [
                Cause::IncompleteLeader
                | Cause::IdleVoter
                | Cause::LogComparison
                | Cause::VoteRefused,
                ..,
            ] => true,
            // A log that seems too new may win an election, and the followers then refuse to give up committed entries.
            _ if failure.is_outage() => claimed.term > held.term,
            _ => return,
        };
        failure.causes.retain(|&cause| cause != Cause::VoteFields);
        failure.causes.truncate(CAUSES_MAX - 1);
        let place = if is_first { 0 } else { failure.causes.len() };
        failure.causes.insert(place, Cause::VoteFields);
        let node = call.caller;
        let text = sentence!(
            misreport,
            at = Seconds(call.out.sent_us),
            caller = self.names[node],
            index = claimed.index,
            term = claimed.term,
            own_index = held.index,
            own_term = held.term
        );
        failure.clues.push(match call.out.message {
            Some(message) => Clue::OfMessage(text, Citation { message, node }),
            None => Clue::Fact(text),
        });
    }
}
