//! A simulated client. It finds the leader, waits for answers and retries, and it keeps a session so that
//! retries are harmless.
//!
//! A client has one request in flight at a time, and queues further operations. A request keeps its sequence
//! number across retries. The client sends it to the replica that it believes to be the leader, or to a
//! random replica if it knows of no leader. A replica that is not the leader redirects the client. If that
//! replica knows of no leader either, the client pauses and then tries another replica. The client also tries
//! another replica after a timeout.
//!
//! A client can be configured to give up after a number of attempts. Its next request has a higher sequence
//! number. Once that request has been applied, the session prevents the abandoned request from taking effect.
//!
//! A *further client* is one outside the workload that a request with `new_client` has chosen. It sends that
//! request once and has no timeout, because a retry could append a second entry, or bring back a lost one.

mod driver;
mod workload;

use std::collections::VecDeque;
use std::sync::Arc;

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::{ClientId, Command, Operation};
use raftarium_raft::rng::Pcg32;

pub(super) use self::driver::{ClientFact, ClientInput, ClientOutput, Clients};
use super::scenario::ReadMode;
use super::view::trace::AttemptEnd;

/// The client that represents the user of the web page.
pub(super) const PERSON: ClientId = ClientId(1);
/// The maximum number of operations that a client queues after its current request.
pub(super) const QUEUE_MAX: usize = 10_000;

#[derive(Clone, Debug)]
pub(super) struct Client {
    id: ClientId,
    /// The number of replicas that the client can contact.
    replicas: u16,
    believed_leader: Option<ReplicaId>,
    /// True while the client is away. It then sends nothing and ignores all messages.
    away: bool,
    current: Option<Request>,
    waiting: VecDeque<Queued>,
    /// The sequence number of the newest operation that the client was asked to perform.
    sequence: u64,
    /// The number of the client's current session. The store opens the session when it applies the first
    /// command that carries this number.
    session: u32,
    /// The random number generator for choosing a replica.
    rng: Pcg32,
}

/// An operation that a client was asked to perform.
#[derive(Clone, Debug)]
pub(super) struct NewRequest {
    pub(super) operation: Operation,
    /// The read mode requested for a read, or `None` to use the cluster's default.
    pub(super) reads: Option<ReadMode>,
    /// The time at which the client was asked to perform the operation.
    pub(super) since_us: u64,
    /// The replica that gets the first attempt, or `None` if the client chooses.
    pub(super) to: Option<ReplicaId>,
    /// True if the request is never repeated.
    pub(super) is_sent_once: bool,
}

/// An operation that waits for its turn at a client, with the sequence number that its request will have.
#[derive(Clone, Debug)]
struct Queued {
    sequence: u64,
    request: NewRequest,
}

/// Identifies a client's request. Keys sort by client, and then in the order of the client's requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RequestKey {
    pub(super) client: ClientId,
    pub(super) sequence: u64,
}

impl RequestKey {
    /// Returns a key that sorts before all requests of `client`.
    pub(super) fn lowest(client: ClientId) -> Self {
        Self {
            client,
            sequence: 0,
        }
    }
}

/// The request that a client is currently working on.
#[derive(Clone, Debug)]
pub(super) struct Request {
    pub(super) sequence: u64,
    pub(super) operation: Operation,
    /// The command to send. It is the same for every attempt.
    pub(super) command: Arc<Command>,
    pub(super) reads: Option<ReadMode>,
    /// The time at which the client was asked to perform the operation.
    pub(super) since_us: u64,
    pub(super) attempts: u32,
    /// The replica that gets the first attempt, until that attempt is made.
    to: Option<ReplicaId>,
    /// True if the request is never repeated.
    pub(super) is_sent_once: bool,
    /// True if the operation is a write, which only a leader can answer. False for every read, even one that
    /// goes through the log.
    by_log: bool,
    /// The replica to which the request was last sent.
    last_asked: Option<ReplicaId>,
    /// True while the client waits for an answer from `last_asked`, and false while it pauses before a retry.
    awaiting: bool,
    /// The reason why the latest attempt has ended, or would if the client stopped waiting now.
    pub(super) attempt_end: AttemptEnd,
}

/// A client's next action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Next {
    /// The client sends its request and waits for the answer.
    Send,
    /// The client has no replica to contact right now, and retries after a pause.
    Pause,
    /// The client has nothing to do.
    Rest,
}

impl Client {
    pub(super) fn new(id: ClientId, replicas: u16, seed: u64) -> Self {
        Self {
            id,
            replicas,
            believed_leader: None,
            away: false,
            current: None,
            waiting: VecDeque::new(),
            sequence: 0,
            session: 1,
            rng: Pcg32::fork(seed, "client", u64::from(id.0)),
        }
    }

    fn reseed(&mut self, seed: u64) {
        self.rng = Self::new(self.id, self.replicas, seed).rng;
    }

    pub(super) fn id(&self) -> ClientId {
        self.id
    }

    pub(super) fn believed_leader(&self) -> Option<ReplicaId> {
        self.believed_leader
    }

    pub(super) fn current(&self) -> Option<&Request> {
        self.current.as_ref()
    }

    /// Returns the number of operations that are queued after the current request.
    pub(super) fn queued(&self) -> usize {
        self.waiting.len()
    }

    /// True if a put is among the queued operations.
    pub(super) fn has_queued_put(&self) -> bool {
        let is_put = |it: &Queued| matches!(it.request.operation, Operation::Put { .. });
        self.waiting.iter().any(is_put)
    }

    /// True if the client is working on a request that it never repeats.
    pub(super) fn sends_once(&self) -> bool {
        self.current().is_some_and(|request| request.is_sent_once)
    }

    pub(super) fn sequence(&self) -> u64 {
        self.sequence
    }

    /// True if the client would start a new operation immediately: it is idle and not away.
    pub(super) fn is_free(&self) -> bool {
        self.current.is_none() && !self.away
    }

    /// True if the client was ever asked to perform an operation.
    pub(super) fn has_been_asked(&self) -> bool {
        self.sequence > 0
    }

    pub(super) fn is_away(&self) -> bool {
        self.away
    }

    pub(super) fn leave(&mut self) {
        self.away = true;
    }

    /// Brings back a client that was away. It resends its current request, because it missed any answer in
    /// the meantime, or else starts its next operation.
    pub(super) fn come_back(&mut self) -> Next {
        self.away = false;
        if self.current.is_some() {
            self.on_alarm()
        } else {
            self.begin()
        }
    }

    /// Makes the client believe that `leader` is the leader.
    pub(super) fn believe(&mut self, leader: ReplicaId) {
        self.believed_leader = Some(leader);
    }

    /// Abandons and returns the current request if it has been sent `attempts_max` times. Zero means no
    /// limit. The outcome of an abandoned request is unknown.
    pub(super) fn give_up(&mut self, attempts_max: u32) -> Option<Request> {
        let attempts_max = if self.sends_once() { 1 } else { attempts_max };
        self.current
            .take_if(|request| attempts_max > 0 && request.attempts >= attempts_max)
    }

    /// Returns the number of the client's current session. The store opens the session when it applies the
    /// first command that carries this number.
    pub(super) fn session(&self) -> u32 {
        self.session
    }

    /// Queues an operation. If the client is free, it starts the operation and returns its next action.
    pub(super) fn ask(&mut self, request: NewRequest) -> Option<Next> {
        // A further client's earlier session may have expired, and the store would then refuse the put.
        if request.is_sent_once && self.has_been_asked() {
            self.session += 1;
        }
        self.sequence += 1;
        let sequence = self.sequence;
        self.waiting.push_back(Queued { sequence, request });
        self.is_free().then(|| self.begin())
    }

    /// Handles an answer. If it belongs to the current request, completes and returns that request. If `over`
    /// is true, the session has ended and the next request opens a new one.
    pub(super) fn on_answer(
        &mut self,
        from: ReplicaId,
        sequence: u64,
        over: bool,
    ) -> Option<Request> {
        let done = self
            .current
            .take_if(|request| request.sequence == sequence)?;
        // Remember the answering replica as leader only for a write, because a follower may have served a
        // read.
        if done.by_log {
            self.believed_leader = Some(from);
        }
        self.session += u32::from(over);
        Some(done)
    }

    /// Handles a reply that the leader cannot accept the request now. The client retries after a pause.
    pub(super) fn on_busy(&mut self, from: ReplicaId, sequence: u64) -> Option<Next> {
        let request = self.current.as_mut()?;
        if request.sequence != sequence || request.asked() != Some(from) {
            return None;
        }
        request.attempt_end = AttemptEnd::Busy { replica: from };
        request.awaiting = false;
        Some(Next::Pause)
    }

    /// Starts the next queued operation, if there is one.
    pub(super) fn begin(&mut self) -> Next {
        let Some(Queued { sequence, request }) = self.waiting.pop_front() else {
            return Next::Rest;
        };
        let NewRequest {
            operation,
            reads,
            since_us,
            to,
            is_sent_once,
        } = request;
        self.current = Some(Request {
            sequence,
            by_log: !matches!(operation, Operation::Get { .. }),
            operation: operation.clone(),
            command: Arc::new(Command {
                client: self.id,
                session: self.session,
                sequence,
                operation,
            }),
            reads,
            since_us,
            attempts: 0,
            to,
            is_sent_once,
            last_asked: None,
            awaiting: false,
            attempt_end: AttemptEnd::NoReply {},
        });
        Next::Send
    }

    /// Handles a reply that a replica is not the leader. The client resends its request to the `leader` that
    /// the reply names, or pauses if it names no other replica. Ignores the reply unless the client is
    /// waiting for that replica's answer to that request.
    pub(super) fn on_redirect(
        &mut self,
        from: ReplicaId,
        sequence: u64,
        leader: Option<ReplicaId>,
    ) -> Option<Next> {
        let request = self.current.as_mut()?;
        if request.sequence != sequence || request.asked() != Some(from) {
            return None;
        }
        self.believed_leader = leader.filter(|&leader| leader != from);
        request.attempt_end = AttemptEnd::Redirect {
            replica: from,
            leader: self.believed_leader,
        };
        if self.believed_leader.is_some() {
            return Some(Next::Send);
        }
        request.awaiting = false;
        Some(Next::Pause)
    }

    /// Handles the client's timer, which fires when a request times out or a pause ends. The client then
    /// resends its current request, if any. After a timeout, it also forgets which replica it believed to be
    /// the leader.
    pub(super) fn on_alarm(&mut self) -> Next {
        let Some(request) = &self.current else {
            return Next::Rest;
        };
        if request.awaiting {
            self.believed_leader = None;
        }
        Next::Send
    }

    /// Chooses the replica to send the current request to, and counts the attempt. Unless the request names
    /// the replica, returns the presumed leader, or a random replica if `anyone` is true or no leader is known.
    ///
    /// # Panics
    /// Panics if there is no current request.
    pub(super) fn send(&mut self, anyone: bool) -> ReplicaId {
        let request = self.current.as_mut().expect("a request is under way");
        let leader = self.believed_leader.filter(|_| !anyone);
        let to = request.to.take().or(leader).unwrap_or_else(|| {
            // Choose a random replica other than the one that was tried last.
            match request.last_asked {
                Some(ReplicaId(last)) if self.replicas > 1 => {
                    let other = draw(&mut self.rng, self.replicas - 1);
                    ReplicaId(other + u16::from(other >= last))
                }
                _ => ReplicaId(draw(&mut self.rng, self.replicas)),
            }
        });
        request.attempts = request.attempts.saturating_add(1);
        request.last_asked = Some(to);
        request.awaiting = true;
        request.attempt_end = AttemptEnd::NoReply {};
        to
    }
}

impl Request {
    /// Returns the replica whose answer the client is waiting for, if any.
    pub(super) fn asked(&self) -> Option<ReplicaId> {
        self.last_asked.filter(|_| self.awaiting)
    }
}

/// Returns a random number in `1..=count`.
fn draw(rng: &mut Pcg32, count: u16) -> u16 {
    let number = rng.below(u32::from(count)) + 1;
    u16::try_from(number).expect("it is no larger than a u16")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn client(replicas: u16) -> Client {
        Client::new(ClientId(1), replicas, 1)
    }

    fn get() -> NewRequest {
        NewRequest {
            operation: Operation::Get { key: "x".into() },
            reads: None,
            since_us: 0,
            to: None,
            is_sent_once: false,
        }
    }

    fn put(since_us: u64) -> NewRequest {
        let operation = Operation::Delete { key: "x".into() };
        NewRequest {
            operation,
            since_us,
            ..get()
        }
    }

    fn sent_to(client: &mut Client, next: Option<Next>) -> ReplicaId {
        assert_eq!(next, Some(Next::Send));
        client.send(false)
    }

    #[test]
    fn it_follows_redirects_and_remembers_who_answered() {
        let mut client = client(5);
        let next = client.ask(put(0));
        let first = sent_to(&mut client, next);
        let leader = ReplicaId(first.0 % 5 + 1);
        assert_eq!(client.on_redirect(leader, 1, None), None);
        let next = client.on_redirect(first, 1, Some(leader));
        assert_eq!(sent_to(&mut client, next), leader);
        let done = client.on_answer(leader, 1, false).expect("it is answered");
        assert_eq!((done.sequence, done.attempts), (1, 2));
        let next = client.ask(get());
        assert_eq!(sent_to(&mut client, next), leader);
    }

    #[test]
    fn it_does_one_thing_at_a_time_and_in_order() {
        let mut client = client(3);
        let next = client.ask(get());
        let asked = sent_to(&mut client, next);
        assert_eq!(client.ask(put(5)), None);
        assert_eq!((client.queued(), client.sequence()), (1, 2));
        assert!(client.on_answer(asked, 2, false).is_none());
        assert!(client.on_answer(asked, 1, false).is_some());
        assert!(client.on_answer(asked, 1, false).is_none());
        let next = Some(client.begin());
        sent_to(&mut client, next);
        let current = client.current().expect("the second is under way");
        assert_eq!((current.sequence, current.since_us), (2, 5));
        assert!(client.on_answer(asked, 2, false).is_some());
        assert_eq!(client.begin(), Next::Rest);
    }

    #[test]
    fn a_silent_replica_is_not_asked_twice_in_a_row() {
        let mut client = client(3);
        let next = client.ask(get());
        let mut last = sent_to(&mut client, next);
        let mut asked = [0; 3];
        for _ in 0..100 {
            let next = Some(client.on_alarm());
            let next = sent_to(&mut client, next);
            assert_ne!(next, last);
            asked[usize::from(next.0) - 1] += 1;
            last = next;
        }
        assert!(asked.iter().all(|&times| times > 20), "{asked:?}");
        assert_eq!(client.current().map(|r| r.sequence), Some(1));
    }

    #[test]
    fn a_replica_that_knows_no_leader_makes_it_pause() {
        let mut client = client(2);
        let next = client.ask(get());
        let asked = sent_to(&mut client, next);
        assert_eq!(client.on_redirect(asked, 1, None), Some(Next::Pause));
        assert_eq!(client.current().and_then(Request::asked), None);
        // A duplicate of the redirect arrives too late and is ignored.
        assert_eq!(client.on_redirect(asked, 1, None), None);
        let next = Some(client.on_alarm());
        assert_ne!(sent_to(&mut client, next), asked);
    }

    #[test]
    fn a_busy_leader_is_asked_again_after_a_pause() {
        let mut client = client(5);
        client.believed_leader = Some(ReplicaId(4));
        let next = client.ask(put(0));
        assert_eq!(sent_to(&mut client, next), ReplicaId(4));
        assert_eq!(client.on_busy(ReplicaId(4), 1), Some(Next::Pause));
        let next = Some(client.on_alarm());
        assert_eq!(sent_to(&mut client, next), ReplicaId(4));
    }

    #[test]
    fn an_expired_session_is_followed_by_another() {
        let mut client = client(1);
        let next = client.ask(put(0));
        let asked = sent_to(&mut client, next);
        client.on_answer(asked, 1, true);
        client.ask(put(1));
        let current = client.current().expect("the second is under way");
        assert_eq!(current.command.session, 2);
    }

    #[test]
    fn a_client_gives_up_after_the_maximum_number_of_attempts() {
        let mut client = client(3);
        let next = client.ask(put(0));
        sent_to(&mut client, next);
        let next = Some(client.on_alarm());
        sent_to(&mut client, next);
        assert!(client.give_up(0).is_none());
        assert!(client.give_up(3).is_none());
        let given_up = client.give_up(2).expect("it has tried twice");
        assert_eq!((given_up.sequence, given_up.attempts), (1, 2));
        assert!(client.is_free());
        // A late answer to the abandoned request is ignored.
        assert!(client.on_answer(ReplicaId(1), 1, false).is_none());
    }

    #[test]
    fn a_client_starts_no_work_while_away_and_continues_when_it_returns() {
        let mut client = client(3);
        client.leave();
        assert!(!client.is_free());
        assert_eq!(client.ask(put(0)), None);
        let next = Some(client.come_back());
        let asked = sent_to(&mut client, next);
        client.leave();
        let next = Some(client.come_back());
        assert_ne!(sent_to(&mut client, next), asked);
        assert_eq!(
            client.current().map(|r| (r.sequence, r.attempts)),
            Some((1, 2))
        );
    }

    #[test]
    fn alone_it_asks_the_only_replica_again() {
        let mut client = client(1);
        let next = client.ask(get());
        assert_eq!(sent_to(&mut client, next), ReplicaId(1));
        let next = Some(client.on_alarm());
        assert_eq!(sent_to(&mut client, next), ReplicaId(1));
    }
}
