//! Checks the sentences of "Why?" against the whole cluster, at many moments of random runs.
//!
//! The oracle reads only the text that the user reads. Each [`Claim`] is a phrase and a test of the values in it,
//! written without the code that answers. Every number and time in an answer must belong to such a phrase, so a new
//! sentence with a number fails here until it has a claim. `claims.rs` beside this folder checks the words
//! "crashed", "paused", "cut" and "follows".

mod elections;
mod entries;
mod history;
mod messages;
mod moments;
mod text;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use raftarium_raft::{Log, LogIndex, Membership, Position, Replica, ReplicaId};
use raftarium_sim::scenario::{Shipped, demonstrations, shipped};
use raftarium_sim::view::{ReplicaView, View};
use raftarium_sim::why::Question;
use raftarium_sim::{Timeline, World};

use self::history::History;
use self::text::{Text, Values};
use super::english::{AskTimeline, Why};
use crate::life;
use crate::seeds::{has_few_seeds, seeds};

/// A phrase in the notation of [`Text`], and a test that is true if the phrase is.
type Claim = (&'static str, fn(&Facts<'_>, Values<'_>) -> bool);

/// Everything that a claim can be checked against.
struct Facts<'f> {
    world: &'f World,
    view: &'f View,
    history: &'f History,
    question: Question,
    why: &'f Why,
    /// The answer and its further sentences.
    texts: &'f [Text],
    /// The text in which the claim is made.
    text: &'f Text,
}

impl Facts<'_> {
    fn seen(&self, id: ReplicaId) -> &ReplicaView {
        &self.view.replicas[usize::from(id.0) - 1]
    }

    fn memory(&self, id: ReplicaId) -> &Replica {
        self.world.memory_of(id).expect("it has not crashed").0
    }

    fn log(&self, id: ReplicaId) -> &Log {
        let memory = self.world.memory_of(id);
        memory.map_or(&self.world.disk_of(id).log, |(replica, _)| replica.log())
    }

    fn has(&self, id: ReplicaId, entry: Position) -> bool {
        self.log(id).term_at(entry.index) == Some(entry.term)
    }

    fn match_index(&self, leader: ReplicaId, follower: ReplicaId) -> Option<LogIndex> {
        Some(
            self.memory(leader)
                .leadership()?
                .followers
                .get(follower)?
                .match_index,
        )
    }

    /// Returns the values of a phrase in this text, or else in another part of the same answer.
    fn said(&self, phrase: &'static str) -> Option<Values<'_>> {
        let mut texts = [self.text].into_iter().chain(self.texts);
        texts.find_map(|text| text.first(phrase))
    }

    /// Returns the replicas that a sentence such as "R2 and R3: …" is about.
    fn listed(&self) -> Vec<ReplicaId> {
        let values = self
            .text
            .first("@: ")
            .filter(|_| self.text.shape.starts_with("@: "));
        values.map_or(Vec::new(), |values| values.replicas(0))
    }

    /// True if the text counts exactly the agreeing voters of each half, and states the right majorities.
    fn counts(&self, membership: &Membership, agrees: impl Fn(ReplicaId) -> bool) -> bool {
        halves(membership).into_iter().all(|(noun, voters)| {
            let agreeing: Vec<_> = voters.iter().copied().filter(|&id| agrees(id)).collect();
            let plural = if voters.len() == 1 { "" } else { "s" };
            let names = if agreeing.is_empty() { "" } else { " (@)" };
            let count = format!("# of # {noun}{plural}{names}");
            let majority = match noun {
                "voter" => "a majority is #".to_owned(),
                _ => format!("# of the {noun}s"),
            };
            let is_majority = |size: usize| 2 * size > voters.len();
            self.text.first(&count).is_some_and(|values| {
                (values.count(0), values.count(1)) == (agreeing.len(), voters.len())
                    && (agreeing.is_empty() || values.replicas(2) == agreeing)
            }) && (self.text.first(&majority)).is_none_or(|values| {
                is_majority(values.count(0)) && !is_majority(values.count(0) - 1)
            })
        })
    }

    /// True if the text asks each half for exactly as many more voters as it lacks, out of those that do not agree.
    fn misses(&self, membership: &Membership, agrees: impl Fn(ReplicaId) -> bool) -> bool {
        halves(membership).into_iter().all(|(noun, voters)| {
            let agreeing = voters.iter().filter(|&&id| agrees(id)).count();
            let lacking = (0..=voters.len()).find(|more| 2 * (agreeing + more) > voters.len());
            let phrases = [format!("# more {noun} (@)"), format!("# more {noun}s (@)")];
            let values = phrases.iter().find_map(|phrase| self.text.first(phrase));
            values.map_or(lacking == Some(0), |values| {
                let named = values.replicas(1);
                Some(values.count(0)) == lacking
                    && named.len() >= values.count(0)
                    && named.iter().all(|&id| voters.contains(&id) && !agrees(id))
            })
        })
    }
}

fn halves(membership: &Membership) -> Vec<(&'static str, &BTreeSet<ReplicaId>)> {
    if membership.outgoing.is_empty() {
        vec![("voter", &membership.voters)]
    } else {
        vec![
            ("old voter", &membership.outgoing),
            ("new voter", &membership.voters),
        ]
    }
}

/// The phrases that [`Facts::counts`] and [`Facts::misses`] check, each with the claims that call them.
const COUNTED: [(&[&str], &[&str]); 2] = [
    (
        &[
            "# of # voter",
            "# of # old",
            "# of # new",
            "a majority is #",
            "# of the old",
            "# of the new",
        ],
        &[
            "knows, it is on #",
            "it has votes from #",
            "it has a yes from #",
            "succeed with only #",
        ],
    ),
    (
        &["# more voter", "# more old", "# more new"],
        &[
            "needs a confirmation from #",
            "to win, it needs #",
            "election, it needs #",
            "an election needs #",
        ],
    ),
];

/// The claims that do not occur with the default seeds.
const RARE: [&str; 8] = [
    // Only a flaw leads to this one.
    "its old term #, because a changed rule",
    "@'s vote requests reach @",
    "@ have voted for @, which keeps asking",
    "@ has no entry from term # yet",
    "it is not in the log of the leader, @",
    "the joint configuration of entry # is committed",
    "@ rejects entry #, but has already acknowledged it",
    "the read must see the log up to entry #, but @'s store is only at entry #",
];

/// In the first run, one answer promotes a learner and commits an entry. In the second, a lease delays an election.
const RARE_SEEDS: [u64; 2] = [536_793_784, 536_793_796];

#[derive(Default)]
struct Audit {
    moments: u32,
    checked: BTreeMap<&'static str, u32>,
    /// One example for each claim that was false, and for each shape of text with an unchecked number.
    wrong: BTreeMap<String, String>,
    /// The claims in each shape of text that was seen, each with the positions of its values.
    found: BTreeMap<String, Vec<(&'static Claim, Range<usize>)>>,
}

impl Audit {
    /// Plays a run, and checks all answers after every `period` events.
    fn run(&mut self, name: &str, mut timeline: Timeline, events: u64, period: u64) {
        let mut history = History::default();
        while timeline.world().events() < events && history.step(&mut timeline) {
            let world = timeline.world();
            let is_broken = world.violation().is_some() || !world.broken().is_empty();
            if !world.events().is_multiple_of(period) || is_broken {
                continue;
            }
            self.moments += 1;
            let view = world.view();
            for question in super::questions(world)
                .into_iter()
                .chain([Question::Moment {}])
            {
                let why = timeline.why(question, None).expect("it is there");
                // The watchdog's report on a stuck cluster is only passed on, and has tests of its own.
                let is_report =
                    why.answer.starts_with("For ") || why.answer.contains(super::OLD_REPORT);
                if question == (Question::Moment {}) && is_report {
                    continue;
                }
                let parts = [&why.answer].into_iter().chain(&why.needs);
                let texts: Vec<_> = parts.map(|part| Text::of(part)).collect();
                for text in &texts {
                    let (view, history, why, texts) = (&view, &history, &why, &texts[..]);
                    self.check(
                        name,
                        &Facts {
                            world,
                            view,
                            history,
                            question,
                            why,
                            texts,
                            text,
                        },
                    );
                }
            }
        }
    }

    fn check(&mut self, run: &str, facts: &Facts<'_>) {
        let Facts {
            text,
            question,
            why,
            ..
        } = facts;
        let example = || {
            let event = facts.world.events();
            format!(
                "{run}, event {event}, {question:?}: {} {:?}",
                why.answer, why.needs
            )
        };
        if !self.found.contains_key(&text.shape) {
            let occurrences =
                |claim: &'static Claim| text.find(claim.0).map(move |(places, _)| (claim, places));
            let found: Vec<_> = claims().flat_map(occurrences).collect();
            if let Some(place) = unchecked_number(text, &found) {
                self.wrong.insert(
                    format!("value {place} is unchecked: {}", text.shape),
                    example(),
                );
            }
            self.found.insert(text.shape.clone(), found);
        }
        for ((phrase, holds), places) in &self.found[&text.shape] {
            *self.checked.entry(phrase).or_default() += 1;
            if !holds(facts, text.values(places.clone())) {
                self.wrong
                    .entry(format!("false: {phrase}"))
                    .or_insert_with(example);
            }
        }
    }

    fn run_shipped(&mut self, files: &[Shipped], period: u64) {
        for file in files {
            let scenario = file.scenario();
            // Answers abbreviate lists of more than nine replicas.
            if scenario.all_replicas().count() <= 9 {
                let seed = scenario.seed.unwrap_or(1);
                self.run(file.name, Timeline::new(scenario, seed), 3_000, period);
            }
        }
    }

    fn finish(&self) {
        let claims: u32 = self.checked.values().sum();
        println!(
            "{claims} claims of {} kinds at {} moments",
            self.checked.len(),
            self.moments
        );
        assert!(self.wrong.is_empty(), "{:#?}", self.wrong);
    }
}

/// Returns the position of a number in a text that none of its claims checks.
fn unchecked_number(text: &Text, found: &[(&Claim, Range<usize>)]) -> Option<usize> {
    let is_called = |callers: &[&str]| callers.iter().any(|caller| text.shape.contains(caller));
    let counted = COUNTED.iter().filter(|(_, callers)| is_called(callers));
    let counted =
        counted.flat_map(|(phrases, _)| phrases.iter().flat_map(|phrase| text.find(phrase)));
    let mut checked: Vec<_> = counted.map(|(places, _)| places).collect();
    checked.extend(found.iter().map(|(_, places)| places.clone()));
    text.numbers()
        .find(|place| !checked.iter().any(|places| places.contains(place)))
}

fn claims() -> impl Iterator<Item = &'static Claim> {
    [
        entries::CLAIMS,
        elections::CLAIMS,
        messages::CLAIMS,
        moments::CLAIMS,
    ]
    .into_iter()
    .flatten()
}

#[test]
fn every_claim_is_true_and_every_number_is_checked() {
    let mut audit = Audit::default();
    for seed in seeds(1..61).chain(RARE_SEEDS) {
        let recording = life(seed).case.recording;
        let timeline = Timeline::follow(recording).expect("it is one");
        if timeline.world().scenario().all_replicas().count() <= 9 {
            audit.run(&format!("seed {seed}"), timeline, 8_000, 101);
        }
    }
    audit.run_shipped(shipped(), 101);
    audit.finish();
    if has_few_seeds() {
        return;
    }
    assert!(audit.moments > 3_000, "{}", audit.moments);
    // A claim whose words have changed would check nothing.
    let is_unseen = |phrase: &&str| !audit.checked.contains_key(phrase) && !RARE.contains(phrase);
    let unseen: Vec<_> = claims()
        .map(|(phrase, _)| *phrase)
        .filter(is_unseen)
        .collect();
    assert!(unseen.is_empty(), "{unseen:#?}");
}

#[test]
fn under_each_flaw_every_claim_is_true_until_a_property_breaks() {
    let mut audit = Audit::default();
    audit.run_shipped(demonstrations(), 29);
    audit.finish();
    assert!(audit.moments > 500, "{}", audit.moments);
}
