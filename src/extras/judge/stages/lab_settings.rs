//! The ways in which a run of MIT's lab differs from a run of a stage.

use crate::data::audience::Setup;
use crate::{Profile, Settings};

/// Changes the settings of a stage into those of the lab's part.
pub fn adjust(settings: &mut Settings) {
    settings.setup = Setup::MitLab;
    settings.profile = Profile {
        // The state is polled with `GetState`. It never shows a candidate, and may show a term that is not saved yet.
        fields: &["term"],
        reports_each_step: false,
        // The store is ours, and the lab is about Raft alone.
        has_sessions: false,
        // A peer may wait for seconds in a call to one that is cut off.
        never_blocks: false,
        // Many solutions send only every 100 ms, and would otherwise never see one request overtake another.
        delay_factor: 3,
    };
    // The lab numbers its peers from 0, and so do the student's prints.
    settings.first_node = 0;
    // The lab's tests submit commands in quick succession, and many bugs need several commands in one RPC.
    settings.think_us = 80_000;
    // The lab's network has neither of these faults.
    (settings.allowed.pause, settings.allowed.duplicate) = (false, false);
}
