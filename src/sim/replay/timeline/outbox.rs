//! The notices that a timeline's caller has not taken yet.

use std::collections::{BTreeSet, VecDeque};

use raftarium_raft::kv::ClientId;

use crate::scenario::action::Action;
use crate::view::trace::{Notice, TraceEvent};
use crate::world::World;

/// Notices are kept for this many of the latest events.
const NOTICES_EVENTS: u64 = 1_000;

/// The latest notices, and the older results of the caller's own requests. Each such request is also an intervention,
/// so the limit on those bounds the memory for a caller who never takes a notice.
#[derive(Clone, Debug, Default)]
pub(super) struct Outbox {
    /// The client and the sequence number of each request whose result the caller has not taken.
    awaited: BTreeSet<(ClientId, u64)>,
    older_results: Vec<Notice>,
    latest: VecDeque<Notice>,
}

impl Outbox {
    /// If the caller is about to apply a request, arranges to keep its result.
    pub(super) fn await_result(&mut self, action: &Action, world: &World) {
        if let Action::Request {
            client, new_client, ..
        } = *action
        {
            let client = if new_client {
                world.clients.further()
            } else {
                client.unwrap_or(ClientId(1))
            };
            let sequence = world.last_sequence(client).unwrap_or(0) + 1;
            self.awaited.insert((client, sequence));
        }
    }

    /// Adds the notices of the event with this number.
    pub(super) fn add(&mut self, notices: &[Notice], event: u64) {
        self.latest.extend(notices.iter().cloned());
        let is_old = |notice: &mut Notice| notice.event + NOTICES_EVENTS <= event;
        while let Some(old) = self.latest.pop_front_if(is_old) {
            if finished_request(&old).is_some_and(|request| self.awaited.contains(&request)) {
                self.older_results.push(old);
            }
        }
    }

    pub(super) fn take(&mut self) -> Vec<Notice> {
        let mut notices = std::mem::take(&mut self.older_results);
        notices.extend(self.latest.drain(..));
        for request in notices.iter().filter_map(finished_request) {
            self.awaited.remove(&request);
        }
        notices
    }

    /// Discards the notices. The requests stay awaited, because a replay answers them again.
    pub(super) fn clear(&mut self) {
        self.older_results.clear();
        self.latest.clear();
    }
}

/// Returns the client and the sequence number of the request whose result a notice reports.
fn finished_request(notice: &Notice) -> Option<(ClientId, u64)> {
    match notice.what {
        TraceEvent::Answered {
            client, sequence, ..
        }
        | TraceEvent::GaveUp {
            client, sequence, ..
        } => Some((client, sequence)),
        _ => None,
    }
}
