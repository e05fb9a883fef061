//! Pins the decisions of replicas and the answers to “why?”, with one hash for each flaw and variant.
//!
//! A run's digest covers neither: a replica may behave the same, but give another reason or blame another flaw. A
//! sentence enters the hash by its key, so its wording is free to change.

use std::fmt::{Debug, Write as _};
use std::fs;

use raftarium_adversary::{Changes, simulate};
use raftarium_figures::story;
use raftarium_raft::Decision;
use raftarium_raft::flaw::Flaw;
use raftarium_raft::variant::{Variant, VariantKind};
use raftarium_sentence::Text;
use raftarium_sim::causality::What;
use raftarium_sim::scenario::{Rule, RuleName, demonstrations};
use raftarium_sim::why::Question;
use raftarium_sim::{Recording, Timeline};
use xxhash_rust::xxh64::Xxh64;

use crate::pins::assert_pinned;
use crate::why::{questions, traced};

const STORIES: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/src/extras/figures/story/examples"
);

/// Bugs that meet in one decision, so that the blame must choose among them.
const MIXTURES: [&str; 3] = [
    "votes-twice+ignores-older-log+longest-log-wins+refusal-resets-timer",
    "no-match-check+keeps-conflicts+stale-append-truncates",
    "commits-older-term+half-is-majority+counts-learners+commit-stops-at-older-term",
];

/// Only the beginning of a long run is hashed.
const EVENTS_MAX: u64 = 2_000;

/// All questions are asked after this many events, and at the end of a run.
const EVENTS_BETWEEN_QUESTIONS: u64 = 400;

#[test]
fn decisions_and_explanations_are_what_they_were() {
    let flaws = Flaw::all().map(Flaw::name);
    // The internal variants act only in stories, and so in the stories of the other variants.
    let variants = Variant::all().filter(|variant| variant.kind() != VariantKind::Internal);
    let mut table = String::new();
    for names in flaws.chain(MIXTURES).chain(variants.map(Variant::name)) {
        let mut summary = Summary::default();
        for (recording, events) in runs(names) {
            summary.add_run(recording, events.min(EVENTS_MAX));
        }
        let hash = summary.hash.digest();
        writeln!(table, "{names} {} {hash:016x}", summary.blames).expect("it is a string");
    }
    assert_pinned("tests/worlds/digests/decisions.txt", &table);
}

/// Returns the adversary's first runs with these rules, a flaw's demonstration, and a variant's story. Each has its number of events.
fn runs(names: &str) -> Vec<(Recording, u64)> {
    let rule = |name| Rule::new(RuleName::by_name(name).expect(name), None);
    let changes = Changes {
        rules: names.split('+').map(rule).collect(),
        ..Changes::default()
    };
    let random = (1..=3).map(|seed| {
        let case = simulate(seed, &changes).case;
        (case.recording, case.end.events)
    });
    let demonstration = demonstrations().iter().find(|file| file.name == names);
    let demonstration = demonstration.map(|file| (Recording::untouched(file.scenario()), u64::MAX));
    let story = fs::read_to_string(format!("{STORIES}/{names}.txt")).map(|text| {
        let recording = story::recording(&text).expect("it is a story");
        let events = recording.end.expect("a story ends").events;
        (recording, events)
    });
    random.chain(demonstration).chain(story).collect()
}

#[derive(Default)]
struct Summary {
    hash: Xxh64,
    /// The number of decisions that blame a flaw.
    blames: usize,
}

impl Summary {
    fn add_run(&mut self, recording: Recording, events: u64) {
        let mut timeline = Timeline::follow(recording).expect("it is valid");
        while timeline.world().events() < events && timeline.step().is_ok_and(|it| it.is_some()) {
            let so_far = timeline.world().events();
            if so_far.is_multiple_of(EVENTS_BETWEEN_QUESTIONS) {
                self.add_answers(&timeline);
            }
        }
        self.add_answers(&timeline);

        let tracing = traced(&timeline, 0, timeline.world().now_us());
        for (_, happening) in tracing.graph().iter() {
            match &happening.what {
                What::Decided(decision) => {
                    self.blames += usize::from(matches!(decision, Decision::Broken { .. }));
                    self.add((happening.event, decision));
                }
                // The graph holds the decision on an older term only as the outcome of its message.
                What::Received { outcome, .. } => self.add(outcome),
                _ => {}
            }
        }
    }

    fn add_answers(&mut self, timeline: &Timeline) {
        let moment = Question::Moment {};
        for question in questions(timeline.world()).into_iter().chain([moment]) {
            let why = timeline.explain(question, None).expect("it is there");
            self.add((why.decision, why.trail));
            let texts = [&why.answer, &why.rule].into_iter();
            for text in texts.chain(&why.needs).chain(&why.broken) {
                self.add_text(text);
            }
        }
    }

    fn add_text(&mut self, text: &Text) {
        match text {
            Text::Plain(plain) => self.hash.update(plain.as_bytes()),
            Text::Sentence(template, values) => {
                self.hash.update(template.key().as_bytes());
                for value in values {
                    self.add_text(value);
                }
            }
            Text::List(_, items) => {
                for item in items {
                    self.add_text(item);
                }
            }
            Text::Capital(text) => self.add_text(text),
        }
    }

    fn add(&mut self, value: impl Debug) {
        self.hash.update(format!("{value:?}").as_bytes());
    }
}
