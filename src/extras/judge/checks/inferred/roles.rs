//! Derives terms, candidates and leaders from the messages that replicas sent.
//!
//! A replica that asks for votes is a candidate, and one that sends entries in a term leads that term. A type of
//! message that followers send too proves nothing, so the whole run is examined before any replica is called a leader.

use std::collections::{BTreeMap, BTreeSet};

use super::rpc::{Rpc, RpcKind};
use crate::data::keys::NodeInTerm;
use crate::data::run::{Fault, FaultKind, Message, Role, State};

/// The `leader` field of a message in the networks course's protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Named {
    /// The message has no such field.
    Unknown,
    /// The field names no replica.
    NoReplica,
    Replica(usize),
}

/// Collects everything that shows the roles of replicas, in any order.
#[derive(Debug, Default)]
pub struct Evidence<'a> {
    events: Vec<TimedEvent<'a>>,
    /// The time that a replica's last messages may take to reach the network after it has stepped down.
    lag_us: u64,
}

/// An event, with its time and its replica.
#[derive(Clone, Copy, Debug)]
struct TimedEvent<'a> {
    at_us: u64,
    node: usize,
    event: Event<'a>,
}

#[derive(Clone, Copy, Debug)]
enum Event<'a> {
    Sends(Sent<'a>),
    /// A message with this term arrives.
    Hears(u64),
    Resigns,
    Begins(FaultKind),
    Ends(FaultKind),
}

#[derive(Clone, Copy, Debug)]
struct Sent<'a> {
    kind: &'a str,
    to: usize,
    rpc: Rpc,
    named: Named,
    is_to_client: bool,
}

/// The inferred state of one replica while the events are processed in order of time.
#[derive(Default)]
struct Replica {
    state: State,
    /// True if the replica has asked for votes in its current term.
    has_campaigned: bool,
    /// The `leader` field of the last message that showed the replica to lead.
    claim: Option<Named>,
    is_down: bool,
    is_paused: bool,
}

impl<'a> Evidence<'a> {
    /// Returns an empty collection. `lag_us` is the time that may pass between a replica writing a message
    /// and the message being recorded.
    pub fn with_lag(lag_us: u64) -> Self {
        Self {
            lag_us,
            ..Self::default()
        }
    }

    /// Adds a message between replicas.
    pub fn message(&mut self, message: &'a Message, rpc: Rpc) {
        self.sent(message, rpc, Named::Unknown, false);
    }

    /// Adds a fault. Only kills and pauses matter.
    pub fn fault(&mut self, fault: &Fault) {
        for &node in &fault.nodes {
            self.add(fault.from_us, node, Event::Begins(fault.kind));
            self.add(
                fault.until_us.saturating_add(1),
                node,
                Event::Ends(fault.kind),
            );
        }
    }

    /// Records that a replica logged that it steps down.
    pub fn resignation(&mut self, node: usize, at_us: u64) {
        self.add(at_us + self.lag_us, node, Event::Resigns);
    }

    pub(super) fn sent(
        &mut self,
        message: &'a Message,
        rpc: Rpc,
        named: Named,
        is_to_client: bool,
    ) {
        let sent = Sent {
            kind: &message.kind,
            to: message.to,
            rpc,
            named,
            is_to_client,
        };
        self.add(message.sent_us, message.from, Event::Sends(sent));
        if let Some((term, at_us)) = rpc.term.zip(message.arrived_us).filter(|_| !is_to_client) {
            self.add(at_us + self.lag_us, message.to, Event::Hears(term));
        }
    }

    fn add(&mut self, at_us: u64, node: usize, event: Event<'a>) {
        self.events.push(TimedEvent { at_us, node, event });
    }

    /// Returns each change of a replica's term or role, in order of time. All states are marked as guessed.
    pub fn states(mut self) -> Vec<State> {
        self.events.sort_by_key(|event| event.at_us);
        let survey = Survey::of(&self.events);
        let (mut replicas, mut states) = (BTreeMap::<usize, Replica>::new(), Vec::new());
        for &TimedEvent { at_us, node, event } in &self.events {
            let replica = replicas.entry(node).or_default();
            (replica.state.node, replica.state.at_us) = (node, at_us);
            let before = (replica.state.role, replica.state.term);
            replica.take(event, &survey);
            let State { role, term, .. } = replica.state;
            if (role, term) != before {
                states.push(State {
                    vote: (role != Role::Follower).then_some(node),
                    guessed: true,
                    ..replica.state.clone()
                });
            }
        }
        states
    }
}

impl Replica {
    fn take(&mut self, event: Event, survey: &Survey) {
        match event {
            // A killed replica may restart without its term.
            Event::Begins(FaultKind::Kill) => {
                self.is_down = true;
                self.follow(0);
            }
            Event::Ends(FaultKind::Kill) => self.is_down = false,
            Event::Begins(FaultKind::Pause) => self.is_paused = true,
            Event::Ends(FaultKind::Pause) => self.is_paused = false,
            _ if self.is_down => {}
            Event::Sends(sent) => self.send(sent, survey),
            _ if self.is_paused => {}
            Event::Hears(term) if term > self.state.term => self.resign(survey),
            Event::Resigns => self.resign(survey),
            _ => {}
        }
    }

    fn follow(&mut self, term: u64) {
        (self.state.role, self.state.term, self.has_campaigned) = (Role::Follower, term, false);
    }

    /// Makes a leader a follower, unless it sends more entries in the same term later: a faulty leader may
    /// ignore a higher term.
    fn resign(&mut self, survey: &Survey) {
        let State {
            node, term, at_us, ..
        } = self.state;
        let last_us = survey.last_appends.get(&NodeInTerm { term, node });
        if self.state.role == Role::Leader && last_us.is_none_or(|&last_us| last_us <= at_us) {
            self.state.role = Role::Follower;
        }
    }

    fn send(&mut self, sent: Sent, survey: &Survey) {
        let (node, rpc) = (self.state.node, sent.rpc);
        let term = rpc.term.unwrap_or(self.state.term);
        if term < self.state.term {
            return;
        }
        let is_new_term = term > self.state.term;
        if is_new_term {
            self.follow(term);
        }
        let names_another = matches!(sent.named, Named::Replica(leader) if leader != node);
        // A candidate also sends refusals to the leader of an older term, so only an accepting reply, or one
        // without a term that names another leader, shows that it has become a follower.
        let accepts_leader = rpc.accepted == Some(true) || names_another && rpc.term.is_none();
        // A leader that stops naming itself in the `leader` field has stepped down. But some programs omit
        // the leader from certain messages, so this counts only if it does not name itself again soon.
        let withdraws = sent.named == Named::NoReplica
            && self.claim == Some(Named::Replica(node))
            && !is_soon(&survey.claims, node, self.state.at_us);
        match rpc.kind {
            RpcKind::VoteRequest if rpc.is_pre_vote => self.resign(survey),
            // A vote request makes its sender a candidate only if it begins a new term, or if terms are
            // unknown. A late or repeated request of the current term leaves the role unchanged.
            RpcKind::VoteRequest if is_new_term || rpc.term.is_none() || term == 0 => {
                (self.state.role, self.has_campaigned) = (Role::Candidate, true);
            }
            RpcKind::VoteRequest => self.has_campaigned = true,
            RpcKind::VoteReply if withdraws => self.resign(survey),
            RpcKind::VoteReply => {}
            _ if self.leads(sent, survey) => {
                (self.state.role, self.claim) = (Role::Leader, Some(sent.named));
            }
            RpcKind::AppendReply if self.state.role == Role::Candidate && accepts_leader => {
                self.state.role = Role::Follower;
            }
            _ if names_another || withdraws => self.resign(survey),
            _ => {}
        }
    }

    /// True if this message shows that its sender leads.
    fn leads(&self, sent: Sent, survey: &Survey) -> bool {
        let node = self.state.node;
        let names_itself = sent.named == Named::Replica(node);
        let may_have_won = self.has_campaigned || names_itself && survey.candidates.is_empty();
        if sent.is_append(node) && !survey.doubtful.contains(sent.kind) {
            return match sent.rpc.term {
                // A leader that fails to step down goes on naming itself, in a term that it has not won.
                Some(term)
                    if names_itself
                        && self.claim == Some(sent.named)
                        && survey.receivers[&NodeInTerm { term, node }].len() > 1 =>
                {
                    true
                }
                Some(term) => survey.may_lead(node, term),
                None => may_have_won && (names_itself || survey.has_terms_in(sent.kind)),
            };
        }
        // Some candidates name themselves as the leader, so any other message needs further proof.
        let is_proof = if sent.is_to_client {
            sent.kind == "ok"
        } else if sent.rpc.kind != RpcKind::Other || sent.rpc.accepted.is_some() {
            false
        } else if survey.has_appends {
            let term = self.state.term;
            self.has_campaigned && survey.last_appends.contains_key(&NodeInTerm { term, node })
        } else {
            is_soon(&survey.followed, node, self.state.at_us)
        };
        names_itself && is_proof && may_have_won
    }
}

impl Sent<'_> {
    fn is_append(&self, sender: usize) -> bool {
        self.rpc.kind == RpcKind::Append
            && [Named::Unknown, Named::NoReplica, Named::Replica(sender)].contains(&self.named)
    }
}

/// The facts about a whole run that decide which messages prove a leader.
#[derive(Default)]
struct Survey<'a> {
    /// The replicas that asked for votes, by term.
    candidates: BTreeMap<u64, BTreeSet<usize>>,
    /// The replicas that sent entries or heartbeats, by term. Messages of `doubtful` types are not counted.
    appenders: BTreeMap<u64, BTreeSet<usize>>,
    /// The replicas that sent entries, by type of message and term.
    senders: BTreeMap<&'a str, BTreeMap<u64, BTreeSet<usize>>>,
    /// The time at which a replica last sent entries or a heartbeat, by replica and term.
    last_appends: BTreeMap<NodeInTerm, u64>,
    /// The receivers of those messages. A reply may look like them, but has only one.
    receivers: BTreeMap<NodeInTerm, BTreeSet<usize>>,
    /// The message types that look like a leader's, but that followers usually send too.
    doubtful: BTreeSet<&'a str>,
    has_appends: bool,
    /// For each replica, the times at which another replica named it as the leader.
    followed: BTreeMap<usize, BTreeSet<u64>>,
    /// For each replica, the times at which it named itself as the leader.
    claims: BTreeMap<usize, BTreeSet<u64>>,
}

impl<'a> Survey<'a> {
    fn of(events: &[TimedEvent<'a>]) -> Self {
        let mut survey = Self::default();
        let mut speakers = BTreeMap::<Option<u64>, BTreeSet<usize>>::new();
        for &TimedEvent { at_us, node, event } in events {
            let Event::Sends(sent) = event else { continue };
            let is_about_votes = matches!(sent.rpc.kind, RpcKind::VoteRequest | RpcKind::VoteReply);
            if let Named::Replica(leader) = sent.named
                && !is_about_votes
            {
                let times = if leader == node {
                    &mut survey.claims
                } else {
                    &mut survey.followed
                };
                times.entry(leader).or_default().insert(at_us);
            }
            speakers.entry(sent.rpc.term).or_default().insert(node);
            match sent.rpc.term {
                Some(term) if sent.rpc.kind == RpcKind::VoteRequest => {
                    survey.candidates.entry(term).or_default().insert(node);
                }
                Some(term) if sent.is_append(node) => {
                    let terms = survey.senders.entry(sent.kind).or_default();
                    terms.entry(term).or_default().insert(node);
                    survey.last_appends.insert(NodeInTerm { term, node }, at_us);
                    let receivers = survey.receivers.entry(NodeInTerm { term, node });
                    receivers.or_default().insert(sent.to);
                }
                _ => {}
            }
            survey.has_appends |= sent.is_append(node);
        }
        for (&kind, terms) in &survey.senders {
            let is_shared = |&(&term, senders): &(&u64, &BTreeSet<usize>)| {
                senders.len() > 1 && senders.iter().any(|&node| !survey.campaigned(node, term))
            };
            // Ignore terms in which only one replica sent anything, such as a candidate that is cut off. They
            // can't show whether followers send this type too.
            let common = terms
                .keys()
                .filter(|&&term| speakers[&Some(term)].len() > 1);
            if terms.iter().filter(is_shared).count() * 2 > common.count() {
                survey.doubtful.insert(kind);
                continue;
            }
            for (&term, senders) in terms {
                survey.appenders.entry(term).or_default().extend(senders);
            }
        }
        survey
    }

    fn campaigned(&self, node: usize, term: u64) -> bool {
        let candidates = self.candidates.get(&term);
        candidates.is_some_and(|candidates| candidates.contains(&node))
    }

    /// True if a replica that sends entries in this term can be the term's leader. Either the replica asked
    /// for votes in the term, or it is the term's only sender of entries and no replica was seen to ask for
    /// votes in that term.
    fn may_lead(&self, node: usize, term: u64) -> bool {
        let is_alone = self.appenders.get(&term).is_some_and(|all| all.len() == 1);
        self.campaigned(node, term) || is_alone && !self.candidates.contains_key(&term)
    }

    /// True if other messages of this type have a term. A long message may have lost its term when it was
    /// truncated.
    fn has_terms_in(&self, kind: &str) -> bool {
        self.senders.contains_key(kind)
    }
}

/// True if `times` contains a time for this replica soon after `at_us`.
fn is_soon(times: &BTreeMap<usize, BTreeSet<u64>>, node: usize, at_us: u64) -> bool {
    const SOON_US: u64 = 500_000;
    let soon = at_us.saturating_add(1)..=at_us.saturating_add(SOON_US);
    times
        .get(&node)
        .is_some_and(|own| own.range(soon).next().is_some())
}
