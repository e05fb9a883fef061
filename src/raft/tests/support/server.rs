//! A replica, with the configuration and disk that survive its crashes.

use raftarium_raft::rng::Pcg32;
use raftarium_raft::{Config, Durable, Effects, Input, Replica, Role, Term};

/// A replica with its disk. Its writes are durable at once.
pub(crate) struct Server {
    pub(crate) config: Config,
    pub(crate) disk: Durable,
    /// The running replica, or `None` while it is down.
    pub(crate) replica: Option<Replica>,
    /// The number of times that the replica was started.
    pub(crate) starts: u64,
}

impl Server {
    /// Creates a server with an empty disk, whose replica has not started yet.
    pub(crate) fn new(config: Config) -> Self {
        Self {
            config,
            disk: Durable::default(),
            replica: None,
            starts: 0,
        }
    }

    /// Starts the replica from the contents of the disk.
    pub(crate) fn start(&mut self, rng: Pcg32) {
        let replica = Replica::new(self.config.clone(), self.disk.clone(), rng);
        let mut replica = replica.expect("good settings, and what it wrote itself");
        // Like a simulated replica, it has only the fixes that a test turns on.
        replica.set_flaws(self.config.settings.flaw.into());
        self.replica = Some(replica);
        self.starts += 1;
    }

    /// Returns the replica's term if it is running as the leader.
    pub(crate) fn leads(&self) -> Option<Term> {
        let replica = self.replica.as_ref()?;
        matches!(replica.role(), Role::Leader(_)).then(|| replica.term())
    }

    /// Steps the replica and applies its write to the disk. Returns `None` while the replica is down.
    pub(crate) fn step(&mut self, input: Input) -> Option<Effects> {
        let replica = self.replica.as_mut()?;
        let effects = replica.step(input);
        let appended = replica.log().entries(&effects.write.append);
        self.disk.apply(&effects.write, &appended);
        assert_eq!(
            &self.disk,
            replica.durable(),
            "a write leaves something out"
        );
        Some(effects)
    }
}
