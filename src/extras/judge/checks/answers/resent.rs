//! Finds a write that its client sent again, and whose second copy explains a wrong answer.

use raftarium_history::Record;
use raftarium_sentence::sentence;

use super::cause::Diagnosis;
use super::reason::{Reason, proposed, seen};
use super::{Case, end_us};
use crate::data::failure::{Anomaly, Cause};
use crate::data::run::{Message, Operation};
use crate::data::stage::Stage;

/// A copy of a client's request that reached a replica.
struct Arrival<'a> {
    at_us: u64,
    copy: &'a Message,
}

impl Case<'_> {
    /// Returns the diagnosis if a write that was sent again can explain the wrong answer.
    pub(super) fn resent_request(&self, last: &Record, reason: &Reason) -> Option<Diagnosis<'_>> {
        let (run, wrong) = (self.run, self.shown(last));
        run.stage.filter(|&stage| stage >= Stage::Clients)?;
        // A duplicate can undo the overlooked operation only if it arrived after that operation began.
        let overlooked = reason.overlooked.filter(|_| !reason.is_refused());
        let from_us = overlooked.map_or(0, |record| self.shown(record).called_us);
        let is_suspect = |record: &&Record| {
            record.called_at < self.part.breaks_at
                && proposed(record).is_some()
                && seen(last).is_none_or(|value| proposed(record) == Some(value))
        };
        let (write, copy, arrived_us) =
            self.on_key().rev().filter(is_suspect).find_map(|record| {
                let write = self.shown(record);
                let mut copies = self.accepted_copies(write).into_iter().skip(1);
                let arrival = copies.rfind(|it| (from_us..=end_us(wrong)).contains(&it.at_us))?;
                Some((write, arrival.copy, arrival.at_us))
            })?;
        let (client, asked) = (run.name(write.client).to_owned(), write.asked.clone());
        let has_snapshot = |state: &crate::data::run::State| {
            state.at_us <= arrived_us && state.log.as_ref().is_some_and(|log| log.snapshot)
        };
        let causes = if run.stage == Some(Stage::Snapshots) && run.states.iter().any(has_snapshot) {
            &[Cause::SessionsNotInSnapshot]
        } else {
            &[Cause::Sessions]
        };
        let event = sentence!(
            copy_arrived,
            client,
            asked,
            to = run.name(copy.to),
            at = run.at(arrived_us)
        );
        Some(Diagnosis {
            anomaly: Some(Anomaly::Resent),
            copy: Some((copy, event)),
            hints: vec![sentence!(resent, client, asked)],
            ..Diagnosis::new(causes, None)
        })
    }

    /// Returns the copies of a client's request that arrived and were not refused, in order of arrival.
    fn accepted_copies(&self, write: &Operation) -> Vec<Arrival<'_>> {
        let all = &self.run.messages;
        let later = &all[all.partition_point(|message| message.sent_us < write.called_us)..];
        let body = |message: &Message| {
            let json: serde_json::Value = serde_json::from_str(&message.text).unwrap_or_default();
            json["body"].clone()
        };
        let sent = later.iter().filter(|message| message.from == write.client);
        let Some(request) = sent.clone().next().map(body) else {
            return Vec::new();
        };
        let copies = sent.filter(|message| body(message) == request);
        let mut copies: Vec<_> = copies
            .filter_map(|copy| copy.arrived_us.map(|at_us| Arrival { at_us, copy }))
            .collect();
        copies.sort_by_key(|arrival| arrival.at_us);
        for refusal in later
            .iter()
            .filter(|message| message.to == write.client && message.kind == "error")
        {
            let answer = body(refusal);
            let refused = |&Arrival { at_us, copy }: &Arrival| {
                copy.to == refusal.from && at_us <= refusal.sent_us
            };
            if answer["in_reply_to"] == request["msg_id"]
                && answer["code"] == 11
                && let Some(place) = copies.iter().rposition(refused)
            {
                copies.remove(place);
            }
        }
        copies
    }
}
