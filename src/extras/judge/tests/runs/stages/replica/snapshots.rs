//! Taking, sending and installing snapshots.

use serde_json::{Value as Json, json};

use super::{Replica, Stage, number, place};

impl Replica {
    pub(super) fn compact(&mut self) {
        let length = self.commit.saturating_sub(self.base());
        let is_skipped = self.has_for("never-compacts", self.role)
            || self.has("compacts-at-exact-length") && length.saturating_sub(1) != self.log_max;
        let limit = if self.has("compacts-at-once") {
            0
        } else {
            self.log_max
        };
        if length > limit && !is_skipped {
            self.take_snapshot();
        }
    }

    pub(super) fn take_snapshot(&mut self) {
        if !self.solves(Stage::Snapshots) || self.commit <= self.base() {
            return;
        }
        let index = if self.has("compacts-whole-log") {
            self.last()
        } else {
            self.commit
        };
        let term = self
            .term_at(index)
            .filter(|_| !self.has("snapshot-has-current-term"));
        let mut machine = self.machine.clone();
        if self.has("snapshot-lacks-sessions") {
            machine["sessions"] = Json::Null;
        }
        if self.has("snapshot-lacks-results") {
            for (_, session) in machine["sessions"].as_object_mut().into_iter().flatten() {
                session["answer"] = json!({"type": "cas_ok"});
            }
        }
        if let Some(values) = machine["values"].as_object_mut() {
            let earlier = &self.snapshot["machine"]["values"];
            values.retain(|_, value| !(self.has("snapshot-omits-zero") && *value == 0));
            values.retain(|key, value| {
                !(self.has("snapshot-has-only-changes") && earlier[key] == *value)
            });
        }
        if self.has("compacting-ends-sessions") {
            self.machine["sessions"] = Json::Null;
        }
        self.log.drain(..place(index - self.base()));
        self.snapshot =
            json!({"index": index, "term": term.unwrap_or(self.term), "machine": machine});
        (self.origin, self.occasion) = ("taken", "compact");
    }

    pub(super) fn send_snapshot(&mut self, to: &str) {
        let sent = self.installing.insert(to.into(), self.base());
        let is_withheld = self.has("never-installs")
            || self.has_for("never-sends", self.origin)
            || self.has("sends-snapshot-once") && sent == Some(self.base())
            || self.has("snapshot-off-by-one") && self.next[to] == self.base();
        if is_withheld {
            self.send(
                to,
                "append",
                json!({"before": self.base(), "before_term": self.snapshot["term"]}),
            );
        } else {
            let mut snapshot = self.snapshot.clone();
            if self.has("sends-live-store") {
                snapshot["machine"]["values"] = self.machine["values"].clone();
            }
            self.send(to, "install", json!({"snapshot": snapshot}));
        }
    }

    pub(super) fn on_install(&mut self, from: &str, snapshot: &Json) {
        let index = number(&snapshot["index"]);
        let is_ignored = self.has("keeps-own-snapshot") && self.base() > 0;
        if index > self.commit && !is_ignored || self.has("installs-old-snapshot") {
            let own = self.term_at(index);
            let fits =
                own == snapshot["term"].as_u64() || own.is_some() && self.has("keeps-suffix");
            if fits && !self.has("drops-suffix") {
                self.log.drain(..place(index - self.base()));
            } else {
                self.log.clear();
            }
            self.restore(snapshot, "installed");
            self.occasion = "install";
            self.abandon_requests("install");
        } else if self.has("old-snapshot-unconfirmed") {
            return;
        }
        self.send(
            from,
            "appended",
            json!({"ok": true, "index": index, "of": "install"}),
        );
    }

    pub(super) fn restore(&mut self, snapshot: &Json, origin: &'static str) {
        (self.snapshot, self.origin) = (snapshot.clone(), origin);
        self.commit = self.base();
        if !self.has_for("keeps-applied", origin) {
            self.applied = self.base();
        }
        for (part, bug) in [
            ("values", "ignores-store"),
            ("sessions", "ignores-sessions"),
        ] {
            if !self.has_for(bug, origin) {
                self.machine[part] = snapshot["machine"][part].clone();
            }
        }
    }
}
