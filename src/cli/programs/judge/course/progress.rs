//! Shows a line of progress in the terminal while the runs are performed.
//!
//! The line counts the finished runs. News may follow the count, such as “; crash-1 failed; at 12 s of virtual time”.

use std::sync::OnceLock;
use std::time::Duration;

use raftarium_course::processes::lock_step::Pace;
use raftarium_judge::short;

use crate::programs::judge::options::Options;
use crate::programs::judge::progress::Progress;

/// The line of progress. Any thread may update it.
pub(super) struct ProgressLine {
    bar: Progress,
    /// The name of the first test file that failed.
    first_failed: OnceLock<String>,
}

impl ProgressLine {
    pub(super) fn new(options: &Options, run_count: usize) -> Self {
        Self {
            bar: Progress::new(options, "judging", run_count as u64),
            first_failed: OnceLock::new(),
        }
    }

    pub(super) fn count_run(&self) {
        self.bar.inc(1);
    }

    /// Names this test file as failed, unless another has failed before it.
    pub(super) fn show_failure(&self, file_name: &str) {
        self.first_failed.get_or_init(|| short(file_name));
        self.bar.set_message(self.news_of_failure());
    }

    /// Shows how far a run in virtual time has come.
    pub(super) fn show_pace(&self, pace: Pace) {
        let failure = self.news_of_failure();
        let seconds = Duration::from_micros(pace.now_us).as_secs();
        let mut news = format!("{failure}; at {seconds} s of virtual time");
        // A replica that polls makes many short waits, and each costs real time.
        if pace.polls {
            news.push_str("; longer timeouts would be faster");
        }
        self.bar.set_message(news);
    }

    pub(super) fn clear(&self) {
        self.bar.finish_and_clear();
    }

    fn news_of_failure(&self) -> String {
        match self.first_failed.get() {
            Some(name) => format!("; {name} failed"),
            None => String::new(),
        }
    }
}
