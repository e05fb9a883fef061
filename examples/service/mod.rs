//! A key-value service on a [`Replica`], for the examples that are processes. Each brings its own
//! clock, and a [`Host`] for its disk and its wire.
//!
//! No change is answered before it is committed, and no read before the leader is known to lead. A
//! request that arrives without a leader waits for one. Runs are short, so the log is never compacted.

use std::collections::BTreeMap;
use std::{io, mem};

use raftarium::raft::{
    Config, Effects, Entry, Input, LogIndex, Message, Payload, Position, ProposalDecision,
    ReadDecision, Replica, ReplicaId, Role, Settings, Term, Write,
};
use serde::{Deserialize, Serialize};

/// What a client wants.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Wish {
    Get {
        key: String,
    },
    Put {
        key: String,
        value: String,
    },
    Swap {
        key: String,
        from: String,
        to: String,
        /// Whether a key that is not there counts as having `from`.
        creates: bool,
    },
}

/// What came of a wish.
pub(crate) enum Answer {
    Done,
    /// What a get found, or a swap in place of what it expected.
    Found(Option<String>),
    /// It does not fit into a message.
    TooLarge,
    /// It was not carried out, since this replica does not lead.
    Elsewhere,
    /// It is in the log of a leader that was deposed, and may yet be committed.
    Unknown,
}

/// Who leads, and in which term, if that is known.
pub(crate) type Leader = Option<(ReplicaId, Term)>;

/// The world outside a service.
pub(crate) trait Host {
    /// Whom an answer goes to.
    type Asker;

    /// Makes a step's write durable. It is called after each step, before anything is sent.
    fn save(&mut self, replica: &Replica, write: &Write);
    fn send(&mut self, message: &Message, leader: Leader);
    fn answer(&mut self, asker: Self::Asker, wish: Wish, answer: Answer, leader: Leader);
}

/// What the replicas are called outside. All sort the names, and so agree on the numbers.
pub(crate) struct Names {
    pub(crate) own: ReplicaId,
    all: BTreeMap<ReplicaId, String>,
}

/// How long things take.
pub(crate) struct Patience {
    pub(crate) tick_us: u64,
    /// A leader that is silent for longer may be dead: nobody is sent to it.
    pub(crate) silence_ticks_max: u32,
    /// How long a request waits for a leader.
    pub(crate) wait_us: u64,
    /// A change of a deposed leader is committed without an answer. Gets of its key wait so long for its
    /// client to send it again. Raft does not need that, but the course wants a put answered before it is seen.
    pub(crate) resend_us: u64,
}

pub(crate) struct Service<H: Host> {
    pub(crate) host: H,
    replica: Replica,
    patience: Patience,
    /// The time of the last tick.
    now_us: u64,
    store: BTreeMap<String, String>,
    applied: LogIndex,
    /// Changes in the log of this leader, which are answered when they are committed.
    owed: BTreeMap<LogIndex, (Position, H::Asker, Wish)>,
    reads: BTreeMap<u64, (H::Asker, Wish)>,
    /// Gets that are answered once the store is as far.
    ready: BTreeMap<(LogIndex, u64), (H::Asker, Wish)>,
    next_read: u64,
    /// The keys of changes that this leader committed for an earlier one, and until when gets of them wait.
    inherited: BTreeMap<String, u64>,
    /// Requests without a leader, and since when they wait.
    waiting: Vec<(H::Asker, Wish, u64)>,
}

impl Wish {
    fn key(&self) -> &str {
        let (Self::Get { key } | Self::Put { key, .. } | Self::Swap { key, .. }) = self;
        key
    }

    /// The wish that an entry holds.
    pub(crate) fn of(entry: &Entry) -> Option<Self> {
        match &entry.payload {
            Payload::Command(command) => postcard::from_bytes(command).ok(),
            _ => None,
        }
    }
}

impl Names {
    pub(crate) fn new(own: &str, all: &[String]) -> io::Result<Self> {
        let mut sorted = all.to_vec();
        sorted.sort_unstable();
        sorted.dedup();
        let all: BTreeMap<_, _> = (1..=u16::MAX).map(ReplicaId).zip(sorted).collect();
        match all.iter().find(|(_, name)| *name == own) {
            Some((&own, _)) => Ok(Self { own, all }),
            None => Err(io::Error::other(format!("{own} is none of the replicas"))),
        }
    }

    pub(crate) fn of(&self, id: ReplicaId) -> &str {
        &self.all[&id]
    }

    pub(crate) fn id(&self, name: &str) -> Option<ReplicaId> {
        self.all.iter().find(|it| it.1 == name).map(|it| *it.0)
    }

    /// A cluster in which they all vote.
    pub(crate) fn config(&self, settings: Settings) -> Config {
        Config {
            settings,
            ..Config::new(self.own, self.all.keys().copied())
        }
    }
}

impl<H: Host> Service<H> {
    /// The store begins empty: a replica hands out its committed entries again after a restart.
    pub(crate) fn new(replica: Replica, host: H, patience: Patience, now_us: u64) -> Self {
        Self {
            host,
            replica,
            patience,
            now_us,
            store: BTreeMap::new(),
            applied: LogIndex(0),
            owed: BTreeMap::new(),
            reads: BTreeMap::new(),
            ready: BTreeMap::new(),
            next_read: 0,
            inherited: BTreeMap::new(),
            waiting: Vec::new(),
        }
    }

    /// When the next tick is due.
    pub(crate) fn wakes_at_us(&self) -> u64 {
        self.now_us + self.patience.tick_us
    }

    /// Lets the ticks happen that are due.
    pub(crate) fn advance(&mut self, now_us: u64) {
        let ticks = now_us.saturating_sub(self.now_us) / self.patience.tick_us;
        self.now_us += ticks * self.patience.tick_us;
        if ticks > 1 {
            self.step(Input::Missed(u32::try_from(ticks - 1).unwrap_or(u32::MAX)));
        }
        if ticks > 0 {
            self.step(Input::Tick);
        }
    }

    pub(crate) fn receive(&mut self, message: Message) {
        self.step(Input::Receive(message));
    }

    /// Takes a request. The host gets one answer to it, now or later.
    pub(crate) fn serve(&mut self, asker: H::Asker, wish: Wish) {
        if !self.leads() {
            match self.leader() {
                Some(_) => self.answer(asker, wish, Answer::Elsewhere),
                None => self.waiting.push((asker, wish, self.now_us)),
            }
        } else if let Wish::Get { .. } = wish {
            self.next_read += 1;
            let effects = self.replica.step(Input::Read(self.next_read));
            if effects.read == Some(ReadDecision::NoLeader) {
                self.waiting.push((asker, wish, self.now_us));
            } else {
                self.reads.insert(self.next_read, (asker, wish));
            }
            self.carry_out(effects);
        } else {
            let command = postcard::to_allocvec(&wish).expect("a wish is plain data");
            if command.len() > self.replica.config().settings.bytes_max {
                return self.answer(asker, wish, Answer::TooLarge);
            }
            let effects = self.replica.step(Input::Propose(command.into()));
            if let Some(ProposalDecision::Appended(position)) = effects.proposal {
                self.owed.insert(position.index, (position, asker, wish));
            } else {
                self.waiting.push((asker, wish, self.now_us));
            }
            self.carry_out(effects);
        }
    }

    /// The leader, unless it has been silent for so long that it may be dead.
    pub(crate) fn leader(&self) -> Leader {
        let (silence_ticks, _) = self.replica.timer();
        let is_trusted = self.leads() || silence_ticks <= self.patience.silence_ticks_max;
        let leader = self.replica.leader().filter(|_| is_trusted)?;
        Some((leader, self.replica.term()))
    }

    fn leads(&self) -> bool {
        matches!(self.replica.role(), Role::Leader(_))
    }

    fn step(&mut self, input: Input) {
        let effects = self.replica.step(input);
        self.carry_out(effects);
        for (asker, wish, since_us) in mem::take(&mut self.waiting) {
            if self.leader().is_some() {
                self.serve(asker, wish);
            } else if self.now_us - since_us >= self.patience.wait_us {
                self.answer(asker, wish, Answer::Elsewhere);
            } else {
                self.waiting.push((asker, wish, since_us));
            }
        }
    }

    /// In the order that Raft relies on: write, send, apply.
    fn carry_out(&mut self, effects: Effects) {
        self.host.save(&self.replica, &effects.write);
        for message in &effects.messages {
            self.host.send(message, self.leader());
        }
        for entry in &self.replica.log().entries(&effects.committed) {
            self.commit(entry);
        }
        for ready in effects.reads {
            if let Some(read) = self.reads.remove(&ready.read) {
                self.ready.insert((ready.index, ready.read), read);
            }
        }
        self.inherited.retain(|_, until_us| self.now_us < *until_us);
        let due = self
            .ready
            .extract_if(..=(self.applied, u64::MAX), |_, (_, wish)| {
                !self.inherited.contains_key(wish.key())
            });
        for (_, (asker, wish)) in due.collect::<Vec<_>>() {
            let answer = self.apply(&wish);
            self.answer(asker, wish, answer);
        }
        for read in effects.reads_lost {
            if let Some((asker, wish)) = self.reads.remove(&read) {
                self.answer(asker, wish, Answer::Elsewhere);
            }
        }
        if !self.leads() {
            for (_, asker, wish) in mem::take(&mut self.owed).into_values() {
                self.answer(asker, wish, Answer::Unknown);
            }
            for (asker, wish) in mem::take(&mut self.ready).into_values() {
                self.answer(asker, wish, Answer::Elsewhere);
            }
        }
    }

    fn commit(&mut self, entry: &Entry) {
        self.applied = entry.index;
        let change = Wish::of(entry);
        let answer = change.as_ref().map(|wish| self.apply(wish));
        if let Some((position, asker, wish)) = self.owed.remove(&entry.index) {
            self.inherited.remove(wish.key());
            // Another leader's entry may have taken its place.
            let answer = answer.filter(|_| position == entry.position());
            self.answer(asker, wish, answer.unwrap_or(Answer::Elsewhere));
        } else if let Some(change) = change.filter(|_| self.leads()) {
            self.inherited.insert(
                change.key().to_owned(),
                self.now_us + self.patience.resend_us,
            );
        }
    }

    fn apply(&mut self, wish: &Wish) -> Answer {
        let (key, value) = match wish {
            Wish::Put { key, value } => (key, value),
            Wish::Swap {
                key,
                from,
                to,
                creates,
            } if self.store.get(key).map_or(*creates, |found| found == from) => (key, to),
            Wish::Get { key } | Wish::Swap { key, .. } => {
                return Answer::Found(self.store.get(key).cloned());
            }
        };
        self.store.insert(key.clone(), value.clone());
        Answer::Done
    }

    fn answer(&mut self, asker: H::Asker, wish: Wish, answer: Answer) {
        self.host.answer(asker, wish, answer, self.leader());
    }
}
