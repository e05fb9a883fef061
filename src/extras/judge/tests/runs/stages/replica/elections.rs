//! Terms, timers and votes.

use serde_json::{Value as Json, json};

use super::{NEVER_US, Replica, Stage, number, place};

impl Replica {
    /// Restarts the election timer.
    pub(super) fn wait(&mut self, occasion: &str) {
        if self.has("stacks-timers") && self.wake_us > self.now_us {
            self.old_timers_us.insert(self.wake_us);
        }
        if self.has_for("stops-timer", occasion) {
            self.wake_us = NEVER_US;
        } else if !self.has_for("keeps-timer", occasion) {
            self.wake_us = self.now_us + self.timeout_us;
        }
    }

    /// Fires the next election timer that a bug has failed to cancel, if it is due.
    pub(super) fn fire_old_timer(&mut self) {
        if self
            .old_timers_us
            .first()
            .is_some_and(|&us| us <= self.now_us)
        {
            self.old_timers_us.pop_first();
            if !self.leads() {
                self.campaign(false);
            }
        }
    }

    /// Adopts the term of a message of this type.
    pub(super) fn enter_term(&mut self, term: u64, kind: &str) {
        self.occasion = "term";
        if self.leads() {
            self.occasion = "deposed";
            if self.has_for("deposed-beats", kind) {
                self.stray = Some((self.wake_us, term));
            } else if self.has("last-heartbeat-is-late") || self.has("old-beats") {
                self.stray = Some((self.wake_us, self.term));
            }
            self.wait("deposed");
            self.abandon_requests("deposed");
            if self.has("deposed-cuts-log") {
                self.log.truncate(place(self.commit - self.base()));
            }
            if self.has("deposed-applies-log") {
                self.role = "follower";
                self.apply_up_to(self.last());
            }
        }
        if !self.has("keeps-vote") && !self.has_for("keeps-vote", kind) {
            self.vote = Json::Null;
        }
        if !self.has_for("keeps-role", self.role) {
            self.role = "follower";
        }
        if self.has("new-term-cuts-log") {
            self.log.truncate(place(self.commit - self.base()));
        }
        (self.term, self.leader) = (term, None);
        (self.batch, self.reads) = (Vec::new(), Vec::new());
    }

    pub(super) fn send_stray(&mut self) {
        if let Some((_, term)) = self.stray.take_if(|(at_us, _)| *at_us <= self.now_us) {
            if self.has("old-beats") {
                self.stray = Some((self.now_us + self.heartbeat_us, term));
            }
            for other in self.others.clone() {
                self.send(
                    &other,
                    "append",
                    json!({"term": term, "before": 0, "before_term": 0}),
                );
            }
        }
    }

    /// Returns the term and the index by which logs are compared.
    fn log_end(&self) -> (u64, u64) {
        let is_forgotten = self.log.is_empty() && self.has_for("no-last-term", self.origin);
        let term = self.term_at(self.last()).filter(|_| !is_forgotten);
        (term.unwrap_or(0), self.last())
    }

    pub(super) fn campaign(&mut self, is_pre_vote: bool) {
        self.role = if is_pre_vote {
            "pre-candidate"
        } else {
            "candidate"
        };
        if !is_pre_vote {
            self.term += 1;
            self.vote = (!self.has("own-vote-unrecorded"))
                .then(|| self.me.clone())
                .into();
            (self.campaigned, self.occasion) = (self.term, "campaign");
        }
        if !self.has("keeps-voters") {
            self.votes.clear();
        }
        self.leader = None;
        self.wait("campaign");
        let (last_term, last) = self.log_end();
        let request = if self.has("bare-vote") {
            json!({"role": self.role})
        } else {
            json!({"role": self.role, "last": last, "last_term": last_term})
        };
        for other in self.others.clone() {
            self.send(&other, "vote", request.clone());
        }
        if self.has("counts-only-on-reply") {
            self.votes.push(self.me.clone());
        } else {
            self.count_vote(&self.me.clone());
        }
    }

    fn is_behind(&self, request: &Json) -> bool {
        let (term, last) = (number(&request["last_term"]), number(&request["last"]));
        let (own_term, own_last) = self.log_end();
        if self.has("compares-terms-only") {
            term < own_term
        } else if self.has("compares-lengths-only") {
            last < own_last
        } else if self.has("needs-term-and-length") {
            term < own_term || last < own_last
        } else if self.has("refuses-equal-log") && own_last > 0 {
            (term, last) <= (own_term, own_last)
        } else {
            self.solves(Stage::Repair) && (term, last) < (own_term, own_last)
        }
    }

    pub(super) fn on_vote(&mut self, from: &str, body: &Json, is_current: bool) {
        if self.has("request-deposes") {
            self.role = "follower";
        }
        let mut granted = is_current && !self.is_behind(body);
        if body["role"] == "pre-candidate" {
            granted &= !self.leads() && self.now_us >= self.heard_us + self.timeout_us / 2;
        } else {
            granted &=
                self.vote.is_null() || self.vote == from || self.has_for("votes-twice", self.role);
            if granted {
                self.vote = from.into();
                self.occasion = if self.occasion.is_empty() {
                    "later-vote"
                } else {
                    "vote"
                };
                self.wait("vote");
            }
        }
        self.send(
            from,
            "voted",
            json!({"granted": granted, "role": body["role"]}),
        );
    }

    pub(super) fn on_voted(&mut self, from: &str, body: &Json, is_current: bool) {
        let is_awaited = is_current && body["role"] == self.role
            || self.has("follower-counts-votes")
                && !self.leads()
                && body["term"] == self.campaigned;
        if is_awaited && (body["granted"] == true || self.has("counts-refusals")) {
            self.count_vote(from);
        }
    }

    fn count_vote(&mut self, from: &str) {
        if !self.votes.iter().any(|voter| voter == from) || self.has("counts-voter-twice") {
            self.votes.push(from.into());
        }
        let count = self.votes.len();
        let has_won = if self.has("needs-all-votes") {
            count > self.others.len()
        } else {
            self.is_majority(count + usize::from(self.has("needs-a-vote-less")))
        };
        if has_won && self.role == "pre-candidate" {
            self.campaign(false);
        } else if has_won {
            self.lead();
        }
    }

    pub(super) fn lead(&mut self) {
        self.role = "leader";
        self.led.push(self.term);
        self.next = self
            .others
            .iter()
            .map(|other| (other.clone(), self.last() + 1))
            .collect();
        if !self.has("keeps-match") {
            self.matched.clear();
        }
        if self.has("no-op") {
            self.log.push(format!("{} []", self.term));
            self.occasion = "no-op";
        }
        self.broadcast();
        if self.has("beats-once") || self.has("beats-in-first-term-only") && self.led.len() > 1 {
            self.wake_us = NEVER_US;
        }
    }
}
