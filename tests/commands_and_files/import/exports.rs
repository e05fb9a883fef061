//! Our own exports, imported again. The true run is known here, so the readers can be checked against it.

use std::collections::BTreeSet;

use raftarium_import::Form;
use raftarium_judge::Run;
use raftarium_judge::run::{Message, Role};

use super::support::{failure, leaders, lost, read};
use crate::program::raftarium;

fn roles(run: &Run) -> Vec<(u64, usize, String)> {
    let mut now = vec![(Role::Follower, 0); run.nodes.len()];
    let changes = run.states.iter().filter(|it| {
        std::mem::replace(&mut now[it.node], (it.role, it.term)) != (it.role, it.term)
    });
    changes
        .map(|it| {
            (
                it.at_us,
                it.node,
                format!("becomes {:?} at T{}", it.role, it.term),
            )
        })
        .collect()
}

fn exported(arguments: &str) -> String {
    let arguments: Vec<&str> = ["export"].into_iter().chain(arguments.split(' ')).collect();
    String::from_utf8(raftarium(&arguments).stdout).expect("it prints UTF-8")
}

/// The simulator knows which messages were lost. Its runs are written as a student would log them, and
/// imported again.
#[test]
fn what_is_read_from_words_is_what_happened() {
    let truth = read(Form::Trace, &exported("jsonl leader-crash --until 4"));
    let is_request = |it: &&Message| matches!(&*it.kind, "append_entries" | "request_vote");
    let requests: Vec<&Message> = truth.messages.iter().filter(is_request).collect();
    let key = |it: &Message| it.lost.map(|_| (it.from, it.to, it.sent_us / 100));
    let really: BTreeSet<_> = requests.iter().copied().filter_map(key).collect();
    assert!(really.len() > 10);
    for (sending, arrival) in [
        ("-> S# KIND", "<- S# KIND"),
        ("sends KIND to #", "received KIND"),
        ("sendKIND to server #", "got KIND from peer #"),
    ] {
        let worded = |words: &str, it: &Message, peer: usize| {
            words
                .replace("KIND", &format!("_{}", it.kind))
                .replace('#', &peer.to_string())
        };
        let mut lines = roles(&truth);
        for it in &requests {
            lines.push((it.sent_us, it.from, worded(sending, it, it.to)));
            lines.extend(
                it.arrived_us
                    .map(|us| (us, it.to, worded(arrival, it, it.from))),
            );
        }
        lines.sort_by_key(|it| it.0);
        let lines: Vec<String> = lines
            .iter()
            .map(|(us, node, text)| format!("{us}us INFO S{node} {text}"))
            .collect();
        let run = read(Form::Lines, &lines.join("\n"));
        let found: BTreeSet<_> = run.messages.iter().filter_map(key).collect();
        assert!(
            found.is_subset(&really),
            "{sending}: {:?}",
            &found - &really
        );
        // The last requests of a silence are left open, and so are all if arrivals don't name their sender.
        let least = if arrival.contains('#') {
            really.len() * 4 / 5
        } else {
            0
        };
        assert!(
            found.len() >= least,
            "{sending}: {} of {}",
            found.len(),
            really.len()
        );
        let terms = |run| {
            leaders(run)
                .iter()
                .map(|it| (it.1, it.2))
                .collect::<Vec<_>>()
        };
        assert_eq!(terms(&run), terms(&truth));
    }
}

#[test]
fn our_own_exports_agree() {
    let export = |form: &str| exported(&format!("{form} leader-crash --until 3"));
    let text = export("jsonl");
    let run = read(Form::Trace, &text);
    assert_eq!(lost(&run).len(), text.matches(r#""what":{"lost""#).count());
    assert_eq!((leaders(&run).len(), &run.failure), (2, &None));
    assert_eq!(
        leaders(&read(Form::ShiViz, &export("shiviz"))),
        leaders(&run)
    );
    let answers = |run: &Run| {
        run.operations
            .iter()
            .map(|it| (run.name(it.client).to_owned(), it.answer.clone()))
            .collect::<Vec<_>>()
    };
    assert!(!run.operations.is_empty());
    assert_eq!(
        answers(&read(Form::History, &export("history"))),
        answers(&run)
    );
}

#[test]
fn our_own_export_fails_by_the_property_that_its_world_broke() {
    let trace =
        exported("jsonl src/sim/scenario/shipped/editions/votes-twice.5d65c44a.json --until 1");
    let run = read(Form::Trace, &trace);
    assert_eq!(
        run.failure.map(|it| (it.at_us, it.title, it.what)),
        Some((
            116_000,
            "A property is broken: one-vote-a-term".into(),
            "R3 voted twice in term 1, for R1 and then for R2".into()
        ))
    );
    let newer = read(Form::Trace, &trace.replace("write_before_send", "unheard"));
    assert!(failure(&newer).contains("unheard"));
}
