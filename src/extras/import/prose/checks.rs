//! Checks the guesses from single lines against the rest of their log, and removes those that it does not support.

use std::collections::{BTreeMap, BTreeSet};

use super::calls::{Kind, Step};
use super::claims::Claim;
use super::reigns::Reign;
use super::thresholds::{CAMPAIGN_LINES, IN_FLIGHT_US, SIGN_GAP_MAX_US};
use super::{Said, known_lane};
use crate::draft::Draft;

/// If the log has lines that report election wins, drops each “is the leader” claim of a server that has
/// neither won before nor been found leading by a tester. Such a line repeats what another server said, or
/// comes from another test.
pub(super) fn require_wins(said: &mut [Said]) {
    let is_win = |line: &Said| line.claim == Some(Claim::Wins);
    if !said.iter().any(|line| is_win(line) && line.is_worded) {
        return;
    }
    let mut winners = BTreeSet::new();
    for line in said {
        if is_win(line) || line.is_fact {
            winners.insert(line.node);
        } else if !winners.contains(&line.node) && !line.text.is_empty() {
            line.claim.take_if(|claim| *claim == Claim::Leads);
        }
    }
}

/// Stops treating a line as a request if its sender does not have the role for it. Entries and snapshots must
/// come from a current leader, and vote requests from a server that campaigns or leads at some point.
///
/// If most lines of one log statement fail this test, none of them counts: the statement is about something
/// else, such as a reply.
pub(super) fn require_senders(draft: &Draft, said: &mut [Said]) {
    let is_candidate = |line: &&Said| line.claims_to_lead() || line.claim == Some(Claim::Campaigns);
    let candidates = said.iter().filter(is_candidate);
    let candidates: BTreeSet<usize> = candidates.map(|line| line.node).collect();
    let (mut leaders, mut balances) = (BTreeSet::new(), BTreeMap::<u64, i64>::new());
    let mut requests = Vec::new();
    for line in said {
        if line.claims_to_lead() {
            leaders.insert(line.node);
        } else if line.steps_down() || line.claim == Some(Claim::Campaigns) {
            leaders.remove(&line.node);
        }
        let Some(call) = &mut line.call else { continue };
        let (sender, kind) = match call.step {
            Step::Sends(kind) => (Some(line.node), kind),
            Step::Receives(kind) => (known_lane(draft, call.peer), kind),
            Step::Mentions => continue,
        };
        let senders = if kind == Kind::Vote {
            &candidates
        } else {
            &leaders
        };
        let fits = sender.is_some_and(|sender| senders.contains(&sender));
        *balances.entry(line.wording).or_default() += if fits { 1 } else { -1 };
        requests.push((call, line.wording, fits));
    }
    for (call, wording, fits) in requests {
        if !fits || balances[&wording] < 0 {
            call.step = Step::Mentions;
        }
    }
}

/// True if the leaderships guessed from the log can't belong to one cluster: a term is won twice, or long
/// after a higher term.
pub(super) fn contradict_each_other(reigns: &[Reign]) -> bool {
    let mut won_us = BTreeMap::new();
    let mut guessed = reigns.iter().filter(|reign| reign.stated_us.is_none());
    guessed.any(|reign| {
        let Some(term) = reign.term else { return false };
        let next = won_us.range(term..).next();
        let is_impossible =
            next.is_some_and(|(&won, &us)| won == term || us + SIGN_GAP_MAX_US < reign.from_us);
        won_us.insert(term, reign.from_us);
        is_impossible
    })
}

/// True if a server wins an election while a guessed fault has it disconnected or crashed, which suggests
/// that the fault was misread.
pub(super) fn contradict_faults(draft: &Draft, reigns: &[Reign]) -> bool {
    let wins = reigns.iter().filter(|reign| reign.begins_with_win());
    let wins: BTreeSet<_> = wins.map(|reign| (reign.node, reign.from_us)).collect();
    let mut guessed = draft.run.faults.iter().filter(|fault| fault.guessed);
    guessed.any(|fault| {
        let node = fault.nodes[0];
        let next = wins.range((node, fault.from_us + IN_FLIGHT_US)..).next();
        next.is_some_and(|&win| win < (node, fault.until_us))
    })
}

/// A line with the number of its writer.
#[derive(Clone, Copy)]
pub(super) struct Written<'a> {
    pub(super) server: u64,
    pub(super) said: &'a Said<'a>,
}

/// Infers the highest server number in this test from the election winners and the servers that they ask for
/// votes. Returns `None` if fewer than two servers are asked. The previous test may have had more servers.
pub(super) fn last_server(lines: &[Written]) -> Option<u64> {
    let (mut winners, mut asked) = (BTreeSet::new(), BTreeSet::new());
    for (place, winner) in lines.iter().enumerate() {
        if winner.said.claim != Some(Claim::Wins) {
            continue;
        }
        winners.insert(winner.server);
        let near =
            &lines[place.saturating_sub(CAMPAIGN_LINES)..lines.len().min(place + CAMPAIGN_LINES)];
        let own = near.iter().filter(|line| line.server == winner.server);
        let requests = own
            .filter_map(|line| line.said.call)
            .filter(|call| call.step == Step::Sends(Kind::Vote));
        asked.extend(requests.map(|call| call.peer));
    }
    asked
        .union(&winners)
        .max()
        .copied()
        .filter(|_| asked.len() > 1)
}

/// Drops the servers' statements about roles and requests before the first election, or all statements if
/// there is no election. The servers of the previous test may still be logging under the same names.
pub(super) fn remove_leftovers(draft: &mut Draft, said: &mut Vec<Said>) {
    let is_election = |line: &Said| matches!(line.claim, Some(Claim::Campaigns | Claim::Wins));
    let count = said.iter().take_while(|line| !is_election(line)).count();
    let mut removed = said.drain(..count);
    if removed.any(|line| line.claim.is_some() || line.call.is_some() || line.term.is_some()) {
        draft.note("Some lines may come from the servers of an earlier test. Run one test alone to be sure.");
    }
}
