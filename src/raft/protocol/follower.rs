//! The follower, which copies its leader's log (§5.3) or snapshot (§7), and answers the leader.
//!
//! When these functions are called, `receive` has already made the replica a follower of that leader.

use super::core::Core;
use super::decisions::{Decision, MatchDecision};
use super::effects::Effects;
use super::flaws;
use super::incoming::{Chunk, IncomingSnapshot, Received};
use super::rules;
use super::types::entries::Entries;
use super::types::ids::{LogIndex, Position, ReplicaId};
use super::types::message::Body;
use crate::flaw::Flaw;

/// The state that only a follower has.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Follower {
    /// The leader of the current term, once the follower has heard from it.
    pub leader: Option<ReplicaId>,
}

/// The fields of an `AppendEntries` from the leader of the current term.
pub(super) struct Append<'a> {
    pub(super) prev_log: Position,
    pub(super) entries: &'a Entries,
    pub(super) leader_commit: LogIndex,
    pub(super) round: u64,
}

/// Handles entries or a heartbeat from the leader of the current term.
pub(super) fn on_append_entries(
    core: &mut Core,
    leader: ReplicaId,
    append: &Append,
    effects: &mut Effects,
) {
    let &Append {
        prev_log,
        entries,
        leader_commit,
        round,
    } = append;
    // Give the lease promise even if the entries are rejected, because the promise concerns who leads, not
    // the log.
    let promised_ticks = core.promise(effects);
    let decision = rules::decide_match(&core.durable.log, prev_log);
    let decision = flaws::log_match(core, prev_log, decision, effects);
    let (conflict_term, conflict_index) = match decision {
        MatchDecision::Matched => {
            // Acknowledge only up to this message's last entry. The follower's log may continue beyond that
            // with entries from an older leader, which this leader must not count.
            let match_index = entries.last().map_or(prev_log.index, |last| last.index);
            core.append_matching(entries, effects);
            // Figure 2 limits the commit index to the message's last entry here. The leader has already
            // applied that limit, and the module `refusal` has verified it.
            core.commit_to(leader_commit, effects);
            let answer = Body::AppendAccepted {
                match_index,
                round,
                promised_ticks,
            };
            core.send(leader, answer, effects);
            return;
        }
        MatchDecision::Missing { last_index, .. } => (None, last_index.next()),
        MatchDecision::Conflict {
            term, first_index, ..
        } => (Some(term), first_index),
    };
    flaws::after_mismatch(core, leader_commit, effects);
    // The hint lets the leader skip a whole term at once (§5.3, end).
    effects.decisions.push(Decision::Match { leader, decision });
    let answer = Body::AppendRejected {
        prev_log_index: prev_log.index,
        conflict_term,
        conflict_index,
        round,
        promised_ticks,
    };
    core.send(leader, answer, effects);
}

/// Handles a snapshot chunk from the leader of the current term.
pub(super) fn on_install_snapshot(
    core: &mut Core,
    leader: ReplicaId,
    chunk: Chunk,
    round: u64,
    effects: &mut Effects,
) {
    let last = chunk.last;
    let received = receive_chunk(core, leader, chunk, effects);
    let promised_ticks = core.promise(effects);
    let answer = match received {
        Some(received) => Body::SnapshotReceived {
            last,
            received,
            round,
            promised_ticks,
        },
        None => Body::AppendAccepted {
            match_index: last.index,
            round,
            promised_ticks,
        },
    };
    core.send(leader, answer, effects);
}

/// Adds a chunk to the incoming snapshot. Returns the number of bytes received so far, or `None` if the
/// snapshot is now installed or brings nothing new.
pub(super) fn receive_chunk(
    core: &mut Core,
    from: ReplicaId,
    chunk: Chunk,
    effects: &mut Effects,
) -> Option<u64> {
    // Ignore a snapshot that ends at or before the commit index. Installing it would undo commands whose
    // results clients have already seen.
    let older = chunk.last.index <= core.commit_index;
    if older && core.breaks(Flaw::OlderSnapshot) {
        effects.note_flaw(Flaw::OlderSnapshot); // flaw
    } else if older {
        core.incoming = None;
        return None;
    }
    match IncomingSnapshot::receive(&mut core.incoming, from, chunk) {
        Received::Part(received) => Some(received),
        Received::Complete(snapshot) => {
            core.restore(snapshot, effects);
            None
        }
    }
}
