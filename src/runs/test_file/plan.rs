//! The schedule of a test file's requests and events, shared by simulated runs and runs with real processes.

use std::collections::VecDeque;

use raftarium_raft::rng::Pcg32;

use super::clients::{Clients, choose};
use super::file::{EventKind, TestFile};

/// One item of a plan.
#[derive(Clone, Copy, Debug)]
pub enum Planned {
    /// An event of the test file, such as a crash.
    Event(EventKind),
    /// A client's request.
    Request {
        /// True for a get, and false for a put.
        is_get: bool,
    },
}

/// A request or an event, with its time from the start of the run.
#[derive(Clone, Copy, Debug)]
pub struct Scheduled {
    /// The time, in microseconds since the start of the run.
    pub at_us: u64,
    /// The item that is due then.
    pub what: Planned,
}

/// The requests and events of a run.
pub struct Plan {
    /// The requests and events, earliest first.
    pub schedule: VecDeque<Scheduled>,
    /// The number of requests drawn as gets.
    pub gets_drawn: u32,
}

/// Draws the kinds of the requests, and schedules them with the events. Events after the end of the run are
/// left out.
pub fn plan(file: &TestFile, clients: &mut Clients) -> Plan {
    let events = file.events.iter().filter(|event| file.happens(event));
    let events = events.map(|event| Scheduled {
        at_us: file.event_us(event),
        what: Planned::Event(event.kind),
    });
    let mut schedule: Vec<_> = events.collect();
    let mut gets_drawn = 0;
    for number in 0..file.requests {
        let is_get = clients.draw_get(file.mix.ratio());
        gets_drawn += u32::from(is_get);
        schedule.push(Scheduled {
            at_us: file.request_us(number),
            what: Planned::Request { is_get },
        });
    }
    schedule.sort_by_key(|item| item.at_us);
    Plan {
        schedule: schedule.into(),
        gets_drawn,
    }
}

/// Draws one side of a partition: a majority of all replicas, dead ones included, that contains `with` if
/// given.
pub fn majority<T: Copy + PartialEq>(mut all: Vec<T>, with: Option<T>, rng: &mut Pcg32) -> Vec<T> {
    let size = all.len() / 2 + 1;
    all.retain(|&it| Some(it) != with);
    let mut majority = Vec::from_iter(with);
    while majority.len() < size {
        majority.push(all.swap_remove(choose(rng, all.len())));
    }
    majority
}
