//! The states of a cluster that a named test waits for. They assume nothing about the form of a replica's messages.

use super::named::SENDER;
use super::{Steps, heartbeats};
use crate::data::run::Role;
use crate::data::script::Condition;
use crate::engine::Judge;

/// A voter that has been asked for this long, and has kept its term, has refused a pre-vote.
const REFUSING_US: u64 = 4_000_000;
/// Some leaders send their commit index only with entries, so `InStep` waits for it no longer than this.
const COMMIT_US: u64 = 700_000;

impl Steps {
    pub(super) fn holds(&self, judge: &Judge, condition: Condition) -> bool {
        let checker = &judge.recorder.checker;
        let view = |node| checker.view(node);
        let (before, passed_us) = (&self.named.before, judge.now_us - self.since_us);
        let has_new_term = |node: usize| view(node).term > before[node].view.term;
        let is_same_term = |one, other| view(one).term == view(other).term;
        match condition {
            Condition::Campaigns(node) => view(node).role == Role::Candidate && has_new_term(node),
            Condition::AnyCampaigns => judge
                .connected()
                .any(|node| view(node).role != Role::Follower),
            Condition::SeeksVotes(node) => {
                let count = judge.nodes[node]
                    .sent_total
                    .saturating_sub(before[node].sent);
                has_new_term(node)
                    || count > 0
                        && !heartbeats::only_beats(&judge.recorder.run, node, self.since_us, count)
            }
            Condition::HasAsked(node, voter) => {
                self.holds(judge, Condition::Campaigns(node))
                    && is_same_term(node, voter)
                    && has_new_term(voter)
                    && view(voter).role == Role::Follower
                    || passed_us >= REFUSING_US
                        && view(node).role != Role::Leader
                        && judge.nodes[voter].received > before[voter].received
            }
            Condition::VotedFor(voter, node) => {
                view(voter).vote == Some(node) && is_same_term(voter, node)
            }
            Condition::HasVoteFor(voter, node) => view(voter).vote == Some(node),
            Condition::SameTerm(one, other) => is_same_term(one, other),
            Condition::Leads(node) => {
                view(node).role == Role::Leader
                    && judge
                        .connected()
                        .all(|other| view(other).term <= view(node).term)
            }
            Condition::SteppedDown(node) => view(node).role != Role::Leader,
            Condition::Follows(node, leader) => {
                view(node).role == Role::Follower && is_same_term(node, leader)
            }
            Condition::HasLogOf(node, other) => checker.has_end_of(node, view(other)),
            Condition::InStep => judge.connected_leader().map(view).is_some_and(|lead| {
                judge.connected().all(|node| {
                    view(node).term == lead.term
                        && checker.has_end_of(node, lead)
                        && (view(node).commit >= lead.last || passed_us >= COMMIT_US)
                })
            }),
            Condition::CaughtUp => judge.connected().all(|node| {
                before
                    .iter()
                    .all(|other| view(node).commit >= other.view.commit)
            }),
            Condition::HasSnapshot(node) => {
                let lead = judge.connected_leader().map(|leader| before[leader].view);
                view(node).snapshot >= lead.map_or(0, |lead| lead.snapshot).max(1)
            }
            Condition::Held(from, to) => judge.has_held(from, to),
            Condition::Answered => judge.clients[SENDER].open.is_none(),
            Condition::KeyIsMissing => {
                judge.clients[self.requests.client].attempts.code == Some(20)
            }
            Condition::AnswersDiffer => judge.ledger.replies.has_different_results(),
            Condition::SendsHeartbeats(node) => {
                heartbeats::sent_unelected(&judge.recorder.run, node)
                    .is_none_or(|sent| !sent.is_empty())
            }
            Condition::TimedOutEarly(node, leader) => {
                heartbeats::has_timed_out_early(&judge.recorder.run, node, leader)
            }
        }
    }
}
