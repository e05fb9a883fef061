//! The RPC that a failure blames, and what the report draws.

use super::*;

const Z: i64 = 10_030_000;

/// Checks that the run has one guilty step, with this message and these words.
#[track_caller]
fn blames(mut scene: Scene, message: usize, words: &str) -> Run {
    scene.watch.finish(&mut scene.run);
    let failure = scene.run.failure.as_ref().expect("the run fails");
    let guilty: Vec<_> = failure
        .steps
        .iter()
        .filter(|step| step.is_culprit)
        .collect();
    assert_eq!(
        guilty.iter().map(|step| step.message).collect::<Vec<_>>(),
        [Some(message)],
        "{failure:#?}"
    );
    assert!(guilty[0].text.contains(words), "{failure:#?}");
    assert!(failure.steps.is_sorted_by_key(|step| step.at_us));
    scene.run
}

fn terms(scene: &Scene, node: usize) -> Vec<Option<i64>> {
    let log = scene.watch.log_of(node).expect("the RPCs are understood");
    (1..=log.last_index())
        .map(|index| log.term_at(index))
        .collect()
}

fn entry_2() -> Json {
    json!({ "Term": 1, "PrevLogIndex": 1, "PrevLogTerm": 1, "Entries": [{ "Term": 1, "Command": Y }] })
}

#[test]
fn a_lost_entry_is_blamed_on_the_late_append_and_not_on_a_heartbeat() {
    let mut scene = Scene::with_commit();
    let late = scene.send((0, 1), "AppendEntries", &entry_2());
    scene.append(0, 1, 1, (1, 1), &[(1, Y), (1, Z)], true);
    scene.append(0, 1, 1, (1, 2), &[], true);
    let reply = scene.answer(late, &json!({ "Term": 1, "Success": true }));
    scene.append(0, 1, 1, (1, 2), &[], true);
    scene.append(0, 1, 1, (1, 3), &[(1, 0)], false);
    let run = blames(
        scene,
        late,
        "ends at index 2, but n1's log already reaches 3",
    );
    assert_eq!(
        [late, reply].map(|place| run.messages[place].label.as_deref()),
        [Some("prev 1, +1"), Some("ok to 2")]
    );
    let own = run.implied_logs.iter().filter(|state| state.node == 1);
    assert_eq!(
        own.map(|state| (state.log.from, state.log.entries.len()))
            .collect::<Vec<_>>(),
        [(1, 1), (2, 2), (3, 0)]
    );
}

#[test]
fn an_entry_that_a_restart_loses_is_blamed_on_its_acceptance() {
    let mut scene = Scene::with_commit();
    scene.boot(1, 0);
    scene.ask(1, 2, 2, (0, 0), false);
    blames(scene, 2, "must persist");
}

#[test]
fn a_vote_from_an_earlier_term_is_named_with_both_terms() {
    let mut scene = Scene::new();
    let request = scene.send((1, 0), "RequestVote", &json!({ "Term": 13 }));
    let stale = scene.answer(request, &json!({ "Term": 13, "VoteGranted": true }));
    scene.send((1, 0), "RequestVote", &json!({ "Term": 15 }));
    scene.deliver(stale);
    scene.ask(1, 2, 15, (0, 0), false);
    scene.state(1, 15, true);
    // A vote after the failure changes nothing.
    scene.vote(1, 0, 15, (0, 0));
    blames(
        scene,
        stale,
        "answers the RequestVote of term 13, and n1 is now in term 15",
    );
}

#[test]
fn a_leader_that_votes_for_a_rival_is_blamed_whichever_is_seen_first() {
    for is_seen in [true, false] {
        let mut scene = Scene::new();
        scene.vote(0, 2, 1, (0, 0));
        scene.state(0, 1, is_seen);
        scene.vote(1, 0, 1, (0, 0));
        assert_eq!(scene.watch.is_over(), is_seen);
        scene.state(0, 1, true);
        scene.state(1, 1, true);
        let run = blames(
            scene,
            2,
            "n0 grants n1's RequestVote of term 1. It must refuse, because it has won that term",
        );
        assert_eq!(run.failure.expect("it fails").causes, [Cause::VotesTwice]);
    }
}

#[test]
fn a_leader_that_stays_in_a_higher_term_is_shown_the_rpc_with_that_term() {
    let mut scene = Scene::with_commit();
    scene.ask(2, 0, 2, (0, 0), false);
    scene.state(0, 2, true);
    blames(scene, 4, "must be a follower");
}

#[test]
fn a_vote_for_an_older_log_shows_both_logs() {
    let mut scene = Scene::with_commit();
    scene.vote(2, 1, 2, (0, 0));
    blames(
        scene,
        4,
        "LastLogTerm 0. It must refuse, because it has stored index 1 from term 1",
    );
}

#[test]
fn figure_8_is_blamed_on_the_reply_that_made_the_majority() {
    let mut scene = Scene::with_commit();
    scene.vote(0, 1, 3, (1, 2));
    scene.append(0, 1, 3, (1, 1), &[(1, Y)], true);
    scene.append(0, 1, 3, (1, 2), &[], true);
    scene.apply(0, 2, Y);
    blames(scene, 7, "That entry is from term 1, and n0 leads term 3");
}

#[test]
fn an_acceptance_from_an_earlier_term_does_not_commit_another_entry_at_its_index() {
    let mut scene = Scene::with_commit();
    let request = scene.send((0, 1), "AppendEntries", &entry_2());
    let stale = scene.answer(request, &json!({ "Term": 1, "Success": true }));
    // With five peers, another leader could have replaced `Y` meanwhile.
    scene.vote(0, 2, 3, (1, 1));
    scene.start(0, Z, 2, 3);
    scene.append(0, 2, 3, (1, 1), &[(3, Z)], false);
    scene.deliver(stale);
    scene.apply(0, 2, Z);
    blames(
        scene,
        stale,
        "AppendEntries of term 1 (through index 2), and n0 is now in term 3",
    );
}

#[test]
fn a_leftover_entry_that_is_applied_is_blamed_on_the_leader_commit() {
    for (index, term, words) in [
        (0, 0, "commitIndex must not pass 0"),
        (1, 2, "must reject the RPC"),
    ] {
        let mut scene = Scene::new();
        scene.start(0, X, 1, 1);
        scene.start(1, Y, 1, 2);
        scene.append(1, 2, 2, (0, 0), &[(2, Y)], true);
        scene.apply(1, 1, Y);
        let args = json!({ "Term": 2, "PrevLogIndex": index, "PrevLogTerm": term, "Entries": [], "LeaderCommit": 1 });
        scene.call(
            (1, 0),
            "AppendEntries",
            &args,
            &json!({ "Term": 2, "Success": true }),
        );
        scene.apply(0, 1, X);
        assert_eq!(terms(&scene, 0), [Some(1)]);
        blames(scene, 2, words);
    }
}

#[test]
fn an_empty_snapshot_is_blamed_on_its_restarted_sender() {
    let mut scene = Scene::with_commit();
    scene.boot(0, 1);
    let args =
        json!({ "Term": 2, "LastIncludedIndex": 1, "LastIncludedTerm": 1, "Data": { "bytes": 0 } });
    scene.call((0, 2), "InstallSnapshot", &args, &json!({ "Term": 2 }));
    scene.event(2, "install", &json!({ "index": 1, "holds": -1 }));
    blames(scene, 4, "0 bytes of data. n0 restarted");
}

#[test]
fn the_implied_logs_diverge_and_are_repaired() {
    let mut scene = Scene::with_commit();
    scene.start(0, Y, 3, 1);
    scene.vote(1, 2, 2, (1, 1));
    scene.start(1, Z, 2, 2);
    scene.append(1, 2, 2, (1, 1), &[(2, Z)], false);
    assert_eq!(
        [0, 1, 2].map(|node| terms(&scene, node)),
        [vec![Some(1); 3], vec![Some(1), Some(2)], vec![]]
    );
    scene.append(1, 0, 2, (1, 1), &[(2, Z)], true);
    // A goroutine of the old leader sends its RPC only now.
    scene.send((0, 2), "AppendEntries", &entry_2());
    assert_eq!(terms(&scene, 0), [Some(1), Some(2)]);
    scene.boot(0, 0);
    assert_eq!(
        [0, 1].map(|node| scene.watch.log_of(node).is_some_and(|log| log.is_current())),
        [false, true]
    );
    scene.ask(2, 0, 9, (8, 2), false);
    assert_eq!(terms(&scene, 2), [None, Some(8)]);
}

#[test]
fn a_leader_that_lacks_a_committed_entry_is_traced_to_the_append_that_cut_it() {
    let mut scene = Scene::with_commit();
    scene.apply(1, 1, X);
    scene.start(0, Y, 2, 1);
    scene.append(0, 1, 1, (1, 1), &[(1, Y)], true);
    scene.apply(0, 2, Y);
    scene.append(0, 1, 1, (1, 1), &[], true);
    scene.vote(1, 2, 2, (1, 1));
    scene.start(1, Z, 2, 2);
    scene.append(1, 2, 2, (0, 0), &[(1, X), (2, Z)], true);
    scene.apply(1, 2, Z);
    blames(scene, 6, "must keep the entries after 1");
}

#[test]
fn a_late_append_that_ends_where_the_log_does_is_blamed_despite_a_restart() {
    let mut scene = Scene::with_commit();
    let late = scene.send((0, 1), "AppendEntries", &entry_2());
    let entries = [(1, Y), (1, Z), (1, Z + 10_000)];
    scene.append(0, 1, 1, (1, 1), &entries, true);
    for (index, (_, command)) in (2..).zip(entries) {
        scene.apply(0, index, command);
    }
    scene.answer(late, &json!({ "Term": 1, "Success": true }));
    scene.boot(1, 0);
    scene.ask(1, 2, 2, (1, 2), false);
    let run = blames(scene, late, "must keep the entries after 2");
    assert_eq!(run.failure.expect("it fails").causes, [Cause::LogCut]);
}

#[test]
fn an_entry_that_a_rejection_shows_to_be_lost_leaves_the_picture() {
    let mut scene = Scene::with_commit();
    scene.boot(1, 0);
    scene.append(0, 1, 1, (1, 1), &[(1, Y)], false);
    let run = blames(scene, 2, "must persist");
    let last = run.implied_logs.iter().rfind(|state| state.node == 1);
    assert_eq!(
        last.map(|state| (state.log.from, state.log.entries.len())),
        Some((1, 0))
    );
}

#[test]
fn a_log_that_ends_before_the_term_of_its_snapshot_is_blamed_on_that_snapshot() {
    for (index, cause) in [(9, Cause::SnapshotLastTerm), (11, Cause::SuffixKept)] {
        let mut scene = Scene::with_commit();
        let args = json!({ "Term": 1, "LastIncludedIndex": 9, "LastIncludedTerm": 1 });
        scene.call((0, 1), "InstallSnapshot", &args, &json!({ "Term": 1 }));
        scene.ask(1, 2, 2, (0, index), false);
        let run = blames(scene, 4, "LastLogTerm must be at least 1");
        assert_eq!(run.failure.expect("it fails").causes, [cause]);
    }
}

#[test]
fn a_stall_is_blamed_on_a_repeated_rejection_only_if_the_logs_never_match() {
    for (step, is_repaired, expected) in [(0, false, Some(5)), (0, true, None), (1, false, None)] {
        let mut scene = Scene::with_commit();
        for round in 0..12 {
            scene.append(0, 2, 1, (1, 20 - round * step), &[], false);
            scene.append(0, 1, 1, (1, 20), &[], true);
        }
        scene.append(0, 2, 1, (1, 20), &[], is_repaired);
        scene.run.failure = Some(Failure {
            at_us: scene.now_us,
            ..Failure::new(Kind::Silent, "stall".into(), String::new())
        });
        let steps = scene.finish().expect("it fails").steps;
        assert_eq!(steps.iter().find_map(|step| step.message), expected);
    }
}

#[test]
fn a_leader_that_sends_its_snapshot_is_not_told_to_step_back() {
    let mut scene = Scene::with_commit();
    let args = json!({ "Term": 1, "LastIncludedIndex": 20, "LastIncludedTerm": 1 });
    for _ in 0..12 {
        scene.append(0, 2, 1, (1, 20), &[], false);
        scene.call((0, 2), "InstallSnapshot", &args, &json!({ "Term": 1 }));
    }
    scene.run.failure = Some(Failure {
        at_us: scene.now_us,
        ..Failure::new(Kind::Silent, "stall".into(), String::new())
    });
    assert_eq!(
        scene.finish().expect("it fails").causes,
        [Cause::SnapshotIgnored]
    );
}

#[test]
fn a_voter_that_has_restarted_may_have_lost_the_entry_that_the_new_leader_lacks() {
    for (restarts, causes) in [
        (false, vec![Cause::IncompleteLeader]),
        (true, vec![Cause::LogUnsaved, Cause::VotesForOlderLog]),
    ] {
        let mut scene = Scene::new();
        scene.vote(0, 1, 1, (0, 0));
        scene.start(0, X, 1, 1);
        // Unreadable entries keep the vote itself from being checked.
        let args = json!({ "Term": 1, "PrevLogIndex": 0, "PrevLogTerm": 0, "Entries": [X] });
        let reply = scene.reply(1, "Success", true);
        scene.call((0, 1), "AppendEntries", &args, &reply);
        scene.append(0, 1, 1, (1, 1), &[], true);
        scene.apply(0, 1, X);
        if restarts {
            scene.boot(1, 0);
        }
        scene.vote(2, 1, 2, (0, 0));
        scene.state(2, 2, true);
        scene.start(2, Y, 1, 2);
        scene.apply(2, 1, Y);
        let run = blames(scene, 6, "It must refuse");
        assert_eq!(run.failure.expect("it fails").causes, causes);
    }
}
