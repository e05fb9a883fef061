//! Finds a forwarded write that arrived twice, and whose second arrival explains a wrong answer.

use raftarium_history::Record;
use raftarium_sentence::sentence;

use super::cause::Diagnosis;
use super::reason::{Reason, proposed, seen, written};
use super::trace::{self, Service};
use super::{Case, end_us};
use crate::data::failure::{Anomaly, Cause};
use crate::data::run::{Message, Operation};

/// A replica may apply a request this long after its arrival, and serve reads of the previous value meanwhile.
const APPLY_US: u64 = 150_000;
/// The number of recent writes that are examined.
const SUSPECTS_MAX: usize = 50;

impl Case<'_> {
    /// Returns the diagnosis if a write that arrived twice can explain the wrong answer.
    pub(super) fn repeated_request(&self, last: &Record, reason: &Reason) -> Option<Diagnosis<'_>> {
        let wrong = self.shown(last);
        // A duplicate can undo the overlooked operation only if it arrived after that operation began. If
        // that operation only saw the value, the duplicate may have arrived up to `APPLY_US` earlier.
        let from_us = match reason.overlooked {
            _ if reason.is_refused() => 0,
            Some(record) if written(record).is_some() => self.shown(record).called_us,
            Some(record) => self.shown(record).called_us.saturating_sub(APPLY_US),
            None => self.shown(&self.part.operations[0]).called_us,
        };
        let service = Service::of(self.run, wrong);
        let lagging = service.filter(|it| it.has_majority == Some(false));
        let is_suspect = |record: &&Record| {
            record.called_at < self.part.breaks_at
                && self.place(record) != self.place(last)
                && match seen(last) {
                    Some(value) => proposed(record) == Some(value),
                    None => proposed(record).is_some(),
                }
        };
        let suspects = self.on_key().rev().filter(is_suspect).take(SUSPECTS_MAX);
        let (write, copy) = suspects.map(|it| self.shown(it)).find_map(|write| {
            let copy = self.second_copy(write, from_us, end_us(wrong))?;
            // Don't blame the duplicate if the answering replica heard from no majority and did not receive
            // the duplicate itself. That replica may simply not know the newer value.
            lagging
                .is_none_or(|it| it.node == copy.to)
                .then_some((write, copy))
        })?;
        Some(self.blame_copy(write, copy))
    }

    /// Returns a message that forwarded `write` between replicas for a second time, and arrived between
    /// `from_us` and `until_us`.
    fn second_copy(&self, write: &Operation, from_us: u64, until_us: u64) -> Option<&Message> {
        let replicas = self.run.nodes.len();
        let messages = trace::sent_during(self.run, write.called_us, until_us);
        let messages = messages.iter().filter(|it| it.from.max(it.to) < replicas);
        // By replica: how many more times it has received the request than it has passed it on.
        let mut spare = vec![0_i64; replicas];
        *spare.get_mut(write.node?)? = 1;
        for message in messages {
            // A duplicated message of any type counts as a forwarded request if it comes from the replica
            // that the client asked, and contains the write but no term. All of Raft's own messages have a
            // term.
            let is_wrapped = message.is_copy
                && Some(message.from) == write.node
                && !message.text.to_lowercase().contains("term")
                && trace::carries(message, write);
            let Some(arrived_us) = message.arrived_us else {
                continue;
            };
            if !is_wrapped && !trace::forwards(message, write) {
                continue;
            }
            spare[message.from] -= 1;
            spare[message.to] += 1;
            let is_repetition = message.is_copy || spare[message.from] < 0;
            if is_repetition && (from_us..=until_us).contains(&arrived_us) {
                return Some(message);
            }
        }
        None
    }

    fn blame_copy<'m>(&self, write: &Operation, copy: &'m Message) -> Diagnosis<'m> {
        let run = self.run;
        let [client, from, to] =
            [write.client, copy.from, copy.to].map(|lane| run.name(lane).to_owned());
        let (asked, node) = (write.asked.clone(), to.clone());
        let hint = sentence!(
            second_copy,
            client,
            asked,
            to,
            at = run.at(copy.arrived_us.unwrap_or(copy.sent_us))
        );
        let (anomaly, event, causes): (_, _, &[Cause]) = if copy.is_copy {
            (
                Anomaly::Duplicated { node },
                sentence!(duplicated, client, asked, from, to),
                &[Cause::DuplicatedByJudge],
            )
        } else {
            (
                Anomaly::ForwardedTwice { node },
                sentence!(forwarded_twice, client, asked, from),
                &[Cause::ForwardedTwice],
            )
        };
        Diagnosis {
            anomaly: Some(anomaly),
            copy: Some((copy, event)),
            hints: vec![hint],
            ..Diagnosis::new(causes, None)
        }
    }
}
