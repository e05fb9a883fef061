//! The messages in flight, ordered by ID.
//!
//! IDs are assigned in ascending order, and most messages leave the network in roughly the order in which
//! they were sent. So the messages are kept in a queue. A removed message leaves a gap, which stays until it
//! reaches the front or until half of the slots are gaps. A lookup is a binary search, and a removal does not
//! shift the other messages.

use std::collections::VecDeque;
use std::sync::Arc;

use super::packet::Packet;
use crate::scenario::action::MessageId;

/// The queue is compacted only when it has more gaps than this.
const GAPS_MIN: usize = 64;

#[derive(Clone, Debug, Default)]
pub(super) struct Flight {
    /// The slots of the queue, ordered by message ID.
    places: VecDeque<Slot>,
    gaps: usize,
}

/// A message's place in the queue.
#[derive(Clone, Debug)]
struct Slot {
    id: MessageId,
    /// The message, or `None` if it has been removed and the slot is a gap.
    packet: Option<Arc<Packet>>,
}

impl Flight {
    pub(super) fn len(&self) -> usize {
        self.places.len() - self.gaps
    }

    /// Adds a message, whose ID must be higher than all earlier ones.
    pub(super) fn push(&mut self, packet: Packet) {
        let id = packet.id;
        debug_assert!(self.places.back().is_none_or(|last| last.id < id));
        let packet = Some(Arc::new(packet));
        self.places.push_back(Slot { id, packet });
    }

    pub(super) fn get(&self, id: MessageId) -> Option<&Packet> {
        let place = self.place(id)?;
        self.places[place].packet.as_deref()
    }

    pub(super) fn get_mut(&mut self, id: MessageId) -> Option<&mut Packet> {
        let place = self.place(id)?;
        self.places[place].packet.as_mut().map(Arc::make_mut)
    }

    pub(super) fn remove(&mut self, id: MessageId) -> Option<Packet> {
        let place = self.place(id)?;
        let packet = self.places[place].packet.take()?;
        self.gaps += 1;
        while let Some(Slot { packet: None, .. }) = self.places.front() {
            self.places.pop_front();
            self.gaps -= 1;
        }
        if self.gaps > GAPS_MIN && self.gaps > self.places.len() / 2 {
            self.places.retain(|slot| slot.packet.is_some());
            self.gaps = 0;
        }
        Some(Arc::unwrap_or_clone(packet))
    }

    /// Returns all messages in flight, ordered by ID.
    pub(super) fn iter(&self) -> impl Iterator<Item = &Packet> {
        self.places.iter().filter_map(|slot| slot.packet.as_deref())
    }

    /// Returns the messages with a higher ID, without visiting the others.
    pub(super) fn after(&self, id: MessageId) -> impl Iterator<Item = &Packet> {
        let first = self.places.partition_point(|slot| slot.id <= id);
        (self.places.range(first..)).filter_map(|slot| slot.packet.as_deref())
    }

    fn place(&self, id: MessageId) -> Option<usize> {
        self.places.binary_search_by_key(&id, |slot| slot.id).ok()
    }
}

#[cfg(test)]
mod tests {
    use raftarium_raft::ReplicaId;
    use raftarium_raft::kv::{Answer, ClientId};

    use super::*;
    use crate::network::packet::{Body, Fate, Whereabouts};
    use crate::view::Endpoint;

    fn packet(id: u64) -> Packet {
        Packet {
            id: MessageId(id),
            from: Endpoint::Replica(ReplicaId(1)),
            to: Endpoint::Client(ClientId(1)),
            body: Body::Answer {
                sequence: id,
                answer: Answer::Written,
            },
            sent_us: 0,
            arrive_us: 0,
            fate: Fate::Arrives,
            whereabouts: Whereabouts::Held { since_us: 0 },
            duplicate: false,
        }
    }

    #[test]
    fn gaps_after_a_long_held_message_are_closed() {
        let mut flight = Flight::default();
        flight.push(packet(1));
        for id in 2..10_000 {
            flight.push(packet(id));
            if let Some(before) = id.checked_sub(3).filter(|&id| id > 1) {
                assert_eq!(flight.remove(MessageId(before)).unwrap().id.0, before);
                assert!(flight.remove(MessageId(before)).is_none());
            }
        }
        assert!(flight.places.len() <= 2 * GAPS_MIN + 4);
        let ids: Vec<u64> = flight.iter().map(|it| it.id.0).collect();
        assert_eq!(ids, [1, 9_997, 9_998, 9_999]);
        let later = flight.after(MessageId(9_997)).map(|it| it.id.0);
        assert_eq!(later.collect::<Vec<_>>(), [9_998, 9_999]);
        assert_eq!(flight.len(), 4);
        assert!(flight.remove(MessageId(1)).is_some());
        assert_eq!(flight.places.len(), 3);
    }
}
