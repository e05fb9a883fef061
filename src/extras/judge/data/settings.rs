//! The settings that determine a run, apart from the replicas themselves.

use crate::data::audience::Setup;
use crate::data::stage::Stage;
use crate::data::test::Test;

/// The settings of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The seed that determines the network, the faults and the clients.
    pub seed: u64,
    /// The number of replicas.
    pub nodes: usize,
    /// The number in the first replica's name. Maelstrom's manual starts at `n1`, but its runs start at `n0`.
    pub first_node: usize,
    /// The number of clients.
    pub clients: usize,
    /// The number of keys that the clients use. It is small, so that each key is requested often.
    pub keys: u32,
    /// The longest pause of a client between two requests.
    pub think_us: u64,
    /// The length of the phase with faults. With 0, the run only times two elections: the first, and one
    /// after a cut.
    pub time_us: u64,
    /// The longest wait for the cluster to serve, or for the answer to an `init`.
    pub wait_us: u64,
    /// The factor by which faults and client timeouts are lengthened, for replicas that take seconds to elect
    /// a leader.
    pub stretch: u64,
    /// The time that is added to every message between replicas.
    pub latency_us: u64,
    /// The average length of a fault, and of the gap after it. By default it depends on the kind of fault.
    pub interval_us: Option<u64>,
    /// The kinds of faults that may occur.
    pub allowed: Allowed,
    /// True if [`Allowed::duplicate`] may also duplicate messages that could be forwarding a client's
    /// request.
    pub duplicates_requests: bool,
    /// The abilities that the cluster must show.
    pub required: Required,
    /// If set, only the faults with these numbers occur, among those that the seed draws. The numbers count
    /// from 1.
    pub only: Option<Vec<usize>>,
    /// The stage whose requests and requirements apply, if any.
    pub stage: Option<Stage>,
    /// The named test that takes the place of the stage's scripts, if any. It needs lock-step.
    pub test: Option<&'static Test>,
    /// The abilities of the replicas.
    pub profile: Profile,
    /// The surroundings of the replicas' code. They decide only the words of the advice.
    pub setup: Setup,
}

/// The abilities of the replicas that a run can rely on. [`mit::adjust`](crate::mit::adjust) lowers them for MIT's lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]

pub struct Profile {
    /// The fields of a state report that a stage may require.
    pub fields: &'static [&'static str],
    /// True if every change of term and role is reported.
    pub reports_each_step: bool,
    /// True if the store recognises a repeated request, from the stage `clients` on.
    pub has_sessions: bool,
    /// True if a message that is lost or held back does not delay its sender's other messages.
    pub never_blocks: bool,
    /// The factor by which the fault `delay` is lengthened.
    pub delay_factor: u64,
}

impl Default for Profile {
    fn default() -> Self {
        Self {
            fields: &["term", "role", "vote", "commit", "log"],
            reports_each_step: true,
            has_sessions: true,
            never_blocks: true,
            delay_factor: 1,
        }
    }
}

/// The kinds of faults that may occur.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "they are switches")]
pub struct Allowed {
    /// Some messages are delayed, and others overtake them.
    pub delay: bool,
    /// For a while, some messages between replicas are lost.
    pub loss: bool,
    /// Some messages between replicas arrive twice.
    pub duplicate: bool,
    /// Links are cut.
    pub partition: bool,
    /// A replica is paused.
    pub pause: bool,
    /// Replicas are killed and restarted. Unless durability is required, only replicas that save their state
    /// are killed.
    pub kill: bool,
    /// Messages are held back, and arrive one or two elections later.
    pub hold: bool,
    /// The leader is cut off from the majority, and clients send it only reads while they write to the
    /// majority.
    pub stale_leader: bool,
    /// One leader after another is cut off just after it has sent entries to some followers.
    pub figure_8: bool,
}

impl Allowed {
    /// The name of each kind, as the command line and the page spell it.
    pub const NAMES: [&str; 9] = [
        "delay",
        "loss",
        "duplicate",
        "partition",
        "pause",
        "kill",
        "hold",
        "stale-leader",
        "figure-8",
    ];

    /// Returns the kinds whose names `is_allowed` accepts.
    pub fn by_name(is_allowed: impl Fn(&str) -> bool) -> Self {
        let mut allowed = Self::default();
        for (switch, name) in allowed.switches().into_iter().zip(Self::NAMES) {
            *switch = is_allowed(name);
        }
        allowed
    }

    /// Returns the names of the allowed kinds.
    pub fn names(mut self) -> Vec<&'static str> {
        let named = self.switches().into_iter().zip(Self::NAMES);
        named
            .filter_map(|(is_on, name)| is_on.then_some(name))
            .collect()
    }

    /// Returns these kinds without `hold`, `stale_leader` and `figure_8`. Commands that earlier versions
    /// printed to repeat a run name no kinds, or `all`, and must still repeat that run without these three.
    #[must_use]
    pub fn without_scripts(self) -> Self {
        Self {
            hold: false,
            stale_leader: false,
            figure_8: false,
            ..self
        }
    }

    fn switches(&mut self) -> [&mut bool; 9] {
        [
            &mut self.delay,
            &mut self.loss,
            &mut self.duplicate,
            &mut self.partition,
            &mut self.pause,
            &mut self.kill,
            &mut self.hold,
            &mut self.stale_leader,
            &mut self.figure_8,
        ]
    }
}

/// The abilities that a cluster must show, in addition to correct answers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Required {
    /// A connected majority serves within [`Settings::wait_us`], whichever replica is cut off, paused or killed.
    pub failover: bool,
    /// Acknowledged writes survive when all replicas are killed. Replicas are killed even if they save nothing.
    pub durability: bool,
}

impl Required {
    /// Every requirement.
    pub const ALL: Self = Self {
        failover: true,
        durability: true,
    };

    /// True if anything is required.
    pub fn any(self) -> bool {
        self.failover || self.durability
    }
}

impl Settings {
    /// Returns the default settings. No message arrives twice: none does in Maelstrom, and its nodes rely on that.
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
            latency_us: 0,
            interval_us: None,
            allowed: Allowed::by_name(|name| name != "duplicate"),
            duplicates_requests: true,
            required: Required::default(),
            only: None,
            stage: None,
            test: None,
            profile: Profile::default(),
            setup: Setup::Program,
        }
    }

    /// Returns the settings for a finished Raft: every kind of fault and every requirement. Odd seeds have three
    /// replicas, and even seeds have five.
    pub fn strict(seed: u64) -> Self {
        Self {
            nodes: if seed % 2 == 1 { 3 } else { 5 },
            allowed: Allowed::by_name(|_| true),
            duplicates_requests: false,
            required: Required::ALL,
            ..Self::new(seed)
        }
    }

    /// Returns the names of the replicas.
    pub fn names(&self) -> Vec<String> {
        let numbers = (self.first_node..).take(self.nodes);
        numbers.map(|number| format!("n{number}")).collect()
    }
}

impl Stage {
    /// Returns the settings for one run of this stage. From `elections` on, every third seed has five replicas, and
    /// the others have three.
    pub fn settings(self, seed: u64) -> Settings {
        let has_faults = self == Self::Elections || self >= Self::Repair;
        let allowed = Allowed::by_name(|name| match name {
            "pause" => false,
            "kill" => self >= Self::Disk,
            "stale-leader" => self >= Self::Clients,
            "figure-8" => self >= Self::Repair,
            _ => has_faults,
        });
        Settings {
            nodes: match self {
                Self::Store => 1,
                _ if seed.is_multiple_of(3) => 5,
                _ => 3,
            },
            clients: if self == Self::Elections { 0 } else { 5 },
            keys: 2,
            think_us: 600_000,
            allowed,
            duplicates_requests: false,
            required: Required {
                failover: self >= Self::Repair,
                durability: self >= Self::Disk,
            },
            stage: Some(self),
            ..Settings::new(seed)
        }
    }
}
