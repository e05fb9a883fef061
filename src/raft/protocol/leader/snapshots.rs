//! Sends a snapshot, chunk by chunk, to a follower that lacks compacted entries (§7).

use std::sync::Arc;

use super::answer::Answer;
use super::progress::{Progress, ProgressState};
use super::{Leader, Leads};
use crate::protocol::core::Core;
use crate::protocol::effects::Effects;
use crate::protocol::types::durable::Snapshot;
use crate::protocol::types::ids::{Position, ReplicaId};
use crate::protocol::types::message::Body;
use crate::variant::Variant;

/// A snapshot of at most this size is cheap enough to be repeated with a heartbeat, which saves a round trip.
const SMALL_SNAPSHOT_BYTES: usize = 16 * 1024;

impl Leader {
    /// Handles a follower's report that it has `received` bytes of the snapshot, and sends the next chunk.
    pub(in crate::protocol) fn on_snapshot_received(
        &mut self,
        core: &mut Core,
        answer: Answer,
        last: Position,
        received: u64,
        effects: &mut Effects,
    ) -> Leads {
        self.note_answer(core, answer);
        if let Some(progress) = self.followers.get_mut(answer.from)
            && note_received(core, progress, last, received)
        {
            self.replicate(core, answer.from, false, effects);
        }
        self.after_answer(core, effects)
    }
}

/// Records how many bytes the follower has of the snapshot that ends with `last`. Returns true if that is the
/// snapshot being sent to it.
fn note_received(core: &Core, progress: &mut Progress, last: Position, received: u64) -> bool {
    let log_start = core.durable.log.base().index;
    let keeps = core.settings().catch_up_bytes > 0;
    let ProgressState::Snapshot {
        snapshot,
        offset,
        awaiting,
    } = &mut progress.state
    else {
        return false;
    };
    if snapshot.last != last {
        return false;
    }
    // If the entries after this snapshot were compacted while the answer was in flight, restart with the
    // newest snapshot. From now on the leader keeps the entries that the follower needs. Restart only once,
    // or the transfer might never end.
    if *offset == 0
        && snapshot.last.index < log_start
        && let Some(catch_up) = progress.catch_up.as_mut().filter(|it| !it.restarted)
        && keeps
    {
        catch_up.restarted = true;
        start_snapshot(core, progress);
        return true;
    }
    // An answer to a duplicated chunk reports no progress, so keep waiting.
    let news = received != *offset;
    let is_lost = repeats_only_lost_chunks(core, snapshot) && progress.round > progress.chunk_round;
    *offset = received;
    *awaiting &= !news && !is_lost;
    true
}

/// Switches a follower that lacks compacted entries to receiving the newest snapshot.
pub(super) fn start_snapshot(core: &Core, progress: &mut Progress) {
    let snapshot = core.durable.snapshot.clone();
    let snapshot = snapshot.expect("what is compacted is in the snapshot");
    progress.begin_catch_up(core.durable.log.last_index());
    progress.next_index = snapshot.last.index.next();
    progress.state = ProgressState::Snapshot {
        snapshot,
        offset: 0,
        awaiting: false,
    };
}

/// Sends the next snapshot chunk. If the last chunk is unanswered, repeats it only if `again` is true.
pub(super) fn send_chunk(
    core: &Core,
    round: u64,
    to: ReplicaId,
    progress: &mut Progress,
    again: bool,
    effects: &mut Effects,
) {
    let log_start = core.durable.log.base().index;
    let repeats_contents = progress.repeats_contents(core);
    let ProgressState::Snapshot {
        snapshot,
        offset,
        awaiting,
    } = &mut progress.state
    else {
        return;
    };
    if *awaiting && !again {
        return;
    }
    // Switch to the newest snapshot if the follower has received nothing yet. But once the first chunk is in
    // flight, switch only if the entries after the old snapshot are gone. Otherwise a follower on a slow link
    // could be restarted again and again, and never complete a snapshot.
    let unseen = *offset == 0 && (!*awaiting || snapshot.last.index < log_start);
    let bytes_max = if *awaiting && (!repeats_contents || repeats_only_lost_chunks(core, snapshot))
    {
        0
    } else {
        progress.chunk_round = round;
        core.settings().chunk_bytes
    };
    *awaiting = true;
    progress.idle_ticks = 0;
    let newest = core.durable.snapshot.as_ref();
    if let Some(newest) = newest.filter(|newest| unseen && newest.last != snapshot.last) {
        *snapshot = newest.clone();
        progress.next_index = newest.last.index.next();
    }
    let chunk = snapshot.chunk_at(*offset, bytes_max);
    progress.unanswered_bytes = progress.unanswered_bytes.saturating_add(chunk.bytes.len());
    let body = Body::InstallSnapshot {
        last: snapshot.last,
        membership: Arc::clone(&snapshot.membership),
        offset: chunk.offset,
        chunk: chunk.bytes,
        total: snapshot.data.len() as u64,
        round,
    };
    core.send(to, body, effects);
}

/// True if heartbeats carry an empty chunk, whose answer shows whether the last chunk was lost.
fn repeats_only_lost_chunks(core: &Core, snapshot: &Snapshot) -> bool {
    core.uses(Variant::CarefulCatchUp) && snapshot.data.len() > SMALL_SNAPSHOT_BYTES
}
