//! The eight clients of a test file: their requests, and the replicas that they contact.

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
            client.puts.push(Put {
                value: value.clone(),
                is_confirmed: false,
            });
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
    /// a random live replica, if any. As in the course, the client forgets a dead leader.
    pub fn target(&mut self, client: usize, living: &[ReplicaId]) -> Option<ReplicaId> {
        let leader = &mut self.each[client].leader;
        leader.take_if(|it| !living.contains(it));
        leader.or_else(|| {
            (!living.is_empty()).then(|| living[choose(&mut self.targets, living.len())])
        })
    }

    /// Returns the leader that a client names in its request: the last one that it heard of, unless it has
    /// forgotten that one.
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

    /// Records that a put has succeeded.
    pub fn confirm(&mut self, client: usize, key: &str, value: &str) {
        let client = &mut self.each[client];
        let Some(put) = client.puts.iter_mut().find(|put| put.value == value) else {
            return;
        };
        put.is_confirmed = true;
        if !client.known.iter().any(|known| known == key) {
            client.known.push(key.to_owned());
        }
    }

    /// True if the client has sent a put of this value, and does not know yet that it has succeeded.
    pub fn is_unconfirmed(&self, client: usize, value: &str) -> bool {
        let mut puts = self.each[client].puts.iter();
        puts.any(|put| put.value == value && !put.is_confirmed)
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
    fn a_put_is_unconfirmed_until_it_succeeds() {
        let mut clients = Clients::new(3);
        let (owner, key, value) = put(&mut clients);
        assert!(clients.is_unconfirmed(owner, &value));
        assert!(!clients.is_unconfirmed(owner, "never put"));
        clients.confirm(owner, &key, &value);
        assert!(!clients.is_unconfirmed(owner, &value));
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
        assert_eq!(clients.leader(3), None);
        clients.hear(3, Some(ReplicaId(4)));
        clients.forget();
        assert!((0..50).any(|_| clients.target(3, &living) != Some(ReplicaId(4))));
        assert_eq!(clients.target(3, &[]), None);
    }
}
