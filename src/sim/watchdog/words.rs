//! Writes the watchdog's reports in plain words, with the relevant numbers and rules.

use raftarium_raft::kv::{ClientId, Operation};
use raftarium_raft::{
    CommitDecision, Decision, ElectionDecision, Leader, LogIndex, ProgressState, ReadDecision,
    Replica, ReplicaId, Role, VoteDecision, VotePurpose,
};
use raftarium_sentence::{Join, Text, sentence};

use super::Past;
use super::reach::Reach;
use super::sight::WorldSight;
use crate::deaf::DeafCandidate;
use crate::server::Volatile;
use crate::stranded::StrandedFollower;
use crate::text::{seconds, some_leader, ticks};
use crate::view::datum::with_visible_ends;

include!(concat!(env!("OUT_DIR"), "/watchdog.rs"));

/// The maximum number of replicas in each list of reasons in a report.
const REASONS_MAX: usize = 6;

/// A voter's decision to deny a vote or a pre-vote.
struct Denial<'a> {
    voter: &'a Replica,
    decision: Decision,
}

/// Explains why there is no leader that could commit.
pub(super) fn no_leader(
    world: &WorldSight<'_>,
    reach: &Reach,
    quorum: &[ReplicaId],
    before: &Past,
    since_us: u64,
) -> Text {
    let though = match quorum {
        [] | [_] => sentence!(alone, replica = names(quorum)),
        [center, others @ ..] => {
            sentence!(can_reach, center, replicas = names(others))
        }
    };
    let time = since(world, since_us);
    let mut said = vec![sentence!(no_leader, time, though)];
    // The symptoms: elections that produced no lasting leader, and leaders without a quorum.
    let won = world.elections_won - before.elections_won;
    if won > 0 {
        said.push(sentence!(won, count = won));
    }
    let leaders = reach.able().filter(|it| is_leader(it));
    said.extend(leaders.map(|it| without_quorum(reach, it)));
    // The causes: why other replicas have started no election, and by which rule votes were refused.
    let nodes = || world.servers.iter().filter(|server| server.is_running());
    let of_quorum = nodes().filter(|server| quorum.contains(&server.id()));
    let memories = of_quorum.filter_map(|server| Some((server.id(), server.volatile()?)));
    let others = memories.filter(|(_, memory)| !is_leader(&memory.replica));
    for (id, memory) in others.take(REASONS_MAX) {
        said.push(candidacy(world, id, memory, before));
    }
    let denials = nodes().filter_map(|server| {
        let memory = server.volatile()?;
        let denial = memory.latest.denial.as_ref()?;
        (denial.at_us >= since_us).then_some(Denial {
            voter: &memory.replica,
            decision: denial.decision,
        })
    });
    let denials: Vec<Denial<'_>> = denials.take(REASONS_MAX).collect();
    let denied = denials.iter();
    said.extend(denied.filter_map(|it| denied_by(it.voter.id(), &it.decision)));
    let deaf = DeafCandidate::all(world.servers, world.network, world.now_us);
    said.extend(deaf.first().map(DeafCandidate::text));
    // Settings that contribute to the stall.
    if let Some(leader) = kept_by_pre_vote_alone(reach, &denials) {
        said.push(sentence!(pre_vote_alone, leader));
    }
    said.extend(too_slow(world, reach));
    // The number of clients affected.
    let clients = world.clients.iter();
    let waiting = clients.filter(|it| it.current().is_some()).count();
    if waiting > 0 {
        said.push(sentence!(clients_wait, count = waiting));
    }
    Text::list(Join::Sentences, said)
}

/// Describes a leader that has made no progress. If it cannot reach a quorum, names the voters that it can
/// still reach.
fn without_quorum(reach: &Reach, leader: &Replica) -> Text {
    let (id, term) = (leader.id(), leader.term());
    let members = leader.membership();
    if reach.has_quorum(leader) {
        return sentence!(leads, id, term);
    }
    let others = reach.around(id).iter();
    let others: Vec<ReplicaId> = others.filter(|&it| it != id && members.votes(it)).collect();
    let reached = others.len() + usize::from(members.votes(id));
    let voters = members.all_voters().count();
    let said = match &others[..] {
        [] => sentence!(reaches_none, id, term, reached, voters),
        others => sentence!(
            reaches_few,
            id,
            term,
            replicas = names(others),
            reached,
            voters
        ),
    };
    if leader.config().settings.check_quorum {
        return said;
    }
    said.then(sentence!(check_quorum_off, id))
}

/// Describes why a replica cannot start an election, how many elections and pre-votes it has started since
/// `before`, or why it has started none.
fn candidacy(world: &WorldSight<'_>, id: ReplicaId, memory: &Volatile, before: &Past) -> Text {
    // The replica may be unable to start an election at all.
    let replica = &memory.replica;
    let (elapsed, timeout) = match replica.election_decision() {
        ElectionDecision::TermExhausted => {
            return sentence!(exhausted, id, term = replica.term());
        }
        ElectionDecision::NotAVoter => {
            return sentence!(not_a_voter, id);
        }
        ElectionDecision::Promised { ticks_left } => {
            return sentence!(
                promised,
                id,
                time = sentence!(more_ticks, count = ticks_left)
            );
        }
        _ => replica.timer(),
    };
    let elections = before.elections_since.get(&id).copied().unwrap_or(0);
    let pre_votes = memory
        .pre_votes_started
        .saturating_sub(before.pre_votes_started_by(id));
    let started = [
        (elections > 0).then(|| sentence!(elections, count = elections)),
        (pre_votes > 0).then(|| sentence!(pre_votes, count = pre_votes)),
    ];
    let started: Vec<Text> = started.into_iter().flatten().collect();
    if !started.is_empty() {
        return sentence!(started, id, elections = Text::list(Join::And, started));
    }
    // The replica's election timer has not expired, so something keeps resetting it.
    let asked = memory.latest.vote.as_ref();
    let why = match (replica.leader(), asked.map(|it| (it.at_us, &it.decision))) {
        (Some(leader), _) if elapsed < timeout => {
            sentence!(timer_reset, leader)
        }
        (Some(leader), _) => sentence!(follows, leader),
        (
            None,
            Some((
                at_us,
                Decision::Vote {
                    candidate, purpose, ..
                },
            )),
        ) => sentence!(
            last_asked,
            candidate,
            vote = vote(*purpose),
            time = seconds(world.now_us - at_us)
        ),
        _ => sentence!(heard_nothing),
    };
    sentence!(not_started, id, elapsed, timeout, why)
}

/// Explains why a voter refused a vote. Returns `None` if the decision is not a refusal.
fn denied_by(voter: ReplicaId, decision: &Decision) -> Option<Text> {
    let Decision::Vote {
        candidate,
        term,
        purpose,
        decision,
    } = decision
    else {
        return None;
    };
    let why = match decision {
        VoteDecision::Granted => return None,
        VoteDecision::OlderTerm { current } => {
            sentence!(reason_term, current)
        }
        VoteDecision::AlreadyVoted { candidate } => {
            sentence!(reason_voted, candidate)
        }
        VoteDecision::LogOutOfDate { ours, theirs } => sentence!(
            reason_log,
            index = ours.index,
            term = ours.term,
            their_index = theirs.index,
            their_term = theirs.term
        ),
        VoteDecision::LeaderAlive {
            leader,
            elapsed,
            keeps_for,
            ..
        } => sentence!(
            reason_heard,
            leader = some_leader(*leader),
            elapsed = ticks(*elapsed),
            keeps_for
        ),
        VoteDecision::Promised { ticks_left } => sentence!(
            reason_promised,
            time = sentence!(more_ticks, count = ticks_left)
        ),
    };
    Some(sentence!(
        refused,
        voter,
        candidate,
        vote = vote(*purpose),
        term,
        why
    ))
}

/// Returns a leader that has lost its quorum but is not replaced, if there is one. This happens with pre-vote
/// on and check quorum off: the leader never steps down, and the voters that still hear it deny other
/// candidates.
fn kept_by_pre_vote_alone(reach: &Reach, denials: &[Denial<'_>]) -> Option<ReplicaId> {
    let unchecked = |it: &Replica| !it.config().settings.check_quorum;
    let is_lost = |it: &Replica| is_leader(it) && unchecked(it) && !reach.has_quorum(it);
    let denials = denials.iter();
    let denials = denials.filter(|it| it.voter.config().settings.pre_vote && unchecked(it.voter));
    let kept = denials.clone().filter_map(|denial| match denial.decision {
        Decision::Vote {
            decision: VoteDecision::LeaderAlive { leader, .. },
            ..
        } => leader,
        _ => None,
    });
    // The voter that refused may be the leader itself.
    let mut suspects = kept.chain(denials.map(|it| it.voter.id()));
    suspects.find(|&id| reach.able().any(|it| it.id() == id && is_lost(it)))
}

/// Returns an explanation if a vote's round trip can take as long as the shortest election timeout.
fn too_slow(world: &WorldSight<'_>, reach: &Reach) -> Option<Text> {
    let nodes = world.servers.iter();
    let timeout_us = nodes.filter_map(|server| {
        let settings = &server.running()?.replica.config().settings;
        Some(u64::from(settings.election_timeout_ticks_min) * server.clock().period_us())
    });
    let timeout_us = timeout_us.min()?;
    let disks = world
        .servers
        .iter()
        .map(|server| server.disk().latency_us_max());
    let round_us = 2 * reach.latency_us_max() + disks.max().unwrap_or(0);
    (round_us >= timeout_us).then(|| {
        sentence!(
            too_slow,
            time = seconds(round_us),
            timeout = seconds(timeout_us)
        )
    })
}

/// Explains why a leader commits nothing.
pub(super) fn commit(world: &WorldSight<'_>, leader: &Replica, since_us: u64) -> Text {
    let (id, term, index) = (leader.id(), leader.term(), leader.commit_index().next());
    let mut said = vec![sentence!(
        no_commit,
        time = since(world, since_us),
        id,
        term,
        index = leader.log().last_index()
    )];
    let memory = world.server(id).volatile();
    let latest = memory.and_then(|memory| memory.latest.commit.as_ref());
    said.push(match latest.map(|it| it.decision) {
        Some(Decision::Commit {
            decision:
                CommitDecision::OlderTerm {
                    index,
                    term,
                    current,
                },
        }) => sentence!(older_term, index, term, current),
        _ => sentence!(no_quorum, index),
    });
    if let Role::Leader(it) = leader.role() {
        let voters = it.followers.iter();
        let voters = voters.filter(|(id, _)| leader.membership().votes(*id));
        let held: Vec<Text> = voters
            .take(REASONS_MAX)
            .map(|(id, _)| held(id, it))
            .collect();
        said.push(sentence!(knows, progress = Text::list(Join::Clauses, held)));
    }
    said.extend(stranded(world, leader, |id| leader.membership().votes(id)));
    if world.server(id).disk().is_writing() {
        said.push(sentence!(writing));
    }
    Text::list(Join::Sentences, said)
}

/// Explains why a membership change does not finish.
pub(super) fn change(
    world: &WorldSight<'_>,
    replica: &Replica,
    leader: &Leader,
    newcomers: &[ReplicaId],
    since_us: u64,
) -> Text {
    let held: Vec<Text> = newcomers.iter().map(|&id| held(id, leader)).collect();
    let mut said = vec![sentence!(
        change,
        time = since(world, since_us),
        leader = replica.id(),
        replicas = names(newcomers),
        progress = Text::list(Join::Clauses, held),
        index = replica.commit_index()
    )];
    said.extend(stranded(world, replica, |id| newcomers.contains(&id)));
    Text::list(Join::Sentences, said)
}

/// Describes the first follower that satisfies `matters` and has fewer entries than it acknowledged, if there
/// is one.
fn stranded(
    world: &WorldSight<'_>,
    leader: &Replica,
    matters: impl Fn(ReplicaId) -> bool,
) -> Option<Text> {
    let all = StrandedFollower::all(leader, world.servers, world.network);
    let follower = all.into_iter().find(|follower| matters(follower.replica))?;
    let [why, remedy] = follower.texts();
    Some(why.then(remedy))
}

/// Describes a follower's progress as the leader knows it.
fn held(id: ReplicaId, leader: &Leader) -> Text {
    let Some(progress) = leader.followers.get(id) else {
        return sentence!(nothing_known, id);
    };
    let holds = match progress.match_index {
        LogIndex(0) => sentence!(no_match, id),
        index => sentence!(stored, id, index),
    };
    match &progress.state {
        ProgressState::Snapshot {
            snapshot, offset, ..
        } => sentence!(
            receiving,
            holds,
            offset,
            total = snapshot.data.len(),
            index = snapshot.last.index
        ),
        _ => holds,
    }
}

/// Explains why a client gets no answer.
pub(super) fn request(
    world: &WorldSight<'_>,
    leader: &Replica,
    client: ClientId,
    others: usize,
    since_us: u64,
) -> Text {
    let (id, term) = (leader.id(), leader.term());
    let asked = world
        .clients
        .get(client)
        .and_then(|client| client.current());
    let (what, attempts, is_read) = asked.map_or((Text::default(), 0, false), |request| {
        let is_read = matches!(request.operation, Operation::Get { .. });
        (words_of(&request.operation), request.attempts, is_read)
    });
    let mut said = vec![sentence!(
        request,
        time = since(world, since_us),
        client = client.0,
        what,
        times = sentence!(times, count = attempts),
        id,
        term
    )];
    // For a read, say what the leader is waiting for, if known. Otherwise say how far its log extends and is
    // committed.
    let memory = world.server(id).volatile();
    let read = memory.and_then(|memory| memory.latest.read.as_ref());
    let read = read.filter(|it| is_read && it.at_us >= since_us);
    said.push(match read.map(|it| it.decision) {
        Some(Decision::Read {
            decision: ReadDecision::NoOwnCommit { term },
        }) => sentence!(read_waits, id, term),
        Some(Decision::Read {
            decision: ReadDecision::Round { round, .. },
        }) => sentence!(read_round, id, round),
        _ => sentence!(
            log,
            last = leader.log().last_index(),
            index = leader.commit_index()
        ),
    });
    // Say why the leader may be refusing new commands.
    if let Role::Leader(it) = leader.role() {
        if let Some(transfer) = it.transfer {
            let to = transfer.to;
            said.push(sentence!(handing_over, id, to));
        }
        let bytes_max = leader.config().settings.uncommitted_bytes_max;
        if it.uncommitted_bytes >= bytes_max {
            let bytes = it.uncommitted_bytes;
            said.push(sentence!(full, bytes, bytes_max));
        }
    }
    if others > 0 {
        said.push(sentence!(others_wait, count = others));
    }
    Text::list(Join::Sentences, said)
}

// --- words ---

fn is_leader(replica: &Replica) -> bool {
    matches!(replica.role(), Role::Leader(_))
}

fn words_of(operation: &Operation) -> Text {
    let key = with_visible_ends(operation.key());
    match operation {
        Operation::Put { .. } => sentence!(put, key),
        Operation::Get { .. } => sentence!(get, key),
        Operation::Delete { .. } => sentence!(delete, key),
        Operation::CompareAndSet { .. } => sentence!(compare_and_set, key),
    }
}

fn vote(purpose: VotePurpose) -> Text {
    match purpose {
        VotePurpose::PreVote => sentence!(pre_vote),
        VotePurpose::Election | VotePurpose::Transfer => sentence!(vote),
    }
}

/// Formats the time since `since_us` in seconds, to the millisecond.
fn since(world: &WorldSight<'_>, since_us: u64) -> String {
    seconds(world.now_us - since_us)
}

/// Formats a list of replicas: “R1”, “R1 and R2”, “R1, R2 and R3”.
fn names(ids: &[ReplicaId]) -> Text {
    if ids.is_empty() {
        sentence!(nobody)
    } else {
        Text::list(Join::And, ids)
    }
}
