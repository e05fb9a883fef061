//! The eight clients of a test file: their requests, the replicas that they contact, and the values that they
//! expect.

use std::collections::BTreeMap;

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::Operation;
use raftarium_raft::rng::Pcg32;
use raftarium_sim::ratio::Ratio;

use super::settings::CLIENTS;

/// All clients, with the random streams for their choices.
#[derive(Clone, Debug)]
pub struct Clients {
    each: Vec<Client>,
    /// The numbers of keys and of values generated so far.
    keys: u32,
    values: u32,
    /// Chooses which requests are gets.
    kinds: Pcg32,
    /// Chooses the client and the key of each request.
    requests: Pcg32,
    /// Chooses the replica to contact when a client knows no leader, or when the leader that it knows is
    /// dead.
    targets: Pcg32,
}

#[derive(Clone, Debug, Default)]
struct Client {
    /// The leader that the client last heard of.
    leader: Option<ReplicaId>,
    /// The keys that the client has put successfully, in the order of their first success.
    known: Vec<String>,
    /// All of the client's keys, including those without a confirmed put.
    registers: BTreeMap<String, Register>,
    /// The client's puts to all keys, in request order.
    puts: Vec<Put>,
    /// For each get for which the client had no key, the number of puts that it had sent by then.
    without_key: Vec<usize>,
}

/// A put that a client has sent.
#[derive(Clone, Debug)]
struct Put {
    value: String,
    /// True if the client knows that the put has succeeded.
    is_confirmed: bool,
}

/// Counts of the gets that had no key to read because they were drawn too early, not because a put failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Early {
    /// The number of gets whose client had not sent any put yet.
    pub before_any_put: u32,
    /// The number of gets whose client had only pending puts, all of which were answered later.
    pub while_puts_waited: u32,
}

/// The puts of a client under one of its own keys. No two clients put under the same key.
#[derive(Clone, Debug, Default)]
struct Register {
    /// The puts in request order.
    puts: Vec<Put>,
    /// The index of the put that was confirmed last.
    confirmed: Option<usize>,
}

/// The values that are valid answers to a get.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expected {
    /// The values that were possible when the get was sent.
    values: Vec<String>,
    /// The number of puts to the key before the get was sent. The values of later puts are possible too.
    puts: usize,
}

/// The client whose turn it is, and its operation.
pub struct Turn {
    /// The client's position among the clients.
    pub client: usize,
    /// The operation that the client sends.
    pub operation: Operation,
    /// True if the operation was to be a get, but became a put because none of the client's puts has
    /// succeeded yet.
    pub without_key: bool,
}

impl Clients {
    /// Returns clients that have sent nothing yet.
    pub fn new(seed: u64) -> Self {
        Self {
            each: vec![Client::default(); usize::from(CLIENTS)],
            keys: 0,
            values: 0,
            kinds: Pcg32::fork(seed, "course kinds", 0),
            requests: Pcg32::fork(seed, "course requests", 0),
            targets: Pcg32::fork(seed, "course targets", 0),
        }
    }

    /// Draws whether the next request is a get.
    pub(crate) fn draw_get(&mut self, gets: Ratio) -> bool {
        gets.draw(&mut self.kinds)
    }

    /// Draws the client and the operation of the next request. A client knows the keys that it has put
    /// successfully. A get becomes a put if the client knows no key. A put creates a new key with probability
    /// one half, and always if the client knows none.
    pub fn turn(&mut self, is_get: bool) -> Turn {
        let rng = &mut self.requests;
        let place = choose(rng, usize::from(CLIENTS));
        let client = &mut self.each[place];
        let without_key = is_get && client.known.is_empty();
        if without_key {
            client.without_key.push(client.puts.len());
        }
        let operation = if is_get && !without_key {
            let key = client.known[choose(rng, client.known.len())].clone();
            Operation::Get { key }
        } else {
            let makes_key = Ratio::new(1, 2).draw(rng) || client.known.is_empty();
            let key = if makes_key {
                self.keys += 1;
                format!("k{}", self.keys)
            } else {
                client.known[choose(rng, client.known.len())].clone()
            };
            self.values += 1;
            let value = format!("v{}", self.values);
            let register = client.registers.entry(key.clone()).or_default();
            let put = Put {
                value: value.clone(),
                is_confirmed: false,
            };
            register.puts.push(put.clone());
            client.puts.push(put);
            Operation::Put { key, value }
        };
        Turn {
            client: place,
            operation,
            without_key,
        }
    }

    /// Counts the gets that had no key to read only because they came too early. A get counts if its client
    /// had sent no put before it, or if all of the client's earlier puts have been answered by now.
    pub fn early(&self) -> Early {
        let mut early = Early::default();
        for client in &self.each {
            let answered = client.puts.iter().take_while(|put| put.is_confirmed);
            let answered = answered.count();
            for &puts in &client.without_key {
                early.before_any_put += u32::from(puts == 0);
                early.while_puts_waited += u32::from(puts > 0 && puts <= answered);
            }
        }
        early
    }

    /// Returns the replica that a client contacts: the leader that it last heard of if that is alive, or else
    /// a random live replica, if any.
    pub fn target(&mut self, client: usize, living: &[ReplicaId]) -> Option<ReplicaId> {
        let leader = self.each[client].leader.filter(|it| living.contains(it));
        leader.or_else(|| {
            (!living.is_empty()).then(|| living[choose(&mut self.targets, living.len())])
        })
    }

    /// The leader that a client has last heard of.
    pub fn leader(&self, client: usize) -> Option<ReplicaId> {
        self.each[client].leader
    }

    /// Records the leader that a client has heard of.
    pub fn hear(&mut self, client: usize, leader: Option<ReplicaId>) {
        self.each[client].leader = leader;
    }

    /// Makes all clients forget the leader.
    pub fn forget(&mut self) {
        for client in &mut self.each {
            client.leader = None;
        }
    }

    /// Returns the valid answers to a get sent now: the last confirmed value, the value of any unconfirmed
    /// put, or a value that is put while the get is pending.
    pub fn expected(&self, client: usize, key: &str) -> Expected {
        let register = self.each[client].registers.get(key);
        let puts = register.map_or(&[][..], |it| &it.puts);
        let confirmed = register.and_then(|it| it.confirmed);
        let mut values = Vec::new();
        for (place, put) in puts.iter().enumerate() {
            if !put.is_confirmed || Some(place) == confirmed {
                values.push(put.value.clone());
            }
        }
        Expected {
            values,
            puts: puts.len(),
        }
    }

    /// True if `value` is a valid answer to the get.
    pub fn is_correct(
        &self,
        client: usize,
        key: &str,
        expected: &Expected,
        value: Option<&str>,
    ) -> bool {
        let Some(value) = value else { return false };
        let since = self.each[client].registers.get(key);
        let mut since = since.into_iter().flat_map(|it| &it.puts[expected.puts..]);
        expected.values.iter().any(|it| it == value) || since.any(|put| put.value == value)
    }

    /// Records that a put has succeeded.
    pub fn confirm(&mut self, client: usize, key: &str, value: &str) {
        let client = &mut self.each[client];
        let Some(register) = client.registers.get_mut(key) else {
            return;
        };
        let Some(place) = register.puts.iter().position(|put| put.value == value) else {
            return;
        };
        register.puts[place].is_confirmed = true;
        if let Some(put) = client.puts.iter_mut().find(|put| put.value == value) {
            put.is_confirmed = true;
        }
        if register.confirmed.replace(place).is_none() {
            client.known.push(key.to_owned());
        }
    }

    /// Returns the number of keys with at least one successful put.
    pub fn stored(&self) -> usize {
        self.each.iter().map(|client| client.known.len()).sum()
    }
}

/// Returns a random index into a list of `count` items.
///
/// # Panics
/// If `count` does not fit into 32 bits.
pub fn choose(rng: &mut Pcg32, count: usize) -> usize {
    let bound = u32::try_from(count).expect("the lists of a run are short");
    usize::try_from(rng.below(bound)).expect("it is below a usize")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn put(clients: &mut Clients) -> (usize, String, String) {
        let turn = clients.turn(false);
        match turn.operation {
            Operation::Put { key, value } => (turn.client, key, value),
            other => panic!("a put, not {other:?}"),
        }
    }

    #[test]
    fn a_get_before_a_put_of_its_client_has_succeeded_becomes_a_put_of_a_new_key() {
        let mut clients = Clients::new(1);
        let (owner, key, value) = put(&mut clients);
        let mut keys = std::collections::BTreeSet::from([key.clone()]);
        for _ in 0..100 {
            let turn = clients.turn(true);
            let key = turn.operation.key().to_owned();
            let is_put = matches!(turn.operation, Operation::Put { .. });
            assert!(turn.without_key && is_put && keys.insert(key));
        }
        clients.confirm(owner, &key, &value);
        let turns: Vec<Turn> = (0..100).map(|_| clients.turn(true)).collect();
        for turn in &turns {
            assert_eq!(turn.without_key, turn.client != owner);
            let is_get = turn.operation == Operation::Get { key: key.clone() };
            assert_eq!(is_get, turn.client == owner);
        }
        assert!(turns.iter().any(|turn| turn.client == owner));
    }

    #[test]
    fn a_get_without_a_key_is_excused_unless_an_earlier_put_stays_unanswered() {
        let mut clients = Clients::new(5);
        let puts = (0..80).map(|_| match clients.turn(true) {
            Turn {
                client,
                operation: Operation::Put { key, value },
                without_key: true,
            } => (client, key, value),
            _ => panic!("nobody knows a key"),
        });
        let puts: Vec<_> = puts.collect();
        let early = |clients: &Clients| {
            let early = clients.early();
            (early.before_any_put, early.while_puts_waited)
        };
        // Each client's first get came before any put. Its other gets don't count as early yet, because the
        // puts before them are unanswered.
        let each = u32::from(CLIENTS);
        assert_eq!(early(&clients), (each, 0));
        let own: Vec<_> = puts.iter().filter(|(client, ..)| *client == 0).collect();
        // Answers to later puts do not make the gets count as early while the first put is unanswered.
        let mut other_way = clients.clone();
        for (client, key, value) in &own[1..] {
            other_way.confirm(*client, key, value);
        }
        assert_eq!(early(&other_way), (each, 0));
        let last = own.len() - 1;
        for (number, (client, key, value)) in own.into_iter().enumerate() {
            clients.confirm(*client, key, value);
            let excused = u32::try_from((number + 1).min(last)).expect("they are few");
            assert_eq!(early(&clients), (each, excused));
        }
    }

    #[test]
    fn about_half_of_the_puts_make_a_key() {
        let mut clients = Clients::new(2);
        for _ in 0..1_000 {
            let (client, key, value) = put(&mut clients);
            clients.confirm(client, &key, &value);
        }
        assert!(
            (450..550).contains(&clients.stored()),
            "{}",
            clients.stored()
        );
    }

    #[test]
    fn a_get_may_see_unconfirmed_and_later_puts_but_no_overwritten_value() {
        let mut clients = Clients::new(3);
        let (owner, key, first) = put(&mut clients);
        clients.confirm(owner, &key, &first);
        let again = |clients: &mut Clients| loop {
            let (client, other, value) = put(clients);
            if client == owner && other == key {
                return value;
            }
        };
        let second = again(&mut clients);
        let expected = clients.expected(owner, &key);
        let correct = |clients: &Clients, expected: &Expected, value: &str| {
            clients.is_correct(owner, &key, expected, Some(value))
        };
        assert!(correct(&clients, &expected, &first) && correct(&clients, &expected, &second));
        clients.confirm(owner, &key, &second);
        let after = clients.expected(owner, &key);
        assert!(!correct(&clients, &after, &first) && correct(&clients, &after, &second));
        let third = again(&mut clients);
        assert!(correct(&clients, &after, &third));
        assert!(!correct(&clients, &after, "else"));
        assert!(!clients.is_correct(owner, &key, &after, None));
    }

    #[test]
    fn a_client_contacts_its_leader_while_the_leader_is_alive() {
        let mut clients = Clients::new(4);
        let living = [ReplicaId(1), ReplicaId(2), ReplicaId(4)];
        clients.hear(3, Some(ReplicaId(4)));
        assert!((0..50).all(|_| clients.target(3, &living) == Some(ReplicaId(4))));
        let mut contacted = std::collections::BTreeSet::new();
        for _ in 0..50 {
            contacted.extend(clients.target(3, &living[..2]));
        }
        assert_eq!(contacted, living[..2].iter().copied().collect());
        clients.forget();
        assert!((0..50).any(|_| clients.target(3, &living) != Some(ReplicaId(4))));
        assert_eq!(clients.target(3, &[]), None);
    }
}
