//! The schedule of a test file's requests and events, shared by simulated runs and runs with real processes.

use std::collections::VecDeque;

use super::clients::{Clients, choose};
use super::file::{EventKind, TestFile};
use crate::rng::Pcg32;

#[derive(Clone, Copy, Debug)]
pub(crate) enum Planned {
    Event(EventKind),
    Request { is_get: bool },
}

/// A request or an event, with its time from the start of the run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Scheduled {
    pub(crate) at_us: u64,
    pub(crate) what: Planned,
}

/// The requests and events of a run.
pub(crate) struct Plan {
    /// The requests and events, earliest first.
    pub(crate) schedule: VecDeque<Scheduled>,
    /// The number of requests drawn as gets.
    pub(crate) gets_drawn: u32,
}

/// Draws the kinds of the requests, and schedules them with the events. Events after the end of the run are
/// left out.
pub(crate) fn plan(file: &TestFile, clients: &mut Clients) -> Plan {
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
pub(crate) fn majority<T: Copy + PartialEq>(
    mut all: Vec<T>,
    with: Option<T>,
    rng: &mut Pcg32,
) -> Vec<T> {
    let size = all.len() / 2 + 1;
    all.retain(|&it| Some(it) != with);
    let mut majority = Vec::from_iter(with);
    while majority.len() < size {
        majority.push(all.swap_remove(choose(rng, all.len())));
    }
    majority
}
