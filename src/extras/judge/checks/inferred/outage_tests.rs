use super::read;
use super::tests::run;
use crate::data::failure::{Cause, Kind};
use crate::data::run::{Failure, FaultKind, Role, Run, State, Step};

/// Returns a run that failed at 5 s for serving nothing. It has the messages `once`, and then the messages
/// `round` four times, with `@` replaced by the round's number (1 to 4).
fn silent(once: &str, round: &str) -> Run {
    let rounds = (1..5).map(|number| round.replace('@', &number.to_string()));
    let mut run = run(&rounds.fold(once.to_owned(), |all, round| all + "\n" + &round));
    run.failure = Some(Failure {
        at_us: 5_000_000,
        steps: vec![Step::new(5_000_000, None, "silence".into())],
        ..Failure::new(Kind::Silent, String::new(), String::new())
    });
    run
}

fn hints(mut run: Run) -> String {
    read(&mut run);
    run.failure.unwrap().hints().join(" ")
}

#[test]
fn a_majority_of_votes_without_a_leader_is_shown_step_by_step() {
    let mut run = silent(
        "",
        "@000 n1 n2 request_vote term: @\n@001 n2 n1 vote term: @, granted: true",
    );
    read(&mut run);
    let failure = run.failure.unwrap();
    assert_eq!(
        failure.hints(),
        [
            "The judge recognised no heartbeat from any leader.",
            "n1 asked for votes in term 1 and got 1 reply within 2 ms, then started another \
             election. With its own vote it had 2 of 3, a majority. Are votes counted, and does \
             the winner announce itself?",
            "4 of 4 elections ended in this way.",
        ]
    );
    let steps: Vec<&str> = failure.steps.iter().map(|step| &*step.text).collect();
    assert_eq!(
        steps,
        [
            "n1 asked for votes in term 1",
            "n2 sent its vote to n1",
            "n1 started another election",
            "silence"
        ]
    );
    assert!(failure.advice()[0].starts_with("A candidate counts"));
}

#[test]
fn failed_elections_are_distinguished() {
    assert!(hints(silent("", "")).contains("No election started in 5.000 s"));
    for (reply, hint) in [
        ("", "reached 1 replica, but it got no reply"),
        ("@001 n2 n3 vote term: @", "n2 sent its reply to n3"),
        (
            "@001 n2 n1 vote term: @, granted: false",
            "1 refused the vote",
        ),
        (
            "@001 n2 n1 vote term: @, granted: false",
            "n2 started no election",
        ),
        ("@001 n2 n1 vote term: @", "do not show whether they grant"),
        ("@001 n2 n1 ballot_paper", "do not show whether they grant"),
        (
            "@001 n2 n1 vote term: 0, granted: true",
            "A reply had term 0",
        ),
        (
            "@999 n2 n1 vote term: @, granted: true",
            "before the replies arrived",
        ),
        ("@000 n2 n1 request_vote term: @", "split the vote"),
        ("@000 n2 n1 request_vote term: @", "not even with a refusal"),
        ("@300 n2 n1 request_vote term: @", "it got no reply"),
        (
            "@001 n2 n3 vote_ok\n@001 n2 n1 vote_ok",
            "a majority. Are votes counted",
        ),
    ] {
        let hints = hints(silent(
            "",
            &format!("@000 n1 n2 request_vote term: @\n{reply}"),
        ));
        assert!(hints.contains(hint), "{reply}: {hints}");
    }
}

#[test]
fn deposed_leaders_are_distinguished() {
    let election = "@000 n1 n2 request_vote term: @0\n@005 n1 n2 append term: @0";
    for (then, hint) in [
        (
            "@300 n2 n1 request_vote term: @1",
            "Does it send heartbeats often enough",
        ),
        (
            "@290 n1 n2 append term: @0\n@300 n2 n1 request_vote term: @1",
            "n2 started an election 9 ms after a message",
        ),
        (
            "@290 n1 n2 append term: @0\n@300 n1 n2 request_vote term: @1",
            "started another election itself",
        ),
    ] {
        let hints = hints(silent("", &format!("{election}\n{then}")));
        assert!(
            hints.starts_with("Leaders are deposed at once") && hints.contains(hint),
            "{hints}"
        );
    }
}

/// Returns the failure of a run in which n1 is elected in each round, and these messages follow.
fn deposed(then: &str) -> Failure {
    let election = "@000 n1 n2 request_vote term: @0\n@005 n1 n2 append term: @0";
    let mut run = silent("", &format!("{election}\n{then}"));
    for message in &mut run.messages {
        if message.text.contains("lost: true") {
            message.arrived_us = None;
        }
    }
    read(&mut run);
    run.failure.unwrap()
}

#[test]
fn an_election_between_heartbeats_blames_both_their_interval_and_the_timer() {
    // The first election begins just as a heartbeat arrives.
    for election_ms in [337, 650] {
        let failure = deposed(&format!(
            "@335 n1 n2 append term: @0\n@{election_ms} n2 n1 request_vote term: @1"
        ));
        assert_eq!(failure.causes, [Cause::UnstableLeader]);
        let hint = &failure.hints()[1];
        assert!(
            hint.contains("heartbeats") && hint.contains("election timer"),
            "{hint}"
        );
    }
}

#[test]
fn heartbeats_alone_are_not_blamed_if_another_reign_ended_far_sooner() {
    let round = "@000 n1 n2 request_vote term: @0\n@005 n1 n2 append term: @0\n\
                 @100 n2 n1 request_vote term: @1";
    let short_reign =
        "0 n1 n2 request_vote term: 1\n5 n1 n2 append term: 1\n15 n2 n1 request_vote term: 2";
    for (before, cause) in [
        ("", Cause::RareHeartbeats),
        (short_reign, Cause::UnstableLeader),
    ] {
        let mut run = silent(before, round);
        read(&mut run);
        assert_eq!(run.failure.unwrap().causes, [cause]);
    }
}

#[test]
fn a_leader_whose_heartbeats_were_lost_is_not_called_silent() {
    let lost = "@100 n1 n2 append term: @0, lost: true\n@200 n1 n2 append term: @0, lost: true";
    for (election, fact) in [
        ("n2 n1", "n2 heard nothing from it for 210 ms"),
        ("n1 n2", "no follower heard from it for 210 ms"),
    ] {
        let failure = deposed(&format!("{lost}\n@216 {election} request_vote term: @1"));
        assert!(failure.hints()[1].contains(fact), "{:?}", failure.hints());
    }
}

#[test]
fn a_leader_that_steps_down_for_an_earlier_election_of_a_later_term_is_not_blamed() {
    let overtaken = deposed("@004 n3 n1 request_vote term: @1\n@006 n3 n1 append_res term: @1");
    let hint = &overtaken.hints()[1];
    assert!(hint.contains("n3 was already in term"), "{hint}");
    assert_eq!(overtaken.causes, [Cause::UnstableLeader]);
    let unprovoked = deposed("@010 n1 c1 redirect leader: n2");
    let hint = &unprovoked.hints()[1];
    assert!(hint.contains("a term that is not higher"), "{hint}");
}

#[test]
fn a_leaders_timer_is_blamed_only_if_no_leader_lasted_much_longer() {
    let round = "@000 n1 n2 request_vote term: @0\n@005 n1 n2 append term: @0\n\
                 @090 n1 n2 append term: @0\n@100 n1 n2 request_vote term: @1";
    let long_reign = "5 n1 n2 append term: 1\n990 n1 n2 append term: 1";
    for (before, hint, causes) in [
        ("", "timer keep running?", &[Cause::TimerNotRestarted][..]),
        (long_reign, "lasted for 995 ms. It may give up", &[]),
    ] {
        let mut run = silent(before, round);
        read(&mut run);
        let failure = run.failure.unwrap();
        assert!(failure.hints()[1].contains(hint), "{:?}", failure.hints());
        assert_eq!(failure.causes, causes);
    }
    let mut paused = silent(long_reign, round);
    paused.fault(
        crate::data::run::FaultKind::Pause,
        vec![0],
        50_000..980_000,
        None,
    );
    read(&mut paused);
    assert_eq!(paused.failure.unwrap().causes, [Cause::TimerNotRestarted]);
}

#[test]
fn missing_heartbeats_are_named_whatever_the_vote_request_is_called() {
    for name in ["request_vote", "vote", "elect"] {
        let round = format!(
            "@000 n2 n1 {name} term: @0\n@005 n2 n1 append term: @0\n\
                             @500 n1 n2 {name} term: @1\n@505 n1 n2 append term: @1"
        );
        let mut run = silent("", &round);
        read(&mut run);
        assert_eq!(
            run.failure.unwrap().causes,
            [Cause::RareHeartbeats],
            "{name}"
        );
    }
}

#[test]
fn leaders_that_commit_nothing_are_distinguished() {
    for (reply, hint) in [
        ("", "sent 4 messages to its followers, and got no reply"),
        (
            "@001 n2 n1 append_res success: false",
            "rejected AppendEntries in 4 of their 4",
        ),
        ("@001 n2 n1 ok term: 1", "accepted 4 AppendEntries"),
    ] {
        let hints = hints(silent(
            "",
            &format!("@000 n1 n2 append term: 1\n@000 c1 n1 write\n{reply}"),
        ));
        let led = "n1 led term 1 from 1.000 s to 5.000 s, but acknowledged no write";
        assert!(hints.starts_with(led) && hints.contains(hint), "{hints}");
    }
}

#[test]
fn a_leader_that_is_cut_off_is_not_blamed_for_the_majority() {
    let mut run = silent(
        "5 n1 n2 append term: 1\n9 n1 c1 write_ok",
        "@000 n1 n2 append term: 1\n@000 c1 n1 write",
    );
    run.fault(FaultKind::Cut, vec![0], 500_000..5_000_000, None);
    let hints = hints(run);
    let headline = "No replica of the connected majority led between 0.500 s and 5.000 s";
    assert!(
        hints.starts_with(headline) && hints.contains("No election started"),
        "{hints}"
    );
}

#[test]
fn unreadable_messages_get_no_diagnosis_unless_roles_are_reported() {
    let mut run = silent("", "@000 n1 n2 x\n@001 n1 n3 x\n@002 n2 n1 y");
    assert_eq!(hints(run.clone()), "");
    run.states.push(State {
        term: 1,
        role: Role::Candidate,
        ..State::default()
    });
    assert_eq!(
        hints(run),
        "No replica ever led. n1 became a candidate in term 1, but did not win."
    );
}

#[test]
fn a_leader_that_falls_silent_is_not_blamed_for_its_commits() {
    let first = "10 n1 n2 append term: 1\n12 n2 n1 append_ok term: 1";
    let alone = hints(silent(first, "@000 c1 n1 write"));
    assert!(
        alone.contains("n1 sent nothing to its followers after 0.010 s"),
        "{alone}"
    );
    let second = "2500 n2 n1 request_vote term: 2\n2510 n2 n1 append term: 2";
    let replaced = hints(silent(&format!("{first}\n{second}"), "@000 c1 n1 write"));
    assert!(
        replaced.starts_with("Leaders are deposed at once"),
        "{replaced}"
    );
}

#[test]
fn candidates_that_never_try_again_are_named() {
    let split = "1000 n1 n2 request_vote term: 1\n1000 n2 n1 request_vote term: 1";
    let hints = hints(silent(split, ""));
    assert!(hints.contains("no election started for 4.000 s"), "{hints}");
}

#[test]
fn a_few_won_elections_outweigh_many_later_ones_without_a_reply() {
    let election = |term: u64| {
        let request = format!("{} n1 n2 request_vote term: {term}", term * 200);
        let vote = format!(
            "\n{} n2 n1 vote term: {term}, granted: true",
            term * 200 + 1
        );
        if term <= 3 { request + &vote } else { request }
    };
    let hints = hints(silent(
        &(1..=22).map(election).collect::<Vec<_>>().join("\n"),
        "",
    ));
    assert!(hints.contains("Are votes counted"), "{hints}");
}

#[test]
fn one_ignored_majority_outweighs_many_split_votes_also_before_a_fault() {
    let won = "100 n1 n2 request_vote term: 1\n101 n2 n1 vote term: 1, granted: true";
    let split = "@000 n1 n2 request_vote term: @0\n@000 n2 n1 request_vote term: @0";
    for has_fault in [false, true] {
        let mut run = silent(won, split);
        if has_fault {
            run.fault(FaultKind::Kill, vec![2], 900_000..5_000_000, None);
        }
        read(&mut run);
        let failure = run.failure.unwrap();
        assert_eq!(
            failure.causes,
            [Cause::VotesNotCounted, Cause::WinnerSilent]
        );
        let cited = failure.clues[1].citation().unwrap();
        assert_eq!(run.messages[cited.message].kind, "vote");
        assert_eq!(run.nodes[cited.node], "n1");
    }
}

#[test]
fn a_winner_with_a_late_first_heartbeat_has_not_ignored_its_majority() {
    let won = "3000 n1 n2 request_vote term: 1\n3001 n2 n1 vote term: 1, granted: true";
    for (end, is_ignored) in [("", true), ("\n3500 n1 n2 append_entries term: 1", false)] {
        let mut run = run(&format!("{won}{end}"));
        read(&mut run);
        let diagnosis = super::explain(&run, 0, 3_499_999).unwrap_or_default();
        assert_eq!(diagnosis.ignores_majority(), is_ignored, "{diagnosis:?}");
    }
}

#[test]
fn a_silent_winner_is_not_said_to_have_lost() {
    use Cause::{VotesNotCounted, WinnerSilent};

    let won = "100 n1 n2 request_vote term: 1\n110 n2 n1 vote term: 1, granted: true";
    let unknown = [VotesNotCounted, WinnerSilent];
    for (more, seen, causes) in [
        ("", "but sent no heartbeat", unknown),
        ("120 n1 n2 hail", "recognised no heartbeat from it", unknown),
        (
            "110 n1 c1 redirect leader: n1",
            "but sent no heartbeat",
            unknown,
        ),
        (
            "441 n1 c1 redirect leader: n1",
            "itself as `leader` at 0.441 s",
            [WinnerSilent, VotesNotCounted],
        ),
    ] {
        let mut run = silent(&format!("{won}\n{more}"), "");
        read(&mut run);
        let failure = run.failure.unwrap();
        let hints = failure.hints().join(" ");
        assert!(hints.contains(seen) && !hints.contains(" led"), "{hints}");
        assert_eq!(failure.causes, causes, "{more}");
    }
    let mut reported = silent(won, "");
    reported.states.push(State {
        role: Role::Candidate,
        ..State::default()
    });
    read(&mut reported);
    assert_eq!(reported.failure.unwrap().causes, [VotesNotCounted]);
}

#[test]
fn unreadable_messages_hide_no_election_if_followers_sent_the_same_before() {
    let before = "1 n2 n3 x leader: FFFF\n5 n1 n2 y leader: n1\n9 n2 n3 z term: 1, leader: n1";
    for (message, is_blamed) in [
        ("z term: 1, leader: n1", true),
        ("z term: 2, leader: n1", false),
        ("x leader: FFFF", false),
        ("x leader: n1", false),
        ("y leader: n1", false),
    ] {
        let round = ["@000", "@001", "@002"].map(|ms| format!("{ms} n2 n3 {message}"));
        let mut run = silent(before, &round.join("\n"));
        run.fault(FaultKind::Kill, vec![0], 500_000..5_000_000, None);
        read(&mut run);
        let failure = run.failure.unwrap();
        assert_eq!(failure.may_be(Cause::NoElection), is_blamed, "{message}");
    }
}
