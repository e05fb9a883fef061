//! Notices a leader that is stepping back through a follower's log, so that no deadline fails it.
//!
//! The paper's leader steps back one entry for each round trip. That may take longer than any election, and is no
//! mistake.

use std::collections::BTreeMap;

use super::{Judge, Message, Phase};
use crate::checks::inferred::{classify, numbers};
use crate::checks::stepping_back::SteppingBack;
use crate::data::failure::Doubt;
use crate::data::run::Role;

/// A wait is extended to this many times [`Settings::wait_us`](crate::Settings::wait_us) at most.
const EXTENSION_MAX: u64 = 6;
/// This many steps show a search that takes time. Every leader may step back once.
const STEPS_MIN: u32 = 2;

/// The numbers that leaders have sent, while no write was acknowledged.
#[derive(Debug, Default)]
pub(super) struct Repairs {
    /// The search of the current term, by leader and follower.
    searches: BTreeMap<(usize, usize), Search>,
    /// The time of the last acknowledged write.
    served_us: u64,
    /// The time of the last step back.
    stepped_us: Option<u64>,
}

#[derive(Debug, Default)]
struct Search {
    term: u64,
    stepping_back: SteppingBack,
}

impl Repairs {
    pub(super) fn note_write(&mut self, now_us: u64) {
        self.searches.clear();
        self.served_us = now_us;
    }

    fn note_message(&mut self, leader: usize, term: u64, follower: usize, body: &str, now_us: u64) {
        let search = self.searches.entry((leader, follower)).or_default();
        if search.term != term {
            search.term = term;
            search.stepping_back = SteppingBack::default();
        }
        let steps = search.stepping_back.note(numbers(body));
        if steps.is_some_and(|steps| steps >= STEPS_MIN) {
            self.stepped_us = Some(now_us);
        }
    }
}

impl Judge {
    /// Examines a message between replicas, if the cluster has served no write for a while.
    pub(super) fn watch_repair(&mut self, from: usize, to: usize, message: &Message) {
        let is_stalled = self.now_us >= self.seen.repairs.served_us + self.settings.wait_us / 4;
        let leads = || self.seen.roles.of(from).role == Role::Leader || from == self.leader();
        if is_stalled
            && !self.clients.is_empty()
            && self.is_connected(from)
            && self.is_connected(to)
            && leads()
        {
            let term = classify(&message.kind, &message.text).term;
            let term = term.unwrap_or(self.seen.roles.of(from).term);
            self.seen
                .repairs
                .note_message(from, term, to, &message.body, self.now_us);
        }
    }

    /// True if a leader has recently stepped back.
    pub(super) fn is_repairing(&self) -> bool {
        self.seen
            .repairs
            .stepped_us
            .is_some_and(|us| self.now_us < us + self.settings.wait_us / 2)
    }

    /// Lets a wait go on beyond its deadline. Once it has lasted too long, ends the run as undecided.
    pub(super) fn extend_wait(&mut self, passed_us: u64) {
        if passed_us >= EXTENSION_MAX * self.settings.wait_us {
            self.end_undecided(Doubt::SlowRepair);
        }
    }

    /// True if a wait for service that began at `since_us` has timed out. A repair extends the wait.
    pub(super) fn has_waited(&mut self, since_us: u64) -> bool {
        let passed_us = self.now_us - since_us;
        if self.is_repairing() {
            self.extend_wait(passed_us);
            return false;
        }
        passed_us >= self.settings.wait_us
    }

    /// Ends the run without a verdict, unless it has failed already.
    pub(super) fn end_undecided(&mut self, doubt: Doubt) {
        if !self.is_over() {
            self.recorder.run.leave_undecided(doubt);
            self.enter(Phase::Over);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the position of the last message that counts as a step back. Each has a term and an index.
    fn last_step(messages: &[(u64, u64)]) -> Option<u64> {
        let mut repairs = Repairs::default();
        for (at, (term, index)) in (0..).zip(messages) {
            repairs.note_message(
                0,
                *term,
                1,
                &format!(r#"{{"serial":{at},"after":{index}}}"#),
                at,
            );
        }
        repairs.stepped_us
    }

    #[test]
    fn a_falling_number_of_any_name_counts_anew_in_each_term() {
        assert_eq!(last_step(&[(2, 17), (14, 67), (14, 66), (14, 65)]), Some(3));
        assert_eq!(
            last_step(&[(2, 9), (2, 8), (2, 7), (3, 9), (3, 8), (3, 7)]),
            Some(5)
        );
    }

    #[test]
    fn an_index_inside_a_position_counts_but_not_one_inside_an_entry() {
        for (form, counts) in [
            (r#"{"term":2,"prev_log":{"term":1,"index":N}}"#, true),
            (r#"{"rpc":{"term":2,"prev":[N,1]}}"#, true),
            (r#"{"term":2,"entries":[{"term":1,"value":N}]}"#, false),
        ] {
            let mut repairs = Repairs::default();
            for index in ["9", "8", "7"] {
                repairs.note_message(0, 2, 1, &form.replace('N', index), 5);
            }
            assert_eq!(repairs.stepped_us.is_some(), counts, "{form}");
        }
    }

    #[test]
    fn a_number_that_stays_rises_or_circles_is_no_progress() {
        assert_eq!(last_step(&[(2, 9), (2, 9), (2, 10), (2, 11)]), None);
        assert_eq!(
            last_step(&[(2, 9), (2, 8), (2, 7), (2, 9), (2, 8), (2, 7)]),
            Some(2)
        );
    }
}
