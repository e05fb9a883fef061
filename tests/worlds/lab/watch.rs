//! The tracker, and the observers behind the clients' lanes and the plots.

use std::collections::BTreeMap;

use raftarium_history::{Explanation, History, Verdict};
use raftarium_instruments::follow::{FollowOrder, Followed, Observer, Tracker};
use raftarium_instruments::properties::{Margin, Trials};
use raftarium_instruments::watch::answers::Listener;
use raftarium_instruments::watch::series::{INTERVALS_MAX, Sampler};
use raftarium_judge::run::{FaultKind, Outcome, Role, Run};
use raftarium_raft::ReplicaId;
use raftarium_sim::action::Action;
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::scenario::{Scenario, Shipped};
use raftarium_sim::{Moment, Timeline, World};

fn shipped(name: &str) -> Scenario {
    Shipped::by_name(name).unwrap().scenario()
}

fn played(scenario: Scenario, until_us: u64) -> Timeline {
    let seed = scenario.seed.unwrap_or(1);
    let mut timeline = Timeline::new(scenario, seed);
    play(&mut timeline, until_us);
    timeline
}

fn play(timeline: &mut Timeline, until_us: u64) {
    while timeline.due_at().is_some_and(|us| us <= until_us) {
        timeline.step().unwrap();
    }
    timeline.advance(until_us);
}

/// Gets the tracker's report for a timeline, as the page does.
fn follow<O: Observer>(tracker: &mut Tracker<O>, timeline: &Timeline) -> Followed<O::Report> {
    let all = timeline.branches();
    let end = all
        .branches
        .iter()
        .find(|it| it.id == all.shown)
        .unwrap()
        .end;
    let recording = Some(timeline.recording());
    tracker
        .follow(FollowOrder {
            recording,
            shown: all.now,
            end,
        })
        .unwrap()
}

fn report<O: Observer>(timeline: &Timeline) -> O::Report {
    follow(&mut Tracker::<O>::default(), timeline)
        .report
        .unwrap()
}

/// Counts the events that it sees.
#[derive(Clone)]
struct Witness(u64);

impl Observer for Witness {
    type Report = (u64, u64);

    fn new(_: &World) -> Self {
        Self(0)
    }

    fn after_event(&mut self, _: &World, _: &[Notice]) {
        self.0 += 1;
    }

    fn report(&self, world: &World) -> (u64, u64) {
        (self.0, world.digest())
    }
}

#[test]
fn a_follower_plays_only_what_is_new_and_goes_along_back_and_into_branches() {
    let mut timeline = played(shipped("minority-partition"), 6_000_000);
    let mut tracker = Tracker::<Witness>::default();
    let mut catch_up = |timeline: &Timeline| {
        let (answer, world) = (follow(&mut tracker, timeline), timeline.world());
        assert_eq!(answer.report, Some((world.events(), world.digest())));
        assert_eq!(answer.at, Moment::of(world));
        assert_eq!(follow(&mut tracker, timeline).report, None, "told once");
        answer.played
    };
    let first = catch_up(&timeline);
    timeline.apply(Action::crash(ReplicaId(2))).unwrap();
    play(&mut timeline, 7_000_000);
    assert_eq!(catch_up(&timeline), timeline.world().events() - first);
    timeline.rewind(4_200).unwrap();
    assert_eq!(catch_up(&timeline), 4_200 - 4_096, "from a copy");
    timeline.rewind(500).unwrap();
    timeline.apply(Action::crash(ReplicaId(3))).unwrap();
    play(&mut timeline, 8_000_000);
    assert_eq!(catch_up(&timeline), timeline.world().events());
    catch_up(&played(shipped("leader-crash"), 12_000_000));
}

/// Executes the run's linearization on a plain map, and checks it against the answers and their times.
fn assert_order_explains(run: &Run) {
    let mut store = BTreeMap::new();
    for it in run.order.iter().map(|&at| &run.operations[at]) {
        let (value, called_us) = store.entry(&it.key).or_insert(("null", 0));
        *called_us = it.called_us.max(*called_us);
        assert!(it.outcome != Outcome::Ok || it.ended_us >= Some(*called_us));
        match it.asked.strip_prefix("write ") {
            Some(written) => *value = written,
            None => assert_eq!(it.answer, *value),
        }
    }
    for (at, it) in run.operations.iter().enumerate() {
        assert!(it.outcome != Outcome::Ok || run.order.contains(&at));
    }
}

#[test]
fn the_lanes_have_each_operation_its_order_the_partition_and_both_leaders() {
    let timeline = played(shipped("minority-partition"), 4_000_000);
    let run = report::<Listener>(&timeline).run;
    let answered = run.operations.iter().filter(|it| it.outcome == Outcome::Ok);
    assert_eq!(
        answered.count() as u64,
        timeline.world().counters().answered_operations
    );
    assert_order_explains(&run);
    assert!(run.failure.is_none() && !run.undecided);
    let faults: Vec<_> = run
        .faults
        .iter()
        .map(|it| (it.kind, &it.nodes[..], it.from_us, it.until_us))
        .collect();
    assert_eq!(
        faults,
        [(FaultKind::Cut, &[0, 4][..], 1_000_000, 3_000_000)]
    );
    let roles: Vec<_> = run
        .states
        .iter()
        .map(|it| (run.name(it.node), it.role, it.term))
        .collect();
    assert_eq!(
        roles,
        [
            ("R5", Role::Leader, 1),
            ("R4", Role::Leader, 2),
            ("R5", Role::Follower, 2)
        ]
    );
}

#[test]
fn links_that_make_no_partition_are_named() {
    let json = r#"{"replicas": 3, "actions": [
        {"at_us": 10, "do": {"cut": {"from": 1, "to": 2, "both": true}}},
        {"at_us": 10, "do": {"cut": {"from": 3, "to": 1, "both": false}}}]}"#;
    let run = report::<Sampler>(&played(Scenario::from_json(json).unwrap(), 20)).run;
    let texts: Vec<_> = run.faults.iter().map(|it| it.text.as_deref()).collect();
    assert_eq!(
        texts,
        [Some("no messages between R1 and R2, from R3 to R1")]
    );
}

#[test]
fn a_stale_read_is_marked_with_the_two_writes_that_it_contradicts() {
    for name in ["stale-lease", "reads-without-round"] {
        let run = report::<Listener>(&played(shipped(name), 3_000_000)).run;
        let failure = run.failure.as_ref().expect(name);
        assert_eq!(failure.title, "R1 gave an old answer");
        let lit = failure.contradicting.iter().map(|&at| &run.operations[at]);
        let lit: Vec<_> = lit
            .map(|it| format!("{}: {}", it.asked, it.answer))
            .collect();
        assert_eq!(
            lit,
            [r#"write "1": done"#, r#"write "2": done"#, r#"read: "1""#]
        );
        assert_eq!(run.order[..2], failure.contradicting[..2]);
        assert!(!run.order.contains(&failure.contradicting[2]));
    }
    let before = report::<Listener>(&played(shipped("stale-lease"), 2_500_000));
    assert_eq!(before.first_wrong_us, None);
    assert_eq!(before.run.operations.last().unwrap().ended_us, None);
}

#[test]
fn a_window_stays_small_raises_no_false_alarm_and_goes_back_with_the_page() {
    for name in ["minority-partition", "lossy-network"] {
        let mut scenario = shipped(name);
        (scenario.workload.clients, scenario.workload.keys) = (6, 3);
        scenario.workload.operations_per_second = 150;
        let (mut timeline, mut tracker) = (played(scenario, 0), Tracker::<Listener<24>>::default());
        let mut from_us = 0;
        for tenths in 1..40 {
            play(&mut timeline, tenths * 100_000);
            let answers = follow(&mut tracker, &timeline).report.unwrap();
            assert!(answers.first_wrong_us.is_none() && !answers.run.undecided);
            assert!(answers.run.operations.len() <= 3 * 24);
            assert_order_explains(&answers.run);
            from_us = answers.from_us;
        }
        timeline.rewind(1_500).unwrap();
        let (back, now_us) = (
            follow(&mut tracker, &timeline).report.unwrap(),
            timeline.world().now_us(),
        );
        assert!(back.is_full);
        assert!(now_us < from_us && (back.from_us..back.run.end_us).contains(&now_us));
    }
}

#[test]
fn a_wrong_answer_is_remembered_when_its_window_is_gone() {
    let mut timeline = played(shipped("stale-lease"), 4_500_000);
    let wrong_us = report::<Listener>(&timeline).first_wrong_us.unwrap();
    let mut workload = timeline.world().view().workload;
    workload.operations_per_second = 100;
    timeline.apply(Action::SetWorkload { workload }).unwrap();
    play(&mut timeline, 6_000_000);
    let answers = report::<Listener<8>>(&timeline);
    assert!(answers.from_us > wrong_us);
    assert_eq!(answers.first_wrong_us, Some(wrong_us));
}

#[test]
fn with_too_many_keys_to_remember_the_verdict_is_left_open() {
    let mut scenario = shipped("minority-partition");
    scenario.workload.keys = 20;
    let answers = report::<Listener<4>>(&played(scenario, 4_000_000));
    assert!(answers.run.undecided && answers.first_wrong_us.is_none());
}

#[test]
fn the_earliest_contradiction_is_named_whatever_its_key() {
    use raftarium_history::{Answer, Operation};
    let mut history = History::default();
    for (key, read) in [
        ("a", None),
        ("b", None),
        ("b", Some(7)),
        ("a", Some(1)),
        ("a", Some(8)),
    ] {
        let (operation, answer) = match read {
            None => (Operation::Write(1.into()), Answer::Done),
            Some(value) => (Operation::Read, Answer::Value(value.into())),
        };
        history.invoke(0, key.into(), operation).unwrap();
        history.ok(0, answer).unwrap();
    }
    let Explanation { verdict, order } = history.explain(1_000, || true);
    let Verdict::NotLinearizable(part) = verdict else {
        panic!("nobody wrote 7");
    };
    assert_eq!(
        (part.key, part.breaks_at, order),
        ("b".into(), 6, vec![0, 1])
    );
}

#[test]
fn each_interval_of_the_plots_is_what_a_world_shows_then_also_after_merging() {
    let mut scenario = shipped("minority-partition");
    scenario.workload.operations_per_second = 40;
    let series = report::<Sampler>(&played(scenario.clone(), 20_130_000));
    assert_eq!(
        (series.width_us, series.samples.len() as u64),
        (100_000, INTERVALS_MAX / 2 + 2)
    );
    assert_eq!(series.samples[20].levels.term, [1, 2]);
    let mut world = World::new(scenario, 4);
    for sample in &series.samples {
        world.run_until(sample.to_us);
        assert_eq!(sample.levels.counters, world.counters());
        assert_eq!(sample.levels.last_index[1], world.logs().last_index.0);
        let took = world
            .take_notices()
            .into_iter()
            .filter_map(|it| match it.what {
                TraceEvent::Answered { took_us, .. } => Some(took_us),
                _ => None,
            });
        let mut took: Vec<u64> = took.collect();
        took.sort_unstable();
        assert_eq!(sample.latency_us.map(|it| it[2]), took.last().copied());
        if let Some([median, p99, longest]) = sample.latency_us {
            assert!((median..median * 11 / 10).contains(&took[(took.len() - 1) / 2]));
            assert!((p99..p99 * 11 / 10).contains(&longest));
        }
    }
    assert_eq!(world.now_us(), 20_130_000);
}

#[test]
fn a_replica_that_is_no_member_does_not_hold_the_lowest_lines_down() {
    let json = r#"{"replicas": 3, "spares": 1, "actions": [
        {"at_us": 10, "do": {"crash": {"replica": 4}}},
        {"at_us": 10, "do": {"time_out": {"replica": 1}}},
        {"at_us": 200000, "do": {"crash": {"replica": 3}}},
        {"at_us": 200000, "do": {"request": {"operation": {"get": {"key": "x"}}}}},
        {"at_us": 1500000, "do": {"change_membership": {"voters": [1, 2]}}}]}"#;
    let samples = report::<Sampler>(&played(Scenario::from_json(json).unwrap(), 2_000_000)).samples;
    let (crashed, removed) = (samples[28].levels, samples[39].levels);
    assert_eq!((crashed.last_index, crashed.term), ([1, 2], [1, 1]));
    assert_eq!(removed.last_index[0], removed.last_index[1]);
}

#[test]
fn a_sole_voter_has_its_own_vote_before_that_is_saved() {
    let json = r#"{"replicas": 1, "actions": [{"at_us": 10, "do": {"time_out": {"replica": 1}}}]}"#;
    let all = report::<Trials>(&played(Scenario::from_json(json).unwrap(), 10));
    let Some(Margin::Votes {
        votes,
        double_votes,
        ..
    }) = &all[0].margin
    else {
        panic!("R1 has won");
    };
    assert_eq!((votes[0].some, *double_votes), (1, 1));
}
