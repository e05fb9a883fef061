//! Reads files and summarises runs. The tests of the command line use this file too.

use raftarium_import::{self as import, File, Form, Recognised};
use raftarium_judge::Run;
use raftarium_judge::run::{Lost, Role};

pub(crate) fn file(name: &str, bytes: impl Into<Vec<u8>>) -> File {
    File {
        name: name.into(),
        bytes: bytes.into(),
    }
}

pub(crate) fn read_all(form: Form, files: &[File]) -> Run {
    let Recognised {
        form: found, run, ..
    } = import::recognise(files).expect("it can be read");
    assert_eq!(found, form);
    assert_sound(&run);
    run
}

pub(crate) fn read(form: Form, text: &str) -> Run {
    read_all(form, &[file("some", text)])
}

/// Asserts the properties of a run that Raftarium's web page relies on.
pub(crate) fn assert_sound(run: &Run) {
    let (nodes, lanes) = (run.nodes.len(), run.nodes.len() + run.clients.len());
    assert!(run.messages.is_sorted_by_key(|it| it.sent_us));
    assert!(run.operations.is_sorted_by_key(|it| it.called_us));
    for it in &run.messages {
        assert!(it.from < lanes && it.to < lanes);
        assert!(
            (it.sent_us..=run.end_us).contains(&it.arrived_us.unwrap_or(it.sent_us)),
            "{it:?}"
        );
    }
    assert!(
        run.operations
            .iter()
            .all(|it| (nodes..lanes).contains(&it.client))
    );
    assert!(
        run.states
            .iter()
            .all(|it| it.node < nodes && it.vote < Some(nodes))
    );
    assert!(run.faults.iter().all(|it| it.until_us <= run.end_us));
}

/// Returns the name and term of each leader, and the millisecond at which it is first shown leading that
/// term.
pub(crate) fn leaders(run: &Run) -> Vec<(&str, u64, u64)> {
    let mut seen = std::collections::BTreeSet::new();
    let first = run
        .states
        .iter()
        .filter(|it| it.role == Role::Leader && seen.insert((it.node, it.term)));
    first
        .map(|it| (run.name(it.node), it.term, it.at_us / 1000))
        .collect()
}

pub(crate) fn lost(run: &Run) -> Vec<(&str, &str, Lost)> {
    run.messages
        .iter()
        .filter_map(|it| Some((run.name(it.from), run.name(it.to), it.lost?)))
        .collect()
}

pub(crate) fn failure(run: &Run) -> &str {
    run.failure.as_ref().map_or("", |it| &it.what)
}
