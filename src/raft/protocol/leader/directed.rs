//! The leader in a story, whose author directs each message. None of this is part of Raft.

use super::progress::{Progress, ProgressState};
use super::{Leader, Leads};
use crate::protocol::core::Core;
use crate::protocol::effects::Effects;
use crate::protocol::types::ids::LogIndex;

impl Leader {
    /// Sends like [`tick`](Self::tick), but lets no time pass. Only a jump of the clock makes a timer run out.
    pub(in crate::protocol) fn tick_with_stopped_timers(
        &mut self,
        core: &mut Core,
        effects: &mut Effects,
    ) -> Leads {
        self.check_quorum_if_due(core, effects)?;
        // With `check_quorum`, a story's jump is meant for that check alone, and does not end a transfer.
        let settings = core.settings();
        let timeout = settings.election_timeout_ticks_max;
        if !settings.check_quorum && self.transfer.is_some_and(|it| it.elapsed >= timeout) {
            self.tick_transfer(core, effects)?;
        }
        self.send_due_messages(core, effects)
    }
}

/// Makes a directed leader go on probing after the logs have matched. A probe carries everything from `nextIndex` on
/// and leaves that index alone, as Figure 2 does.
pub(super) fn keep_probing(core: &Core, progress: &mut Progress) {
    if core.sends_up_to.is_some() && matches!(progress.state, ProgressState::Replicate { .. }) {
        progress.state = ProgressState::Probe { awaiting: true };
    }
}

/// True if the leader is directed, and has found where the follower's log matches. The follower's state does not
/// show that, because the leader [keeps probing](keep_probing).
pub(super) fn has_matched(core: &Core, progress: &Progress) -> bool {
    core.sends_up_to.is_some() && progress.match_index > LogIndex(0)
}

/// Returns the number of entries after `index` that a directed leader may send, or `None` for any other leader.
pub(super) fn entries_max(core: &Core, index: LogIndex) -> Option<usize> {
    let count = core.sends_up_to?.0.saturating_sub(index.0);
    Some(usize::try_from(count).unwrap_or(usize::MAX))
}
