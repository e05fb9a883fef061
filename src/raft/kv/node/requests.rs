//! The requests of a node's clients, from their arrival to their replies.

use std::collections::{BTreeMap, VecDeque};
use std::mem;
use std::sync::Arc;

use super::config::check_voters;
use super::{Node, NodeError, Outcome, Reply, RequestId};
use crate::kv::{Answer, ClientId, Command, Logged, Operation};
use crate::{
    ChangeDecision, ChangeEnd, Effects, Input, LogIndex, Membership, Position, ProposalDecision,
    ReplicaId,
};

#[derive(Debug, Default)]
pub(super) struct Requests {
    last_id: u64,
    /// The number of requests whose replies the driver does not have yet.
    open: usize,
    open_max: usize,
    /// The commands that enter the log with the next write.
    queued: Vec<Queued>,
    queued_bytes: usize,
    /// The commands that are in the log but not applied yet, in log order.
    proposed: VecDeque<Proposed>,
    /// The reads that wait until a majority has confirmed the leader.
    reads: BTreeMap<RequestId, Read>,
    /// The ids of the pending requests to change the members, oldest first.
    changes: VecDeque<RequestId>,
}

/// A request whose command is not in the log yet.
#[derive(Debug)]
struct Queued {
    id: RequestId,
    client: ClientId,
    /// The command, encoded for the log.
    entry: Arc<[u8]>,
}

/// A request whose command was appended to the log.
#[derive(Clone, Copy, Debug)]
struct Proposed {
    id: RequestId,
    client: ClientId,
    position: Position,
}

#[derive(Debug)]
enum Read {
    Key(String),
    /// A request to change the members to the voters that are already in force. It is handled like a read, to
    /// confirm the leadership, because a deposed leader must not report success.
    Members,
}

impl Requests {
    pub(super) fn new(open_max: u32) -> Self {
        Self {
            open_max: open_max as usize,
            ..Self::default()
        }
    }

    pub(super) fn close(&mut self, count: usize) {
        self.open -= count;
    }

    fn check_room(&self) -> Result<(), NodeError> {
        if self.open >= self.open_max {
            return Err(NodeError::Busy);
        }
        Ok(())
    }

    fn open(&mut self) -> Result<RequestId, NodeError> {
        self.check_room()?;
        self.open += 1;
        self.last_id += 1;
        Ok(RequestId(self.last_id))
    }
}

impl Node {
    /// Takes a client's request, and returns the id that its reply will have. Only the leader serves
    /// requests; any other node replies with a redirect.
    ///
    /// A client sends one put, delete or compare-and-set at a time, and gives each a higher `sequence`. A
    /// retry keeps its numbers, and is applied at most once, at whichever node it arrives. A client that has
    /// forgotten its `sequence` goes on with a higher `session`. A different operation with the numbers of the
    /// last one ends as [`Outcome::NumbersReused`]. A `get` is linearizable, adds no entry to the log, and
    /// ignores these numbers.
    ///
    /// # Errors
    /// Returns [`NodeError::Invalid`] if the key or a value is too long, and [`NodeError::Busy`] if too many
    /// requests, or too many bytes of them, wait. Returns [`NodeError::AnswersFull`] for a compare-and-set
    /// whose answer would exceed `answer_bytes_max`.
    pub fn request(&mut self, command: &Command) -> Result<RequestId, NodeError> {
        self.check_sizes(&command.operation)?;
        if self.replica.leadership().is_none() {
            return self.redirect();
        }
        if let Operation::Get { key } = &command.operation {
            return self.read(Read::Key(key.clone()));
        }
        let entry = Logged::encode_parts(0, command);
        let queued_bytes = self.requests.queued_bytes + entry.len();
        if let ProposalDecision::TooMuchUncommitted { .. } =
            self.replica.proposal_decision(queued_bytes)
        {
            return Err(NodeError::Busy);
        }
        // The limit counts the command, so it has to be the last check.
        self.requests.check_room()?;
        let queued = self.requests.queued.iter().map(|it| &it.entry);
        self.answer_limit
            .admit(command, &self.machine.store, &self.replica, queued)?;
        let (id, client) = (self.requests.open()?, command.client);
        self.requests.queued.push(Queued { id, client, entry });
        self.requests.queued_bytes = queued_bytes;
        Ok(id)
    }

    /// Requests that exactly these nodes be the voters, and returns the id that the reply will have.
    ///
    /// Start each new node with an empty disk, an id that was never used, and the cluster's initial `voters`. The
    /// change waits until the new nodes have caught up. Until then, another change can replace it, and the replaced
    /// change ends as [`Outcome::Unknown`]. Stop a node once it is removed, because it may never learn of that.
    ///
    /// An election may interrupt the change. Repeat the call on each new leader until it ends as
    /// [`Outcome::MembersChanged`].
    ///
    /// # Errors
    /// Returns an error if the voters are invalid, or if the leader cannot take the request yet. That includes
    /// voters whose majority would need a member that is [stranded](super::FollowerStatus::stranded), or has been
    /// silent for the shortest election timeout or since this leader's election.
    pub fn change_members(
        &mut self,
        voters: impl IntoIterator<Item = ReplicaId>,
    ) -> Result<RequestId, NodeError> {
        let membership = Membership::of_voters(voters);
        check_voters(&membership.voters)?;
        match self.replica.change_decision(&membership) {
            ChangeDecision::Started if self.may_reach_quorum_of(&membership) => {
                let id = self.requests.open()?;
                self.requests.changes.push_back(id);
                self.step(Input::ChangeMembership(membership));
                Ok(id)
            }
            ChangeDecision::Unchanged => self.read(Read::Members),
            ChangeDecision::NotLeader { .. } => self.redirect(),
            _ => Err(NodeError::ChangeTooEarly),
        }
    }

    /// Appends the queued commands to the log in one step, so that they share their messages. If the replica
    /// does not accept them, replies to each with a redirect.
    pub(super) fn propose_queued(&mut self) {
        if self.requests.queued.is_empty() {
            return;
        }
        self.requests.queued_bytes = 0;
        let queued = self.requests.queued.drain(..);
        let (ids, commands): (Vec<_>, _) = queued.map(|it| ((it.id, it.client), it.entry)).unzip();
        let effects = self.replica.step(Input::ProposeAll(commands));
        for (place, (id, client)) in (0..).zip(ids) {
            let leader = match effects.proposal {
                Some(ProposalDecision::Appended(first)) => {
                    let index = LogIndex(first.index.0 + place);
                    let position = Position { index, ..first };
                    self.requests.proposed.push_back(Proposed {
                        id,
                        client,
                        position,
                    });
                    continue;
                }
                Some(ProposalDecision::HandingOver { to }) => Some(to),
                _ => self.leader(),
            };
            self.answer_limit.reset();
            self.reply(id, Outcome::Redirect { leader });
        }
        self.absorb(&effects);
    }

    /// Replies to the request, if there is one, whose command was applied at this position.
    pub(super) fn reply_to_proposal(&mut self, position: Position, outcome: Outcome) {
        if let Some(&oldest) = self.requests.proposed.front()
            && oldest.position == position
        {
            self.requests.proposed.pop_front();
            let next_session = match outcome {
                Outcome::NumbersReused | Outcome::Answered(Answer::Forgotten | Answer::Expired) => {
                    self.store().sessions.next_number(oldest.client)
                }
                _ => None,
            };
            self.waiting.replies.push(Reply {
                request: oldest.id,
                outcome,
                next_session,
            });
        }
    }

    /// Replies to the reads and membership changes that a step has settled, and to the pending commands if
    /// the node no longer leads. The store must already have applied all committed entries.
    pub(super) fn reply_to_others(&mut self, effects: &Effects) {
        for ready in &effects.reads {
            let id = RequestId(ready.read);
            match self.requests.reads.remove(&id) {
                Some(Read::Key(key)) => self.reply(id, Outcome::Answered(self.store().read(&key))),
                Some(Read::Members) => self.reply(id, Outcome::MembersChanged),
                None => {}
            }
        }
        let leader = self.leader();
        for id in effects.reads_lost.iter().copied().map(RequestId) {
            if self.requests.reads.remove(&id).is_some() {
                self.reply(id, Outcome::Redirect { leader });
            }
        }
        for end in &effects.changes_ended {
            let outcome = match end {
                ChangeEnd::Done { .. } => Outcome::MembersChanged,
                _ => Outcome::Unknown,
            };
            if let Some(id) = self.requests.changes.pop_front() {
                self.reply(id, outcome);
            }
        }
        // A deposed leader may never learn what became of its entries, so their clients should ask elsewhere.
        if self.replica.leadership().is_none() {
            for Proposed { id, .. } in mem::take(&mut self.requests.proposed) {
                self.reply(id, Outcome::Unknown);
            }
            // The queued commands were admitted for this log, which a later term may change.
            for Queued { id, .. } in mem::take(&mut self.requests.queued) {
                self.reply(id, Outcome::Redirect { leader });
            }
            self.requests.queued_bytes = 0;
            self.answer_limit.reset();
        }
    }

    /// False if the silent and the stranded members deny these voters a majority. A configuration is in force
    /// as soon as it is appended (§6), so the cluster could then neither commit the change nor undo it.
    ///
    /// A voter that has never answered this leader counts as silent, or a refused change would pass after the next
    /// election. Any other such node counts as reachable, because the change waits until it has caught up.
    fn may_reach_quorum_of(&self, membership: &Membership) -> bool {
        let timeout = self.replica.config().settings.election_timeout_ticks_min;
        self.replica.leadership().is_some_and(|leader| {
            membership.is_quorum(|id| match leader.followers.get(id) {
                Some(progress) if progress.stranded_at().is_some() => false,
                Some(progress) if progress.round == 0 => !self.replica.membership().votes(id),
                Some(progress) => progress.unheard_ticks < timeout,
                None => true,
            })
        })
    }

    fn check_sizes(&self, operation: &Operation) -> Result<(), NodeError> {
        let Some(Answer::TooLarge { bytes, bytes_max }) = self.store().too_large(operation) else {
            return Ok(());
        };
        let field = match operation {
            _ if operation.key().len() > self.bounds.key_bytes_max as usize => "key",
            Operation::CompareAndSet { value, .. } if value.len() <= bytes_max as usize => {
                "expected"
            }
            _ => "value",
        };
        let problem = format!("has {bytes} bytes, but at most {bytes_max} are allowed");
        Err(NodeError::invalid(field, problem))
    }

    fn read(&mut self, read: Read) -> Result<RequestId, NodeError> {
        let id = self.requests.open()?;
        self.requests.reads.insert(id, read);
        self.step(Input::Read(id.0));
        Ok(id)
    }

    fn redirect(&mut self) -> Result<RequestId, NodeError> {
        let (id, leader) = (self.requests.open()?, self.leader());
        self.reply(id, Outcome::Redirect { leader });
        Ok(id)
    }

    fn reply(&mut self, request: RequestId, outcome: Outcome) {
        self.waiting.replies.push(Reply {
            request,
            outcome,
            next_session: None,
        });
    }
}
