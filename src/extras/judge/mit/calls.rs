//! Tracks each RPC until it is answered or lost. In the lab, `Call` returns false for a lost request or
//! reply, so the calling replica is sent a notice of the loss.

use std::collections::BTreeMap;

use super::When;
use super::logs::End;
use super::replies::Meaning;
use super::rpc::{Append, Request, Vote};
use crate::data::run::{FaultKind, Lost, Message};
use crate::{Order, Run};

/// The maximum number of unanswered calls that are kept.
const OPEN_MAX: usize = 100_000;
/// The maximum number of calls that are kept to explain the run.
const HISTORY_MAX: usize = 300_000;

#[derive(Debug, Default)]
pub(super) struct Calls {
    /// The requests that may still be handled, or were handled without a reply.
    open: BTreeMap<CallId, Open>,
    /// The indices in the run's `messages` of the messages between replicas that are still in flight.
    in_flight: Vec<usize>,
    messages_seen: usize,
    faults_seen: usize,
    /// The calls, in the order in which they were made.
    pub(super) history: Vec<Call>,
    places: BTreeMap<CallId, usize>,
    replies: usize,
}

/// An RPC with its fate.
#[derive(Debug)]
pub(super) struct Call {
    pub(super) caller: usize,
    pub(super) receiver: usize,
    pub(super) request: Request,
    pub(super) out: Trip,
    pub(super) reply: Option<Reply>,
}

#[derive(Debug)]
pub(super) struct Reply {
    pub(super) meaning: Meaning,
    pub(super) term: Option<i64>,
    /// The receiver's log before it handled the request.
    pub(super) log: End,
    /// The number of earlier replies in the run. It orders those of one microsecond.
    pub(super) number: usize,
    pub(super) back: Trip,
}

/// The way of a request or a reply. Only `sent_us` is known before [`Calls::link`].
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Trip {
    pub(super) sent_us: u64,
    pub(super) arrived_us: Option<u64>,
    pub(super) is_lost: bool,
    /// The index in the run's `messages`.
    pub(super) message: Option<usize>,
}

impl Call {
    pub(super) fn vote(&self) -> Option<&Vote> {
        match &self.request {
            Request::Vote(vote) => Some(vote),
            _ => None,
        }
    }

    pub(super) fn append(&self) -> Option<&Append> {
        match &self.request {
            Request::Append(append) => Some(append),
            _ => None,
        }
    }

    pub(super) fn term(&self) -> Option<i64> {
        match &self.request {
            Request::Vote(vote) => Some(vote.term),
            Request::Append(append) => Some(append.term),
            Request::Snapshot(snapshot) => snapshot.term,
            _ => None,
        }
    }

    /// Returns the last index of an `AppendEntries` or an `InstallSnapshot`.
    pub(super) fn end(&self) -> Option<i64> {
        match &self.request {
            Request::Append(append) => Some(append.end),
            Request::Snapshot(snapshot) => snapshot.end,
            _ => None,
        }
    }

    pub(super) fn says(&self, meaning: Meaning) -> bool {
        self.reply
            .as_ref()
            .is_some_and(|reply| reply.meaning == meaning)
    }

    /// Returns the time at which the handler replied, or else at which the request arrived.
    pub(super) fn handled_us(&self) -> Option<u64> {
        self.reply
            .as_ref()
            .map(|reply| reply.back.sent_us)
            .or(self.out.arrived_us)
    }

    /// Returns the time at which the reply arrived.
    pub(super) fn returned_us(&self) -> Option<u64> {
        self.reply.as_ref()?.back.arrived_us
    }
}

/// The replica that makes a call, and the `msg_id` of its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct CallId {
    caller: usize,
    id: u64,
}

#[derive(Debug)]
struct Open {
    receiver: usize,
    request: Request,
    is_notified: bool,
}

impl Calls {
    pub(super) fn open(&mut self, when: When, id: u64, receiver: usize, request: Request) {
        let caller = when.node;
        if self.history.len() < HISTORY_MAX {
            self.places
                .insert(CallId { caller, id }, self.history.len());
            let out = Trip {
                sent_us: when.at_us,
                ..Trip::default()
            };
            self.history.push(Call {
                caller,
                receiver,
                request: request.clone(),
                out,
                reply: None,
            });
        }
        if self.open.len() == OPEN_MAX {
            self.open.pop_first();
        }
        let open = Open {
            receiver,
            request,
            is_notified: false,
        };
        self.open.insert(CallId { caller, id }, open);
    }

    /// Ends a call, and returns its request.
    pub(super) fn close(&mut self, caller: usize, id: u64) -> Option<Request> {
        self.open
            .remove(&CallId { caller, id })
            .map(|open| open.request)
    }

    /// Adds the reply to a call's history.
    pub(super) fn note_reply(
        &mut self,
        caller: usize,
        id: u64,
        sent_us: u64,
        meaning: Meaning,
        term: Option<i64>,
        log: End,
    ) {
        if let Some(&place) = self.places.get(&CallId { caller, id }) {
            let back = Trip {
                sent_us,
                ..Trip::default()
            };
            self.history[place].reply = Some(Reply {
                meaning,
                term,
                log,
                number: self.replies,
                back,
            });
            self.replies += 1;
        }
    }

    /// Finds the messages of each call in the finished run.
    pub(super) fn link(&mut self, run: &Run) {
        for (place, message) in run.messages.iter().enumerate() {
            let find = |caller, key| {
                let id = number_after(&message.text, key)?;
                self.places.get(&CallId { caller, id }).copied()
            };
            let trip = match (
                find(message.from, r#""msg_id":"#),
                find(message.to, r#""in_reply_to":"#),
            ) {
                (Some(call), _) => Some(&mut self.history[call].out),
                (_, Some(call)) => self.history[call]
                    .reply
                    .as_mut()
                    .map(|reply| &mut reply.back),
                _ => None,
            };
            if let Some(trip) = trip {
                (trip.message, trip.arrived_us) = (Some(place), message.arrived_us);
                trip.is_lost = message.lost.is_some();
            }
        }
    }

    /// Returns the requests to `receiver` for which no reply has been seen. It may have handled them already.
    pub(super) fn unanswered(&self, receiver: usize) -> impl Iterator<Item = &Request> {
        let calls = self.open.values();
        calls
            .filter(move |open| open.receiver == receiver)
            .map(|open| &open.request)
    }

    /// Returns a message for the caller of each RPC that has been lost since this function last ran, so that
    /// its `Call` returns false. With `is_prompt`, it does so soon even if the peer is unreachable.
    pub(super) fn notices(&mut self, run: &Run, is_prompt: bool) -> Vec<Order> {
        let notice =
            |caller, id, lost| notice(caller, id, if is_prompt { Lost::Dropped } else { lost });
        let mut notices = Vec::new();
        let is_rpc = |message: &Message| message.from.max(message.to) < run.nodes.len();
        let new = self.messages_seen..run.messages.len();
        self.messages_seen = new.end;
        self.in_flight
            .extend(new.filter(|&place| is_rpc(&run.messages[place])));
        self.in_flight.retain(|&place| {
            let message = &run.messages[place];
            if let Some(lost) = message.lost {
                if let Some(id) = number_after(&message.text, r#""msg_id":"#) {
                    let caller = message.from;
                    self.open.remove(&CallId { caller, id });
                    notices.push(notice(caller, id, lost));
                } else if let Some(id) = number_after(&message.text, r#""in_reply_to":"#) {
                    notices.push(notice(message.to, id, lost));
                }
            }
            message.lost.is_none() && message.arrived_us.is_none()
        });
        // A replica that is killed in the middle of a handler never replies.
        let faults = &run.faults[self.faults_seen..];
        self.faults_seen = run.faults.len();
        for kill in faults.iter().filter(|fault| fault.kind == FaultKind::Kill) {
            for (&CallId { caller, id }, open) in &mut self.open {
                if kill.nodes.contains(&open.receiver) && !open.is_notified {
                    open.is_notified = true;
                    notices.push(notice(caller, id, Lost::Down));
                }
            }
        }
        notices
    }
}

/// Removes the gob-encoded payload from each recorded message. The same fields remain in the message as
/// readable JSON.
pub(super) fn remove_payloads(run: &mut Run) {
    for message in &mut run.messages {
        if let Some(start) = message.text.rfind(r#","gob":""#) {
            message.text.replace_range(start.., "}}");
        }
    }
}

fn notice(caller: usize, id: u64, lost: Lost) -> Order {
    let kind = match lost {
        Lost::Dropped => "dropped",
        _ => "unreachable",
    };
    let line = format!(r#"{{"body":{{"type":"{kind}","in_reply_to":{id}}}}}"#);
    Order::Send(caller, line)
}

/// Returns a number from the envelope of a message. The recorded text may be cut short, so it is not parsed as JSON.
fn number_after(text: &str, key: &str) -> Option<u64> {
    let (_, rest) = text.split_once(key)?;
    rest.split(|letter: char| !letter.is_ascii_digit())
        .next()?
        .parse()
        .ok()
}
