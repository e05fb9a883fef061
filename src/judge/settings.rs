//! All that decides a run, apart from the replicas themselves.

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// Decides network, faults and clients.
    pub seed: u64,
    /// How many replicas there are.
    pub nodes: usize,
    /// The number in the name of the first. Maelstrom's manual says `n1`, and its runs have `n0`.
    pub first_node: usize,
    /// How many clients there are.
    pub clients: usize,
    /// How many keys they ask for. Few, so that each is asked for often.
    pub keys: u32,
    /// The longest rest of a client between two requests.
    pub think_us: u64,
    /// How long faults come. With 0 the run only times two elections: the first, and one after a cut.
    pub time_us: u64,
    /// How long the cluster, or the answer to an `init`, may be waited for.
    pub wait_us: u64,
    /// Faults last, and clients wait, so many times as long, for replicas that take seconds to elect a leader.
    pub stretch: u64,
    /// The kinds of faults that may come.
    pub allowed: Allowed,
    /// Of the faults that the seed draws, only those with these numbers come. They count from 1.
    pub only: Option<Vec<usize>>,
}

/// The kinds of faults that may come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "they are switches")]
pub struct Allowed {
    /// Some messages take long, and others overtake them.
    pub delay: bool,
    /// For a while, some messages between replicas are lost.
    pub loss: bool,
    /// Some messages between replicas come twice.
    pub duplicate: bool,
    /// Links are cut.
    pub partition: bool,
    /// A replica stands still.
    pub pause: bool,
    /// Replicas that keep something are killed and started again.
    pub kill: bool,
}

impl Settings {
    /// The usual settings. Messages don't come twice: they never do in Maelstrom, and its nodes rely on that.
    pub fn new(seed: u64) -> Self {
        Self {
            seed,
            nodes: 3,
            first_node: 1,
            clients: 8,
            keys: 4,
            think_us: 150_000,
            time_us: 6_000_000,
            wait_us: 10_000_000,
            stretch: 1,
            allowed: Allowed {
                delay: true,
                loss: true,
                duplicate: false,
                partition: true,
                pause: true,
                kill: true,
            },
            only: None,
        }
    }

    /// The names of the replicas.
    pub fn names(&self) -> Vec<String> {
        let numbers = (self.first_node..).take(self.nodes);
        numbers.map(|number| format!("n{number}")).collect()
    }
}
