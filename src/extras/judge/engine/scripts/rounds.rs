//! Chooses random rounds for a [Figure 8](super::figure_8), the script that cuts off one leader after another.

use std::collections::VecDeque;

use raftarium_raft::rng::Pcg32;

use crate::engine::faults::index;

/// The plan for one round, which hits one leader or candidate.
#[derive(Clone, Copy, Debug, Default)]
#[expect(
    clippy::struct_excessive_bools,
    reason = "they are independent choices"
)]
pub(super) struct Round {
    /// True if the round targets the next replica that becomes a candidate, without waiting for it to win.
    pub(super) takes_candidate: bool,
    /// True if the vote requests of other candidates are dropped, so that an earlier leader is likely to be
    /// elected again.
    pub(super) favours_earlier_leader: bool,
    /// True if the replica that has been out longest is reconnected, and is among those that the leader reaches.
    pub(super) repairs_earlier_leader: bool,
    /// The number of followers that the leader reaches.
    pub(super) reach: usize,
    /// The number of messages that the leader may send to each follower that it reaches.
    pub(super) messages: usize,
    /// The number of writes that are sent to the leader at the start of the round. With 0, clients only read
    /// during the round.
    pub(super) writes: usize,
    /// True if messages to the replica are held back.
    pub(super) holds: bool,
    /// True if the replies to the leader's last messages still get through.
    pub(super) hears_replies: bool,
    /// True if the leader is cut off as soon as it acknowledges a write.
    pub(super) ends_with_acknowledgement: bool,
    /// True if the leader is killed instead of cut off, provided that kills are allowed.
    pub(super) kills: bool,
    /// True if the followers that the leader has reached are cut off too, provided that they and the leader
    /// are at most `out_max` replicas.
    pub(super) takes_followers_along: bool,
    /// The number of replicas that may be cut off or down after the round.
    pub(super) out_max: usize,
}

/// Draws the rounds for a cluster of this size.
///
/// One script in three begins with a comeback, which random rounds produce too rarely. A leader sends
/// entries to a minority. A second leader overwrites those entries in the first leader's log. Then the first
/// leader is elected again, and anything that it has kept from its first term is wrong.
pub(super) fn draw(rng: &mut Pcg32, nodes: usize, holds: bool) -> VecDeque<Round> {
    let minority = (nodes - 1) / 2;
    let count = 2 + rng.below(5);
    let mut rounds: VecDeque<Round> = (0..count.max(3))
        .map(|_| random(rng, nodes, holds))
        .collect();
    if rng.below(3) > 0 {
        rounds.truncate(count as usize);
        return rounds;
    }
    let plain = Round {
        writes: 1,
        hears_replies: true,
        out_max: minority,
        ..Round::default()
    };
    rounds[0] = Round {
        reach: minority - 1,
        messages: 6,
        writes: 4,
        holds,
        takes_followers_along: true,
        ..plain
    };
    rounds[1] = Round {
        repairs_earlier_leader: true,
        reach: nodes,
        messages: 6,
        ..plain
    };
    rounds[2] = Round {
        favours_earlier_leader: true,
        takes_candidate: false,
        holds: false,
        messages: 4,
        ..rounds[2]
    };
    rounds
}

fn random(rng: &mut Pcg32, nodes: usize, holds: bool) -> Round {
    let takes_candidate = holds && rng.below(3) == 0;
    let holds_replies = takes_candidate || holds && rng.below(2) == 0;
    Round {
        takes_candidate,
        favours_earlier_leader: rng.below(4) == 0,
        repairs_earlier_leader: rng.below(6) == 0,
        reach: index(rng, nodes / 2 + 2).min(nodes / 2),
        messages: 1 + index(rng, 6),
        writes: index(rng, 4),
        holds: holds_replies,
        hears_replies: holds_replies || rng.below(3) > 0,
        ends_with_acknowledgement: rng.below(2) == 0,
        // Don't kill in a script that holds messages back, because a kill would drop the held messages.
        kills: !holds && rng.below(3) == 0,
        takes_followers_along: rng.below(3) == 0,
        out_max: 1 + index(rng, (nodes - 1) / 2),
    }
}
