//! Pairs separately logged sends and arrivals into messages, and finds the messages that were lost.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Fault, FaultKind, Lost, Message};

use super::text::short;
use super::time::{SECOND_US, Span};

/// The way from one lane to another, in one direction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Link {
    pub(super) from: usize,
    pub(super) to: usize,
}

/// The key by which the send of a message is matched with its arrival: the data that both have in common.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Address {
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) kind: String,
    /// The numbers in the message, such as its term. All heartbeats may have the same numbers.
    pub(super) marks: Vec<Option<u64>>,
}

impl Address {
    /// Returns the address of a message that `own` has sent to `other`, or has received from `other`.
    pub(super) fn seen_by(
        own: usize,
        end: End,
        other: usize,
        kind: &str,
        marks: &[Option<u64>],
    ) -> Self {
        let (from, to) = match end {
            End::Sent => (own, other),
            End::Arrived => (other, own),
        };
        Self {
            from,
            to,
            kind: kind.into(),
            marks: marks.into(),
        }
    }
}

/// The two ends of a message: its send and its arrival.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum End {
    Sent,
    Arrived,
}

/// The time of a send or arrival, and the text of the message.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Seen {
    at_us: u64,
    text: String,
}

/// A send, with the time of its arrival if one is logged.
struct Journey {
    sending: Seen,
    arrived_us: Option<u64>,
}

/// A message with the numbers that identify it.
pub(super) struct MarkedMessage {
    pub(super) message: Message,
    /// The numbers in [`Address::marks`].
    pub(super) marks: Vec<Option<u64>>,
}

/// A summary of the delays of the messages whose arrival is certain.
struct Pace {
    /// The shortest delay for each sender and receiver.
    quickest: BTreeMap<Link, u64>,
    /// The longest time for which a message is assumed to be in flight.
    sure_us: u64,
}

/// The logged sends and arrivals of a run.
#[derive(Default)]
pub(super) struct Traffic {
    /// The sends and the arrivals of each address.
    ends: BTreeMap<Address, [Vec<Seen>; 2]>,
    /// For each lane, the time span in which its arrivals were logged.
    watched: BTreeMap<usize, Span>,
}

impl Traffic {
    pub(super) fn add(&mut self, address: Address, end: End, at_us: u64, text: &str) {
        let text = short(text);
        self.ends.entry(address).or_default()[end as usize].push(Seen { at_us, text });
    }

    /// Records that any arrival at a lane during this time span would have been logged. Several spans of one
    /// lane are merged into one, including the gaps between them.
    pub(super) fn watch(&mut self, lane: usize, span: Span) {
        let watched = self.watched.entry(lane).or_insert(span);
        *watched = watched.joined(span);
    }

    /// Returns the time of the send or the arrival, as `end` says, if exactly one is logged for this address.
    pub(super) fn time(&self, address: &Address, end: End) -> Option<u64> {
        match self.ends.get(address)?[end as usize][..] {
            [Seen { at_us, .. }] => Some(at_us),
            _ => None,
        }
    }

    /// Merges a second record of the same messages. For each address and end, the record with more entries is
    /// kept.
    pub(super) fn merge(&mut self, other: Self) {
        for (address, ends) in other.ends {
            for (own, other) in self.ends.entry(address).or_default().iter_mut().zip(ends) {
                if other.len() > own.len() {
                    *own = other;
                }
            }
        }
        for (lane, span) in other.watched {
            self.watch(lane, span);
        }
    }

    /// Pairs the sends with the arrivals, and marks the lost messages. Returns all messages in the order of
    /// sending, each with its identifying numbers. Unless the record is `complete`, a kind of message that
    /// never arrives does not count as lost, because its arrivals may just not be logged.
    pub(super) fn settle(mut self, complete: bool) -> Vec<MarkedMessage> {
        let mut messages = Vec::new();
        let mut arriving = BTreeSet::new();
        self.ends.values_mut().flatten().for_each(|it| it.sort());
        let Pace { quickest, sure_us } = self.pace();
        let mut delays = Vec::new();
        for (address, [mut sent, arrived]) in self.ends {
            let Address { from, to, kind, .. } = address;
            if !sent.is_empty() && !arrived.is_empty() {
                arriving.insert(kind.clone());
            }
            let until_us = self.watched.get(&to).map_or(0, |span| span.until_us);
            // If the arrivals of identical messages fit the first sends in order, and the remaining sends are
            // recent, treat those as still in flight rather than lost.
            let is_recent = sent
                .get(arrived.len())
                .is_some_and(|sending| until_us <= sending.at_us + sure_us);
            let due_count = if is_recent && arrived_in_order(&sent, &arrived, sure_us / 2) {
                arrived.len()
            } else {
                sent.len()
            };
            let in_flight = sent
                .split_off(due_count)
                .into_iter()
                .map(|sending| Journey {
                    sending,
                    arrived_us: None,
                });
            let quickest_us = quickest.get(&Link { from, to }).copied().unwrap_or(0);
            let pairs = paired(sent, arrived, quickest_us, complete);
            for journey in pairs.into_iter().chain(in_flight) {
                let Seen {
                    at_us: sent_us,
                    text,
                } = journey.sending;
                // The sender's and the receiver's clocks may differ, so never let a message arrive before it
                // was sent.
                let arrived_us = journey.arrived_us.map(|us| us.max(sent_us));
                delays.extend(arrived_us.map(|us| us - sent_us));
                let message =
                    Message::new(from, to, sent_us, &short(&kind), &text).arriving(arrived_us);
                let marks = address.marks.clone();
                messages.push(MarkedMessage { message, marks });
            }
        }
        // A message that was sent just before the end may still have been in flight.
        let flight_time_us = flight_time_us(delays);
        for MarkedMessage { message: it, .. } in &mut messages {
            let span = self.watched.get(&it.to);
            let is_watched = span.is_some_and(|&Span { from_us, until_us }| {
                from_us <= it.sent_us && it.sent_us + flight_time_us < until_us
            });
            if it.arrived_us.is_none() && is_watched && (complete || arriving.contains(&it.kind)) {
                it.lost = Some(Lost::Unknown);
            }
        }
        messages.sort_by_key(|it| it.message.sent_us);
        messages
    }

    /// Returns the shortest delay of each link, and the time for which a message may be in flight. Only
    /// addresses with as many arrivals as sends are used.
    fn pace(&self) -> Pace {
        let (mut quickest, mut delays) = (BTreeMap::new(), Vec::new());
        for (address, [sent, arrived]) in self
            .ends
            .iter()
            .filter(|(_, it)| it[0].len() == it[1].len())
        {
            let Address { from, to, .. } = *address;
            for (sending, arrival) in sent.iter().zip(arrived) {
                let us = arrival.at_us.saturating_sub(sending.at_us);
                let least_us = quickest.entry(Link { from, to }).or_insert(us);
                *least_us = us.min(*least_us);
                delays.push(us);
            }
        }
        Pace {
            quickest,
            sure_us: flight_time_us(delays),
        }
    }
}

/// Returns the longest time for which a message is assumed to be in flight: twice the slowest observed delay,
/// capped at a second, but at least twice the 75th percentile. The cap excludes the few messages that waited
/// for a paused replica.
pub(super) fn flight_time_us(mut delays: Vec<u64>) -> u64 {
    delays.sort_unstable();
    let Some(slowest_us) = delays.last() else {
        return 0;
    };
    (2 * slowest_us)
        .min(SECOND_US)
        .max(2 * delays[delays.len() * 3 / 4])
}

/// True if the n-th arrival can belong to the n-th send. A queue makes the delay grow gradually, whereas a
/// loss would make it jump by the time between two sends.
fn arrived_in_order(sent: &[Seen], arrived: &[Seen], mut slowest_us: u64) -> bool {
    sent.windows(2).zip(arrived).all(|(two, arrival)| {
        let fits = arrival.at_us <= two[0].at_us.midpoint(two[1].at_us) + slowest_us;
        slowest_us = slowest_us.max(arrival.at_us.saturating_sub(two[0].at_us));
        fits
    })
}

/// Pairs the sends of equal messages with their arrivals. Both lists must be sorted. An arrival belongs to
/// the send that is nearest to `quickest_us` before it. That send may be later than the arrival only if the
/// times are estimates, or if too few earlier sends are left for the arrivals.
fn paired(
    mut sent: Vec<Seen>,
    mut arrived: Vec<Seen>,
    quickest_us: u64,
    is_exact: bool,
) -> Vec<Journey> {
    let mut pairs = Vec::new();
    while let Some(sending) = sent.pop() {
        let is_needed = arrived.len() > sent.len();
        let nearest_us = sent
            .last()
            .map_or(0, |earlier| earlier.at_us.midpoint(sending.at_us))
            + quickest_us;
        let earliest_us = nearest_us.max(if is_exact { sending.at_us } else { 0 });
        let arrival = arrived.pop_if(|arrival| is_needed || arrival.at_us >= earliest_us);
        pairs.push(Journey {
            sending,
            arrived_us: arrival.map(|it| it.at_us),
        });
    }
    // The remaining arrivals are duplicates, or come from a sender whose log is missing.
    pairs.extend(arrived.into_iter().map(|arrival| Journey {
        arrived_us: Some(arrival.at_us),
        sending: arrival,
    }));
    pairs
}

/// An index for finding the fault that a replica had at a given time.
pub(super) struct FaultIndex(BTreeMap<FaultStart, IndexedFault>);

/// The start of a fault at one replica. The order of the fields keeps a replica's faults of one kind together,
/// sorted by time.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct FaultStart {
    node: usize,
    kind: FaultKind,
    from_us: u64,
}

/// The end time of a fault, and its position in the list of faults.
struct IndexedFault {
    until_us: u64,
    place: usize,
}

impl FaultIndex {
    pub(super) fn of(faults: &[Fault]) -> Self {
        let mut fault_index = BTreeMap::new();
        for (place, fault) in faults.iter().enumerate() {
            let Fault {
                kind,
                from_us,
                until_us,
                ..
            } = *fault;
            for &node in &fault.nodes {
                let start = FaultStart {
                    node,
                    kind,
                    from_us,
                };
                fault_index.insert(start, IndexedFault { until_us, place });
            }
        }
        Self(fault_index)
    }

    /// Returns the position of the fault of this kind that a replica had at this time.
    pub(super) fn at(&self, node: usize, kind: FaultKind, at_us: u64) -> Option<usize> {
        let start = |from_us| FaultStart {
            node,
            kind,
            from_us,
        };
        let (_, latest) = self.0.range(start(0)..=start(at_us)).next_back()?;
        (at_us < latest.until_us).then_some(latest.place)
    }

    /// Returns the indexes of the faults that blocked messages from `from` to `to` at this time: partitions
    /// that separated the two, and a crash of the receiver.
    pub(super) fn between(&self, from: usize, to: usize, at_us: u64) -> Vec<usize> {
        let cuts = [from, to].map(|node| self.at(node, FaultKind::Cut, at_us));
        let cuts = cuts.into_iter().filter(|_| cuts[0] != cuts[1]);
        cuts.chain([self.at(to, FaultKind::Kill, at_us)])
            .flatten()
            .collect()
    }

    /// Returns the cause of a message's loss, if a fault was in its way.
    pub(super) fn loss(&self, from: usize, to: usize, at_us: u64) -> Option<Lost> {
        let fault = |node, kind| self.at(node, kind, at_us);
        // Replicas that one fault cuts off together still reach each other.
        let cut = (fault(from, FaultKind::Cut) != fault(to, FaultKind::Cut)).then_some(Lost::Cut);
        fault(to, FaultKind::Kill).map(|_| Lost::Down).or(cut)
    }
}
