//! Grows stories from random lines.

use raftarium_figures::story::{Bugs, StoryPerformance, perform, take_over};
use raftarium_raft::flaw::Flaw;
use raftarium_raft::rng::Pcg32;
use raftarium_raft::variant::Variant;

use crate::seeds::seeds;
use crate::tables::model::{below, pick};

/// `@` stands for any replica, `L` for the latest winner, `#` for a number and `~` for a message's fate.
pub(super) const LINES: &str = "@ times out; @ asks @ @~; @ wins; @ wins with @ @; put x=# at L; put y=# at L; put x=# at @, reply lost; \
    get x at @; get x at L; L appends # entries; L -> all; L -> @~; L -> @ @~; @ -> @~; L sends entry # to @~; @ crashes; \
    all restart; @ reboots; L takes a snapshot; @ takes a snapshot; split @; heal; the delayed message arrives; \
    the reply arrives; the client retries at L";

pub(super) const MEMBER_LINES: &str = "; L adds @; L adds X; L adds Y as a learner; L adds X Y and removes @; L removes @; L removes @ @; \
    @ removes @; L -> all; L -> all; L -> all~; cut @ - @; cut @ -> @; heal @ - @; L steps down; L hands over to @~; @ wins; \
    @ loses; @ asks all~; @ times out # times";
pub(super) const DISK_LINES: &str =
    "; @ restarts with an empty disk; @ loses its disk; @ loses its vote; @ loses # entries";

/// These lines change only the picture.
const DIRECTIONS: [&str; 8] = [
    "mark @",
    "mark @ @ > can still win",
    "mark all > a remark that is much too long for a single line beside any of these rings",
    "mark entry # > # of 5",
    "mark entry # at L @",
    "mark entries 1-# at L > 尚未提交",
    "mark entries #-4 > both safe",
    "begin here",
];

const ENDINGS: [&str; 8] = [
    "",
    "",
    "",
    " once",
    " lost",
    " delayed",
    " reply lost",
    " reply delayed",
];

/// Fills the placeholders of a line with random values.
pub(super) fn filled(rng: &mut Pcg32, form: &str, names: &[&str], leader: &str) -> String {
    let fill = |sign| match sign {
        '@' => pick(rng, names).into(),
        'L' => leader.into(),
        '#' => (1 + below(rng, 3)).to_string(),
        '~' => pick(rng, &ENDINGS).into(),
        other => other.to_string(),
    };
    form.chars().map(fill).collect()
}

/// Adds random lines to a beginning, and keeps those that can happen.
fn grow(rng: &mut Pcg32, beginning: &str, more: &str, tries: usize) -> (String, StoryPerformance) {
    let names = &["A", "B", "C", "D", "E"][..pick(rng, &[1, 2, 3, 3, 3, 4, 5])];
    let mut text = format!(
        "{beginning}\nreplicas: {}\nno-op: {}\nA wins",
        names.join(" "),
        pick(rng, &["yes", "no"])
    );
    let spares: &[&str] = if more.is_empty() { &[] } else { &["X", "Y"] };
    let (names, lines) = (&[names, spares].concat(), [LINES, more].concat());
    let (forms, mut leader): (Vec<&str>, _) = (lines.split("; ").collect(), "A".to_owned());
    for _ in 0..tries {
        let form = pick(rng, &forms);
        let line = filled(rng, form, names, &leader);
        let longer = format!("{text}\n{line}");
        if perform(&longer, Bugs::On).error.is_none() {
            text = longer;
            if line.contains("wins") {
                leader = line[..1].into();
            }
        }
    }
    let text = with_directions(rng, &text, names, &leader);
    let story = perform(&text, Bugs::On);
    (text, story)
}

/// Inserts marks, and perhaps the end of a set-up, where they can stand. They must not change the run.
fn with_directions(rng: &mut Pcg32, text: &str, names: &[&str], leader: &str) -> String {
    let mut lines: Vec<String> = text.lines().map(String::from).collect();
    for _ in 0..10 {
        let form = pick(rng, &DIRECTIONS);
        // A set-up ends in the first half, and marks are in the second, so that they are drawn.
        let offset = below(rng, lines.len() / 2);
        let place = if form == "begin here" {
            offset
        } else {
            lines.len() - offset
        };
        lines.insert(place, filled(rng, form, names, leader));
        if perform(&lines.join("\n"), Bugs::On).error.is_some() {
            lines.remove(place);
        }
    }
    let directed = lines.join("\n");
    let run = |text| take_over(text, Bugs::On, usize::MAX).unwrap().interventions;
    assert_eq!(run(&directed), run(text), "{directed}");
    directed
}

#[test]
fn random_stories_break_nothing_and_show_the_logs_of_their_recording() {
    let mut steps = 0;
    for seed in seeds(0..12) {
        let rng = &mut Pcg32::new(seed, 0);
        let rule = pick(rng, &["", "rule: backs-up-by-one"]);
        let (text, story) = grow(rng, rule, "", 60);
        assert!(story.broken.is_empty(), "{text}");
        steps += story.steps.len();
        let mut world = super::replayed(&take_over(&text, Bugs::On, usize::MAX).unwrap());
        for (id, shown) in world.scenario().all_replicas().zip(story.logs()) {
            let log = &world.disk_of(id).log;
            let terms: Vec<u64> = log
                .entries_from(log.first_index())
                .map(|entry| entry.term.0)
                .collect();
            assert!(
                shown.len() as u64 == log.last_index().0 && shown.ends_with(&terms),
                "{text}"
            );
        }
        world.run_until(1_000_000);
        assert_eq!(world.violation(), None, "{text}");
    }
    // A single story may stay short, for example if its only replica crashes early.
    assert!(steps > 5 * seeds(0..12).count());
}

#[test]
fn random_stories_with_any_bug_can_be_drawn() {
    let variants = Variant::all()
        .filter(|variant| variant.is_offered_in_stories())
        .map(Variant::name);
    let bugs: Vec<&str> = variants.chain(Flaw::all().map(Flaw::name)).collect();
    for seed in seeds(0..40) {
        let rng = &mut Pcg32::new(seed, 1);
        let bug = format!(
            "bug: {}{}",
            bugs[usize::try_from(seed).unwrap() % bugs.len()],
            pick(rng, &["", "", " at A"])
        );
        let (text, story) = grow(rng, &bug, "", 40);
        // Unoptimised, the complete check takes a second.
        if seed % 4 == 0 {
            super::picture::check(&text, &story);
        } else {
            assert!(super::picture::file(&story, 760).contains("</svg>"));
        }
    }
}

/// Grows a story with spares and random settings, and lets its cluster run on. Returns true if no property breaks.
fn changes_are_safe(
    rng: &mut Pcg32,
    bug: &str,
    disk_lines: &str,
    is_drawn: bool,
) -> (bool, String) {
    let pre_vote = pick(rng, &["yes", "no"]);
    let check = pick(rng, &["yes", "no"]);
    let beginning = format!("spares: X Y\npre-vote: {pre_vote}\ncheck-quorum: {check}\n{bug}");
    let (text, story) = grow(rng, &beginning, &[MEMBER_LINES, disk_lines].concat(), 70);
    let mut world = super::replayed(&take_over(&text, Bugs::On, usize::MAX).unwrap());
    world.run_until(500_000);
    if is_drawn {
        super::picture::check(&text, &story);
    }
    (story.broken.is_empty() && world.violation().is_none(), text)
}

#[test]
fn random_changes_break_nothing_without_a_bug_or_a_lost_disk() {
    for seed in seeds(0..5) {
        let (is_safe, text) = changes_are_safe(&mut Pcg32::new(seed, 2), "", "", seed % 8 == 3);
        assert!(is_safe, "{text}");
    }
}

#[test]
fn random_changes_with_a_bug_and_lost_disks_can_be_drawn_and_taken_over() {
    let bugs: Vec<&str> = Flaw::all()
        .map(Flaw::name)
        .chain(["skips-joint-consensus"])
        .collect();
    for seed in seeds(0..3) {
        let rng = &mut Pcg32::new(seed, 3);
        let bug = format!("bug: {}", pick(rng, &bugs));
        changes_are_safe(rng, &bug, DISK_LINES, seed % 2 == 0);
    }
}

#[test]
fn nine_replicas_play_two_hundred_lines() {
    let text = format!(
        "replicas: A B C D E F G H I\nA wins\n{}",
        "put x=1 at A\nA -> all\n".repeat(100)
    );
    assert_eq!(super::played(&text).logs(), [[1; 100]; 9]);
}
