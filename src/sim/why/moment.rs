//! Explains why the last significant event happened: the meaning of a pin on the timeline, or the reason why
//! the world has stopped.

use raftarium_raft::{CorrectDecision, Decision, QuorumDecision, ReplicaId, Term};
use raftarium_sentence::{Join, Text, ToText, sentence};

use super::words::{broken, caveat, on_purpose};
use super::{Explanation, ended, read, replica};
use crate::causality::Trail;
use crate::property::violation::{Violation, blamed_disks};
use crate::replay::Timeline;
use crate::scenario::RuleName;
use crate::server::Server;
use crate::text::seconds;
use crate::view::trace::{AttemptEnd, Notice, TraceEvent};
use crate::view::{Endpoint, MessageKind, RoleKind};
use crate::world::World;

/// Returns the most recent significant event (such as an election, a leader stepping down or a violation)
/// among the notices, which must be ordered newest first. A violation takes precedence over other notices of
/// the same event, because it stops the world.
pub(super) fn latest<'n>(
    newest_first: impl Iterator<Item = &'n Notice> + Clone,
) -> Option<LastEvent<'n>> {
    let mut before = newest_first;
    while let Some(notice) = before.next() {
        let mut same_event = before.clone().take_while(|it| it.event == notice.event);
        let violated = |it: &&Notice| matches!(it.what, TraceEvent::Violated { .. });
        if let Some(notice) = same_event.find(violated) {
            return Some(LastEvent { notice, led: None });
        }
        // A leader that loses its quorum produces both `QuorumLost` and `SteppedDown`. Prefer `QuorumLost`,
        // which gives the reason.
        let mut same_event = before.clone().take_while(|it| it.event == notice.event);
        if matches!(notice.what, TraceEvent::SteppedDown { .. })
            && let Some(notice) =
                same_event.find(|it| matches!(it.what, TraceEvent::QuorumLost { .. }))
        {
            return Some(LastEvent { notice, led: None });
        }
        let led = match notice.what {
            TraceEvent::SteppedDown { replica, .. } => led_before(replica, before.clone()),
            _ => None,
        };
        if led.is_some() || is_significant(notice) {
            return Some(LastEvent { notice, led });
        }
    }
    None
}

/// The most recent significant event.
pub(super) struct LastEvent<'n> {
    notice: &'n Notice,
    /// If the event is a leader stepping down, the term that it led.
    led: Option<Term>,
}

/// Returns the term that a replica led just before it stepped down, or `None` if it was not leader. A
/// candidate that steps down after a lost election is not worth explaining.
fn led_before<'n>(id: ReplicaId, mut before: impl Iterator<Item = &'n Notice>) -> Option<Term> {
    before.find_map(|it| match it.what {
        TraceEvent::LeaderElected { replica, term } if replica == id => Some(Some(term)),
        TraceEvent::ElectionStarted { replica, .. } | TraceEvent::SteppedDown { replica, .. }
            if replica == id =>
        {
            Some(None)
        }
        _ => None,
    })?
}

fn is_significant(notice: &Notice) -> bool {
    // A redirect is as ordinary as an answer.
    if let TraceEvent::GaveUp {
        attempts: 1,
        cause: AttemptEnd::Redirect { .. },
        ..
    } = notice.what
    {
        return false;
    }
    matches!(
        notice.what,
        TraceEvent::ElectionStarted { .. }
            | TraceEvent::LeaderElected { .. }
            | TraceEvent::LogTruncated { .. }
            | TraceEvent::QuorumLost { .. }
            | TraceEvent::MembershipAppended { .. }
            | TraceEvent::MembershipCommitted { .. }
            | TraceEvent::Transfer { .. }
            | TraceEvent::SnapshotInstalled { .. }
            | TraceEvent::StaleRead { .. }
            | TraceEvent::GaveUp { .. }
            | TraceEvent::SessionRenewed { .. }
            | TraceEvent::Stuck { .. }
            | TraceEvent::Violated { .. }
    )
}

/// Explains why an event happened.
pub(super) fn why(timeline: &Timeline, &LastEvent { notice, led }: &LastEvent<'_>) -> Explanation {
    let world = timeline.world();
    let at = seconds(notice.at_us);
    let why = match &notice.what {
        TraceEvent::Violated { violation } => violated(world, violation, &at),
        TraceEvent::Stuck { text, .. } => {
            // The report is in the present tense, but the cluster may have recovered since.
            let report = text.clone();
            let answer = if notice.event < world.events() {
                sentence!(was_stuck, at, report)
            } else {
                report
            };
            Explanation::new(answer).broken(broken_anywhere(world))
        }
        &TraceEvent::StaleRead {
            replica,
            client,
            committed_index,
            read_index,
            ..
        } => {
            let served = read::served(world, world.server(replica));
            Explanation {
                answer: sentence!(
                    stale,
                    at,
                    replica,
                    client = client.0,
                    read_index,
                    committed_index
                )
                .then(served.answer),
                broken: served.broken.or_else(|| broken_anywhere(world)),
                ..served
            }
        }
        &TraceEvent::ElectionStarted { replica, term } => {
            let why = match current_role(world, replica, term) {
                Some(now) => now.then(sentence!(it_started, at)),
                None => Explanation::new(sentence!(started, replica, term, at)).by("§5.2"),
            };
            if world.scenario.by_hand {
                return why.from(Trail::Event(notice.event));
            }
            let lost = unheard(world, replica, notice.at_us, timeline.recent(0));
            let cause = lost.or_else(|| slow_leader(world, replica, notice.at_us));
            why.then(cause.unwrap_or_default())
        }
        &TraceEvent::LeaderElected { replica, term } => match current_role(world, replica, term) {
            Some(now) => now.then(sentence!(it_was_elected, at)),
            None => Explanation::new(sentence!(elected, replica, term, at)).by("§5.2"),
        },
        &TraceEvent::SteppedDown { replica, term } => {
            stepped_down(world, replica, led.unwrap_or(term), term, &at, false)
        }
        &TraceEvent::QuorumLost { replica, term } => {
            stepped_down(world, replica, term, term, &at, true)
        }
        TraceEvent::LogTruncated {
            replica,
            last_index,
            ..
        } => Explanation::new(sentence!(truncated, at, replica, last_index))
            .by("§5.3")
            .needs(caveat(world.flaws())),
        TraceEvent::MembershipAppended { replica, .. } => {
            Explanation::new(sentence!(configuration_added, at, replica)).by("§6")
        }
        TraceEvent::MembershipCommitted { replica, .. } => {
            Explanation::new(sentence!(configuration_committed, at, replica))
                .needs(caveat(world.flaws()))
                .by("§6")
        }
        TraceEvent::Transfer { replica, decision } => {
            Explanation::new(sentence!(handover, at, replica, decision = decision.text()))
                .by("thesis §3.10")
        }
        TraceEvent::SnapshotInstalled { replica, index } => {
            Explanation::new(sentence!(snapshot_installed, at, replica, index)).by("§7")
        }
        TraceEvent::SessionRenewed { client, .. } => {
            Explanation::new(sentence!(new_session, at, client = client.0)).by("thesis §6.3")
        }
        TraceEvent::GaveUp {
            client, attempts, ..
        } => Explanation::new(
            sentence!(gave_up, at, client = client.0, count = attempts)
                .then(sentence!(outcome_unknown)),
        )
        .by("§8"),
        _ => Explanation::default(),
    };
    why.from(Trail::Event(notice.event))
}

/// Explains which property was broken, and what is to blame.
fn violated(world: &World, violation: &Violation, at: &str) -> Explanation {
    let property = violation.blamed_property();
    let reason = violation.text();
    let what = if world.broken().contains(violation) {
        sentence!(property_broken, at, reason)
    } else {
        sentence!(stopped, at, reason)
    };
    let stranded = match *violation {
        Violation::MatchIndex {
            leader, follower, ..
        } => world.stranded(leader, follower),
        _ => None,
    };
    // If the follower has less of the log than it acknowledged and the leader cannot repair that, explain
    // this instead of blaming a disk, because a late reply can cause it too.
    let (blame, needs) = match stranded {
        Some(stranded) => (None, stranded.texts().into()),
        None => (blamed_disks(world.forgetful()), Vec::new()),
    };
    Explanation::new(what)
        .then(sentence!(must_hold, statement = property.statement_text()))
        .then(blame.unwrap_or_default())
        .needs(needs)
        .by(property.source)
        .broken(broken_anywhere(world))
}

/// Explains a replica's current state, if it is running and is still a candidate or the leader in `term`.
fn current_role(world: &World, id: ReplicaId, term: Term) -> Option<Explanation> {
    let server = world.server(id);
    let is_still = server.role() != RoleKind::Follower
        && server.running().is_some_and(|it| it.replica.term() == term);
    is_still.then(|| replica::why(world, server))
}

/// Returns a sentence about leader messages to replica `id` that were lost shortly before it started an
/// election, if there were any.
fn unheard<'n>(
    world: &World,
    id: ReplicaId,
    at_us: u64,
    recent: impl Iterator<Item = &'n Notice>,
) -> Option<Text> {
    let timing = world.scenario.timing;
    let timeout_us = u64::from(world.timers.election_timeout_ticks_max) * timing.tick_us;
    let lately = at_us.saturating_sub(timeout_us)..=at_us;
    let lost = recent.filter(|it| lately.contains(&it.at_us));
    let lost = lost.filter_map(|it| match it.what {
        TraceEvent::MessageLost {
            from: Endpoint::Replica(from),
            to: Endpoint::Replica(to),
            kind: MessageKind::Heartbeat | MessageKind::AppendEntries,
            cause,
            ..
        } if to == id => Some((from, cause)),
        _ => None,
    });
    let losses: Vec<_> = lost.collect();
    let &(from, cause) = losses.last()?;
    let count = losses.iter().filter(|&&loss| loss == (from, cause)).count();
    Some(sentence!(
        just_lost,
        count,
        from,
        cause = ended::lost(cause)
    ))
}

/// Explains why a replica that started an election had not heard from a running leader although no message
/// was lost. The leader's heartbeats may be too rare, still in flight, or waiting for its disk.
fn slow_leader(world: &World, id: ReplicaId, at_us: u64) -> Option<Text> {
    let candidate = world.server(id).running()?;
    let leads = |it: &&Server| it.id() != id && it.role() == RoleKind::Leader && it.is_running();
    let leader = world.servers.iter().filter(leads);
    let leader = leader.max_by_key(|it| it.volatile().map(|it| it.replica.term()))?;
    let (from, settings) = (leader.id(), &leader.running()?.replica.config().settings);
    let ms = |ticks: u32, server: &Server| u64::from(ticks) * server.clock().period_us() / 1_000;
    let heartbeat_ms = ms(settings.heartbeat_ticks, leader);
    let timeouts = &candidate.replica.config().settings;
    let shortest_ms = ms(timeouts.election_timeout_ticks_min, world.server(id));
    let longest_ms = ms(timeouts.election_timeout_ticks_max, world.server(id));
    if heartbeat_ms >= shortest_ms {
        return Some(sentence!(
            rare_heartbeats,
            from,
            heartbeat_ms,
            id,
            shortest_ms,
            longest_ms
        ));
    }
    let sent = world.network.packets().filter(|it| {
        (it.from, it.to) == (Endpoint::Replica(from), Endpoint::Replica(id)) && it.sent_us < at_us
    });
    if let Some(sent_us) = sent.map(|it| it.sent_us).min() {
        return Some(sentence!(slow_message, from, at = seconds(sent_us)));
    }
    leader.disk().is_writing().then(|| {
        let latency_ms = leader.disk().latency_us_max().div_ceil(1_000);
        sentence!(slow_disk, from, latency_ms)
    })
}

/// Explains why the leader of term `led` stepped down. It is now in term `term`.
fn stepped_down(
    world: &World,
    id: ReplicaId,
    led: Term,
    term: Term,
    at: &str,
    lost_quorum: bool,
) -> Explanation {
    let (reason, rule) = if lost_quorum {
        (sentence!(down_no_majority), "thesis §6.2")
    } else if led < term {
        (sentence!(down_later_term, term), "§5.1")
    } else if world.flaws().any_ever() || !world.forgetful().is_empty() {
        (sentence!(down_other_leader), "§5.2, §6")
    } else {
        (sentence!(down_no_vote), "§6")
    };
    let why = Explanation::new(sentence!(stepped_down, id, led, at, reason));
    let decision = QuorumDecision::Lost;
    Explanation {
        decision: lost_quorum.then_some(Decision::Quorum { decision }),
        ..why.by(rule)
    }
}

/// Describes the flaw (a deliberately broken rule) that is most likely to blame, or returns `None` if no flaw
/// was ever enabled. Prefers flaws that are known to break the violated property, and among those the one
/// that most recently affected a replica's decision. The store's flaws leave no recorded decision, so all
/// flaws that were ever enabled are candidates too. A variant records no decision either, so each one that is a
/// bug is named.
fn broken_anywhere(world: &World) -> Option<Text> {
    let running = world.servers.iter().filter_map(|it| it.volatile());
    let all = running.flat_map(|it| &it.decisions);
    let decided = all.filter_map(|it| match it.decision {
        Decision::Broken { flaw, rightly } => Some((it.at_us, flaw, rightly)),
        _ => None,
    });
    let flaws = world.servers.iter().map(Server::flaws);
    let flaws = flaws.flat_map(|flaws| flaws.mended().chain(flaws.broken()));
    let suspects = flaws
        .map(|flaw| (0, flaw, CorrectDecision::Otherwise {}))
        .chain(decided);
    let violation = world.violation().or(world.broken().last());
    let property = violation.map_or("", |it| it.property().name);
    let flaw = suspects
        .max_by_key(|&(at_us, flaw, _)| (flaw.caught_by().contains(&property), at_us))
        .map(|(_, flaw, correct)| broken(flaw, correct));
    let variants = world
        .rules()
        .iter()
        .filter(|rule| matches!(rule.name, RuleName::Variant(_)) && rule.name.is_bug())
        .map(|rule| {
            let name = rule.name.name();
            let name = match rule.replica {
                Some(id) => sentence!(rule_in, name, id),
                None => name.to_text(),
            };
            on_purpose(&name, &rule.name.source(), rule.name.description())
        });
    let all: Vec<Text> = flaw.into_iter().chain(variants).collect();
    (!all.is_empty()).then(|| Text::list(Join::Sentences, all))
}
