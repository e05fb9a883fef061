//! The sentences for the steps of a named test.

use crate::data::failure::{Cause, Seconds};
use crate::data::script::{Condition, Request, Step};
use crate::engine::conclusion::Narrated;
use crate::{Run, counted, listed};

impl Narrated for Step {
    fn told(self, run: &Run) -> Option<String> {
        let name = |node| run.name(node);
        let names =
            |nodes: &[usize]| listed(&nodes.iter().map(|&node| name(node)).collect::<Vec<_>>());
        let link = |from, to| format!("messages from {} to {}", name(from), name(to));
        let writes = |count| counted(count, "write");
        Some(match self {
            Step::Connect([]) => "all links are cut".into(),
            Step::Connect(group) if group.len() == run.nodes.len() => {
                "all replicas are connected again".into()
            }
            Step::Connect(group) => format!("only {} reach each other", names(group)),
            Step::Hold(from, to) => format!("{} are held back", link(from, to)),
            Step::Block(from, to) => format!("{} are lost", link(from, to)),
            Step::Duplicate(from, to) => format!("copies of the {} are held back", link(from, to)),
            Step::Open(from, to) => format!("new {} pass", link(from, to)),
            Step::Deliver(from, to) => format!("the held {} arrive", link(from, to)),
            Step::DeliverAtTimer(from, to) => {
                format!("the held {} arrive just as a timer fires", link(from, to))
            }
            Step::PauseReader(node) => {
                format!("{}'s service will pause in reading applyCh", name(node))
            }
            Step::PauseBeforeSnapshot(node) => {
                format!("{}'s service will pause before Snapshot", name(node))
            }
            Step::EndPause(node) => format!("{}'s service goes on", name(node)),
            Step::DeliverSlowly(from, to) => {
                format!("the held {} arrive one by one", link(from, to))
            }
            Step::TimeOut(node, Condition::Leads(_)) => {
                format!("{} times out first, to be elected", name(node))
            }
            Step::TimeOut(node, Condition::VotedFor(voter, _) | Condition::HasAsked(_, voter)) => {
                format!(
                    "{} times out first, and asks {} for its vote",
                    name(node),
                    name(voter)
                )
            }
            Step::TimeOut(node, _) => format!("{} times out, and starts an election", name(node)),
            Step::RunTimers if run.nodes.len() > 1 => "all timers run".into(),
            Step::Restart(nodes) => format!("the test crashes and restarts {}", names(nodes)),
            Step::Retry(node) => format!(
                "that client sends its request to {} again, and the answer is lost",
                name(node)
            ),
            Step::LagUntilSnapshot(follower, node) => format!(
                "{} gets writes until it takes a snapshot, and all but the last reach {}",
                name(node),
                name(follower)
            ),
            Step::Send(node, request) | Step::Try(node, request) => {
                format!("a client sends {} to {}", asked(request), name(node))
            }
            Step::Ask(request) => format!(
                "a client sends {}, and waits for the answer",
                asked(request)
            ),
            Step::AskUnanswered(request) => {
                format!("a client sends {}, and the answer is lost", asked(request))
            }
            Step::RepeatUnanswered => "the client without an answer repeats its request".into(),
            Step::SendTwice => {
                "a client sends one cas twice at once, and the first answer is lost".into()
            }
            Step::Remember => "the network keeps a copy of that request".into(),
            Step::ResendRemembered => "that copy reaches the leader".into(),
            Step::Append(node, 1) => format!("{} gets a write", name(node)),
            Step::Append(node, _) => format!("{} gets several writes", name(node)),
            Step::CommitEntries(count) => format!("the leader gets {} to commit", writes(count)),
            Step::WriteUntilSnapshot(node) => {
                format!("{} gets writes until it takes a snapshot", name(node))
            }
            Step::Until(
                condition @ (Condition::HasLogOf(..)
                | Condition::HasSnapshot(_)
                | Condition::SteppedDown(_)
                | Condition::VotedFor(..)),
            ) => format!("the test waits until {}", state(condition, &run.nodes)),
            _ => return None,
        })
    }

    fn missed(self, run: &Run) -> String {
        let never = |condition| format!("it never happened that {}", state(condition, &run.nodes));
        match self {
            Step::TimeOut(_, condition) | Step::Until(condition) => never(condition),
            Step::Deliver(from, to) => never(Condition::Held(from, to)),
            Step::Forbid(Condition::SendsHeartbeats(_)) => {
                "the heartbeats could not be distinguished from other messages".into()
            }
            Step::Expect(_) | Step::Forbid(_) => "an election came in between".into(),
            Step::Append(node, _) => {
                format!("{} did not append the writes that it got", run.name(node))
            }
            Step::WriteUntilSnapshot(node) | Step::LagUntilSnapshot(_, node) => {
                format!("{} took no snapshot", run.name(node))
            }
            _ => "a request on the way was not served".into(),
        }
    }
}

/// Returns the title and the sentence for a step `Expect` or `Forbid` that is not met.
pub(super) fn unmet(
    step: Step,
    cause: Cause,
    nodes: &[String],
    waited: Seconds,
) -> (String, String) {
    match step {
        Step::Expect(Condition::KeyIsMissing) => (
            "The answer has the wrong code".into(),
            "the key was never written, but the answer was not error 20".into(),
        ),
        Step::Expect(condition) => {
            let state = state(condition, nodes);
            (
                format!("It never happens that {state}"),
                format!("the test waited for {waited} until {state}, in vain"),
            )
        }
        Step::Forbid(condition) => forbidden(condition, cause, nodes),
        _ => unreachable!("no other step has an expectation"),
    }
}

/// Says what is wrong with a forbidden state. The test has made the situation, so its cause shows which one that is.
fn forbidden(condition: Condition, cause: Cause, nodes: &[String]) -> (String, String) {
    let state = state(condition, nodes);
    let (node, did, though) = match (condition, cause) {
        (Condition::HasVoteFor(voter, _), Cause::OldMessageAccepted) => (
            voter,
            "voted for a candidate of an earlier term",
            "the request came from a term that it had already left",
        ),
        (Condition::HasVoteFor(voter, _), Cause::VoteKept) => (
            voter,
            "kept its vote in a new term",
            "it gave that vote in an earlier term",
        ),
        (Condition::SteppedDown(node), Cause::OldMessageAccepted) => (
            node,
            "stepped down after an old message",
            "the late message came from an earlier term than its own",
        ),
        (Condition::Leads(node), Cause::RestartsAsLeader) => (
            node,
            "leads after a restart",
            "it has started no election since its restart",
        ),
        (Condition::Leads(node), _) => (
            node,
            "leads without having won",
            "no majority has voted for it as a candidate of this term",
        ),
        _ => return (state.clone(), format!("after these steps {state}")),
    };
    (
        format!("{} {did}", nodes[node]),
        format!("{state}, though {though}"),
    )
}

fn asked(request: Request) -> String {
    match request {
        Request::Read => "a read".into(),
        Request::Write => "a write".into(),
        Request::Cas | Request::WrongCas => "a cas".into(),
        Request::Put(value) => format!("a write of {value}"),
        Request::Swap(from, to) => format!("a cas from {from} to {to}"),
    }
}

fn state(condition: Condition, nodes: &[String]) -> String {
    let name = |node: usize| &nodes[node];
    match condition {
        Condition::Campaigns(node) | Condition::SeeksVotes(node) => {
            format!("{} starts an election", name(node))
        }
        Condition::AnyCampaigns => "a replica starts an election".into(),
        Condition::HasAsked(node, voter) => {
            format!("{} asks {} for its vote", name(node), name(voter))
        }
        Condition::VotedFor(voter, node) if voter == node => {
            format!("{} reports a vote for itself", name(node))
        }
        Condition::VotedFor(voter, node) => format!("{} votes for {}", name(voter), name(node)),
        Condition::HasVoteFor(voter, node) => {
            format!("{} reports a vote for {}", name(voter), name(node))
        }
        Condition::SameTerm(one, other) => {
            format!("{} and {} are in the same term", name(one), name(other))
        }
        Condition::Leads(node) => format!("{} leads", name(node)),
        Condition::SteppedDown(node) => format!("{} has stepped down", name(node)),
        Condition::Follows(node, leader) => format!("{} follows {}", name(node), name(leader)),
        Condition::HasLogOf(node, other) => {
            format!("{} has all entries of {}", name(node), name(other))
        }
        Condition::InStep => "the connected replicas have the leader's log".into(),
        Condition::CaughtUp => "every connected peer has applied the committed entries".into(),
        Condition::HasSnapshot(node) => format!("{} has the latest snapshot", name(node)),
        Condition::Held(from, to) => format!("{} sends a message to {}", name(from), name(to)),
        Condition::Answered => "the request is answered".into(),
        Condition::AnswersDiffer => "one request has two different results".into(),
        Condition::SendsHeartbeats(node) => format!(
            "{} sends heartbeats in a term that it does not lead",
            name(node)
        ),
        Condition::TimedOutEarly(node, leader) => format!(
            "{} starts an election although it keeps hearing the leader {}",
            name(node),
            name(leader)
        ),
        Condition::KeyIsMissing => "the answer is error 20".into(),
    }
}
