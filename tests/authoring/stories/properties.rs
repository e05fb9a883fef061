//! Checks on random stories, with all kinds of lines, that nothing false is drawn, answered or advised.

use std::sync::LazyLock;

use raftarium_figures::story::{
    Bugs, MessageFate, Origin, Painter, PictureOptions, StoryPerformance, StoryQuestion, perform,
};
use raftarium_raft::flaw::Flaw;
use raftarium_raft::rng::Pcg32;
use raftarium_raft::variant::Variant;
use raftarium_sentence::Text;
use raftarium_sim::view::{MessageKind, RoleKind};

use super::random::{DISK_LINES, LINES, MEMBER_LINES, filled};
use super::{events, played};
use crate::seeds::seeds;
use crate::tables::model::pick;

const NAMES: [&str; 7] = ["A", "B", "C", "A", "B", "C", "X"];
const MORE_LINES: &str = "; >; >; >; @ wins with @; @ wins with @; @ wins term 5; @ times out in term 4; @ loses; @ leads; \
    L gives up the handover; L promotes X; L demotes @; isolate L; L crashes; L -> all; put x=# at L";
/// The number of a story's lines that are settings.
const SETTINGS: usize = 6;

/// Claims with their negations. A `|` separates the two.
const OPPOSITES: &str = "@ <leads|does not lead>; @ @ <lead|do not lead>; entry # is <|not> committed; \
    entry # is <|not> committed at @; entry # is <|not> committed at all; x=# is <|not> committed; \
    @ has <|not> voted for @; @ @ have <|not> voted in term #; @ is <|not> a member; @ is <|not> a learner at @; \
    @ @ are <|not> voters at all; the configuration is <|not> joint";
const OTHER_CLAIMS: &str = "@ is in term #; @ is a candidate; @ has 1; @ stores x=#; the read waits; @ cannot add @; \
    A cannot remove @; nobody leads";

struct RandomStory {
    lines: Vec<String>,
    /// True if the story has neither a changed rule nor a line that loses data.
    is_sound: bool,
    /// The lines that were refused on the way.
    refusals: Vec<RefusedLine>,
    rng: Pcg32,
}

struct RefusedLine {
    /// The story up to and including that line.
    lines: Vec<String>,
    message: String,
}

/// Growing a story costs more than checking it, so the tests share them.
static STORIES: LazyLock<Vec<RandomStory>> = LazyLock::new(|| seeds(0..9).map(grow).collect());

fn random_line(rng: &mut Pcg32, is_sound: bool, leader: &str) -> String {
    let disk_lines = if is_sound { "" } else { DISK_LINES };
    let forms = [LINES, MEMBER_LINES, MORE_LINES, disk_lines].concat();
    let form = pick(rng, &forms.split("; ").collect::<Vec<_>>());
    filled(rng, form, &NAMES, leader)
}

fn grow(seed: u64) -> RandomStory {
    let mut rng = Pcg32::new(seed, 4);
    let is_sound = seed % 3 < 2;
    let variants = Variant::all().filter(|variant| variant.is_offered_in_stories());
    let rules: Vec<&str> = variants
        .map(Variant::name)
        .chain(Flaw::all().map(Flaw::name))
        .collect();
    let mut lines = vec![
        "replicas: A B C".into(),
        "spares: X Y".into(),
        format!("pre-vote: {}", seed.is_multiple_of(2)),
        format!("check-quorum: {}", pick(&mut rng, &[true, false])),
        format!("no-op: {}", pick(&mut rng, &[true, false])),
        if is_sound {
            pick(&mut rng, &["", "", "term: 2", "A: 1 1"]).into()
        } else {
            format!("bug: {}", pick(&mut rng, &rules))
        },
        "A wins with B".into(),
    ];
    let mut leader = "A".to_owned();
    let mut refusals = Vec::new();
    for _ in 0..36 {
        let line = random_line(&mut rng, is_sound, &leader);
        lines.push(line.clone());
        if let Some(error) = performed(&lines).error {
            refusals.push(RefusedLine {
                lines: lines.clone(),
                message: error.message,
            });
            lines.pop();
        } else if line.contains("wins") {
            leader = line[..1].into();
        }
    }
    RandomStory {
        lines,
        is_sound,
        refusals,
        rng,
    }
}

fn performed(lines: &[String]) -> StoryPerformance {
    perform(&lines.join("\n"), Bugs::On)
}

fn asked(lines: &[String], claims: &[String]) -> StoryPerformance {
    let text = format!("{}\n? {}", lines.join("\n"), claims.join("\n? "));
    perform(&text, Bugs::On)
}

fn questions(story: &StoryPerformance) -> &[StoryQuestion] {
    assert_eq!(story.error, None);
    &story.steps.last().unwrap().questions
}

/// Returns claims, each followed by its negation.
fn opposites(rng: &mut Pcg32) -> Vec<String> {
    let mut claims = Vec::new();
    for pair in filled(rng, OPPOSITES, &NAMES, "").split("; ") {
        let parts: Vec<&str> = pair.split(['<', '|', '>']).collect();
        claims.push([parts[0], parts[1], parts[3]].concat());
        claims.push([parts[0], parts[2], parts[3]].concat());
    }
    claims
}

fn claims_of_all_kinds(rng: &mut Pcg32) -> Vec<String> {
    let mut claims = opposites(rng);
    claims.extend(
        filled(rng, OTHER_CLAIMS, &NAMES, "")
            .split("; ")
            .map(String::from),
    );
    claims
}

fn panels(story: &StoryPerformance, answers: bool) -> Vec<String> {
    let options = PictureOptions {
        answers,
        ..PictureOptions::default()
    };
    Painter::new(story, &options, &Text::english)
        .panels()
        .unwrap()
}

/// Returns the IDs of a panel's own messages, and its notes about commits and elections.
fn results_in(panel: &str) -> Vec<String> {
    let document = roxmltree::Document::parse(panel).unwrap();
    let mut results = Vec::new();
    for node in document
        .descendants()
        .filter(|node| !super::picture::is_in(*node, "earlier"))
    {
        let note = node
            .text()
            .filter(|text| text.starts_with("commit ") || *text == "elected");
        results.extend(node.attribute("data-message").or(note).map(String::from));
    }
    results
}

#[test]
fn no_harm_is_drawn_without_a_bug_or_lost_data() {
    for random in STORIES.iter().filter(|random| random.is_sound) {
        let text = random.lines.join("\n");
        assert!(
            events(&played(&text)).all(|event| event.harm.is_none()),
            "{text}"
        );
    }
}

#[test]
fn under_pre_vote_only_a_message_or_a_labelled_jump_raises_a_term() {
    for random in STORIES.iter() {
        let text = random.lines.join("\n");
        if !text.contains("pre-vote: true") {
            continue;
        }
        // Few random elections begin far behind their term, so one is added where it can be won.
        let mut longer = ["A", "B", "C"]
            .iter()
            .map(|name| format!("{text}\nheal\nall restart\nall reboot\n{name} wins term 40"));
        let text = longer
            .find(|text| perform(text, Bugs::On).error.is_none())
            .unwrap_or(text.clone());
        let story = played(&text);
        let mut terms: Vec<u64> = story.opening.iter().map(|replica| replica.term).collect();
        for event in events(&story) {
            let jumps = event
                .remarks
                .iter()
                .any(|(_, words)| words.english().contains("jumps"));
            let line = format!("Line {}: ", event.line);
            assert!(
                !jumps
                    || story
                        .doubts
                        .iter()
                        .any(|doubt| doubt.english().starts_with(&line)),
                "{text}"
            );
            for change in &event.changes {
                let before = std::mem::replace(&mut terms[usize::from(change.id) - 1], change.term);
                let is_told = event.messages.iter().any(|message| {
                    let starts_election = matches!(
                        message.kind,
                        MessageKind::PreVoteGranted | MessageKind::TimeoutNow
                    );
                    message.to == change.id
                        && message.fate == MessageFate::Arrives
                        && (starts_election || message.term == change.term)
                });
                // A sole voter wins its own pre-vote at once.
                let is_alone = change.role == Some(RoleKind::Leader) && change.term == before + 1;
                assert!(
                    change.term <= before || is_told || is_alone || jumps,
                    "{line}\n{text}"
                );
            }
        }
    }
}

#[test]
fn a_question_and_its_negation_get_opposite_answers() {
    for random in STORIES.iter() {
        let rng = &mut random.rng.clone();
        for end in (SETTINGS..=random.lines.len()).rev().step_by(6) {
            let lines = &random.lines[..end];
            for pair in questions(&asked(lines, &opposites(rng))).chunks(2) {
                assert_ne!(
                    pair[0].answer,
                    pair[1].answer,
                    "{}\n? {}",
                    lines.join("\n"),
                    pair[0].claim
                );
            }
        }
    }
}

#[test]
fn a_put_that_got_its_ok_is_committed() {
    for random in STORIES.iter() {
        // Wiping all disks begins a second history.
        let second = "heal\nall restart with empty disks\nC wins\nput z=1 at C\nC -> all";
        let mut lines = [&random.lines[..], &[second.into()]].concat();
        if performed(&lines).error.is_some() {
            lines.pop();
        }
        let story = performed(&lines);
        for message in events(&story).flat_map(|event| &event.messages) {
            if message.label.english() == "OK" {
                lines.push(format!("{} is committed", message.title.english()));
            }
        }
        played(&lines.join("\n"));
    }
}

#[test]
fn an_open_question_draws_or_states_every_line_and_hides_nothing_of_earlier_steps() {
    for random in STORIES.iter().step_by(2) {
        let rng = &mut random.rng.clone();
        let claim = pick(rng, &["A leads", "entry 1 is committed", "B stores x=1"]);
        let story = asked(&random.lines, &[claim.into()]);
        let text = random.lines.join("\n");
        let open = panels(&story, false);
        let earlier = story.steps.len() - 1;
        for (open, answered) in open[..earlier].iter().zip(panels(&story, true)) {
            assert_eq!(results_in(open), results_in(&answered), "{text}");
        }

        let mut shown = 0;
        for (step, panel) in story.steps.iter().zip(&open) {
            let document = roxmltree::Document::parse(panel).unwrap();
            let texts = document.descendants().filter(roxmltree::Node::is_text);
            let words: String = texts
                .filter_map(|node| node.text())
                .flat_map(str::split_whitespace)
                .collect();
            let drawn = super::picture::message_ids(panel);
            for line in &step.lines {
                let is_stated = words.contains(&line.sentence.english().replace(' ', ""));
                let own = step.events.iter().filter(|event| event.line == line.number);
                let causes = own.filter(|event| matches!(event.origin, Origin::Cause { .. }));
                let is_drawn = causes
                    .flat_map(|event| &event.messages)
                    .all(|message| drawn.contains(&message.id));
                // An open question about a role draws neither replies nor the results of elections.
                let written = &random.lines[line.number - 1];
                let needs_words = claim == "A leads"
                    && !step.questions.is_empty()
                    && ["reply lost", "reply delayed", "once", " wins"]
                        .iter()
                        .any(|word| written.contains(word));
                assert!(
                    is_stated || (is_drawn && !needs_words),
                    "{written} in {text}"
                );
                shown += 1;
            }
        }
        let is_event = |line: &&String| *line != ">" && !line.ends_with("leads");
        assert_eq!(
            shown,
            random.lines[SETTINGS..].iter().filter(is_event).count(),
            "{text}"
        );
    }
}

#[test]
fn stories_with_different_answers_have_different_pictures() {
    for random in STORIES.iter() {
        let rng = &mut random.rng.clone();
        let lines = &random.lines[..random.lines.len().min(SETTINGS + 6)];
        let claims = claims_of_all_kinds(rng);
        let story = asked(lines, &claims);
        // The smallest differences are the easiest to lose: one switch, number, name or ending.
        let edits = [
            ("true", "false"),
            ("false", "true"),
            ("2", "3"),
            ("1", "2"),
            (" lost", ""),
            (" C", " B"),
            (" B", " C"),
            (" all", " B"),
        ];
        for place in 2..lines.len() {
            let Some((old, new)) = edits.iter().find(|(old, _)| lines[place].contains(old)) else {
                continue;
            };
            let mut edited = lines.to_vec();
            edited[place] = lines[place].replacen(old, new, 1);
            let other = asked(&edited, &claims);
            if other.error.is_some() {
                continue;
            }
            let mut pairs = questions(&story).iter().zip(questions(&other));
            if let Some((question, _)) = pairs.find(|(one, other)| one.answer != other.answer) {
                let claim = [question.claim.clone()];
                assert!(
                    panels(&asked(lines, &claim), false) != panels(&asked(&edited, &claim), false),
                    "{lines:?}, {edited:?}, {claim:?}"
                );
            }
        }
    }
}

#[test]
fn a_line_that_the_advice_proposes_is_accepted() {
    for RefusedLine { lines, message } in STORIES.iter().flat_map(|random| &random.refusals) {
        let Some((_, advice)) = message.split_once("rite ") else {
            continue;
        };
        let proposal = advice.split(['“', '”', '`']).nth(1).expect(message);
        let mut mended = lines.clone();
        let last = lines.len() - 1;
        if advice.ends_with("before the events.") {
            mended.insert(SETTINGS, proposal.into());
        } else if advice.ends_with("before this line.") {
            mended.insert(last, proposal.into());
        } else {
            mended[last] = proposal.into();
        }
        played(&mended.join("\n"));
    }
}

#[test]
fn an_answer_has_no_advice_for_authors() {
    for random in STORIES.iter() {
        let claims = claims_of_all_kinds(&mut random.rng.clone());
        for end in [SETTINGS + 1, random.lines.len()] {
            for question in questions(&asked(&random.lines[..end], &claims)) {
                let reason = question.reason.english();
                assert!(
                    !reason.contains('`') && !reason.contains("rite "),
                    "{reason}"
                );
            }
        }
    }
}
