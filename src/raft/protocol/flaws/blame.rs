//! Records which of a replica's flaws have made a decision wrong.

use crate::flaw::Flaws;
use crate::protocol::core::Core;
use crate::protocol::{Candidate, CorrectDecision, Effects, Leader};

/// Records the flaws without which the candidate would not have won.
pub(in crate::protocol) fn blame_election(core: &Core, winner: &Candidate, effects: &mut Effects) {
    if !core.flaws.any_ever() {
        return;
    }
    let has_voted = |id| winner.votes.contains(&id);
    let wins = |flaws| core.membership().is_quorum_by(flaws, has_voted);
    blame(core.flaws, wins, CorrectDecision::Otherwise {}, effects);
}

/// Records the flaws without which the leader would not advance its commit index this far. They may have changed
/// the commit rule, or the quorum.
pub(in crate::protocol) fn blame_commit(core: &Core, leader: &Leader, effects: &mut Effects) {
    if !core.flaws.any_ever() {
        return;
    }
    let (log, term) = (&core.durable.log, core.durable.term);
    let decide = |flaws: Flaws| {
        let held = |id| leader.counted_match(core, id);
        let agreed = core.membership().agreed_by(flaws, held);
        flaws.decide_commit(agreed, log, term, core.commit_index)
    };
    let correct = CorrectDecision::Commit(decide(Flaws::NONE));
    blame(core.flaws, decide, correct, effects);
}

/// Records the `flaws` that change the result of `decide`, each with the `correct` decision. The flaws are removed one
/// by one, and a flaw is blamed if its removal would change the result.
pub(super) fn blame<T: PartialEq>(
    mut flaws: Flaws,
    decide: impl Fn(Flaws) -> T,
    correct: CorrectDecision,
    effects: &mut Effects,
) {
    let decision = decide(flaws);
    if decide(Flaws::NONE) == decision {
        return;
    }
    for flaw in flaws.broken() {
        if decide(flaws.without(flaw)) == decision {
            flaws = flaws.without(flaw);
        } else {
            effects.note_broken(flaw, correct);
        }
    }
}
