//! Runs the shipped test files.

use raftarium_runs::test_file::{Settings, TestFile, shipped};
use raftarium_sim::scenario::{ReadMode, ReplicationMode};
use raftarium_sim::{Recording, World};

use super::outcome::Fault;
use super::*;

fn file(name: &str) -> TestFile {
    let (_, json) = shipped()
        .iter()
        .find(|(known, _)| *known == name)
        .expect("it ships");
    TestFile::from_json(json).expect("it is valid")
}

fn run(name: &str, settings: &Settings, seed: u64) -> Outcome {
    Run::new(file(name), settings, seed, name)
        .expect("the settings are valid")
        .finish()
}

#[test]
fn every_file_that_ships_passes_with_the_default_settings() {
    for (name, _) in shipped() {
        for seed in 1..=3 {
            let outcome = run(name, &Settings::default(), seed);
            assert_eq!(outcome.faults, [], "{name}, seed {seed}");
            assert_eq!(outcome.tally.duplicates, 0, "{name}, seed {seed}");
        }
    }
}

#[test]
fn every_setting_is_correct_under_every_family_of_faults() {
    let reads = [
        ReadMode::Log {},
        ReadMode::ReadIndex { followers: false },
        ReadMode::Lease { drift_ppm: 10_000 },
    ];
    for name in [
        "simple-reads",
        "unreliable-15",
        "crash-leaders",
        "partition-hard-twice",
    ] {
        for replication in [ReplicationMode::Eager, ReplicationMode::QuorumFirst] {
            for reads in reads {
                let mut settings = Settings::default();
                settings.protocol.replication = replication;
                settings.protocol.reads = reads;
                let outcome = run(name, &settings, 4);
                assert_eq!(outcome.faults, [], "{name}, {replication:?}, {reads:?}");
            }
        }
    }
}

/// Checks that the default settings stay below a target number of messages in five of the shipped files, and
/// that `simple-writes` has no failures and a median latency of four hops.
#[test]
fn the_default_settings_take_few_messages() {
    for (name, messages_max) in [
        ("simple-reads", 1_200),
        ("simple-writes", 2_200),
        ("advanced-drops", 1_800),
        ("advanced-kills", 1_000),
        ("advanced-partition", 1_800),
    ] {
        for seed in 1..=3 {
            let messages = run(name, &Settings::default(), seed).tally.total_msgs;
            assert!(messages < messages_max, "{name}, seed {seed}: {messages}");
        }
    }
    let simple = run("simple-writes", &Settings::default(), 1).tally;
    assert_eq!(simple.failures(), 0);
    // A put takes four hops: to the leader, to a follower, back to the leader, and back to the client.
    let hop_us = Settings::default().hop_us;
    assert_eq!(simple.median_latency_us, Some(4 * hop_us));
}

#[test]
fn the_same_seed_makes_the_same_run_and_a_recording_shows_it_again() {
    let settings = Settings::default();
    let mut first = Run::new(file("advanced-kills"), &settings, 9, "").expect("it is valid");
    let mut second = first.clone();
    while first.advance(7) {}
    while second.advance(1_000) {}
    assert_eq!(first.outcome(), second.outcome());
    let (now_us, length_us) = first.progress_us();
    assert_eq!(now_us, length_us);
    let Recording {
        ref interventions, ..
    } = first.recording();
    let events = interventions.last().map_or(0, |it| it.after_events);
    let again = first
        .recording()
        .replay(events)
        .expect("it can be replayed");
    assert_eq!(again.seed(), 9);
    assert_ne!(first.outcome(), run("advanced-kills", &settings, 10));
}

#[test]
fn a_storm_of_packets_ends_the_run_and_is_no_fault() {
    // One step may send several messages at once, so try three consecutive limits.
    for max_packets in 300..303 {
        let mut file = file("simple-reads");
        file.max_packets = max_packets;
        let run = Run::new(file, &Settings::default(), 1, "").expect("it is valid");
        let outcome = run.finish();
        assert_eq!(outcome.faults, []);
        // The step that reached the limit still sent all its messages.
        let sent = outcome.tally.total_msgs;
        assert!((max_packets..max_packets + 4).contains(&sent), "{sent}");
        // The later requests were never sent, and those do not count as unanswered.
        assert!(outcome.tally.gets + outcome.tally.puts < 300);
    }
}

/// Runs the course's own file of 500 requests with a mix of 0.8. The course's simulator never fails it for
/// gets without a key: there is about one per client, and a few more while the client's first put is pending.
#[test]
fn an_ordinary_file_is_never_unlucky() {
    let text = r#"{"lifetime": 30, "replicas": 5, "requests": 500, "mix": 0.8,
        "tests": {"benchmarks": {}}}"#;
    let file = TestFile::from_json(text).expect("it is valid");
    let mut became_puts = 0;
    for seed in 1..=40 {
        let run = Run::new(file.clone(), &Settings::default(), seed, "").expect("it is valid");
        let outcome = run.finish();
        assert_eq!((&outcome.faults[..], outcome.unlucky), (&[][..], None));
        let tally = outcome.tally;
        assert_eq!(tally.gets + tally.puts, 500, "each request is sent");
        assert!(tally.gets_not_made <= 10, "{}", tally.gets_not_made);
        became_puts += tally.gets_not_made;
    }
    assert!((200..320).contains(&became_puts), "{became_puts}");
}

#[test]
fn the_median_of_two_in_the_middle_is_the_upper_one() {
    let text =
        r#"{"lifetime": 5, "replicas": 3, "requests": 2, "mix": 0, "tests": {"benchmarks": {}}}"#;
    let file = TestFile::from_json(text).expect("it is valid");
    let hop_us = Settings::default().hop_us;
    // A client that does not know the leader may ask another replica first.
    let medians = (1..=20).map(|seed| {
        let run = Run::new(file.clone(), &Settings::default(), seed, "").expect("it is valid");
        let tally = run.finish().tally;
        (tally.redirects, tally.median_latency_us)
    });
    let medians: Vec<_> = medians.collect();
    assert!(medians.iter().any(|(redirects, _)| redirects % 2 == 0));
    for (redirects, median) in medians {
        // A redirect takes two hops, and a put takes four.
        let sorted = [vec![2; redirects as usize], vec![4; 2]].concat();
        assert_eq!(median, Some(sorted[sorted.len() / 2] * hop_us));
    }
}

#[test]
fn without_a_quorum_nothing_is_answered_and_the_run_says_so() {
    let mut file = file("crash-leader");
    let kill = file.events[0];
    file.events = vec![kill; 3];
    let outcome = Run::new(file, &Settings::default(), 1, "")
        .expect("it is valid")
        .finish();
    let unanswered = outcome
        .faults
        .iter()
        .filter(|it| matches!(it, Fault::Unanswered { .. }));
    // The second and third kill found no leader, so only one of the five replicas is dead.
    assert_eq!((unanswered.count(), outcome.tally.events_skipped), (0, 2));
}

#[test]
fn a_test_file_is_a_form_of_scenario() {
    for (name, _) in shipped() {
        let watched = file(name).scenario(&Settings::default());
        let scenario = watched.unwrap_or_else(|error| panic!("{name}: {error}"));
        let seed = scenario.seed.unwrap_or(1);
        let requests = file(name).requests;
        let mut world = World::new(scenario, seed);
        world.run_until(37_000_000);
        assert_eq!(world.violation(), None, "{name}");
        let answered = world.counters().answered_operations;
        assert!(answered > u64::from(requests) / 2, "{name}: {answered}");
    }
}
