//! Checks that tasks are fair, by trying many short sequences of the moves that each task allows.
//!
//! `NN.json` holds the reviewed results for the tasks of lesson NN, by part number: how many of the sequences are
//! accepted, and sequences that must be accepted (`right`) or refused (`wrong`), in the notation of [`moves`].
//! After changing a task, read its sequences. The same command writes the new counts:
//!
//! ```sh
//! UPDATE_PINS=1 cargo test --test worlds lessons::fairness::lesson_06 -- --nocapture
//! ```

mod attempt;
mod moves;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use raftarium_raft::rng::Pcg32;
use raftarium_runs::lesson::Lesson;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use self::attempt::{Arena, Verdict};
use self::moves::{Sequence, Wait};
use super::{Faults, files};
use crate::pins::is_update;

/// The number of random sequences that are tried in each task, besides all single moves and the known ways.
const SEQUENCES: usize = 100;
/// No more sequences are drawn after this many, since a task may allow only a few.
const DRAWS_MAX: usize = 1000;
const WAITS: [Wait; 7] = [
    Wait::None,
    Wait::None,
    Wait::InFlight,
    Wait::Pauses(1),
    Wait::Pauses(1),
    Wait::Pauses(2),
    Wait::Pauses(3),
];

/// The reviewed result for one task.
#[derive(Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Pin {
    /// How many sequences are accepted, such as "12 of 130".
    accepted: String,
    /// How many accepted sequences are refused when two interchangeable replicas are exchanged. The replicas'
    /// random timers can cause that.
    #[serde(skip_serializing_if = "Option::is_none")]
    lopsided: Option<usize>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    right: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    wrong: Vec<String>,
}

/// Declares a test for each lesson, so that one lesson can be reviewed alone.
macro_rules! lessons {
    ($($test:ident $name:literal),*) => {
        const LESSONS: &[&str] = &[$($name),*];
        $(
            #[test]
            fn $test() {
                check_lesson($name);
            }
        )*
    };
}

lessons!(
    lesson_01 "01", lesson_02 "02", lesson_03 "03", lesson_04 "04", lesson_05 "05",
    lesson_06 "06", lesson_07 "07", lesson_08 "08", lesson_09 "09", lesson_10 "10"
);

#[test]
fn each_lesson_with_moves_has_its_test() {
    let has_moves =
        |lesson: &Lesson| (0..lesson.steps.len()).any(|step| Arena::of(lesson, step).is_some());
    for (path, text) in files("chapters") {
        let name = path.file_stem().expect("it has one").to_string_lossy();
        let is_tested = LESSONS.contains(&&*name);
        assert!(is_tested || !parts(&text).iter().any(has_moves), "{name}");
    }
}

/// Checks that the tasks of a lesson accept what was reviewed, and treat interchangeable replicas alike.
fn check_lesson(name: &str) {
    let updates = is_update();
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let text = fs::read_to_string(root.join(format!("src/runs/lesson/chapters/{name}.json")));
    let file = root.join(format!("tests/worlds/lessons/fairness/{name}.json"));
    let pins = fs::read_to_string(&file).unwrap_or_else(|_| "{}".to_owned());
    let mut pins: BTreeMap<String, Pin> =
        serde_json::from_str(&pins).unwrap_or_else(|error| panic!("{name}: {error}"));
    let mut faults = Faults::default();
    let mut ids = BTreeSet::new();
    for (part, lesson) in (1..).zip(parts(&text.expect("the lesson exists"))) {
        let arenas = (0..lesson.steps.len()).filter_map(|step| Arena::of(&lesson, step));
        for (arena, suffix) in arenas.zip(["", "b", "c", "d"]) {
            let id = format!("{part}{suffix}");
            let place = format!("{name}.{id}");
            ids.insert(id.clone());
            let pin = pins.entry(id).or_default();
            check_known_ways(&place, &arena, pin, &mut faults);
            let tried = explore(&arena);
            let lopsided = lopsided(&arena, &tried);
            let accepted = tried.values().filter(|it| **it == Verdict::Accepted);
            let found = (
                format!("{} of {}", accepted.count(), tried.len()),
                Some(lopsided.len()).filter(|count| *count > 0),
            );
            if updates {
                print(&place, &arena, &tried, &lopsided);
                (pin.accepted, pin.lopsided) = found;
            } else if found != (pin.accepted.clone(), pin.lopsided) {
                let fault = format!("{found:?} is not reviewed: use UPDATE_PINS=1 and --nocapture");
                faults.add(&place, &fault);
            }
        }
    }
    if updates {
        pins.retain(|id, _| ids.contains(id));
        let text = serde_json::to_string_pretty(&pins).expect("it is plain data");
        fs::write(file, text + "\n").expect("the folder is writable");
    } else if let Some(id) = pins.keys().find(|id| !ids.contains(*id)) {
        faults.add(name, &format!("part {id} is pinned, but has no such task"));
    }
    faults.tell();
}

fn parts(file: &str) -> Vec<Lesson> {
    let file: Value = serde_json::from_str(file).expect("it is JSON");
    let read = |part: &Value| {
        let text = part
            .as_str()
            .map_or_else(|| part.to_string(), str::to_owned);
        Lesson::read(&text).expect("it is valid")
    };
    let parts = file["parts"].as_array().expect("it has parts");
    parts.iter().map(read).collect()
}

/// Checks the solution and the pinned ways, each also with any two interchangeable replicas exchanged.
fn check_known_ways(place: &str, arena: &Arena, pin: &Pin, faults: &mut Faults) {
    let moves = &arena.moves;
    let mut ways = vec![(
        moves.timed(&arena.task.solution, arena.start.world().now_us()),
        true,
    )];
    for (texts, is_right) in [(&pin.right, true), (&pin.wrong, false)] {
        for text in texts {
            match moves.read(text) {
                Ok(way) => ways.push((way, is_right)),
                Err(fault) => faults.add(place, &fault),
            }
        }
    }
    for (way, is_right) in ways {
        let pairs = arena.interchangeable().into_iter();
        let mut variants: BTreeSet<_> = pairs.filter_map(|it| moves.mirror(&way, it)).collect();
        variants.insert(way);
        for variant in variants {
            let verdict = arena.play(&variant).map(|(verdict, _)| verdict);
            if verdict.is_none_or(|verdict| (verdict == Verdict::Accepted) != is_right) {
                let due = if is_right { "accepted" } else { "refused" };
                let way = moves.write(&variant);
                faults.add(place, &format!("“{way}” must be {due}, not {verdict:?}"));
            }
        }
    }
}

/// Tries every single move, the task's known ways at the page's pauses, and random variations of these ways.
fn explore(arena: &Arena) -> BTreeMap<Sequence, Verdict> {
    let task = arena.task;
    let examples = task.not_yet.iter().map(|case| &case.example);
    let ways = [&task.solution].into_iter().chain(examples);
    let ways: Vec<Sequence> = (ways.filter(|way| !way.is_empty()))
        .map(|way| at_pauses(arena.moves.timed(way, way[0].at_us)))
        .collect();
    let mut tried = BTreeMap::new();
    let mut drawn = BTreeSet::new();
    let mut play = |sequence: Sequence| {
        if drawn.insert(sequence.clone())
            && let Some((verdict, made)) = arena.play(&sequence)
        {
            tried.insert(made, verdict);
        }
        tried.len()
    };
    let singles = (0..arena.moves.len()).map(|position| vec![(Wait::None, position)]);
    let fixed = singles.chain(ways.clone()).map(&mut play).max();
    let mut rng = Pcg32::new(1, 0);
    for _ in 0..DRAWS_MAX {
        // Half of the variations are of the solution: near misses are where a task is unfair.
        let way = below(&mut rng, 2) * below(&mut rng, ways.len());
        let mut sequence = ways[way].clone();
        for _ in 0..=below(&mut rng, 3) {
            vary(&mut sequence, arena.moves.len(), &mut rng);
        }
        if play(sequence) >= fixed.unwrap_or(0) + SEQUENCES {
            break;
        }
    }
    tried
}

/// Replaces the exact times of a sequence by the nearest moments at which a learner can act.
fn at_pauses(mut sequence: Sequence) -> Sequence {
    for (wait, _) in &mut sequence {
        *wait = match *wait {
            Wait::Millis(..=10) => Wait::None,
            Wait::Millis(..=20) => Wait::InFlight,
            Wait::Millis(..=500) => Wait::Pauses(1),
            Wait::Millis(..=1500) => Wait::Pauses(2),
            _ => Wait::Pauses(4),
        };
    }
    sequence
}

/// Makes one random change: to a move, to its moment, or to the number or the order of the moves.
fn vary(sequence: &mut Sequence, moves: usize, rng: &mut Pcg32) {
    let place = below(rng, sequence.len());
    let (wait, position) = (WAITS[below(rng, WAITS.len())], below(rng, moves));
    let (old_wait, old_position) = sequence[place];
    match below(rng, 7) {
        0 | 1 => sequence[place] = (old_wait, position),
        2 => sequence[place] = (wait, old_position),
        3 => sequence.insert(below(rng, sequence.len() + 1), (wait, position)),
        4 if sequence.len() > 1 => drop(sequence.remove(place)),
        5 => sequence.swap(place, place.saturating_sub(1)),
        _ => sequence.push((wait, old_position)),
    }
    let (first_wait, _) = &mut sequence[0];
    *first_wait = Wait::None;
}

fn below(rng: &mut Pcg32, bound: usize) -> usize {
    rng.below(u32::try_from(bound).expect("it is small")) as usize
}

/// Returns the refused sequences that differ from an accepted one only by two interchangeable replicas.
fn lopsided(arena: &Arena, tried: &BTreeMap<Sequence, Verdict>) -> BTreeSet<Sequence> {
    let pairs = arena.interchangeable();
    let accepted = tried.iter().filter(|(_, it)| **it == Verdict::Accepted);
    let mirrors = accepted.filter_map(|(sequence, _)| {
        let mirror = |pair: &[u16; 2]| arena.moves.mirror(sequence, *pair);
        pairs.iter().filter_map(mirror).find(|it| it != sequence)
    });
    let is_refused = |mirror: &Sequence| {
        let played = arena.play(mirror);
        played.is_some_and(|(verdict, _)| verdict != Verdict::Accepted)
    };
    mirrors.filter(is_refused).collect()
}

/// Prints the sequences of a task, grouped by their verdicts, the shortest first.
fn print(
    place: &str,
    arena: &Arena,
    tried: &BTreeMap<Sequence, Verdict>,
    lopsided: &BTreeSet<Sequence>,
) {
    let group = |heading: &str, mut sequences: Vec<&Sequence>| {
        sequences.sort_by_key(|sequence| sequence.len());
        let texts: Vec<String> = sequences.iter().map(|it| arena.moves.write(it)).collect();
        println!("  {heading} ({})\n    {}", texts.len(), texts.join(" | "));
    };
    println!("\n{place}: {}", arena.step.say);
    for verdict in tried.values().collect::<BTreeSet<_>>() {
        let heading = match verdict {
            Verdict::Accepted => "ACCEPTED".to_owned(),
            Verdict::WithoutFlaw => "REFUSED, since it does not need the flaw".to_owned(),
            Verdict::Refused(None) => "REFUSED without a sentence".to_owned(),
            Verdict::Refused(Some(case)) => format!("REFUSED: {}", arena.task.not_yet[*case].say),
        };
        let sequences = tried.keys().filter(|it| tried[*it] == *verdict);
        group(&heading, sequences.collect());
    }
    if !lopsided.is_empty() {
        let heading = "LOPSIDED: refused, but accepted with two like replicas exchanged";
        group(heading, lopsided.iter().collect());
    }
}
