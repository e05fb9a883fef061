//! Shows the progress of long work.

use std::time::Duration;

use indicatif::ProgressBar;

use crate::cli::work;

/// Returns a progress bar that also redraws on a timer, because a run takes seconds.
pub(super) fn bar(template: &str, length: u64) -> ProgressBar {
    let progress = work::bar(template, length);
    progress.enable_steady_tick(Duration::from_millis(500));
    progress
}
