//! Tests that after `reseed`, all randomness comes from the new seed and none from the old one.

use raftarium_sim::World;
use raftarium_sim::action::Action;
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::scenario::Scenario;

use super::{led_by_r1, put};

/// A scenario with a deterministic start. Afterwards it uses every random stream, including those of a
/// restarted replica and a new client.
const SCENARIO: &str = r#"{
  "replicas": 3,
  "clocks": [{"replica": 1, "phase_us": 1}, {"replica": 2, "phase_us": 2}, {"replica": 3, "phase_us": 3}],
  "timing": {"election_timeout_ticks_min": 20, "election_timeout_ticks_max": 20},
  "disk": {"write_latency": {"uniform": {"min_us": 1000, "max_us": 9000}}},
  "workload": {"clients": 2, "operations_per_second": 50},
  "actions": [
    {"at_us": 10, "do": {"set_timing": {"timing": {}}}},
    {"at_us": 900000, "do": {"crash": {"replica": "any", "write": "torn"}}},
    {"at_us": 950000, "do": {"restart": {"replica": "crashed"}}},
    {"at_us": 960000, "do": {"set_workload": {"workload": {"clients": 4, "operations_per_second": 50}}}},
    {"at_us": 1500000, "do": {"crash": {"replica": "leader"}}}
  ]
}"#;

fn future(first_seed: u64, seed: u64) -> Vec<Notice> {
    let mut world = World::new(Scenario::from_json(SCENARIO).unwrap(), first_seed);
    world.apply(Action::Reseed { seed }).unwrap();
    let mut notices = Vec::new();
    while world.step_until(2_500_000) {
        notices.extend(world.take_notices());
    }
    assert_eq!(world.seed(), first_seed);
    notices.retain(|it| !matches!(it.what, TraceEvent::Done { .. }));
    notices
}

#[test]
fn only_the_new_seed_decides_the_future() {
    let expected = future(7, 7);
    for first_seed in 1..=4 {
        assert!(future(first_seed, 7) == expected, "{first_seed}");
    }
    assert_ne!(future(7, 8), expected);
}

#[test]
fn what_was_drawn_stays() {
    let mut world = led_by_r1();
    world.apply(put("x", "1")).unwrap();
    let drawn = |world: &World| (world.view().replicas, world.messages().collect::<Vec<_>>());
    let before = drawn(&world);
    world.apply(Action::Reseed { seed: 9 }).unwrap();
    assert_eq!(drawn(&world), before);
}

#[test]
fn a_seed_that_javascript_cannot_hold_is_refused() {
    let refused = led_by_r1().apply(Action::Reseed { seed: 1 << 53 });
    let said = refused.unwrap_err().to_string();
    assert!(said.contains("reseed.seed: must be 0 to"), "{said}");
}
