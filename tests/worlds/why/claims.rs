//! Checks the answers' claims about replicas and links at many moments of random worlds: a replica that is
//! called crashed, paused, cut off, unknown or a leader must be so.

use std::collections::BTreeMap;

use raftarium_raft::ReplicaId;
use raftarium_sim::Timeline;
use raftarium_sim::view::{ReplicaView, RoleKind, Status, View};
use raftarium_sim::why::Question;

use super::english::{AskTimeline, Why};
use super::{OLD_REPORT, questions};
use crate::life;
use crate::seeds::{has_few_seeds, seeds};

/// The replicas that end a text, as in “R1, R2 and R3”, and what is before them.
fn names_before(text: &str) -> (Vec<ReplicaId>, &str) {
    let (mut names, mut rest) = (Vec::new(), text);
    loop {
        let start = rest.rfind(|it: char| !it.is_ascii_alphanumeric());
        let word = &rest[start.map_or(0, |at| at + 1)..];
        let Some(id) = word.strip_prefix('R').and_then(|it| it.parse().ok()) else {
            return (names, rest);
        };
        names.push(ReplicaId(id));
        let before = &rest[..rest.len() - word.len()];
        let joint = [", ", " and "]
            .iter()
            .find_map(|it| before.strip_suffix(it));
        let Some(before) = joint else {
            return (names, before);
        };
        rest = before;
    }
}

/// Returns the text before and after each occurrence of a phrase.
fn around<'t>(text: &'t str, phrase: &'t str) -> impl Iterator<Item = (&'t str, &'t str)> {
    text.match_indices(phrase)
        .map(move |(at, _)| (&text[..at], &text[at + phrase.len()..]))
}

struct Moment<'w> {
    view: &'w View,
    asked: Question,
    why: &'w Why,
    checked: &'w mut BTreeMap<&'static str, u32>,
    wrong: &'w mut Vec<String>,
}

impl Moment<'_> {
    fn replica(&self, id: ReplicaId) -> &ReplicaView {
        &self.view.replicas[usize::from(id.0) - 1]
    }

    fn holds(&mut self, claim: &'static str, is_so: bool) {
        let Self { asked, why, .. } = self;
        if !is_so {
            let at_us = self.view.now_us;
            self.wrong.push(format!(
                "{claim}, at {at_us} us: {asked:?}, {:?}, {:?}",
                why.answer, why.needs
            ));
        }
        *self.checked.entry(claim).or_default() += 1;
    }

    fn check(&mut self, text: &str) {
        for (claim, phrases, status) in [
            (
                "crashed",
                [" has crashed", " have crashed"],
                Status::Crashed,
            ),
            ("paused", [" is frozen", " are frozen"], Status::Paused),
        ] {
            for (before, _) in phrases.iter().flat_map(|it| around(text, it)) {
                let before = before.strip_suffix(", which").unwrap_or(before);
                for id in names_before(before).0 {
                    self.holds(claim, self.replica(id).status == status);
                }
            }
        }
        for (before, _) in [" is cut", " are cut"]
            .iter()
            .flat_map(|it| around(text, it))
        {
            let (to, before) = names_before(before);
            let from = before.strip_suffix(" → ").map(|it| names_before(it).0);
            for (from, to) in from
                .iter()
                .flatten()
                .flat_map(|&from| to.iter().map(move |&to| (from, to)))
            {
                let is_cut = self
                    .view
                    .cuts
                    .iter()
                    .any(|it| (it.from, it.to) == (from, to));
                self.holds("cut", is_cut);
            }
        }
        for (before, after) in around(text, " leads") {
            let is_belief = after.starts_with(", as far as") || before.contains("elieves that");
            let before = before.strip_suffix(", which").unwrap_or(before);
            let Some(&id) = names_before(before).0.first().filter(|_| !is_belief) else {
                continue;
            };
            let replica = self.replica(id);
            let term: Option<u64> = after.strip_prefix(" term ").map(|it| {
                let end = it.find(|it: char| !it.is_ascii_digit()).unwrap_or(it.len());
                it[..end].parse().expect("a term")
            });
            let leads =
                replica.role == RoleKind::Leader && term.is_none_or(|it| replica.term.0 == it);
            self.holds("leads", leads);
        }
        for (_, after) in around(text, "he leader, R") {
            let end = after
                .find(|it: char| !it.is_ascii_digit())
                .unwrap_or(after.len());
            let id = ReplicaId(after[..end].parse().expect("a number"));
            self.holds("the leader", self.replica(id).role == RoleKind::Leader);
        }
        for (before, _) in around(text, " knows of no leader") {
            let before = before.strip_suffix(", which").unwrap_or(before);
            for id in names_before(before).0 {
                self.holds("unknown", self.replica(id).leader.is_none());
            }
        }
        for (before, after) in around(text, " follows R") {
            let followed = after.split(|it: char| !it.is_ascii_digit()).next();
            let followed = followed.and_then(|it| it.parse().ok()).map(ReplicaId);
            for id in names_before(before).0 {
                self.holds("follows", self.replica(id).leader == followed);
            }
        }
    }
}

#[test]
fn whoever_is_called_crashed_cut_off_unknown_or_a_leader_is_so() {
    let (mut checked, mut wrong, mut moments) = (BTreeMap::new(), Vec::new(), 0);
    for seed in seeds(1..61) {
        let recording = life(seed).case.recording;
        let mut timeline = Timeline::follow(recording).expect("it is one");
        while timeline.world().events() < 20_000 && timeline.step().is_ok_and(|it| it.is_some()) {
            if timeline.world().events() % 211 != seed % 211 {
                continue;
            }
            moments += 1;
            let view = timeline.world().view();
            for asked in questions(timeline.world())
                .into_iter()
                .chain([Question::Moment {}])
            {
                let why = timeline.why(asked, None).expect("it is there");
                if why.answer.contains(OLD_REPORT) {
                    continue;
                }
                let mut moment = Moment {
                    view: &view,
                    asked,
                    why: &why,
                    checked: &mut checked,
                    wrong: &mut wrong,
                };
                moment.check(&why.answer);
                for need in &why.needs {
                    moment.check(need);
                }
            }
        }
    }
    assert!(
        wrong.is_empty(),
        "{} answers are wrong, such as {:#?}",
        wrong.len(),
        &wrong[..wrong.len().min(20)]
    );
    if has_few_seeds() {
        return;
    }
    assert!(moments > 2_000, "{moments}");
    for claim in [
        "crashed",
        "paused",
        "cut",
        "leads",
        "the leader",
        "unknown",
        "follows",
    ] {
        assert!(
            checked.get(claim).is_some_and(|it| *it > 100),
            "{checked:?}"
        );
    }
}
