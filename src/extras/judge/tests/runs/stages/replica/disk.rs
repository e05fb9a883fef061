//! Saving and loading.

use serde_json::{Value as Json, json};

use super::{Replica, Stage, number, place, texts};

const GROUP_COMMIT_US: u64 = 8_000;

impl Replica {
    /// Returns a summary of the state that must be saved.
    pub(super) fn durable(&self) -> (u64, Json, [u64; 2], Option<u64>) {
        (
            self.term,
            self.vote.clone(),
            [self.base(), self.last()],
            self.term_at(self.last()),
        )
    }

    pub(super) fn save_if_due(&mut self, has_changed: bool) {
        let occasion = std::mem::take(&mut self.occasion);
        let is_skipped = self.has("never-saves") || self.has_for("unsaved", occasion);
        if self.solves(Stage::Disk) && has_changed && !is_skipped {
            let delay_us = if self.has("group-commit") {
                GROUP_COMMIT_US
            } else {
                0
            };
            self.save_us.get_or_insert(self.now_us + delay_us);
        }
        if self.save_us.take_if(|us| *us <= self.now_us).is_some() {
            self.out
                .extend([self.record(occasion), r#"{"disk":"sync"}"#.into()]);
        }
    }

    fn record(&self, occasion: &str) -> String {
        let unless = |is_lost, value| if is_lost { &Json::Null } else { value };
        let mut entries = &self.log[..];
        if self.has("saves-only-new-entries") {
            entries = &entries[texts(&self.loaded["log"]).count()..];
        }
        if self.has("saves-only-committed") {
            entries = &entries[..place(self.commit - self.base())];
        }
        let (term, role, log) = (self.term, self.role, json!(entries));
        let vote = unless(
            self.has("forgets-vote") || self.has_for("saves-no-vote", occasion),
            &self.vote,
        );
        let log = unless(self.has_for("saves-no-log", occasion), &log);
        let snapshot = unless(self.has_for("saves-no-snapshot", occasion), &self.snapshot);
        format!(
            r#"{{"disk":{{"replace":{{"term":{term},"role":"{role}","vote":{vote},"log":{log},"snapshot":{snapshot}}}}}}}"#
        )
    }

    pub(super) fn load(&mut self, saved: &Json) {
        (self.term, self.vote) = (number(&saved["term"]), saved["vote"].clone());
        self.log = texts(&saved["log"]).map(String::from).collect();
        self.restore(&saved["snapshot"], "loaded");
        self.loaded = saved.clone();
        if self.has("loads-role") && saved["role"] == "leader" {
            self.lead();
        } else if self.has("loads-role") && saved["role"] == "candidate" {
            (self.role, self.votes) = ("candidate", vec![self.me.clone()]);
        }
        if self.has("commits-loaded-log") {
            self.commit = self.last();
        } else if self.has("applies-loaded-log") {
            self.apply_up_to(self.last());
        } else if self.has("skips-loaded-log") {
            self.applied = self.last();
        }
        if self.has("starts-without-sessions") {
            self.machine["sessions"] = Json::Null;
        }
    }
}
