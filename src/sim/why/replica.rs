//! Explains why a replica is a leader, a candidate or a follower (§5.2), and why a cluster has no leader.

use raftarium_raft::{
    Candidate, CorrectDecision, Decision, ElectionDecision, Leader, Replica, ReplicaId, Role, Term,
    Transfer, VotePurpose,
};
use raftarium_sentence::{Join, Text, sentence};

use super::quorum::Tally;
use super::words::{
    Hindrances, grouped, hindrance, hindrances, leads_too, names, rate, sentences, shortened,
    silence,
};
use super::{Explanation, vote};
use crate::causality::Trail;
use crate::deaf::DeafCandidate;
use crate::server::{Server, Volatile};
use crate::text::{as_sentence, seconds, ticks};
use crate::view::moves::LostElection;
use crate::view::{RoleKind, Status};
use crate::world::World;

pub(super) fn why(world: &World, server: &Server) -> Explanation {
    let id = server.id();
    let Some(volatile) = server.running() else {
        let (answer, needs) = match server.status() {
            Status::Paused => (sentence!(is_paused, id), sentence!(must_resume, id)),
            _ if server.disk().corrupt => {
                (sentence!(is_corrupt, id), sentence!(must_replace_disk, id))
            }
            _ => (sentence!(has_crashed, id), sentence!(must_restart, id)),
        };
        return Explanation::new(answer)
            .needs([needs])
            .from(Trail::Role(id));
    };
    let why = match volatile.replica.role() {
        Role::Leader(leader) => leads(world, &volatile.replica, leader),
        Role::Candidate(it) => campaigns(world, &volatile.replica, it, false),
        Role::PreCandidate(it) => campaigns(world, &volatile.replica, it, true),
        Role::Follower(_) => follows(world, server, volatile),
    };
    let deaf = deaf_candidates(world)
        .into_iter()
        .find(|candidate| candidate.id == id || candidate.supporters.contains(&id));
    with_stranded(world, id, why)
        .needs(deaf.map(|candidate| candidate.text()))
        .needs(removed(world, server))
        .needs(rate(server).map(|rate| sentence!(clock, id, rate)))
}

fn deaf_candidates(world: &World) -> Vec<DeafCandidate> {
    DeafCandidate::all(&world.servers, &world.network, world.now_us())
}

/// Extends the explanation `why` if the replica has lost acknowledged entries that its leader will not send
/// again, or if it is the leader of such followers.
fn with_stranded(world: &World, id: ReplicaId, mut why: Explanation) -> Explanation {
    let all = world.stranded_followers();
    if let Some(own) = all.iter().find(|follower| follower.replica == id) {
        let [cause, remedy] = own.texts();
        why.needs.insert(0, remedy);
        return why.after(cause);
    }
    match &all[..] {
        [first, others @ ..] if first.leader == id => {
            let others: Vec<ReplicaId> = others.iter().map(|other| other.replica).collect();
            let likewise = sentence!(same_reason, replicas = names(&others));
            why.needs(first.texts())
                .needs((!others.is_empty()).then_some(likewise))
        }
        _ => why,
    }
}

/// Returns a sentence saying that the replica was removed from the membership without knowing it (§6), if
/// that is the case.
fn removed(world: &World, server: &Server) -> Option<Text> {
    let (id, leader) = (server.id(), world.server(world.leader()?));
    let there = &leader.volatile()?.replica;
    let is_committed = there.membership_index() <= there.commit_index();
    let believes = server.volatile()?.replica.membership().votes(id);
    let is_member = there.membership().members().contains(&id);
    // Require the leader's configuration to be newer than the replica's, because a deposed leader may simply
    // not have heard that the replica was added.
    let is_later = server.volatile()?.replica.membership_index() < there.membership_index();
    (is_committed && is_later && believes && !is_member).then(|| {
        sentence!(
            removed,
            id,
            replicas = names(&there.membership().members().into_iter().collect::<Vec<_>>()),
            leader = leader.id()
        )
    })
}

fn leads(world: &World, replica: &Replica, leader: &Leader) -> Explanation {
    let (id, term) = (replica.id(), replica.term());
    let membership = replica.membership();
    let reached = |other| other == id || hindrance(world, id, other).is_none();
    let reachable = Tally::of(membership, reached);
    let elected = if replica.flaws().any_ever() {
        sentence!(leads_counted, id, term)
    } else {
        sentence!(leads_elected, id, term)
    };
    let mut why = Explanation::new(elected)
        .needs(leads_too(world, id))
        .by("§5.2");
    let volatile = world.server(id).volatile();
    let by_flaw = volatile.and_then(|it| super::latest_broken(it, is_of_elections));
    why = why.broken(by_flaw);
    if let Some(Transfer { to, .. }) = leader.transfer {
        why = why.needs([match hindrance(world, id, to) {
            Some(hindrance) => sentence!(handing_over_but, to, hindrance),
            None => sentence!(handing_over, to),
        }]);
    }
    if !reachable.is_quorum() {
        let hindrances = hindrances(world, id, &reachable.wanted()).clauses;
        let hindrances = Text::list(Join::Clauses, hindrances);
        why = why.then(if membership.is_joint() {
            sentence!(no_joint_majority, hindrances)
        } else {
            sentence!(no_majority, hindrances)
        });
        why = why.needs([if replica.config().settings.check_quorum {
            sentence!(check_quorum_on)
        } else {
            sentence!(check_quorum_off)
        }]);
    }
    why.from(Trail::Role(id))
}

/// Explains which votes a candidate or pre-candidate still lacks, and why.
fn campaigns(
    world: &World,
    replica: &Replica,
    candidate: &Candidate,
    pre_vote: bool,
) -> Explanation {
    let (id, term, membership) = (replica.id(), replica.term(), replica.membership());
    let has_voted = |id| candidate.votes.contains(&id);
    let tally = Tally::of(membership, has_voted);
    let silent: Vec<_> = membership
        .all_voters()
        .filter(|&voter| !has_voted(voter))
        .collect();
    let (voters, missing) = (tally.count(), tally.missing());
    let (answer, goal, rule) = if pre_vote {
        (
            sentence!(is_pre_candidate, id, term = Term(term.0 + 1), voters),
            sentence!(to_start, missing),
            "thesis §9.6",
        )
    } else {
        (
            sentence!(is_candidate, id, term, voters),
            sentence!(to_win, missing),
            "§5.2",
        )
    };
    let lost = (world.lost_election()).filter(|lost| lost.candidates.contains(&id));
    let mut needs = match &lost {
        Some(lost) => ways_out(lost),
        None => Vec::from_iter((!tally.is_quorum()).then_some(goal)),
    };
    let purpose = match (pre_vote, candidate.transfer) {
        (true, _) => VotePurpose::PreVote,
        (false, true) => VotePurpose::Transfer,
        (false, false) => VotePurpose::Election,
    };
    let Hindrances { mut clauses, free } = hindrances(world, id, &silent);
    clauses.extend(grouped(free, |it| {
        vote::would(world.server(it), replica, purpose)
    }));
    needs.extend(sentences(clauses));
    let (elapsed, timeout) = replica.timer();
    let left = timeout.saturating_sub(elapsed);
    let wait = if is_far_off(world.server(id), left) {
        sentence!(over_a_minute)
    } else {
        ticks(left)
    };
    if !world.scenario.by_hand {
        needs.push(sentence!(runs_out_again, wait));
    } else if lost.is_none() {
        needs.push(sentence!(time_out_again));
    }
    needs.splice(0..0, lost.as_ref().map(defeat));
    Explanation::new(answer.then(tally.majority()))
        .by(rule)
        .needs(needs)
        .from(Trail::Role(id))
}

/// Says that no candidate can win an election.
fn defeat(lost: &LostElection) -> Text {
    let (candidates, term) = (names(&lost.candidates), lost.term);
    match lost.leader {
        Some(leader) => sentence!(term_has_leader, candidates, term, leader),
        None if lost.is_split => sentence!(votes_split, candidates, term),
        None => sentence!(cannot_win, candidates, term),
    }
}

/// Returns the moves that lead to a leader after a lost election.
fn ways_out(lost: &LostElection) -> Vec<Text> {
    let mut ways = vec![if lost.lacks_voters {
        sentence!(restart_first)
    } else {
        sentence!(new_timeout_helps)
    }];
    if !lost.deciders.is_empty() {
        ways.push(sentence!(restart_decides, replicas = names(&lost.deciders)));
    }
    ways
}

/// True if a timer has over a minute left. Lessons use such timers so that only the learner starts elections, and
/// a count of their ticks would explain nothing.
fn is_far_off(server: &Server, ticks_left: u32) -> bool {
    u64::from(ticks_left).saturating_mul(server.clock().period_us()) > 60_000_000
}

/// Explains whom a follower follows, and when it will start an election or why it cannot.
fn follows(world: &World, server: &Server, volatile: &Volatile) -> Explanation {
    let id = server.id();
    let replica = &volatile.replica;
    let decision = replica.election_decision();
    let leader = replica.leader();
    let follows = match leader {
        Some(leader) => sentence!(follows, id, leader),
        None => sentence!(knows_no_leader, id),
    };
    let silent = leader.and_then(|leader| {
        let why = silence(world, leader, id)?;
        Some(sentence!(leader_silent, leader, why))
    });
    let (answer, rule, needs) = match decision {
        _ if !may_start_election(replica) => (sentence!(not_a_voter), "§6", sentence!(needs_vote)),
        _ if world.scenario.by_hand => (sentence!(timer_stands), "§5.2", sentence!(time_out)),
        ElectionDecision::Waiting { elapsed, timeout }
            if is_far_off(server, timeout.saturating_sub(elapsed)) =>
        {
            (sentence!(timer_far_off), "§5.2", sentence!(time_out))
        }
        ElectionDecision::Waiting { elapsed, timeout } => {
            let left = timeout.saturating_sub(elapsed);
            let due = server.clock().next_us.map(|next_us| {
                let rest = u64::from(left.max(1) - 1) * server.clock().period_us();
                seconds(next_us + rest)
            });
            let time = ticks(left);
            let mut needs = match due {
                Some(at) => sentence!(will_start_at, time, at),
                None => sentence!(will_start, time),
            };
            if replica.config().settings.pre_vote {
                needs = needs.then(sentence!(asks_first));
            }
            (
                sentence!(timer_running, elapsed, time = ticks(timeout)),
                "§5.2",
                needs,
            )
        }
        ElectionDecision::Promised { ticks_left } => (
            sentence!(timer_promised),
            "thesis §6.4.1",
            sentence!(will_start_after, time = ticks(ticks_left)),
        ),
        ElectionDecision::NotAVoter
        | ElectionDecision::TermExhausted
        | ElectionDecision::LogFull => (sentence!(exhausted), "", Text::default()),
        ElectionDecision::Leading
        | ElectionDecision::Start { .. }
        | ElectionDecision::StartPreVote { .. } => (
            sentence!(timer_run_out),
            "§5.2",
            sentence!(must_keep_running),
        ),
    };
    Explanation::new(as_sentence(follows).then(answer))
        .by(rule)
        .needs(Some(needs).filter(|it| !it.is_empty()))
        .needs(silent)
        .decided(Decision::Election { decision })
        .broken(super::latest_broken(volatile, is_of_elections))
        .from(Trail::Timer(id))
}

/// True if the replica may start an election: it is a voter in the last configuration that it knows to be
/// committed, or in any later one in its log.
fn may_start_election(replica: &Replica) -> bool {
    let (committed, _) = replica.committed_membership();
    (replica.memberships())
        .any(|(index, membership)| index >= committed && membership.votes(replica.id()))
}

/// True if a flaw may have affected an election, given the decision (`correct`) that a correct replica would
/// have made instead.
fn is_of_elections(correct: CorrectDecision) -> bool {
    matches!(
        correct,
        CorrectDecision::Vote(_) | CorrectDecision::Otherwise {}
    )
}

/// Explains why the cluster has its current leader, or has none.
pub(super) fn cluster(world: &World) -> Explanation {
    if let Some(leader) = world.leader() {
        return why(world, world.server(leader));
    }
    let needs = world.servers.iter().map(|server| why(world, server).answer);
    let needs = shortened(needs.collect());
    let no_leader = no_leader(world);
    let running = world.servers.iter().filter_map(Server::running);
    let replicas = running.map(|volatile| &volatile.replica);
    let running_voters =
        |replica: &Replica| Tally::of(replica.membership(), |id| world.server(id).is_running());
    // Replicas may use different configurations, and a quorum of any of them could elect a leader.
    let can_win =
        |replica: &Replica| may_start_election(replica) && running_voters(replica).is_quorum();
    let newest = replicas.clone().max_by_key(|replica| replica.log().last());
    let too_few = newest
        .map(running_voters)
        .filter(|voters| !voters.is_quorum() && !replicas.clone().any(can_win));
    let Some(voters) = too_few else {
        let is_campaigning = |it: &&Server| it.role() != RoleKind::Follower;
        let mut why = Explanation::new(as_sentence(no_leader)).by("§5.2");
        if let Some(deaf) = deaf_candidates(world).first() {
            let links = hindrances(world, deaf.id, &deaf.unheard).clauses;
            why = why.then(deaf.text()).needs(sentences(links));
        }
        if let Some(lost) = world.lost_election() {
            why = why.then(defeat(&lost)).needs(ways_out(&lost));
        }
        let why = why.needs(needs);
        return match world.servers.iter().find(is_campaigning) {
            Some(server) => why.from(Trail::Role(server.id())),
            None => why,
        };
    };
    let why = Explanation::new(sentence!(too_few, no_leader, voters = voters.count()))
        .then(voters.majority());
    Explanation {
        trail: voters.wanted().last().map(|&id| Trail::Role(id)),
        ..why
    }
    .by("§5.2")
    .needs([sentence!(election_needs, voters = voters.missing())])
    .needs(needs)
}

/// Returns a clause saying that there is no running leader. The wording allows for a paused leader, which
/// still considers itself the leader.
pub(super) fn no_leader(world: &World) -> Text {
    let mut servers = world.servers.iter();
    if servers.any(|server| server.role() == RoleKind::Leader) {
        sentence!(no_leader_running)
    } else {
        sentence!(no_leader)
    }
}
