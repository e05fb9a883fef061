//! Tests `? CLAIM`.

use raftarium_figures::story::{Bugs, Painter, PictureOptions, perform};
use raftarium_sentence::Text;

use super::{picture, played, refused};

/// Returns everything that a reader gets before answering, on a page and in a file.
pub(super) fn before_answering(text: &str, bugs: Bugs) -> String {
    let mut story = perform(&text.replace("; ", "\n"), bugs);
    assert_eq!(story.error, None, "{text}");
    story.rules.clear();
    let options = PictureOptions {
        answers: false,
        ..PictureOptions::default()
    };
    let painter = Painter::new(&story, &options, &Text::english);
    let on_screen = painter
        .screen()
        .steps
        .into_iter()
        .find_map(|step| step.unanswered);
    format!("{:?}{}", on_screen.unwrap(), painter.file().unwrap())
}

#[test]
fn only_a_deposed_leader_is_said_to_lack_a_later_term() {
    let reason = |lines| refused(&format!("replicas: A B C; {lines}; A is a follower"));
    assert!(reason("A wins; B wins with C").contains("B leads the later term 2"));
    assert!(!reason("A wins").contains("later term"));
}

#[test]
fn the_question_looks_the_same_whatever_its_answer() {
    for (bug, lines) in [
        (
            "commits-older-term",
            "A wins; put x=1 at A; A reboots; A wins; >; A -> all; ? entry 1 is committed",
        ),
        (
            "commit-stops-at-older-term",
            "A wins; put x=1 at A; A reboots; A wins; >; put x=2 at A; A -> all; ? x=2 is committed",
        ),
        (
            "reads-without-round",
            "A wins; put x=1 at A; A -> B; >; get x at A; ? the read waits",
        ),
        (
            "votes-twice",
            "A times out; C times out; A asks B; >; C asks B; B crashes; ? C leads",
        ),
        (
            "accepts-older-term",
            "A wins; put x=1 at A; B wins with C; >; A -> C; ? C has 1",
        ),
    ] {
        let text = format!("replicas: A B C; bug: {bug}; {lines}");
        let answer = |bugs| perform(&text.replace("; ", "\n"), bugs).steps[1].questions[0].answer;
        assert_ne!(answer(Bugs::On), answer(Bugs::Off), "{text}");
        assert!(
            before_answering(&text, Bugs::On) == before_answering(&text, Bugs::Off),
            "{text}"
        );
        picture::check(&text, &played(&text));
    }
}

#[test]
fn a_question_shows_what_decides_it_but_not_the_result() {
    let seen = |lines: &str| before_answering(&format!("replicas: A B C; {lines}"), Bugs::On);
    for (lines, one, other) in [
        ("A wins; put x=7 at A; A -> @; ? B stores x=7", "all", "B C"),
        ("A wins; >; C times out @ times; ? C is in term 6", "5", "2"),
        (
            "spares: D; no-op: yes; A wins; A -> all; >; A adds D and removes @; A -> all; ? C is a voter",
            "C",
            "B",
        ),
        ("pre-vote: @; C times out; ? C is in term 1", "yes", "no"),
        ("A times out; A asks B@; ? A leads", "", ", reply lost"),
        (
            "A wins; A appends; A -> all; A removes @; ? C is a member",
            "B",
            "C",
        ),
    ] {
        let [one, other] = [one, other].map(|words| seen(&lines.replace('@', words)));
        assert!(
            one.rsplit("<svg").next() != other.rsplit("<svg").next(),
            "{lines}"
        );
    }
    for (lines, result) in [
        ("A times out; A asks B; A asks C; ? A leads", "elected"),
        ("A times out; A asks B; A asks C; ? A leads", "old request"),
        (
            "pre-vote: yes; A times out; A asks B; A asks C; ? A is in term 1",
            "RequestVote",
        ),
        (
            "A wins; put x=1 at A; A -> all; ? entry 1 is committed at A",
            "heartbeat",
        ),
        (
            "A wins; A appends; A -> B; A snapshots; ? entry 1 is committed",
            "to entry 1",
        ),
        ("A times out; ? A is in term 1", "election in term"),
        (
            "A wins; put x=7 at A; A -> all; ? entry 1 is committed at B",
            "commit index",
        ),
        (
            "A wins; put x=7 at A; A -> B; A crashes; ? entry 1 is committed",
            "commit 1",
        ),
        (
            "A wins; put \"a: b\"=7 at A; ? \"a: b\"=7 is committed > Is it? // never",
            "never",
        ),
    ] {
        assert!(!seen(lines).contains(result), "{lines}");
    }
}

#[test]
fn an_open_question_shows_a_snapshot_at_both_ends_of_its_arrow() {
    for (lines, holders) in [
        ("A snapshots; begin here; A -> C", 2),
        ("A snapshots; A -> C", 2),
        ("A snapshots; A -> B; B snapshots; A -> C", 2),
        ("A snapshots; A -> C, lost", 0),
    ] {
        let story = played(&format!(
            "replicas: A B C; A wins; put x=a at A; put y=b at A; A -> B; {lines}; ? C can win"
        ));
        let options = PictureOptions::default();
        let screen = Painter::new(&story, &options, &Text::english).screen();
        let open = screen.steps.into_iter().find_map(|step| step.unanswered);
        let state = open.unwrap().step.description;
        assert_eq!(
            state.matches("snapshot").count(),
            holders,
            "{lines}: {state}"
        );
    }
}

#[test]
fn a_file_has_the_answer_and_later_steps_only_on_request() {
    let text = "replicas: A B C; A wins; put x=1 at A; A -> B; ? entry 1 is committed > Is `x` safe?; A crashes; > Later";
    let (open, answered) = (
        before_answering(text, Bugs::On),
        picture::file(&played(text), 760),
    );
    assert!(open.contains(" safe?"));
    for part in [">Yes. ", "commit 1", ">OK<", "Later"] {
        assert!(answered.contains(part) && !open.contains(part), "{part}");
    }
}

#[test]
fn a_question_shares_the_step_of_a_caption_before_or_after_it() {
    for lines in [
        "> Now; ? B leads",
        "? B leads?; > Now",
        "？B leads：谁？; > Now",
        "?B leads # no: A; > Now",
        "? B leads\t#no; > Now",
    ] {
        let story = played(&format!("replicas: A B C; A wins; {lines}"));
        let [step] = &story.steps[..] else {
            panic!("{lines}")
        };
        let question = &step.questions[0];
        assert_eq!(
            (step.caption.as_deref(), &*question.claim, step.last_line),
            (Some("Now"), "B leads", 4)
        );
        assert_eq!(
            question.explanation().english(),
            "No. B is a follower in term 1."
        );
    }
}

#[test]
fn a_question_needs_a_claim_and_a_replica_may_be_named_like_its_mark() {
    let error = perform("replicas: A\n? A wins", Bugs::On).error.unwrap();
    assert!(error.is_syntax && error.message.contains("needs a claim"));
    assert!(
        played("replicas: ? B; ? wins; ? leads").steps[0]
            .questions
            .is_empty()
    );
}

#[test]
fn a_file_has_no_room_for_an_entry_that_the_question_hides() {
    let text = "replicas: A B C; no-op: yes; A times out; A asks B; ? A leads";
    let seen = before_answering(text, Bugs::On);
    assert!(!seen.rsplit("<svg").next().unwrap().contains(">index<"));
}

#[test]
fn a_replica_can_win_if_its_election_could_be_the_next_line() {
    let start = "replicas: A B C; A wins; A appends; A -> B";
    for (lines, answer) in [
        (
            "? B can win",
            "Yes. B would win term 2, with the votes of A, B and C.",
        ),
        (
            "cut C -> B; ? B can win",
            "Yes. B would win term 2, with the votes of A and B.",
        ),
        ("? A can win", "Yes. A would win term 2"),
        (
            "? C can win",
            "No. Suppose that C tries now. C has 1 of the 2 votes that it needs. Each of A and B has a newer log, and refuses.",
        ),
        ("? C cannot win", "Yes."),
        ("bug: ignores-older-log; ? C can win", "Yes."),
        ("split B; ? B can win", "No."),
        (
            "B crashes; ? B can win",
            "No. Suppose that B tries now. B has crashed.",
        ),
    ] {
        let story = played(&format!("{start}; {lines}; A leads; all are in term 1"));
        let explanation = story.steps[0].questions[0].explanation().english();
        assert!(explanation.starts_with(answer), "{lines}: {explanation}");
    }
    assert!(refused(&format!("{start}{}", "; B can win".repeat(21))).contains("at most 20"));
}

#[test]
fn a_question_about_safety_is_referred_to_tables() {
    assert!(refused("A: 1; B: 1; ? entry 1 is safe").starts_with("Only a table of logs"));
}

#[test]
fn a_claim_is_translated_and_stays_as_written_in_english() {
    let story = played("replicas: A B C; A wins; ? b HAS not voted for c in term 1");
    let question = &story.steps[0].questions[0];
    assert_eq!(
        question.translated_claim(&|text| text.english()),
        question.claim
    );
    assert_eq!(
        question.translated_claim(&|text| text.english().to_uppercase()),
        "B DID NOT VOTE FOR C, IN TERM 1"
    );
}

#[test]
fn paper_says_that_it_leaves_out_the_steps_after_a_question() {
    let story = played("replicas: A B C; A wins; ? B can win; A crashes; ? C can win");
    for (answers, range, count) in [
        (false, None, 1),
        (true, None, 0),
        (false, Some((1, 1)), 0),
        (false, Some((2, 9)), 0),
    ] {
        let options = PictureOptions {
            range,
            answers,
            ..PictureOptions::default()
        };
        let painter = || Painter::new(&story, &options, &Text::english);
        for file in [
            painter().panels().unwrap().concat(),
            painter().compact_file().unwrap(),
        ] {
            assert_eq!(
                file.matches("The story goes on.").count(),
                count,
                "{range:?}"
            );
        }
    }
}
