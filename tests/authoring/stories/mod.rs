//! Tests stories: their language, the cluster's performance, and the shipped examples.

mod captions;
mod compact;
mod emphasis;
mod hidden_commits;
mod layout;
mod marks;
mod meaning;
mod members;
mod omissions;
mod picture;
mod pointing;
mod premises;
mod properties;
mod questions;
mod random;
mod reasons;
mod set_ups;
mod slides;
mod typing;

use std::fs;

use raftarium_figures::story::{self, Bugs, PerformedEvent, StoryPerformance, perform, take_over};
use raftarium_raft::variant::{Variant, VariantKind};
use raftarium_sentence::Text;
use raftarium_sim::property::harm::HarmKind;
use raftarium_sim::scenario::Timers;
use raftarium_sim::{Recording, World};

const EXAMPLES: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/src/extras/figures/story/examples"
);

pub(crate) fn replayed(recording: &Recording) -> World {
    recording.replay(recording.end.unwrap().events).unwrap()
}

pub(crate) fn events(story: &StoryPerformance) -> impl Iterator<Item = &PerformedEvent> {
    story.steps.iter().flat_map(|step| &step.events)
}

fn example(name: &str) -> String {
    fs::read_to_string(format!("{EXAMPLES}/{name}.txt")).expect(name)
}

/// Performs a story that must play to its end. Its lines may be separated by `; `.
fn played(text: &str) -> StoryPerformance {
    let story = perform(&text.replace("; ", "\n"), Bugs::On);
    assert_eq!(story.error, None, "{text}");
    story
}

/// Returns the error of a story that must stop at its last line.
fn refused(text: &str) -> String {
    let error = perform(&text.replace("; ", "\n"), Bugs::On)
        .error
        .expect(text);
    assert_eq!(error.line, text.split("; ").count(), "{text}: {error}");
    error.message
}

fn sentences(story: &StoryPerformance) -> Vec<String> {
    events(story)
        .flat_map(|event| &event.sentences)
        .map(Text::english)
        .collect()
}

#[test]
fn every_example_plays_to_its_end_and_can_be_drawn() {
    for file in fs::read_dir(EXAMPLES).unwrap() {
        let text = fs::read_to_string(file.unwrap().path()).unwrap();
        assert!(text.starts_with("# ") && story::is_story(&text), "{text}");
        let story = played(&text);
        assert!(
            story.doubts.is_empty() && perform(&text, Bugs::Off).broken.is_empty(),
            "{text}"
        );
        picture::check(&text, &story);
    }
}

#[test]
fn the_stories_of_the_manual_play_to_their_end() {
    let page = include_str!("../../../docs/src/stories.md");
    let blocks = page.split("```raft-story").skip(1);
    let stories = blocks.map(|rest| played(rest.split("```").next().unwrap()));
    assert!(stories.map(|story| story.steps.len()).sum::<usize>() > 0);
}

#[test]
fn each_variant_has_a_story_that_differs_without_it() {
    for variant in Variant::all().filter(|variant| variant.is_offered_in_stories()) {
        let text = example(variant.name());
        let without: Vec<&str> = text
            .lines()
            .filter(|line| !line.contains(variant.name()))
            .collect();
        let story = played(&text);
        assert_eq!(story.rules[0].is_bug, variant.kind() == VariantKind::Bug);
        assert_eq!(
            events(&story).any(|event| event.harm.is_some()),
            story.rules[0].is_bug
        );
        assert_ne!(
            sentences(&story),
            sentences(&perform(&without.join("\n"), Bugs::On)),
            "{text}"
        );
    }
}

#[test]
fn figure_8_has_the_papers_logs_and_cannot_lose_a_committed_entry() {
    assert_eq!(played(&example("figure-8")).logs(), [[1, 3]; 5]);
    let refused = perform(include_str!("figure-8-cannot-happen.txt"), Bugs::On);
    assert_eq!(
        refused.logs(),
        [&[1, 2, 4][..], &[1, 2, 4], &[1, 2, 4], &[1], &[1, 3]]
    );
    let error = refused.error.unwrap().to_string();
    assert!(error.starts_with("line 23: S5 cannot win. S2 refuses, because its log ends in term 4, and that of S5 in term 3."), "{error}");
}

#[test]
fn a_bug_shows_the_harm_that_the_author_means() {
    for (text, property, kind) in [
        (
            example("figure-8-with-the-bug"),
            "leader-completeness",
            HarmKind::CommittedLost,
        ),
        (
            example("forgotten-vote"),
            "election-safety",
            HarmKind::TwoLeaders,
        ),
        (
            example("late-message"),
            "committed-on-quorum",
            HarmKind::NoMajority,
        ),
        (
            example("skips-joint-consensus"),
            "election-safety",
            HarmKind::TwoLeaders,
        ),
        (
            example("single-server-bug"),
            "leader-completeness",
            HarmKind::CommittedLost,
        ),
        (example("stale-read"), "no-stale-read", HarmKind::StaleRead),
        (
            example("longest-log-wins"),
            "leader-completeness",
            HarmKind::CommittedLost,
        ),
        (
            example("keeps-match-index"),
            "committed-on-quorum",
            HarmKind::NoMajority,
        ),
        (
            example("accepts-older-term"),
            "committed-on-quorum",
            HarmKind::NoMajority,
        ),
        (
            example("retry").replace("S2 stores x=b", "bug: applies-retries"),
            "exactly-once",
            HarmKind::AppliedTwice,
        ),
        (
            "replicas: A B C D; bug: votes-twice at B; A C time out; A asks B; C asks B".into(),
            "write-before-send",
            HarmKind::TwoVotes,
        ),
    ] {
        let story = played(&text);
        assert!(
            story.broken.iter().any(|name| name == property),
            "{:?}\n{text}",
            story.broken
        );
        assert_eq!(
            events(&story)
                .find_map(|event| event.harm.as_ref())
                .unwrap()
                .kind,
            kind,
            "{text}"
        );
    }
}

#[test]
fn a_harm_is_described_with_the_authors_names() {
    let story = played(
        "replicas: ann bob cy; bug: votes-twice; ann cy time out; ann asks bob; cy asks bob",
    );
    let harm = events(&story).find_map(|event| event.harm.as_ref());
    assert_eq!(
        harm.unwrap().text.english(),
        "A rule is broken: ann and cy were both elected in term 1."
    );
}

#[test]
fn nothing_happens_unless_a_line_says_so() {
    for rest in [
        "A times out; B is in term 0; nobody leads; A wins; A leads term 1",
        "A B time out; B asks C; A loses; all are in term 1",
        "term: 3; A: 1; all are followers in term 3",
        "A wins # note: 1 thing; put x=7 at A; A appends 2; A -> all; all store x=7; B has 1 1 1",
        "A: 1; B: 1; C: 1; A wins; put x=1 at A; x=1 is not committed",
        "A wins; A appends; split A; A -> all, delayed; heal; the delayed message arrives; B has 1",
        "A B time out; A asks B C, delayed; delayed message arrives at C; delayed message arrives; replies arrive; A leads",
        "A B time out; A wins; A leads term 2",
        "A times out; A asks B, reply delayed; A is a candidate; the reply arrives; A leads",
        "A times out; A asks B, delayed; the delayed message arrives; nobody leads; the reply arrives; A leads",
        "A wins with B; C is in term 0; B wins with C; A B lead; A -> C; A is a follower in term 2",
        "A wins; put x=1 at B; A -> all; all have nothing",
        "A wins; put x=1 at A; A crashes; B wins; B -> all; B C have nothing",
        "A wins; put x=1 at A; A -> B; entry 1 is committed; entry 1 is not committed at B; C has nothing",
        "A wins; put x=1 at A; A -> B, reply lost; B has 1; x=1 is not committed; A -> B, once; x=1 is committed",
        "A wins; A -> all; put x=1 at A; A -> B, lost; B has nothing; put x=2 at A; A -> B, once; B has 1 1",
        "A wins; A appends 3 entries; A sends entry 2 to B; B has 1 1; A sends entry 1 to B C; C has 1; B has 1 1",
        "A wins; put x=1 at A; A -> B C, delayed; A crashes; the delayed message arrives at C; C has 1; B has nothing",
        "no-op: yes; A wins; get x at A; the read waits; A -> B; the read returns nothing",
        "A wins; put x=1 at A; A -> all; get x at A; the read waits; A -> C; the read returns 1",
        "A wins; put x=1 at A; A -> B; C loses; all crash; all restart; B wins term 7",
        "bug: votes-twice at C; A C time out; A asks B; C asks B; C does not lead",
    ] {
        played(&format!("replicas: A B C; {rest}"));
    }
}

#[test]
fn an_error_names_its_line_and_its_cause() {
    let impossible = [
        ("A leads", "write “A wins”"),
        ("A wins; B sends to C", "B is a follower in term 1"),
        ("A wins; A wins", "A still leads term 1"),
        ("A asks B", "must time out first"),
        ("B C crash; A wins", "A has 1 of the 2 votes"),
        ("A wins; split A; A -> B", "the network is split"),
        ("A wins; B crashes; A -> B", "B has crashed"),
        ("A wins; A sends entry 1 to B", "A has no entry 1"),
        (
            "A wins; put x=1 at A; A takes a snapshot",
            "knows to be committed",
        ),
        ("A wins; put x=1 at A; A has 2", "have the terms 1."),
        (
            "A wins; put x=1 at A; entry 1 is committed",
            "A knows of only 1 of the 2 copies",
        ),
        (
            "A wins; put x=1 at A; A -> B; B stores x=1",
            "B does not know that entry 1 is committed",
        ),
        (
            "A wins; get x at A; the read returns nothing",
            "an entry of its own term",
        ),
        (
            "A wins; put x=1 at A; A -> B; the client retries at A",
            "reply lost",
        ),
        ("A wins; A appends 999 entries", "at most 998"),
        (
            "A wins; A appends; C crashes; A -> all; all have 1",
            "C is empty",
        ),
        ("A wins; all crash; all lead", "A has crashed"),
        ("A: 2 1", "cannot occur"),
    ];
    let unclear = [
        ("A wnis", "“A wnis” is not understood"),
        ("A wins with D", "no replica “D”"),
        ("A wins; put x at A", "`put x=1 at A`"),
        ("A crashes, delayed", "Only `sends` and `asks`"),
        ("A wins; \"A crashes", "quotation mark"),
        ("bug: directed", "no bug or rule"),
        ("split A | A B", "named twice"),
    ];
    for (cases, is_syntax) in [(&impossible[..], false), (&unclear, true)] {
        for (rest, cause) in cases {
            let text = format!("replicas: A B C; ; {rest}").replace("; ", "\n");
            let error = perform(&text, Bugs::On).error.expect(rest);
            assert_eq!(
                (error.line, error.is_syntax),
                (text.lines().count(), is_syntax),
                "{rest}: {error}"
            );
            assert!(error.message.contains(cause), "{rest}: {error}");
        }
    }
}

#[test]
fn spelling_makes_no_difference_and_names_stay_text() {
    let story = played(
        "\u{feff}REPLICAS： 甲, \"New York\" and <b>&\r\n\r\n甲 WINS With “New York”.\r\nPut x = 1 AT 甲 # one\r\n甲->'New York', and <b>&\r\n> </text> & it's",
    );
    assert_eq!(story.logs(), [[1]; 3]);
    let picture = picture::file(&story, 760);
    let picture = roxmltree::Document::parse(&picture).unwrap();
    for text in ["<b>&", "New York", "1. </text> & it's"] {
        assert!(
            picture.descendants().any(|node| node.text() == Some(text)),
            "{text}"
        );
    }
}

#[test]
fn a_story_can_be_typed_with_an_input_method() {
    let plain = played(
        "replicas: A B C; A: 1(y=2); A wins term 3 with B C; put x=1 at A; split A B | C; A -> B, once; > 好，（一）",
    );
    for text in [
        "replicas：A；B、C; A：１（y＝２）; A wins term\u{3000}３ with B，C。; put x＝１ at A; split A、B｜C; A-》B；once; 》好，（一）",
        "＃ 注; ｒｅｐｌｉｃａｓ：Ａ Ｂ Ｃ; A: 1(y=2); Ａ ｗｉｎｓ term 3; put x=1 at A; split C; A－＞B，once; ＞好，（一）",
    ] {
        let story = played(text);
        assert_eq!(sentences(&story), sentences(&plain), "{text}");
        assert_eq!(story.steps[0].caption.as_deref(), Some("好，（一）"));
    }
    assert!(!story::is_story("S1：1（set x；get y）"));
    assert!(story::is_story("A：１\nA wins。"));
    for text in [
        "replicas: 甲（一）; 甲（一） wins",
        "replicas: “甲（一）”; “甲（一）” wins term ２",
    ] {
        assert_eq!(played(text).names, ["甲（一）"]);
    }
}

#[test]
fn a_repair_names_each_rejection_and_a_request_says_why_it_waits() {
    let said = sentences(&played(&example("backs-up-by-one"))).join(" ");
    for index in [4, 3, 2] {
        let expected = format!(
            "S1 rejects prevLogIndex {index}, because its entry there has term 2, not 3. S2 lowers nextIndex for S1 to {index}."
        );
        assert!(said.contains(&expected), "{said}");
    }
    assert_eq!(
        played(&example("lost-write")).steps[0]
            .waiting
            .iter()
            .map(Text::english)
            .collect::<Vec<_>>(),
        ["x=a waits: S1 knows of 2 of the 3 copies that it needs."]
    );
}

#[test]
fn a_reader_takes_over_an_ordinary_cluster() {
    let mut world = replayed(&take_over(&example("figure-8"), Bugs::On, 2).unwrap());
    assert_eq!(
        crate::logs_of(&world),
        [&[1, 2][..], &[1, 2], &[1], &[1], &[1]]
    );
    assert!(world.view().timing == Timers::default() && !world.flaws().any_ever());
    world.run_until(2_000_000);
    assert_eq!(crate::logs_of(&world), [[1, 2]; 5]);
}

#[test]
fn a_redirect_a_deposed_leader_and_a_skipped_repeat_are_described() {
    for (text, part) in [
        (
            "replicas: A B; A wins; A -> B; put x=1 at B".into(),
            "that A leads",
        ),
        (example("cut-off-leader"), "the fate of x=a"),
        (example("retry"), "Entry 3 repeats an earlier request"),
    ] {
        assert!(sentences(&played(&text)).concat().contains(part), "{text}");
    }
}

#[test]
fn a_reason_fits_its_situation() {
    let start = "replicas: A B C; A wins; put x=1 at A; put x=2 at A";
    let hasty = played(&format!("bug: reads-too-early; {start}; get x at A; >"));
    assert!(
        hasty.steps[0].waiting[2]
            .english()
            .contains("sends to a majority")
    );
    let late = played(&format!(
        "{start}; A -> B; A takes a snapshot; A -> C, delayed; A -> C; the delayed message arrives"
    ));
    assert!(
        sentences(&late)
            .concat()
            .ends_with("C does not install the snapshot.")
    );
    for (lines, reason) in [
        (
            "A -> B; entry 1 is committed at B",
            "does not know that entry 1 is",
        ),
        (
            "cut A -> C; A hands over to C, lost",
            "no TimeoutNow to lose",
        ),
    ] {
        let error = perform(&format!("{start}; {lines}").replace("; ", "\n"), Bugs::On)
            .error
            .unwrap();
        assert!(error.message.contains(reason), "{error}");
    }
}
