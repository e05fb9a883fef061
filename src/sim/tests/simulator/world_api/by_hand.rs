//! Tests of runs by hand, in which nothing happens but the moves.

use raftarium_raft::flaw::Flaw;
use raftarium_raft::kv::{Answer, ClientId};
use raftarium_raft::rng::Pcg32;
use raftarium_raft::{LogIndex, ReplicaId};
use raftarium_sim::action::{Action, MessageId};
use raftarium_sim::causality::Outcome;
use raftarium_sim::notice::TraceEvent;
use raftarium_sim::scenario::{MOVE_US, NotByHand, Scenario, Shipped};
use raftarium_sim::view::{Endpoint, MessageKind, RoleKind};
use raftarium_sim::violation::Violation;
use raftarium_sim::why::Question;
use raftarium_sim::{Goal, Refused, SeekRequest, SeekTo, Timeline, World};
use serde_json::{Value, json};

use super::{R1, R2};

const ELECT_R1: &str = "t1 1>2 2>1 1>3 3>1";

/// The panels (a) to (d) of the paper's Figure 8, each with the terms in the five logs afterwards.
const FIGURE_8: [(&str, &str); 4] = [
    ("t1 1>2 2>1 1>3 3>1 p1 0>1 h1 1>2", "1 1 - - -"),
    ("c1 t5 t5 5>3 3>5 5>4 4>5 p5 0>5", "1 1 - - 2"),
    (
        "c5 r1 t1 t1 1>2 2>1 1>3 3>1 1>3 3>1 1>3 3>1 1>2 2>1",
        "1 1 1 - 2",
    ),
    ("c1 r5 t5 t5 5>3 3>5 5>4 4>5 5>3 3>5 5>3", "1 1 2 - 2"),
];

fn scenario() -> Scenario {
    Shipped::by_name("by-hand").unwrap().scenario()
}

fn action(json: &Value) -> Action {
    Action::from_json(&json.to_string()).unwrap()
}

/// Reads a move: `t1` times out, `h1` sends a heartbeat, `p1` puts, `c1` crashes and `r1` restarts. `1>2` delivers the
/// newest such message, and `1x2` drops it. The number 0 is any client. `>>` delivers a round, and `xx` drops all.
fn move_of(short: &str, world: &World) -> Action {
    let number = |at: usize| u16::from(short.as_bytes()[at] - b'0');
    let end = |endpoint| match endpoint {
        Endpoint::Replica(ReplicaId(id)) => id,
        Endpoint::Client(_) => 0,
    };
    let newest = || {
        let all = world.messages();
        let fitting = all.filter(|it| end(it.from) == number(0) && end(it.to) == number(2));
        fitting.last().expect(short).id
    };
    let on_replica = |name: &str| json!({ name: { "replica": number(1) } });
    action(&match short.as_bytes() {
        b">>" => json!({ "deliver_all": {} }),
        b"xx" => json!({ "drop_all": {} }),
        [_, b'>', _] => json!({ "deliver": { "message": newest() } }),
        [_, b'x', _] => json!({ "drop": { "message": newest() } }),
        [b't', _] => on_replica("time_out"),
        [b'h', _] => on_replica("heartbeat"),
        [b'c', _] => on_replica("crash"),
        [b'r', _] => on_replica("restart"),
        _ => json!({ "request": {
            "operation": { "put": { "key": "x", "value": short } },
            "to": number(1),
            "new_client": world.view().clients[0].current.is_some(),
        } }),
    })
}

fn play(timeline: &mut Timeline, moves: &str) {
    for short in moves.split(' ') {
        let action = move_of(short, timeline.world());
        timeline.apply(action).expect(short);
    }
}

fn played(words: &str) -> Timeline {
    let mut timeline = Timeline::new(scenario(), 1);
    play(&mut timeline, words);
    timeline
}

fn logs(world: &World) -> String {
    let terms = world.view().replicas.into_iter().map(|replica| {
        let terms: String = replica.log.terms.iter().map(ToString::to_string).collect();
        if terms.is_empty() { "-".into() } else { terms }
    });
    terms.collect::<Vec<_>>().join(" ")
}

fn kinds(world: &World) -> Vec<MessageKind> {
    world.messages().map(|message| message.kind).collect()
}

#[test]
fn only_moves_take_time_and_nothing_is_ever_due() {
    let mut timeline = played("t1 1>2 p3");
    timeline.advance(60_000_000);
    let world = timeline.world();
    assert_eq!((world.events(), world.now_us()), (3, 3 * MOVE_US));
    assert_eq!(world.next_due(), None);
    let view = world.view();
    assert!(view.by_hand);
    for replica in view.replicas {
        assert!(replica.timer.is_none() && !replica.writing);
    }
}

#[test]
fn a_put_is_answered_after_a_heartbeat_and_six_deliveries() {
    let mut timeline = played(ELECT_R1);
    play(&mut timeline, "p1 0>1 h1 1>2 2>1 1>3 3>1 1>0");
    let answered = timeline.take_notices().into_iter().any(|notice| {
        matches!(
            notice.what,
            TraceEvent::Answered {
                answer: Answer::Written,
                by_hand: true,
                ..
            }
        )
    });
    assert!(answered);
}

#[test]
fn figure_8_overwrites_an_entry_that_a_majority_holds() {
    let mut timeline = Timeline::new(scenario(), 1);
    for (words, terms) in FIGURE_8 {
        play(&mut timeline, words);
        assert_eq!(logs(timeline.world()), terms);
        assert_eq!(timeline.world().counters().committed_entries, 0);
    }
    assert_eq!(timeline.world().violation(), None);
}

#[test]
fn figure_8_breaks_leader_completeness_if_an_older_term_is_committed() {
    let flawed = Scenario {
        flaw: Some(Flaw::CommitsOlderTerm),
        ..scenario()
    };
    let mut timeline = Timeline::new(flawed, 1);
    for (words, _) in &FIGURE_8[..3] {
        play(&mut timeline, words);
    }
    assert_eq!(
        timeline.world().view().replicas[0].commit_index,
        LogIndex(1)
    );
    play(&mut timeline, "c1 r5 t5 t5 5>3 3>5 5>4");
    assert_eq!(timeline.world().violation(), None);
    play(&mut timeline, "4>5");
    assert!(matches!(
        timeline.world().violation(),
        Some(Violation::LeaderCompleteness {
            leader: ReplicaId(5),
            ..
        })
    ));
}

#[test]
fn a_heartbeat_reaches_each_follower_once_and_needs_a_leader() {
    let mut timeline = played(ELECT_R1);
    timeline.apply(Action::DropAll {}).unwrap();
    assert_eq!(kinds(timeline.world()), []);
    let refusal = |action| timeline.world().refusal(&action);
    assert_eq!(refusal(Action::DropAll {}), Some(Refused::NoMessages));
    let replica = R2.into();
    assert_eq!(
        refusal(Action::Heartbeat { replica }),
        Some(Refused::NotLeading(R2))
    );
    play(&mut timeline, "h1");
    assert_eq!(kinds(timeline.world()), [MessageKind::Heartbeat; 4]);
}

#[test]
fn a_message_to_a_crashed_replica_waits_for_its_restart() {
    let mut timeline = played("c2 t1");
    let delivery = move_of("1>2", timeline.world());
    let refusal = timeline.world().refusal(&delivery);
    assert!(matches!(refusal, Some(Refused::Unsuitable { .. })));
    play(&mut timeline, "r2 1>2");
    assert_eq!(timeline.world().view().replicas[1].voted_for, Some(R1));
}

#[test]
fn a_client_is_redirected_at_once_and_retries_only_when_it_is_woken() {
    let wake = Action::Wake {
        client: ClientId(1),
    };
    let idle = Timeline::new(scenario(), 1);
    let refusal = idle.world().refusal(&wake);
    assert_eq!(refusal, Some(Refused::NotWaiting(ClientId(1))));
    let mut timeline = played("p2 0>2");
    assert_eq!(kinds(timeline.world()), [MessageKind::ClientRedirect]);
    play(&mut timeline, "2>0");
    assert_eq!(kinds(timeline.world()), []);
    timeline.apply(wake).unwrap();
    assert_eq!(kinds(timeline.world()), [MessageKind::ClientRequest]);
}

#[test]
fn a_delivery_is_reported_with_its_message_and_its_outcome() {
    let mut timeline = played(&format!("{ELECT_R1} 1x4 1>4 4>1"));
    let last = timeline.take_notices().pop().unwrap().what;
    let TraceEvent::Done {
        message: Some(named),
        ..
    } = last
    else {
        panic!("{last:?}");
    };
    assert_eq!(named.summary.kind, MessageKind::VoteGranted);
    let role = RoleKind::Leader;
    assert_eq!(named.outcome, Some(Outcome::NotAsked { role }));
    let found = timeline.message_at(timeline.shown(), 7, named.summary.message);
    assert_eq!(found, Ok(Some(named.summary)));
}

#[test]
fn whatever_would_happen_by_itself_is_refused_with_its_field() {
    for (setting, path) in [
        (
            json!({ "protocol": { "pre_vote": true } }),
            "protocol.pre_vote",
        ),
        (
            json!({ "protocol": { "check_quorum": true } }),
            "protocol.check_quorum",
        ),
        (
            json!({ "protocol": { "check_quorum": true, "reads": { "lease": { "drift_ppm": 0 } } } }),
            "protocol.reads",
        ),
        (
            json!({ "workload": { "operations_per_second": 1 } }),
            "workload.operations_per_second",
        ),
        (json!({ "network": { "loss": "1/2" } }), "network.loss"),
        (
            json!({ "links": [{ "from": 1, "to": 2, "cut": true }] }),
            "links",
        ),
        (json!({ "clocks": [{ "replica": 1 }] }), "clocks"),
        (
            json!({ "actions": [{ "at_us": 0, "do": { "heal_all": {} } }] }),
            "actions[0].do.heal_all",
        ),
    ] {
        let mut json = setting;
        Scenario::from_json(&json.to_string()).unwrap();
        json["by_hand"] = true.into();
        let error = Scenario::from_json(&json.to_string()).unwrap_err();
        assert_eq!(error.path, path);
    }
    let mut world = played("t1").world().clone();
    for (json, feature) in [
        (json!({ "isolate": { "replica": 1 } }), NotByHand::Links),
        (json!({ "hold": { "message": 1 } }), NotByHand::Links),
        (json!({ "tick": { "replica": 1 } }), NotByHand::Clocks),
        (json!({ "set_disk": { "disk": {} } }), NotByHand::SlowDisk),
        (
            json!({ "set_workload": { "workload": {} } }),
            NotByHand::Workload,
        ),
        (
            json!({ "set_protocol": { "protocol": { "pre_vote": true } } }),
            NotByHand::TimedExtension,
        ),
    ] {
        assert_eq!(world.apply(action(&json)), Err(Refused::NotByHand(feature)));
    }
    assert_eq!(world.now_us(), MOVE_US);
    let lasting = Goal::from_json(r#"{"hold": {"leaders": 1}, "for_us": 1}"#).unwrap();
    assert_eq!(world.pursue(vec![lasting], 0).unwrap_err().path, "[0].hold");
}

#[test]
fn opening_moves_are_like_the_callers_until_the_caller_moves() {
    let reference = played(ELECT_R1);
    let moves = reference.recording().interventions.into_iter();
    let moves: Vec<_> = moves
        .map(|it| json!({ "at_us": 0, "do": it.action }))
        .collect();
    let mut json = json!(scenario());
    json["actions"] = moves.into();
    let opened = World::new(Scenario::from_json(&json.to_string()).unwrap(), 1);

    let mut world = opened.clone();
    world.run_until(60_000_000);
    assert_eq!(world.now_us(), 5 * MOVE_US);
    assert_eq!(world.digest(), reference.world().digest());

    let mut world = opened;
    world.step().unwrap();
    world.apply(Action::DropAll {}).unwrap();
    assert_eq!((world.now_us(), world.next_due()), (2 * MOVE_US, None));
}

#[test]
fn a_branch_before_a_move_is_saved_and_a_time_finds_its_move() {
    let mut timeline = played(ELECT_R1);
    let branch = timeline.branch_before(3).unwrap().unwrap();
    let end = SeekRequest::on(branch, SeekTo::End {});
    timeline.seek(end).unwrap().finish();
    play(&mut timeline, "1x3");
    let mut again = Timeline::follow(timeline.tree()).unwrap();
    let between = SeekRequest::to(SeekTo::TimeUs(4 * MOVE_US + 5_000));
    again.seek(between).unwrap().finish();
    assert_eq!(again.world().now_us(), 4 * MOVE_US);
    assert_eq!(again.world().digest(), timeline.world().digest());
}

#[test]
fn an_election_and_an_answered_put_take_nine_moves() {
    let timeline = played("t1 >> >> p1 >> >> >> >> >>");
    let world = timeline.world();
    assert_eq!(world.counters().answered_operations, 1);
    assert_eq!((world.events(), world.now_us()), (9, 9 * MOVE_US));
}

#[test]
fn a_message_of_an_earlier_term_is_old_unless_a_client_or_the_latest_move_sent_it() {
    let old = |timeline: &Timeline| -> Vec<bool> {
        timeline.world().messages().map(|it| it.old).collect()
    };
    let mut timeline = played(&format!("{ELECT_R1} t5 t5 xx p1 h1"));
    assert_eq!(old(&timeline), [false; 5]);
    play(&mut timeline, "c2");
    assert_eq!(old(&timeline), [false, true, true, true, true]);
}

#[test]
fn a_round_leaves_old_messages_replies_and_the_messages_of_crashed_replicas() {
    let mut timeline = played("t1 t1 c5 >>");
    let world = timeline.world();
    let delivered = world.deliveries().iter().map(|it| it.message.message.0);
    assert_eq!(delivered.collect::<Vec<_>>(), [5, 6, 7]);
    let waiting = world.messages().map(|it| it.id.0);
    assert_eq!(waiting.collect::<Vec<_>>(), [1, 2, 3, 4, 8, 9, 10, 11]);
    play(&mut timeline, ">> >> >>");
    let refusal = timeline.world().refusal(&Action::DeliverAll {});
    assert_eq!(refusal, Some(Refused::EmptyRound));

    // The latest move has sent these heartbeats, although their term is over.
    let timeline = played(&format!("{ELECT_R1} t5 xx h1 >>"));
    assert_eq!(timeline.world().deliveries().len(), 4);
}

#[test]
fn a_round_stops_at_a_violation() {
    let flawed = Scenario {
        flaw: Some(Flaw::CommitsOlderTerm),
        ..scenario()
    };
    let mut timeline = Timeline::new(flawed, 1);
    for (words, _) in &FIGURE_8[..3] {
        play(&mut timeline, words);
    }
    play(&mut timeline, "r5 t5 t5 >> >>");
    let world = timeline.world();
    assert!(world.violation().is_some());
    assert_eq!(world.deliveries().len(), 2);
}

#[test]
fn a_delivery_names_the_overwritten_entry_and_says_if_a_majority_held_it() {
    let mut timeline = played(&FIGURE_8.map(|(words, _)| words).join(" "));
    let overwritten = |timeline: &Timeline| {
        let it = timeline.world().deliveries()[0].overwritten.clone();
        it.map(|it| (it.entry.term.0, it.others, it.was_on_majority))
    };
    assert_eq!(overwritten(&timeline), Some((1, 0, true)));
    play(&mut timeline, "5>2");
    assert_eq!(overwritten(&timeline), None);
    play(&mut timeline, "2>5 5>2");
    assert_eq!(overwritten(&timeline), Some((1, 0, false)));
}

#[test]
fn an_election_is_lost_once_no_waiting_request_or_vote_can_decide_it() {
    let ids = |ids: &[ReplicaId]| ids.iter().map(|id| id.0).collect::<Vec<_>>();
    for (moves, expected) in [
        ("t1 t2 t3 1>4", None),
        ("t1 t2 t3 1>4 2>5", Some((vec![1, 2, 3], vec![], false))),
        ("t1 t2 t3 1>4 1>5", None),
        ("t1 t2 t3 1>4 1>5 c5", None),
        ("t1 t2 t3 1>4 1>5 5x1", Some((vec![1, 2, 3], vec![], false))),
        ("c5 t1 t2 1>3 2>4", Some((vec![1, 2], vec![5], false))),
        ("c5 t1 t2 1>3 2>4 r5", None),
        (
            "c5 t1 t2 1>3 2>4 1x5 2x5",
            Some((vec![1, 2], vec![], false)),
        ),
        ("t1 xx", Some((vec![1], vec![], false))),
        ("c3 c4 c5 t1", Some((vec![1], vec![3, 4, 5], true))),
        ("t1 t2 t3 1>4 2>5 t1", None),
        // The two votes that wait could still elect R1, but in an earlier term.
        (
            "t1 1>4 1>5 t2 t2 t3 t3 t4 2>5 2x1",
            Some((vec![2, 3, 4], vec![], false)),
        ),
    ] {
        let timeline = played(moves);
        let world = timeline.world();
        let lost = world.lost_election();
        let found = lost.map(|it| (ids(&it.candidates), ids(&it.deciders), it.lacks_voters));
        assert_eq!(found, expected, "{moves}");
    }
}

#[test]
fn a_vote_is_split_only_if_the_rivals_votes_defeat_each_candidate() {
    for (moves, is_split) in [
        ("t1 t2 t3 1>4 2>5", true),
        ("t1 t2 t3 t4", true),
        ("t1 t2 1>3 2>4 1x5 2x5", true),
        ("c5 t1 t2 1>3 2>4", true),
        ("c4 c5 t1 t2 t3", true),
        ("t1 t2 xx", false),
        ("t1 t2 t3 xx", false),
        ("c3 c4 c5 t1 t2", false),
        ("t1 t2 1>3 1>4 xx", false),
    ] {
        let timeline = played(moves);
        let world = timeline.world();
        let lost = world.lost_election().expect(moves);
        let why = world.explain(Question::Replica { replica: R1 }).unwrap();
        let says_split = (why.needs.iter()).any(|it| it.english().contains("have split"));
        assert_eq!((lost.is_split, says_split), (is_split, is_split), "{moves}");
    }
}

#[test]
fn only_a_flaw_that_changes_the_count_hides_a_split_vote() {
    for (flaw, is_lost) in [
        (Flaw::CommitsOlderTerm, true),
        (Flaw::IgnoresOlderLog, true),
        (Flaw::VotesTwice, false),
        (Flaw::CountsOldAnswers, false),
    ] {
        let mut timeline = Timeline::new(scenario(), 1);
        let break_rule = json!({ "break_rule": { "flaw": flaw } });
        timeline.apply(action(&break_rule)).unwrap();
        play(&mut timeline, "t1 t2 t3 1>4 2>5");
        let lost = timeline.world().lost_election();
        assert_eq!(lost.is_some(), is_lost, "{flaw:?}");
    }
}

#[test]
fn a_timed_run_refuses_a_round() {
    let mut world = World::new(Scenario::default(), 1);
    while world.messages().next().is_none() {
        world.step().unwrap();
    }
    assert_eq!(world.apply(Action::DeliverAll {}), Err(Refused::NoRounds));
    let mut json = json!({ "actions": [{ "at_us": 0, "do": { "deliver_all": {} } }] });
    let error = Scenario::from_json(&json.to_string()).unwrap_err();
    assert_eq!(error.path, "actions[0].do");
    json["by_hand"] = true.into();
    Scenario::from_json(&json.to_string()).unwrap();
}

#[test]
fn why_concludes_that_the_votes_are_split() {
    let timeline = played("c5 t1 t2 1>3 2>4 >> >>");
    for question in [Question::Cluster {}, Question::Replica { replica: R1 }] {
        let why = timeline.world().explain(question).unwrap();
        let texts = [why.answer].into_iter().chain(why.needs);
        let said: String = texts.map(|text| text.english()).collect();
        assert_eq!(said.matches("have split the votes").count(), 1, "{said}");
        assert!(said.contains("A new timeout") && said.contains("Restarting R5"));
        assert!(!said.contains("To win"), "{said}");
    }
}

#[test]
fn no_deliveries_win_an_election_that_is_called_lost() {
    let mut claims = 0;
    let flaws = [None; 40].into_iter().chain(Flaw::all().map(Some));
    for (seed, flaw) in (1..).zip(flaws) {
        let mut rng = Pcg32::new(seed, 1);
        let mut world = World::new(Scenario { flaw, ..scenario() }, seed);
        for _ in 0..100 {
            let _ = world.apply(random_move(&world, &mut rng));
            let Some(lost) = world.lost_election() else {
                continue;
            };
            claims += 1;
            let mut copy = world.clone();
            for _ in 0..40 {
                let action = random_move(&copy, &mut rng);
                if matches!(action, Action::Deliver { .. } | Action::DeliverAll {}) {
                    let _ = copy.apply(action);
                    let has_won = copy.view().replicas.iter().any(|it| {
                        (it.role, it.term) == (RoleKind::Leader, lost.term)
                            && lost.candidates.contains(&it.id)
                    });
                    assert!(!has_won, "{seed} {flaw:?}");
                }
            }
        }
    }
    assert!(claims > 100, "{claims}");
}

fn random_move(world: &World, rng: &mut Pcg32) -> Action {
    let replica = rng.below(5) + 1;
    let messages: Vec<MessageId> = world.messages().map(|message| message.id).collect();
    // Mostly recent messages are chosen, or the cluster would hardly ever commit.
    let reach = if rng.below(5) == 0 { 100 } else { 5 };
    let message = messages.iter().rev().nth(rng.below(reach) as usize);
    let message = message.or(messages.last()).unwrap_or(&MessageId(0));
    let on_message = |name: &str| action(&json!({ name: { "message": message } }));
    match rng.below(100) {
        0..3 => move_of(&format!("t{replica}"), world),
        3..15 => move_of(&format!("h{replica}"), world),
        15..21 => move_of(&format!("p{replica}"), world),
        21..23 => move_of(&format!("c{replica}"), world),
        23..31 => move_of(&format!("r{replica}"), world),
        31..34 => action(&json!({ "wake": { "client": replica } })),
        34 => Action::DropAll {},
        43..48 => Action::DeliverAll {},
        35..39 => on_message("drop"),
        39..43 => on_message("duplicate"),
        _ => on_message("deliver"),
    }
}

#[test]
fn random_moves_break_nothing_and_replay_exactly() {
    let mut committed = 0;
    for seed in 1..=60 {
        let mut rng = Pcg32::new(seed, 0);
        let mut timeline = Timeline::new(scenario(), seed);
        for _ in 0..600 {
            let action = random_move(timeline.world(), &mut rng);
            if timeline.world().refusal(&action).is_none() {
                timeline.apply(action).unwrap();
            }
            let world = timeline.world();
            assert_eq!((world.violation(), world.due_at()), (None, None), "{seed}");
            assert_eq!(world.now_us(), world.events() * MOVE_US);
        }
        let notices = timeline.take_notices();
        let is_stuck = |what: &TraceEvent| matches!(what, TraceEvent::Stuck { .. });
        assert!(!notices.iter().any(|notice| is_stuck(&notice.what)));
        committed += timeline.world().counters().committed_entries;
        let mut again = Timeline::follow(timeline.recording()).unwrap();
        while again.step().unwrap().is_some() {}
        assert_eq!(again.world().digest(), timeline.world().digest(), "{seed}");
    }
    assert!(committed > 60, "{committed}");
}
