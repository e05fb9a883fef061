//! Follows each election through the messages, and explains why none produced a leader.
//!
//! Requests for votes are grouped into elections, and each reply is assigned to one. An election can stop at the request,
//! the reply or the count, and each has another cause. `clues` describes one election as an example, since an outage
//! usually repeats the same one many times.

mod clues;

use std::collections::{BTreeMap, BTreeSet};

use raftarium_sentence::sentence;

use super::outage::{Classified, Diagnosis, Outage};
use super::rpc::{Rpc, RpcKind};
use crate::data::failure::{Cause, Clue, Length};
use crate::data::run::{Message, Role};

/// A message counts as the reply to a request for at most this long.
const REPLY_US_MAX: u64 = 1_000_000;
/// Candidates of one term count as splitting the vote if their elections begin within this time of each
/// other.
pub(super) const TOGETHER_US: u64 = 20_000;
/// The time that an election's winner needs to show that it leads. An election is not judged if the outage
/// ends less than this long after its last timely reply, or after its start if it has no such reply.
const WINNER_US: u64 = 250_000;

/// One replica's attempt to be elected.
#[derive(Default)]
struct Election {
    candidate: usize,
    term: Option<u64>,
    is_pre_vote: bool,
    at_us: u64,
    /// The index in the run of the first request that reached a voter, or else of the first request.
    request: usize,
    /// The time at which the candidate started another election, or heard of a higher term.
    ended_us: Option<u64>,
    is_repeated: bool,
    asked: BTreeSet<usize>,
    /// The replicas that received the request.
    reached: BTreeSet<usize>,
    /// The first reply of each voter.
    replies: BTreeMap<usize, Reply>,
}

/// A vote request that has reached a voter.
struct Received {
    /// The index of the request's election in [`Elections::all`].
    place: usize,
    arrived_us: u64,
}

#[derive(Clone, Copy)]
struct Reply {
    /// The index of the message in the run.
    index: usize,
    to: usize,
    sent_us: u64,
    arrived_us: Option<u64>,
    rpc: Rpc,
}

/// The result of an election. If two results are equally common, the one that is declared later is reported.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Ending {
    /// No conclusion is possible: the network lost too much, another election interfered, or the outage ended
    /// too soon.
    Unclear,
    Unanswered,
    Late,
    Refused,
    Split,
    Misdirected,
    /// A majority replied, but the replies do not show whether they grant the vote.
    Answered,
    Won,
}

/// The elections of an outage, in the order in which they began.
pub(super) struct Elections<'a> {
    outage: &'a Outage<'a>,
    all: Vec<Election>,
    /// The number of messages that belong to no election, and so may have been sent by a leader.
    pub(super) unexplained: usize,
    /// Maps each candidate to the index of its latest election in `all`.
    latest: BTreeMap<usize, usize>,
    /// Maps a voter and a candidate to the latest vote request between them.
    received: BTreeMap<usize, BTreeMap<usize, Received>>,
    /// The time at which each candidate started its election, by term and then by candidate.
    starts: BTreeMap<u64, BTreeMap<usize, u64>>,
}

impl<'a> Elections<'a> {
    pub(super) fn of(outage: &'a Outage<'a>, from_us: u64) -> Self {
        let mut elections = Self {
            outage,
            all: Vec::new(),
            unexplained: 0,
            latest: BTreeMap::new(),
            received: BTreeMap::new(),
            starts: BTreeMap::new(),
        };
        for &Classified {
            message,
            index,
            rpc,
        } in &outage.messages
        {
            if message.sent_us < from_us {
                continue;
            }
            match rpc.kind {
                RpcKind::VoteRequest => elections.request(message, index, rpc),
                RpcKind::VoteReply => _ = elections.reply(message, index, rpc),
                RpcKind::Other if elections.reply(message, index, rpc) => {}
                _ => elections.unexplained += 1,
            }
            elections.interrupt(message, rpc);
        }
        elections
    }

    pub(super) fn len(&self) -> usize {
        self.all.len()
    }

    /// Returns the number of terms with an election. Without terms, each replica may have begun one election per round.
    pub(super) fn rounds(&self) -> usize {
        match self.starts.len() {
            0 => self.all.len() / self.outage.run.nodes.len(),
            terms => terms,
        }
    }

    fn request(&mut self, message: &Message, index: usize, rpc: Rpc) {
        let candidate = message.from;
        let latest = self
            .latest
            .get(&candidate)
            .map(|&place| &mut self.all[place]);
        // Without terms, only a second request to the same voter shows that another election has begun.
        let continues = latest.as_ref().is_some_and(|election| {
            (election.term, election.is_pre_vote) == (rpc.term, rpc.is_pre_vote)
                && (rpc.term.is_some() || !election.asked.contains(&message.to))
        });
        if !continues {
            if let Some(election) = latest {
                election.is_repeated = election.ended_us.is_none_or(|us| us >= message.sent_us);
                election.end(message.sent_us);
            }
            if let Some(term) = rpc.term {
                self.starts
                    .entry(term)
                    .or_default()
                    .insert(candidate, message.sent_us);
            }
            self.latest.insert(candidate, self.all.len());
            self.all.push(Election {
                candidate,
                term: rpc.term,
                is_pre_vote: rpc.is_pre_vote,
                at_us: message.sent_us,
                request: index,
                ..Election::default()
            });
        }
        let place = self.latest[&candidate];
        self.all[place].asked.insert(message.to);
        if let Some(arrived_us) = message.arrived_us.filter(|_| message.to != candidate) {
            if self.all[place].reached.is_empty() {
                self.all[place].request = index;
            }
            self.all[place].reached.insert(message.to);
            let received = self.received.entry(message.to).or_default();
            received.insert(candidate, Received { place, arrived_us });
        }
    }

    /// Assigns a message to the request that it replies to, and returns false if there is none.
    fn reply(&mut self, message: &Message, index: usize, rpc: Rpc) -> bool {
        let (voter, sent_us) = (message.from, message.sent_us);
        let received = self.received.get(&voter).into_iter().flatten();
        let open = received.filter(|&(&candidate, &Received { place, arrived_us })| {
            // A voter may broadcast its reply. The copy that goes to the candidate then replaces any copy to
            // another replica.
            let is_copy = |first: &Reply| first.sent_us == sent_us && first.to != candidate;
            (arrived_us..arrived_us + REPLY_US_MAX).contains(&sent_us)
                && self.all[place].replies.get(&voter).is_none_or(is_copy)
                && (candidate == message.to || rpc.kind == RpcKind::VoteReply)
        });
        let best =
            open.max_by_key(|&(&candidate, request)| (candidate == message.to, request.arrived_us));
        let Some((_, &Received { place, .. })) = best else {
            return false;
        };
        let reply = Reply {
            index,
            to: message.to,
            sent_us,
            arrived_us: message.arrived_us,
            rpc,
        };
        self.all[place].replies.insert(voter, reply);
        true
    }

    /// Ends the receiver's election if the message has a higher term.
    fn interrupt(&mut self, message: &Message, rpc: Rpc) {
        if let Some((&place, arrived_us)) = self.latest.get(&message.to).zip(message.arrived_us) {
            let election = &mut self.all[place];
            if election.term.is_some() && rpc.term > election.term {
                // End the election just after the arrival, so that a refusal with a higher term still counts
                // as a timely reply.
                election.end(arrived_us + 1);
            }
        }
    }

    /// Returns the number of other candidates that began in the same term at about the same time. A candidate
    /// that begins later has ignored the request, which is a different mistake.
    fn rivals(&self, election: &Election) -> usize {
        let starts = election
            .term
            .into_iter()
            .flat_map(|term| &self.starts[&term]);
        let is_rival = |&(&candidate, at_us): &(&usize, &u64)| {
            candidate != election.candidate && at_us.abs_diff(election.at_us) < TOGETHER_US
        };
        starts.filter(is_rival).count()
    }

    /// True if the outage ends with this candidate's reign. Some winners stay silent until their next heartbeat is due.
    fn led_after_outage(&self, election: &Election) -> bool {
        let until_us = self.outage.until_us;
        election.ended_us.is_none()
            && self.outage.run.states.iter().any(|state| {
                state.node == election.candidate
                    && state.role == Role::Leader
                    && election.term.is_none_or(|term| term == state.term)
                    && (until_us..until_us + WINNER_US).contains(&state.at_us)
            })
    }

    fn result(&self, election: &Election) -> Ending {
        let needed = self.outage.run.nodes.len() / 2;
        let answers = |answer| {
            let timely = election.timely();
            timely.filter(|reply| reply.rpc.accepted == answer).count()
        };
        let (granted, refused, unknown) =
            (answers(Some(true)), answers(Some(false)), answers(None));
        let replies = election.replies.values();
        let misdirected = replies
            .clone()
            .filter(|reply| reply.to != election.candidate);
        let is_split = self.rivals(election) >= needed;
        let last_us = election.timely().filter_map(|reply| reply.arrived_us).max();
        if last_us.unwrap_or(election.at_us) + WINNER_US > self.outage.until_us
            || self.led_after_outage(election)
        {
            Ending::Unclear
        } else if granted >= needed {
            Ending::Won
        } else if is_split {
            Ending::Split
        } else if granted + unknown >= needed {
            Ending::Answered
        } else if misdirected.count() > 0 {
            Ending::Misdirected
        } else if refused > 0 {
            Ending::Refused
        } else if replies.filter(|reply| reply.arrived_us.is_some()).count() >= needed {
            Ending::Late
        } else if election.replies.len() < election.reached.len().min(needed)
            || election
                .asked
                .iter()
                .all(|&voter| voter == election.candidate)
        {
            Ending::Unanswered
        } else {
            Ending::Unclear
        }
    }

    /// Explains why the elections produced no leader, using the first election with the most common result as
    /// the example. A rarer result takes precedence if it proves a bug, such as a won majority that is
    /// ignored. Unclear results are skipped, and if no other remains, returns `None`.
    pub(super) fn diagnose(&self) -> Option<Diagnosis> {
        let mut by_result = BTreeMap::<Ending, Vec<&Election>>::new();
        for election in &self.all {
            by_result
                .entry(self.result(election))
                .or_default()
                .push(election);
        }
        // Ignore the pre-votes if there were real elections, because those reveal more.
        if self.all.iter().any(|election| !election.is_pre_vote) {
            for elections in by_result.values_mut() {
                elections.retain(|election| !election.is_pre_vote);
            }
        }
        by_result.retain(|&result, elections| result != Ending::Unclear && !elections.is_empty());
        // Replicas that have answered one election in full do handle requests, whatever kept them from it later.
        // Their timeouts also differ enough for one candidate to get ahead.
        if by_result.contains_key(&Ending::Won) || by_result.contains_key(&Ending::Answered) {
            by_result.remove(&Ending::Unanswered);
            by_result.remove(&Ending::Split);
        }
        let has_replies = self.all.iter().any(|election| !election.replies.is_empty());
        let rank = |(result, elections): &(Ending, Vec<_>)| {
            let is_proof = match result {
                // No correct candidate ignores a majority, so this ending outranks more frequent ones.
                Ending::Won => true,
                Ending::Unanswered => !has_replies,
                _ => false,
            };
            (is_proof, elections.len(), *result)
        };
        let (result, elections) = by_result.into_iter().max_by_key(rank)?;
        let mut diagnosis = self.describe(elections[0], result);
        if elections.len() > 1 {
            let (same, all) = (elections.len(), self.all.len());
            diagnosis
                .hints
                .push(Clue::Fact(sentence!(elections_alike, same, all)));
        }
        let last_us = self
            .all
            .iter()
            .map(|election| election.at_us)
            .max()
            .unwrap_or(0);
        let idle_us = self.outage.until_us.saturating_sub(last_us);
        if result != Ending::Won && 2 * idle_us > self.outage.until_us - self.outage.from_us {
            diagnosis.hints.push(Clue::Fact(sentence!(
                no_further_election,
                length = Length(idle_us)
            )));
            // Correct timeouts split a vote now and then. The outage lasts because no candidate tries again.
            if result == Ending::Split {
                diagnosis.causes = vec![Cause::NoSecondElection];
            }
        }
        if result == Ending::Split && !has_replies {
            diagnosis.hints.push(Clue::Fact(sentence!(no_vote_replies)));
        }
        Some(diagnosis)
    }
}

impl Election {
    fn end(&mut self, at_us: u64) {
        self.ended_us = Some(self.ended_us.map_or(at_us, |us| us.min(at_us)));
    }

    /// Returns the replies that reached the candidate before the election ended.
    fn timely(&self) -> impl Iterator<Item = &Reply> {
        let end_us = self.ended_us.unwrap_or(u64::MAX);
        self.replies.values().filter(move |reply| {
            reply.to == self.candidate && reply.arrived_us.is_some_and(|us| us < end_us)
        })
    }
}
