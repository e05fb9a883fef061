//! Each property's state, margin and last trial.

use std::collections::BTreeSet;

use raftarium_instruments::follow::Observer;
use raftarium_instruments::properties::{Occasion, PropertyReport, PropertyState, Trials};
use raftarium_sim::property::WATCHED;
use raftarium_sim::scenario::{Scenario, Shipped, demonstrations};
use raftarium_sim::{Moment, World};
use serde_json::{Value, json};

struct Observed {
    world: World,
    trials: Trials,
}

impl Observed {
    fn new(scenario: Scenario) -> Self {
        let seed = scenario.seed.unwrap_or(1);
        let world = World::new(scenario, seed);
        Self {
            trials: Trials::new(&world),
            world,
        }
    }

    fn shipped(name: &str) -> Self {
        Self::new(Shipped::by_name(name).unwrap().scenario())
    }

    /// Returns a cluster in which R1 leads term 1, and every member has entry 1.
    fn led(replicas: u16, spares: u16) -> Self {
        let mut scenario = Scenario {
            replicas,
            spares,
            ..Scenario::default()
        };
        scenario.snapshots.retain_entries = 0;
        let mut it = Self::new(scenario);
        it.act(json!({ "time_out": { "replica": 1 } }));
        it.run_until(200_000);
        it
    }

    fn observe(&mut self) {
        let notices = self.world.take_notices();
        self.trials.after_event(&self.world, &notices);
    }

    fn act(&mut self, action: Value) {
        self.world
            .apply(serde_json::from_value(action).unwrap())
            .unwrap();
        self.observe();
    }

    fn run_until(&mut self, until_us: u64) {
        while self.world.step_until(until_us) {
            self.observe();
        }
    }

    fn run_to(&mut self, is_there: impl Fn(&Self) -> bool) {
        while !is_there(self) {
            assert!(self.world.step_until(6_000_000), "it never happens");
            self.observe();
        }
    }

    fn standing(&self, name: &str) -> PropertyReport {
        let all = self.trials.report(&self.world);
        all.into_iter().find(|it| it.name == name).unwrap()
    }

    fn margin(&self, name: &str) -> Value {
        json!(self.standing(name).margin)
    }

    fn copies(&self) -> Value {
        self.margin("committed-on-quorum")["copies"].take()
    }
}

#[test]
fn nothing_is_tested_before_anything_happens() {
    let it = Observed::new(Scenario::default());
    let all = it.trials.report(&it.world);
    assert_eq!(all.len(), WATCHED.len());
    assert!(
        all[..5]
            .iter()
            .all(|it| it.source.english().ends_with("Figure 3"))
    );
    assert!(
        all.iter()
            .all(|it| it.state == PropertyState::Untested && it.margin.is_none())
    );
}

#[test]
fn copies_are_counted_through_partitions_snapshots_and_crashes() {
    let copies = |index, some, down: &[u16], crashes| json!({ "index": index, "disks": [{ "some": some, "of": 5 }], "down": down, "crashes": crashes });
    let mut it = Observed::led(5, 0);
    assert_eq!(it.copies(), copies(1, 5, &[], 3));
    it.act(json!({ "partition": { "groups": [[4, 5]] } }));
    it.act(json!({ "request": { "operation": { "put": { "key": "x", "value": "1" } } } }));
    it.run_until(600_000);
    assert_eq!(it.copies(), copies(2, 3, &[], 1));
    assert_eq!(
        it.margin("leader-completeness")["rivals"],
        json!({ "index": 2, "lacking": [4, 5], "votes": [{ "some": 2, "of": 5 }], "could_win": false })
    );
    assert_eq!(
        it.margin("state-machine-safety")["applied"],
        json!({ "least": 1, "most": 2 })
    );

    it.act(json!({ "take_snapshot": { "replica": 3 } }));
    it.run_until(700_000);
    it.act(json!({ "crash": { "replica": 3 } }));
    assert_eq!(it.copies(), copies(2, 3, &[3], 0));
    assert_eq!(it.margin("log-matching"), Value::Null);

    // A disk that loses the entry makes a leader without that entry possible.
    it.act(json!({ "lose_entries": { "replica": 2, "count": 1 } }));
    assert_eq!(it.copies(), copies(2, 2, &[3], 0));
    assert_eq!(
        it.margin("leader-completeness")["rivals"]["could_win"],
        true
    );
}

#[test]
fn the_weaker_half_of_a_joint_configuration_is_the_margin() {
    let mut it = Observed::led(3, 2);
    it.act(json!({ "crash": { "replica": 3 } }));
    it.act(json!({ "set_disk": { "replica": 2, "disk": { "write_latency": { "fixed": { "us": 60_000 } } } } }));
    it.act(json!({ "change_membership": { "voters": [1, 4, 5] } }));
    it.run_to(|it| !it.copies()["disks"][1].is_null());
    let copies = it.copies();
    assert_eq!(
        copies["disks"],
        json!([{ "some": 3, "of": 3 }, { "some": 2, "of": 3 }])
    );
    assert_eq!(copies["crashes"], 1);
    let next = copies["index"].as_u64().unwrap() + 1;
    assert_eq!(
        it.margin("one-uncommitted-membership")["changing"]["index"],
        next
    );
    it.run_until(1_500_000);
    assert_eq!(it.copies()["crashes"], 2);
    assert_eq!(it.margin("one-uncommitted-membership"), Value::Null);
    // The election is still counted among those who could vote in it.
    assert_eq!(
        it.margin("election-safety")["votes"]["votes"],
        json!([{ "some": 3, "of": 3 }])
    );
}

#[test]
fn an_election_is_a_trial_at_its_very_event_and_heartbeats_are_none() {
    let mut it = Observed::led(5, 0);
    assert_eq!(it.margin("election-safety")["votes"]["double_votes"], 3);
    assert_eq!(
        it.standing("leader-completeness").state,
        PropertyState::Untested
    );
    it.act(json!({ "partition": { "groups": [[1, 2]] } }));
    it.act(json!({ "request": { "operation": { "put": { "key": "x", "value": "1" } } } }));
    it.act(json!({ "time_out": { "replica": 4 } }));
    it.run_to(|it| it.world.counters().elections_won == 2);
    let won = Moment::of(&it.world);
    it.run_until(500_000);
    let trial = |name| {
        it.standing(name)
            .trial
            .map(|it| (it.moment, it.occasion, it.replica.0, it.number))
    };
    assert_eq!(
        trial("election-safety"),
        Some((won, Occasion::Elected, 4, 2))
    );
    assert_eq!(
        trial("leader-completeness"),
        Some((won, Occasion::Inherited, 4, 1))
    );
    assert_eq!(
        it.margin("election-safety")["votes"],
        json!({ "leader": 4, "term": 2, "votes": [{ "some": 3, "of": 5 }], "double_votes": 1 })
    );
    assert_eq!(it.margin("log-matching")["forked"]["others"], json!([1, 2]));
}

#[test]
fn every_property_can_be_put_to_the_test() {
    let mut untested: BTreeSet<_> = WATCHED.iter().map(|it| it.name).collect();
    for name in [
        "lost-answer",
        "leadership-transfer",
        "membership-change",
        "lease-read",
    ] {
        let mut it = Observed::shipped(name);
        it.run_until(4_000_000);
        untested.retain(|name| it.standing(name).state != PropertyState::Holds);
    }
    assert_eq!(untested, BTreeSet::new());
}

#[test]
fn broken_is_what_the_checkers_say() {
    let mut seen = BTreeSet::new();
    for shipped in demonstrations() {
        let mut it = Observed::new(shipped.scenario());
        it.run_until(2_000_000);
        let violations = it.world.broken().iter().chain(it.world.violation());
        let violations = violations.chain(it.world.second_vote());
        let names = violations.map(|it| it.blamed_property().name);
        let mut names: BTreeSet<_> = names.collect();
        names.extend((it.world.counters().stale_reads > 0).then_some("no-stale-read"));
        let all = it.trials.report(&it.world);
        let broken = all.iter().filter(|it| it.state == PropertyState::Broken);
        assert_eq!(
            broken.map(|it| it.name).collect::<BTreeSet<_>>(),
            names,
            "{}",
            shipped.name
        );
        seen.extend(names);
    }
    assert!(seen.len() >= 10, "{seen:?}");
}

#[test]
fn a_second_vote_breaks_one_vote_a_term_and_blames_the_disk_only_if_it_was_not_written() {
    for (name, blames_disk) in [
        ("votes-twice", false),
        ("vote-not-persisted", true),
        ("sends-before-write", true),
    ] {
        let mut it = Observed::shipped(name);
        it.run_until(1_000_000);
        let is_broken = |property| it.standing(property).state == PropertyState::Broken;
        assert!(is_broken("one-vote-a-term"), "{name}");
        assert_eq!(is_broken("write-before-send"), blames_disk, "{name}");
    }
}

#[test]
fn a_stale_read_by_a_lying_clock_is_shown_and_excused() {
    let mut it = Observed::shipped("stale-lease");
    it.run_until(1_000_000);
    let lease = it.margin("no-stale-read")["lease"].take();
    assert_eq!(lease["leader"], 1);
    assert!((1..150_000).contains(&lease["left_us"].as_u64().unwrap()));
    it.run_until(3_000_000);
    assert_eq!(it.standing("no-stale-read").state, PropertyState::Excused);
}
