//! The pinned results for each flaw: how soon the adversary finds it, and what its demonstration shows.
//!
//! For each flaw, the table gives the first seed, counting from 1, with which the adversary finds it, and the property
//! that is violated there. At most a thousand seeds are tried. The table then gives the property that the flaw's
//! demonstration violates with every seed, the demonstration's numbers of replicas and actions, and the event and
//! millisecond of the violation. The watchdog reports a lack of progress. A flaw that needs several steps in the right
//! order is found soon because the adversary has a script for it (`src/extras/adversary/nemesis/scripted.rs`). A dash
//! means that the flaw only costs time, and the adversary's time limits are generous enough for it to pass.

use std::fmt::Write as _;
use std::sync::Mutex;

use raftarium_raft::flaw::Flaw;

use crate::pins::assert_pinned;

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/worlds/flaws/pins.md");

const HEAD: &str = "\
| flaw | found in world | breaks there | demonstration breaks | replicas | actions | event | ms | digest at 5 s |
|---|---|---|---|---|---|---|---|---|
";

/// The table's mark for a flaw that the adversary does not find.
const UNSEEN: &str = "–";

/// One row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pin {
    /// The first seed with which the adversary finds the flaw. Zero, a dash in the table, means never.
    pub(crate) seed: u64,
    /// The property that breaks with that seed.
    pub(crate) found: String,
    pub(crate) shown: Shown,
}

/// The results of a flaw's demonstration.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Shown {
    pub(crate) property: String,
    pub(crate) replicas: u64,
    pub(crate) actions: u64,
    /// The event and the millisecond in which the property breaks.
    pub(crate) event: u64,
    pub(crate) ms: u64,
    /// The digest of the world after five seconds.
    pub(crate) digest: String,
}

/// Locks the table. Two tests may update different columns at the same time, while a third reads it.
static TURN: Mutex<()> = Mutex::new(());

/// Returns each flaw with its row, in order. A new flaw without a row gets an empty one.
pub(crate) fn read() -> Vec<(Flaw, Pin)> {
    let _turn = TURN.lock().expect("no update failed");
    rows()
}

fn rows() -> Vec<(Flaw, Pin)> {
    let table = std::fs::read_to_string(PATH).expect("the table is there");
    let row_of = |flaw: Flaw| {
        let start = format!("| `{}` |", flaw.name());
        let row = table.lines().find_map(|line| line.strip_prefix(&start));
        (flaw, row.map_or_else(Pin::default, row_from))
    };
    Flaw::all().map(row_of).collect()
}

fn row_from(row: &str) -> Pin {
    let cells = row.split('|').map(|cell| cell.trim().trim_matches('`'));
    let [
        seed,
        found,
        property,
        replicas,
        actions,
        event,
        ms,
        digest,
        "",
    ] = cells.collect::<Vec<_>>()[..]
    else {
        panic!("this is not a row: {row}");
    };
    let number = |text: &str| text.parse().expect("a number");
    Pin {
        seed: if seed == UNSEEN { 0 } else { number(seed) },
        found: found.into(),
        shown: Shown {
            property: property.into(),
            replicas: number(replicas),
            actions: number(actions),
            event: number(event),
            ms: number(ms),
            digest: digest.into(),
        },
    }
}

/// Rewrites the table after applying `change` to each row.
pub(crate) fn update(change: impl Fn(Flaw, &mut Pin)) {
    let _turn = TURN.lock().expect("no other update failed");
    let mut rows = rows();
    for (flaw, pin) in &mut rows {
        change(*flaw, pin);
    }
    let mut table = HEAD.to_owned();
    for (flaw, pin) in rows {
        let Pin { seed, found, shown } = pin;
        let seen = match seed {
            0 => format!("{UNSEEN} | {UNSEEN}"),
            _ => format!("{seed} | `{found}`"),
        };
        let Shown {
            property,
            replicas,
            actions,
            event,
            ms,
            digest,
        } = shown;
        writeln!(
            table,
            "| `{}` | {seen} | `{property}` | {replicas} | {actions} | {event} | {ms} | `{digest}` |",
            flaw.name()
        )
        .expect("it is a string");
    }
    assert_pinned(PATH, &table);
}
