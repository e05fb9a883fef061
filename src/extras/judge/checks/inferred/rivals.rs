//! Finds two replicas that act as the leader of one term, which Raft forbids (§5.2).
//!
//! The inferred roles are not enough: they cite no messages, and take a leader that names its successor for a follower,
//! even if it goes on sending entries.

use std::collections::{BTreeMap, BTreeSet};

use super::is_client_request;
use super::rpc::{Body, RpcKind};
use crate::data::run::{Role, Run};

/// A replica that sent entries or heartbeats in a term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rival {
    /// The replica.
    pub node: usize,
    /// The term.
    pub term: u64,
    /// The index in the run of such a message.
    pub message: usize,
    /// The earlier term that the replica had won, if it has not asked for votes since.
    pub won_term: Option<u64>,
}

/// Returns the first two replicas that seem to lead the same term. The more suspicious one comes first.
pub fn rivals(run: &Run) -> Option<[Rival; 2]> {
    let mut first_appends = BTreeMap::new();
    let mut leaders = BTreeMap::<u64, Rival>::new();
    for Append {
        rival: append,
        names_itself,
        is_unprompted,
    } in appends(run)
    {
        let first = *first_appends
            .entry((append.term, append.node))
            .or_insert(append);
        // A reply may look like its request, but only a leader sends to several replicas. An old leader may not get
        // that far, because a follower's assertion against a second leader ends the run.
        let keeps_leading = names_itself && is_unprompted && append.won_term.is_some();
        if !keeps_leading && run.messages[first.message].to == run.messages[append.message].to {
            continue;
        }
        match leaders.insert(append.term, append) {
            Some(earlier) if earlier.node == append.node => {}
            Some(earlier) if earlier.won_term.is_some() => return Some([earlier, first]),
            Some(earlier) => return Some([first, earlier]),
            None => {}
        }
    }
    None
}

/// A message that looks like a leader's entries or heartbeat.
struct Append {
    rival: Rival,
    /// True if its field `leader` names its sender.
    names_itself: bool,
    /// True if it can't be the reply to its receiver's entries or heartbeat.
    is_unprompted: bool,
}

/// The facts that a replica's messages have shown so far.
#[derive(Clone, Default)]
struct Sender<'a> {
    term: u64,
    /// The term of its latest request for votes.
    campaign: Option<u64>,
    /// True if it has sent entries or heartbeats in that term.
    has_won: bool,
    /// The replicas that have sent it entries or heartbeats since that request.
    heard_from: BTreeSet<usize>,
    /// The terms that it led, by the run's states.
    led_terms: BTreeSet<u64>,
    /// The types of message that it sent in such a term, or with itself as `leader`.
    leaders_types: BTreeSet<&'a str>,
}

/// Returns the entries and heartbeats that replicas sent as leaders, in order.
fn appends(run: &Run) -> Vec<Append> {
    let mut senders = vec![Sender::default(); run.nodes.len()];
    for state in run.states.iter().filter(|state| state.role == Role::Leader) {
        senders[state.node].led_terms.insert(state.term);
    }
    let mut found = Vec::new();
    let mut followers_types = BTreeSet::new();
    for (index, message) in run.messages.iter().enumerate() {
        if message.from.max(message.to) >= senders.len() || is_client_request(message) {
            continue;
        }
        let body = Body::of(&message.text);
        let rpc = body.classify(&message.kind);
        if rpc.kind == RpcKind::Append {
            senders[message.to].heard_from.insert(message.from);
        }
        let sender = &mut senders[message.from];
        // A term never falls, so a lower one is that of an entry, or of a message that is answered.
        let Some(term) = rpc.term.filter(|&term| term >= sender.term) else {
            continue;
        };
        sender.term = term;
        if rpc.kind == RpcKind::VoteRequest && sender.campaign != Some(term) {
            sender.campaign = Some(term);
            sender.has_won = false;
            sender.heard_from.clear();
        } else if rpc.kind == RpcKind::Append {
            let names_itself = body.leader() == Some(run.name(message.from));
            if names_itself || sender.led_terms.contains(&term) {
                sender.leaders_types.insert(&message.kind);
            } else if !sender.leaders_types.contains(&*message.kind) {
                followers_types.insert(&message.kind);
                continue;
            }
            sender.has_won |= sender.campaign == Some(term);
            let rival = Rival {
                node: message.from,
                term,
                message: index,
                won_term: sender.campaign.filter(|&won| sender.has_won && won < term),
            };
            found.push(Append {
                rival,
                names_itself,
                is_unprompted: !sender.heard_from.contains(&message.to),
            });
        }
    }
    // A leader that fails to step down may name its successor. That shows only in a type that followers never send.
    found.retain(|append| {
        append.names_itself || !followers_types.contains(&run.messages[append.rival.message].kind)
    });
    found
}

#[cfg(test)]
mod tests {
    use super::super::{read, tests::run};
    use super::*;

    /// Returns the rivals of a run in which n1 wins term 1 and n2 wins term 2. The receiver `all` makes a broadcast.
    fn rivals_after(more: &str) -> Option<[(usize, u64, Option<u64>); 2]> {
        let script = format!(
            "10 n1 all request_vote term: 1, leader: FFFF\n20 n1 all append term: 1, leader: n1\n\
             30 n2 all request_vote term: 2, leader: FFFF\n40 n2 all append term: 2, leader: n2\n{more}"
        );
        let mut lines = Vec::new();
        for line in script.lines() {
            let others = ["n1", "n2", "n3"].into_iter();
            let others = others.filter(|&node| line.split(' ').nth(1) != Some(node));
            lines.extend(others.map(|node| line.replace("all", node)));
        }
        let mut run = run(&lines.join("\n"));
        read(&mut run);
        Some(rivals(&run)?.map(|rival| (rival.node + 1, rival.term, rival.won_term)))
    }

    #[test]
    fn a_leader_that_stays_is_found_whomever_it_names() {
        for (ms, leader) in [(35, "n1"), (50, "n1"), (50, "n2"), (50, "FFFF")] {
            let found = rivals_after(&format!("{ms} n1 all append term: 2, leader: {leader}"));
            assert_eq!(found, Some([(1, 2, Some(1)), (2, 2, None)]), "{leader}");
        }
    }

    #[test]
    fn one_append_to_a_follower_shows_a_leader_that_stays() {
        let found = rivals_after("50 n1 n3 append term: 2, leader: n1");
        assert_eq!(found, Some([(1, 2, Some(1)), (2, 2, None)]));
    }

    #[test]
    fn two_winners_are_found() {
        let second = "31 n1 all request_vote term: 2\n50 n1 all heartbeat term: 2, leader: n1";
        assert_eq!(rivals_after(second), Some([(1, 2, None), (2, 2, None)]));
    }

    #[test]
    fn the_habits_of_correct_replicas_are_no_second_leader() {
        for habit in [
            // The old leader has not heard of the new term.
            "50 n1 all append term: 1, leader: n1",
            // It replies with the request's type, before it updates `leader`.
            "50 n1 n2 append term: 2, leader: n1",
            // It replies in that way to a leader whose term is over too.
            "45 n3 all request_vote term: 3\n50 n1 n2 append term: 3, leader: n1\n\
             55 n3 all append term: 3, leader: n3",
            // It asks all others for the entries that it lacks.
            "50 n1 all request_append term: 2, leader: n2",
            // All followers broadcast their replies.
            "50 n1 all append term: 2, leader: n2\n51 n3 all append term: 2, leader: n2",
            // The field has the term of an old entry.
            "50 n2 all append term: 1, leader: n2",
            // A candidate names itself, and loses.
            "31 n3 all request_vote term: 2, leader: n3",
        ] {
            assert_eq!(rivals_after(habit), None, "{habit}");
        }
    }
}
