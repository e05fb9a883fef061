//! Explains why a replica is a leader, a candidate or a follower (§5.2), and why a cluster has no leader.

use raftarium_raft::{
    Candidate, CorrectDecision, Decision, ElectionDecision, Leader, Replica, ReplicaId, Role, Term,
    Transfer, VotePurpose,
};

use super::quorum::Tally;
use super::words::{
    Hindrances, grouped, hindrance, hindrances, leads_too, names, rate, seconds, sentences,
    silence, ticks,
};
use super::{Why, vote};
use crate::causality::Trail;
use crate::server::{Server, Volatile};
use crate::view::{RoleKind, Status};
use crate::world::World;

pub(super) fn why(world: &World, server: &Server) -> Why {
    let id = server.id();
    let Some(volatile) = server.running() else {
        let (is, needs) = match server.status() {
            Status::Paused => (
                "is paused: it does nothing, and messages to it are queued",
                "be resumed",
            ),
            _ if server.disk().corrupt => (
                "has crashed and its disk is corrupt, so it can't be restarted with that disk",
                "get an empty disk, and then be restarted",
            ),
            _ => (
                "has crashed: its clock has stopped, and messages to it are lost",
                "be restarted",
            ),
        };
        return Why::new(format!("{id} {is}."))
            .needs([format!("{id} must {needs}.")])
            .from(Trail::Role(id));
    };
    let why = match volatile.replica.role() {
        Role::Leader(leader) => leads(world, &volatile.replica, leader),
        Role::Candidate(it) => campaigns(world, &volatile.replica, it, false),
        Role::PreCandidate(it) => campaigns(world, &volatile.replica, it, true),
        Role::Follower(_) => follows(world, server, volatile),
    };
    with_stranded(world, id, why)
        .needs(removed(world, server))
        .needs(rate(server).map(|rate| format!("{id}'s clock runs {rate}, and so do its timers.")))
}

/// Extends the explanation `why` if the replica has lost acknowledged entries that its leader will not send
/// again, or if it is the leader of such followers.
fn with_stranded(world: &World, id: ReplicaId, mut why: Why) -> Why {
    let all = world.stranded_followers();
    if let Some(own) = all.iter().find(|follower| follower.replica == id) {
        why.needs.insert(0, own.remedy.clone());
        return why.after(&own.why);
    }
    match &all[..] {
        [first, others @ ..] if first.leader == id => {
            let others: Vec<ReplicaId> = others.iter().map(|other| other.replica).collect();
            let likewise = format!("{} cannot catch up for the same reason.", names(&others));
            why.needs([first.why.clone(), first.remedy.clone()])
                .needs((!others.is_empty()).then_some(likewise))
        }
        _ => why,
    }
}

/// Returns a sentence saying that the replica was removed from the membership without knowing it (§6), if
/// that is the case.
fn removed(world: &World, server: &Server) -> Option<String> {
    let (id, leader) = (server.id(), world.server(world.leader()?));
    let there = &leader.volatile()?.replica;
    let is_committed = there.membership_index() <= there.commit_index();
    let believes = server.volatile()?.replica.membership().votes(id);
    let is_member = there.membership().members().contains(&id);
    // Require the leader's configuration to be newer than the replica's, because a deposed leader may simply
    // not have heard that the replica was added.
    let is_later = server.volatile()?.replica.membership_index() < there.membership_index();
    (is_committed && is_later && believes && !is_member).then(|| {
        format!(
            "{id} was removed from the membership, but does not know it: the members ({}; leader {}) ignore it (§6).",
            names(&there.membership().members().into_iter().collect::<Vec<_>>()),
            leader.id()
        )
    })
}

fn leads(world: &World, replica: &Replica, leader: &Leader) -> Why {
    let (id, term) = (replica.id(), replica.term());
    let membership = replica.membership();
    let reached = |other| other == id || hindrance(world, id, other).is_none();
    let reachable = Tally::of(membership, reached);
    let elected = if replica.flaws().any_ever() {
        "it counted enough votes"
    } else {
        "a majority voted for it"
    };
    let mut why = Why::new(format!(
        "{id} leads term {term}: {elected}, and it has not heard of a later term."
    ))
    .needs(leads_too(world, id))
    .by("§5.2");
    let volatile = world.server(id).volatile();
    let by_flaw = volatile.and_then(|it| super::latest_broken(it, is_of_elections));
    why = why.broken(by_flaw);
    if let Some(Transfer { to, .. }) = leader.transfer {
        why = why.needs([match hindrance(world, id, to) {
            Some(hindrance) => format!(
                "It is handing over to {to}, and accepts no commands meanwhile. But {hindrance}, so it \
                 will give up the handover after an election timeout (thesis §3.10)."
            ),
            None => format!(
                "It is handing over to {to}, and accepts no commands meanwhile (thesis §3.10)."
            ),
        }]);
    }
    if !reachable.is_quorum() {
        let hindrances = hindrances(world, id, &reachable.wanted()).clauses;
        let of_each = if membership.is_joint() {
            " of both the old and the new voters"
        } else {
            ""
        };
        why.answer = format!(
            "{} But it can't commit new entries, because it can't exchange messages with a majority{of_each} ({}).",
            why.answer,
            hindrances.join("; ")
        );
        why = why.needs([if replica.config().settings.check_quorum {
            "Check quorum is on, so it will step down if this lasts for two election timeouts (thesis §6.2)."
                .into()
        } else {
            "Check quorum is off (thesis §6.2), so it does not notice that it has lost its majority, and \
             keeps leading until it hears of a later term."
                .into()
        }]);
    }
    why.from(Trail::Role(id))
}

/// Explains which votes a candidate or pre-candidate still lacks, and why.
fn campaigns(world: &World, replica: &Replica, candidate: &Candidate, pre_vote: bool) -> Why {
    let (id, term, membership) = (replica.id(), replica.term(), replica.membership());
    let has_voted = |id| candidate.votes.contains(&id);
    let votes = Tally::of(membership, has_voted);
    let silent: Vec<_> = membership
        .all_voters()
        .filter(|&voter| !has_voted(voter))
        .collect();
    let (what, goal, rule) = if pre_vote {
        (
            format!(
                "{id} asks whether it could win term {}: it has a yes from",
                Term(term.0 + 1)
            ),
            "start the election",
            "thesis §9.6",
        )
    } else {
        (
            format!("{id} is a candidate in term {term}: it has votes from"),
            "win",
            "§5.2",
        )
    };
    let missing = (!votes.is_quorum()).then(|| format!("To {goal}, it needs {}.", votes.missing()));
    let mut needs = Vec::from_iter(missing);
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
        "over a minute".to_owned()
    } else {
        ticks(left)
    };
    needs.push(format!(
        "If nothing changes for {wait}, its election timer runs out again."
    ));
    Why::new(format!("{what} {}. {}", votes.count(), votes.majority()))
        .by(rule)
        .needs(needs)
        .from(Trail::Role(id))
}

/// True if a timer has over a minute left. Lessons use such timers so that only the learner starts elections, and
/// a count of their ticks would explain nothing.
fn is_far_off(server: &Server, ticks_left: u32) -> bool {
    u64::from(ticks_left).saturating_mul(server.clock().period_us()) > 60_000_000
}

/// Explains whom a follower follows, and when it will start an election or why it cannot.
fn follows(world: &World, server: &Server, volatile: &Volatile) -> Why {
    let id = server.id();
    let replica = &volatile.replica;
    let decision = replica.election_decision();
    let leader = replica.leader();
    let follows = match leader {
        Some(leader) => format!("{id} follows {leader}"),
        None => format!("{id} knows of no leader"),
    };
    let silent = leader.and_then(|leader| {
        let why = silence(world, leader, id)?;
        Some(format!("No new message will come from {leader}: {why}."))
    });
    let (answer, rule, needs) = match decision {
        _ if !may_start_election(replica) => (
            format!("{follows}. It can't start an election: it has no vote in its configuration."),
            "§6",
            "A membership change would have to give it a vote.".into(),
        ),
        ElectionDecision::Waiting { elapsed, timeout }
            if is_far_off(server, timeout.saturating_sub(elapsed)) =>
        {
            (
                format!(
                    "{follows}. It is not starting an election: its election timer has over a minute left."
                ),
                "§5.2",
                "“Time out” makes that timer run out at once.".into(),
            )
        }
        ElectionDecision::Waiting { elapsed, timeout } => {
            let left = timeout.saturating_sub(elapsed);
            let due = server.clock().next_us.map(|next_us| {
                let rest = u64::from(left.max(1) - 1) * server.clock().period_us();
                format!(", until {}", seconds(next_us + rest))
            });
            (
                format!(
                    "{follows}. It is not starting an election: its election timer has run {elapsed} of {}.",
                    ticks(timeout)
                ),
                "§5.2",
                format!(
                    "It will start one if it hears from no leader for another {}{}, and grants no vote meanwhile.{}",
                    ticks(left),
                    due.unwrap_or_default(),
                    if replica.config().settings.pre_vote {
                        " It first asks the others whether it could win."
                    } else {
                        ""
                    }
                ),
            )
        }
        ElectionDecision::Promised { ticks_left } => (
            format!(
                "{follows}. Its election timer has run out, but it is not starting an election: it has promised a leader to vote for no other replica yet, or may have promised that before it was restarted."
            ),
            "thesis §6.4.1",
            format!("It will start one after another {}.", ticks(ticks_left)),
        ),
        ElectionDecision::NotAVoter
        | ElectionDecision::TermExhausted
        | ElectionDecision::LogFull => (
            format!("{follows}. It can't start an election: there is no higher term or index."),
            "",
            String::new(),
        ),
        ElectionDecision::Leading
        | ElectionDecision::Start { .. }
        | ElectionDecision::StartPreVote { .. } => (
            format!(
                "{follows}. Its election timer has run out: it starts an election at its next tick."
            ),
            "§5.2",
            "It must keep running until then.".into(),
        ),
    };
    Why::new(answer)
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
pub(super) fn cluster(world: &World) -> Why {
    if let Some(leader) = world.leader() {
        return why(world, world.server(leader));
    }
    let needs = world.servers.iter().map(|server| why(world, server).answer);
    let needs = sentences(needs.map(|it| it.trim_end_matches('.').to_owned()));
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
        let why = Why::new(format!("{no_leader}.")).by("§5.2").needs(needs);
        return match world.servers.iter().find(is_campaigning) {
            Some(server) => why.from(Trail::Role(server.id())),
            None => why,
        };
    };
    let why = Why::new(format!(
        "{no_leader}, and no new election can succeed with only {} running. {}",
        voters.count(),
        voters.majority()
    ));
    Why {
        trail: voters.wanted().last().map(|&id| Trail::Role(id)),
        ..why
    }
    .by("§5.2")
    .needs([format!("An election needs {}.", voters.missing())])
    .needs(needs)
}

/// Returns a clause saying that there is no running leader. The wording allows for a paused leader, which
/// still considers itself the leader.
pub(super) fn no_leader(world: &World) -> &'static str {
    let mut servers = world.servers.iter();
    if servers.any(|server| server.role() == RoleKind::Leader) {
        "No leader is running"
    } else {
        "There is no leader"
    }
}
