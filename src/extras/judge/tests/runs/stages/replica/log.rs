//! The replication, repair and commit of entries.

use serde_json::{Value as Json, json};

use super::{Replica, Stage, number, parts, place, text, texts};

impl Replica {
    pub(super) fn base(&self) -> u64 {
        number(&self.snapshot["index"])
    }

    pub(super) fn last(&self) -> u64 {
        self.base() + self.log.len() as u64
    }

    pub(super) fn term_at(&self, index: u64) -> Option<u64> {
        match index.checked_sub(self.base())? {
            0 => Some(number(&self.snapshot["term"])),
            offset => self.log.get(place(offset - 1)).map(|entry| parts(entry).0),
        }
    }

    pub(super) fn append_batch(&mut self) {
        if let Some(first) = self.batch.first() {
            self.waiting.insert(self.last() + 1, first.clone());
            let requests = Json::from(std::mem::take(&mut self.batch));
            self.log.push(format!("{} {requests}", self.term));
            self.occasion = "request";
        }
    }

    pub(super) fn broadcast(&mut self) {
        self.wake_us = self.now_us + self.heartbeat_us;
        self.round += 1;
        self.append_batch();
        for other in self.others.clone() {
            self.send_entries(&other);
        }
        if !self.has("commits-only-on-reply") {
            self.advance();
        }
    }

    fn send_entries(&mut self, to: &str) {
        let previous = self.next[to].saturating_sub(1).min(self.last());
        if previous < self.base() {
            return self.send_snapshot(to);
        }
        let rest = &self.log[place(previous - self.base())..];
        let count = if self.has("sends-only-uncommitted") && previous < self.commit {
            0
        } else if self.has("short-messages") {
            rest.len().min(4)
        } else {
            rest.len()
        };
        let commit = if self.has("commit-not-sent") {
            0
        } else {
            self.commit
        };
        let body = json!({"before": previous, "before_term": self.term_at(previous), "entries": rest[..count], "commit": commit, "round": self.round});
        self.send(to, "append", body);
        if self.has("pipeline") {
            self.next.insert(to.into(), previous + count as u64 + 1);
        }
    }

    /// Handles entries or a snapshot from the current leader.
    pub(super) fn follow(&mut self, from: &str, body: &Json) {
        let kind = text(&body["type"]);
        if !self.has_for("candidate-ignores", kind) && !self.has("keeps-role:leader") {
            self.role = "follower";
        }
        if self.has("heartbeat-clears-vote") {
            self.vote = Json::Null;
        }
        (self.leader, self.heard_us) = (Some(from.into()), self.now_us);
        if kind == "install" {
            self.wait(kind);
            return self.on_install(from, &body["snapshot"]);
        }
        let (before, fits) = (number(&body["before"]), self.fits(body));
        self.has_crashed |= before < self.base() && self.has("looks-before-snapshot");
        self.wait(if fits { kind } else { "mismatch" });
        let index = if fits {
            self.store(body)
        } else if self.has("one-step") {
            before.saturating_sub(1).max(self.commit)
        } else {
            self.commit
        };
        self.send(
            from,
            "appended",
            json!({"ok": fits, "index": index, "round": body["round"]}),
        );
    }

    fn fits(&self, body: &Json) -> bool {
        let before = number(&body["before"]);
        let is_unchecked = !self.solves(Stage::Repair)
            || self.has("ignores-previous-term")
            || self.has("heartbeat-unchecked") && body["entries"][0].is_null();
        self.term_at(before) == body["before_term"].as_u64()
            || is_unchecked && before <= self.last()
    }

    /// Stores the entries of a message that fits the log, and returns the index to confirm.
    fn store(&mut self, body: &Json) -> u64 {
        let mut index = number(&body["before"]);
        if self.has("always-cuts") {
            self.log.truncate(place(index - self.base()));
        }
        for (passed, entry) in texts(&body["entries"]).enumerate() {
            index += 1;
            if passed > 0 && index <= self.last() && self.has("compares-first-entry-only") {
                continue;
            }
            let (own, term) = (self.term_at(index), parts(entry).0);
            if own.is_none() && self.has("restamps") {
                let (_, requests) = entry.split_once(' ').expect("it has a term");
                self.log.push(format!("{} {requests}", self.term));
            } else if own.is_none() || self.has("appends-blindly") {
                self.log.push(entry.into());
                if self.occasion != "replace" {
                    self.occasion = "append";
                }
            } else if own < Some(term) || own > Some(term) && !self.has("keeps-newer-conflict") {
                self.replace(index, entry);
            }
        }
        if self.has("follower-applies-at-once") {
            self.apply_up_to(self.last());
        }
        let limit = if self.has("commits-unbounded") {
            u64::MAX
        } else if self.has("commits-to-own-end") {
            self.last()
        } else {
            index
        };
        self.commit_up_to(number(&body["commit"]).min(limit));
        if self.has("confirms-whole-log") {
            self.last()
        } else {
            index
        }
    }

    fn replace(&mut self, index: u64, entry: &str) {
        let offset = if self.has("cuts-without-offset") {
            0
        } else {
            self.base()
        };
        let kept = place(index - offset - 1);
        if self.has("keeps-after-conflict") {
            self.log[kept] = entry.into();
        } else {
            self.log.truncate(kept);
            self.log.push(entry.into());
        }
        self.occasion = "replace";
        self.abandon_requests("replace");
    }

    pub(super) fn on_appended(&mut self, from: &str, body: &Json, is_current: bool) {
        let is_awaited = is_current && self.leads()
            || self.has("follower-counts-copies") && self.led.contains(&number(&body["term"]));
        self.has_crashed |= is_current && self.next.is_empty() && self.has("assumes-it-leads");
        if !self.leads()
            && self.has_for(
                "deposed-sends-after",
                body["of"].as_str().unwrap_or("append"),
            )
        {
            self.next.insert(from.into(), number(&body["index"]) + 1);
            self.send_entries(from);
        }
        if body["stale"] == true {
            self.has_crashed |= is_awaited && self.has("expects-hint");
            return;
        }
        if !is_awaited {
            return;
        }
        let (index, last) = (self.confirmed(from, body), self.last());
        let confirms = body["ok"] == true || self.has("refusal-confirms-all");
        let matched = self.matched.entry(from.into()).or_default();
        if confirms {
            *matched = index.max(*matched);
        }
        let mut next = index.max(*matched).min(last) + 1;
        if !confirms && self.has("never-steps-back") {
            next = self.next[from];
        } else if !confirms && self.has("steps-back-without-floor") {
            next = self.next[from] - 1;
            self.has_crashed |= next == 0;
        } else if !confirms && self.has("stops-at-second-entry") {
            next = next.max(2);
        } else if confirms && self.has("pipeline") {
            next = next.max(self.next[from]);
        }
        self.next.insert(from.into(), next);
        self.confirm_reads(from, number(&body["round"]));
        self.advance();
    }

    /// Returns the index that the leader takes from an answer.
    fn confirmed(&mut self, from: &str, body: &Json) -> u64 {
        let kind = body["of"].as_str().unwrap_or("append");
        let index = number(&body["index"]);
        if self.has("counts-answers") && self.matched.get(from) == Some(&index) {
            self.matched.insert(format!("{from} again"), index);
        }
        self.has_crashed |= body["ok"] == false && index < self.base() && self.has("looks-up-hint");
        let is_misread = body["ok"] == false && self.has("refusal-confirms-all") || !self.leads();
        if self.has_for("matches-own-log", kind) || is_misread {
            self.last()
        } else if self.has_for("matches-own-snapshot", kind) {
            self.base()
        } else {
            index
        }
    }

    fn advance(&mut self) {
        let mut indices: Vec<u64> = (self.commit + 1..=self.last()).collect();
        if self.has("commits-in-one-step") {
            indices.reverse();
        }
        for index in indices {
            let copies = 1 + self
                .matched
                .values()
                .filter(|&&matched| matched >= index)
                .count();
            let is_enough = if self.has("needs-all-copies") {
                copies > self.others.len()
            } else {
                self.is_majority(copies) || copies == 2 && self.has("commits-early")
            };
            let is_own = self.term_at(index) == Some(self.term) || self.has("commits-older-term");
            let is_stuck = self.has("never-commits")
                || self.has("repeat-stops-commits")
                    && self.log.windows(2).any(|two| two[0] == two[1]);
            if is_own && is_enough && !is_stuck {
                self.commit_up_to(index);
            }
        }
        self.serve_reads();
    }

    fn commit_up_to(&mut self, index: u64) {
        if index > self.commit {
            self.commit = index;
            let limit = if self.has("applies-one-per-commit") {
                self.applied + 1
            } else {
                self.last()
            };
            self.apply_up_to(index.min(limit));
        }
        self.compact();
    }
}
