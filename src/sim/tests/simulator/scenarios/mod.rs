//! Tests that every shipped scenario, run with the seed in its file, shows what its narration describes.

mod basics;
mod beyond;
mod logs;
mod show;
mod steps;

use raftarium_sim::scenario::shipped;

#[test]
fn every_shipped_scenario_is_watched_here() {
    let tests = [include_str!("basics.rs"), include_str!("beyond.rs")].concat();
    for file in shipped() {
        let watched = format!("Show::of(\"{}\")", file.name);
        assert!(tests.contains(&watched), "{}", file.name);
    }
}
