//! Tests the cost of a commit, in counts that are the same on every machine: messages, entries sent, and
//! memory allocated.

#![cfg(not(target_family = "wasm"))]

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;
use std::collections::VecDeque;
use std::sync::Arc;

use raftarium_raft::rng::Pcg32;
use raftarium_raft::{
    Config, Durable, Effects, Input, LogIndex, Membership, Message, Replica, ReplicaId, Settings,
};

/// An allocator that counts the allocations of each thread.
struct Counting;

thread_local! {
    static ALLOCATED: Cell<(u64, u64)> = const { Cell::new((0, 0)) };
}

/// Returns the number of allocations of this thread, and their total size in bytes.
fn allocated() -> (u64, u64) {
    ALLOCATED.get()
}

// SAFETY: every call is delegated to the system allocator.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        let (times, bytes) = ALLOCATED.get();
        ALLOCATED.set((times + 1, bytes + layout.size() as u64));
        // SAFETY: the caller upholds the contract of `alloc`.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, memory: *mut u8, layout: Layout) {
        // SAFETY: the caller upholds the contract of `dealloc`.
        unsafe { System.dealloc(memory, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: Counting = Counting;

/// The messages, entries and allocations that it took to commit some commands.
#[derive(Debug)]
struct Costs {
    messages: u64,
    entries: u64,
    allocations: u64,
    bytes: u64,
}

struct Cluster {
    replicas: Vec<Replica>,
    on_their_way: VecDeque<Message>,
    effects: Effects,
    messages: u64,
    entries: u64,
}

impl Cluster {
    fn new(size: u16) -> Self {
        let peers: Vec<ReplicaId> = (1..=size).map(ReplicaId).collect();
        let replica = |&id: &ReplicaId| {
            let config = Config {
                id,
                peers: peers.clone(),
                membership: Membership::of_voters(peers.clone()),
                settings: Settings {
                    entries_max: 1024,
                    bytes_max: 1024 * 1024,
                    // Commands that arrive while a message is in flight are sent together.
                    window_messages: 1,
                    ..Settings::default()
                },
            };
            let rng = Pcg32::new(1, u64::from(id.0));
            Replica::new(config, Durable::default(), rng).expect("the settings are valid")
        };
        let mut cluster = Self {
            replicas: peers.iter().map(replica).collect(),
            on_their_way: VecDeque::new(),
            effects: Effects::default(),
            messages: 0,
            entries: 0,
        };
        cluster.give(0, Input::Campaign);
        cluster
    }

    /// Gives a replica an input, and delivers messages until there is none.
    fn give(&mut self, replica: usize, input: Input) {
        self.step(replica, input);
        while let Some(message) = self.on_their_way.pop_front() {
            self.messages += 1;
            self.entries += message.body.entries().len() as u64;
            self.step(usize::from(message.to.0) - 1, Input::Receive(message));
        }
    }

    fn step(&mut self, replica: usize, input: Input) {
        self.replicas[replica].step_into(input, &mut self.effects);
        self.on_their_way.extend(self.effects.messages.drain(..));
        self.effects.clear();
    }

    /// Commits `bursts` bursts of `burst` commands each, and returns the costs.
    fn commit(&mut self, bursts: u64, burst: usize) -> Costs {
        let before = self.replicas[0].commit_index();
        let command: Arc<[u8]> = [7; 16].into();
        let (sent, (allocations, bytes)) = ((self.messages, self.entries), allocated());
        for _ in 0..bursts {
            let commands = vec![Arc::clone(&command); burst];
            self.give(0, Input::ProposeAll(commands));
        }
        let now = allocated();
        let all = bursts * burst as u64;
        assert_eq!(
            self.replicas[0].commit_index(),
            LogIndex(before.0 + all),
            "all are committed"
        );
        Costs {
            messages: self.messages - sent.0,
            entries: self.entries - sent.1,
            // Don't count the test's own vector for each burst.
            allocations: now.0 - allocations - bursts,
            bytes: now.1 - bytes,
        }
    }
}

#[test]
fn each_commit_takes_a_message_to_each_follower_and_back_and_no_memory_but_the_log_s() {
    for size in [3, 5] {
        let followers = u64::from(size) - 1;
        for (bursts, burst) in [(4_096, 1), (64, 64), (4, 1_024)] {
            let mut cluster = Cluster::new(size);
            // Warm up, so that the queues and effects have allocated their memory.
            cluster.commit(4, burst);
            let costs = cluster.commit(bursts, burst);
            let all = bursts * burst as u64;
            let what = format!("{size} replicas, {burst} outstanding: {costs:?}");
            // The commit index is piggybacked on the next entries.
            assert_eq!(costs.messages, 2 * followers * bursts, "{what}");
            assert_eq!(costs.entries, followers * all, "{what}");
            // An entry is stored once for all replicas, in a chunk with 255 others.
            assert!(costs.allocations <= all / 48, "{what}");
            assert!(costs.bytes <= 96 * all, "{what}");
        }
    }
}
