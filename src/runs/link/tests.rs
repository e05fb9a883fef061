//! Tests that pin the numbers of the link format.

#[path = "../../../tests/support/pins.rs"]
mod pins;

use std::collections::BTreeSet;
use std::fmt::Write as _;

use raftarium_raft::flaw::Flaw;
use raftarium_sim::action::Action;
use raftarium_sim::scenario::{self, Scenario, Story, demonstrations, shipped};
use serde::Serialize;
use serde::de::DeserializeOwned;
use xxhash_rust::xxh64::xxh64;

use super::wire::bytes::{Stopped, Wire, Writer};
use super::wire::usual::Usual;
use super::*;

/// The pinned bytes of every action, and of scenarios and views in which no field has its usual value. Each
/// line has a kind, the bytes and their JSON. Never change a line. Add new lines with `=` for the bytes, and
/// `UPDATE_PINS=1 cargo test --lib link` fills them in.
const BYTES: &str = include_str!("../../../tests/commands_and_files/links/v1/bytes.txt");

fn written<T: Wire>(value: &T) -> Vec<u8> {
    let mut out = Writer::default();
    value.write(&T::usual(), &mut out);
    out.into_bytes()
}

fn read<T: Wire>(bytes: &[u8]) -> Result<T, LinkError> {
    let reading = Reading::of_items(ITEMS_MAX);
    let mut value = T::usual();
    let read = value.read(&mut Reader::new(bytes, &reading));
    read.map_err(|Stopped| reading.error())?;
    Ok(value)
}

fn hexadecimal(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |mut digits, byte| {
        write!(digits, "{byte:02x}").expect("it is a string");
        digits
    })
}

/// Returns the encoding of a line's JSON in hexadecimal, and checks that it decodes to the same value.
fn line<T: Wire + Serialize + DeserializeOwned + std::fmt::Debug>(json: &str) -> String {
    let value: T = serde_json::from_str(json).expect(json);
    let bytes = written(&value);
    assert_eq!(read(&bytes).as_ref(), Ok(&value), "{json}");
    hexadecimal(&bytes)
}

/// Returns the digest that identifies a shipped scenario. It excludes the title and the narration, which may be
/// reworded at any time.
fn digest(mut scenario: Scenario) -> u32 {
    scenario.title.clear();
    scenario.story = Story::default();
    let hash = xxh64(&written(&scenario), 0);
    u32::try_from(hash & u64::from(u32::MAX)).expect("32 bits")
}

#[test]
fn every_shipped_scenario_has_its_digest() {
    let mut digests = String::new();
    for file in shipped().iter().chain(demonstrations()) {
        let digest = digest(file.scenario());
        writeln!(digests, "{} {digest:08x}", file.name).expect("it is a string");
    }
    pins::assert_pinned("link/digests.txt", &digests);
}

/// Checks that the digest of each older edition of a shipped scenario matches the edition's
/// contents, and differs from the digest of the current edition.
#[test]
fn older_editions_have_their_digests() {
    for file in shipped().iter().chain(demonstrations()) {
        for edition in Origin::editions(file.name) {
            let then = edition.shipped.as_ref().expect("it has shipped").digest;
            let name = format!("{}.{then:08x}", file.name);
            assert_eq!(digest(edition.scenario().clone()), then, "{name}");
            assert_ne!(digest(file.scenario()), then, "{name}");
        }
    }
}

/// Checks that a link to an older edition of a scenario opens with that edition, does not count as coming
/// from another version, and encodes to the same link again.
#[test]
fn a_link_to_an_older_edition_is_opened_with_it() {
    let fragment = "run.1.Y2Jh5UjLTC8tStW1YPsxffMpNi5GXkYGAA.9d2416";
    let opened = open(fragment).expect("it is good");
    assert!(!opened.recording.is_of_another_version());
    assert_eq!(opened.shipped.as_deref(), Some("figure-8"));
    let now = scenario::Shipped::by_name("figure-8").expect("it ships");
    assert_ne!(opened.recording.scenario.actions, now.scenario().actions);
    let again = opened.link().expect("it can be told").fragment;
    assert_eq!(again.as_deref(), Some(fragment));
}

#[test]
fn the_bytes_never_change() {
    let update = pins::is_update();
    let mut actions = BTreeSet::new();
    let mut lines = String::new();
    for pinned in BYTES.lines() {
        let mut parts = pinned.splitn(3, ' ');
        let mut part = || parts.next().expect("three parts");
        let (kind, bytes, json) = (part(), part(), part());
        let found = match kind {
            "action" => {
                let action: Action = serde_json::from_str(json).expect(json);
                actions.insert(action.tag());
                line::<Action>(json)
            }
            // A line that omits the field means its usual value, which is not the default.
            "scenario" if !json.contains("candidates_catch_up") => {
                let mut scenario: serde_json::Value = serde_json::from_str(json).expect(json);
                scenario["candidates_catch_up"] = true.into();
                line::<Scenario>(&scenario.to_string())
            }
            "scenario" => line::<Scenario>(json),
            _ => line::<SharedView>(json),
        };
        writeln!(lines, "{kind} ={found} {json}").expect("it is a string");
        if !(update && bytes == "=") {
            assert_eq!(format!("={found}"), bytes, "{kind} {json}");
        }
    }
    pins::assert_pinned("../../tests/commands_and_files/links/v1/bytes.txt", &lines);
    let next = u8::try_from(actions.len()).expect("there are few");
    assert!(
        actions.into_iter().eq(0..next),
        "an action has no line in tests/commands_and_files/links/v1/bytes.txt"
    );
    let beyond = read::<Action>(&[next]);
    let what = "an action";
    let number = u64::from(next);
    assert_eq!(beyond, Err(LinkError::Unknown { what, number }));
}

/// Checks that each action has the same number in the world's digest as in the link format.
#[test]
fn an_action_has_one_number() {
    for pinned in BYTES.lines().filter(|it| it.starts_with("action")) {
        let json = pinned.splitn(3, ' ').nth(2).expect("three parts");
        let action: Action = serde_json::from_str(json).expect(json);
        assert_eq!(written(&action)[0], action.tag(), "{json}");
    }
}

#[test]
fn flaws_keep_their_numbers() {
    for (number, flaw) in (0..).zip(Flaw::all()) {
        assert_eq!(written(&flaw), [number], "{}", flaw.name());
    }
}

/// Checks that the values that links omit still equal the defaults. The omitted values must never change, so
/// remove this test if a default is changed.
#[test]
fn the_omitted_values_are_still_the_defaults() {
    assert_eq!(SharedView::usual(), SharedView::default());
}

#[test]
fn unknown_numbers_are_reported_except_in_the_view() {
    let unknown = |what, number| LinkError::Unknown { what, number };
    // Unknown numbers: field 3 of a crash, field 63 of a scenario, and target kind 6.
    for (found, wanted) in [
        (
            read::<Action>(&[6, 3 << 1, 1]).map(drop),
            unknown("an action", 3),
        ),
        (
            read::<Scenario>(&[63 << 1, 1]).map(drop),
            unknown("a field of the scenario", 63),
        ),
        (
            read::<Action>(&[7, 1 << 1, 6]).map(drop),
            unknown("a way to name a replica", 6),
        ),
        (read::<Flaw>(&[127]).map(drop), unknown("a flaw", 127)),
    ] {
        assert_eq!(found, Err(wanted));
    }
    // In the view, unknown items are skipped: fields 12 and 13, and an unknown selection.
    let bytes = [
        1 << 1,
        1,
        4 << 1 | 1,
        2,
        1,
        9,
        12 << 1,
        5,
        13 << 1 | 1,
        2,
        0,
        0,
    ];
    let view = SharedView {
        paused: true,
        ..SharedView::default()
    };
    assert_eq!(read(&bytes), Ok(view));
}

#[test]
fn bytes_that_no_version_writes_are_refused() {
    for bytes in [
        // A field that is repeated, out of order, numbered 0, of the wrong form, or too large for its type.
        &[5 << 1, 3, 5 << 1, 3][..],
        &[6 << 1, 3, 5 << 1, 3],
        &[1, 0],
        &[5 << 1 | 1, 1, 3],
        &[5 << 1, 0xff, 0xff, 0x7f],
        // The bytes end within a key, a number or a string.
        &[0x80],
        &[5 << 1],
        &[1 << 1 | 1, 2, b'x'],
        // Invalid UTF-8, a length of 2^64 − 1, and a probability of 3/2, of 1/0, or with trailing bytes.
        &[1 << 1 | 1, 1, 0xff],
        &[
            1 << 1 | 1,
            0xff,
            0xff,
            0xff,
            0xff,
            0xff,
            0xff,
            0xff,
            0xff,
            0xff,
            1,
        ],
        &[9 << 1 | 1, 4, 2 << 1 | 1, 2, 3, 2],
        &[9 << 1 | 1, 4, 2 << 1 | 1, 2, 1, 0],
        &[9 << 1 | 1, 5, 2 << 1 | 1, 3, 1, 2, 0],
    ] {
        assert_eq!(
            read::<Scenario>(bytes),
            Err(LinkError::Nonsense),
            "{bytes:?}"
        );
    }
    // More items than a link may have, each of them a byte.
    let many = [vec![8 << 1 | 1, 0x81, 0x80, 0x04], vec![0; 0x1_0001]].concat();
    assert_eq!(read::<Scenario>(&many), Err(LinkError::TooMuch));
}

fn said(name: &str) -> Said {
    let scenario = scenario::Shipped::by_name(name)
        .expect("it ships")
        .scenario();
    let shared = Shared {
        recording: Recording::untouched(scenario),
        view: SharedView::default(),
        shipped: None,
    };
    shared.said()
}

/// Checks that a link to an unknown edition of a shipped scenario is treated as coming from another version,
/// although it states the current behaviour version. A link to a scenario that does not ship is refused.
#[test]
fn an_unknown_edition_of_a_shipped_scenario_is_noticed() {
    let as_now = said("bridge");
    let opened = open(&pack(&as_now.write())).expect("it is good");
    assert!(!opened.recording.is_of_another_version());
    let mut as_then = as_now;
    if let Some(shipped) = &mut as_then.origin.shipped {
        shipped.digest ^= 1;
    }
    let opened = open(&pack(&as_then.write())).expect("it is good");
    assert!(opened.recording.is_of_another_version());
    if let Some(shipped) = &mut as_then.origin.shipped {
        shipped.name = "tunnel".into();
    }
    let gone = open(&pack(&as_then.write()));
    assert_eq!(gone, Err(LinkError::NoSuchScenario("tunnel".into())));
}
