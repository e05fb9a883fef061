//! Adds the operations and faults of a run to the words of another checker.

use crate::checks::answers::end_us;
use crate::data::failure::{Circumstance, Failure};
use crate::data::run::{Fault, FaultKind, Run, Step};

/// Adds context to a failure that an external checker has found, so that it reads like the judge's own
/// failures. Lists the contradicting operations and the last few faults during them, and names the replica
/// that gave the wrong answer.
pub fn surround(run: &Run, failure: &mut Failure) {
    const FAULTS_MAX: usize = 4;
    let (last, at_us) = (failure.steps.pop(), failure.at_us);
    let mut operations: Vec<_> = failure
        .contradicting
        .iter()
        .map(|&it| &run.operations[it])
        .collect();
    let node = operations.last().and_then(|it| it.answered_by);
    operations.sort_by_key(|it| it.called_us);
    for it in &operations {
        let (client, node) = (
            run.name(it.client),
            it.node.map_or("the store", |it| run.name(it)),
        );
        let key = if it.key.is_empty() {
            String::new()
        } else {
            format!(", key {}", it.key)
        };
        let sentence = format!("{client} asked {node}{key}: {}: {}", it.asked, it.answer);
        let (from, until) = (run.time(it.called_us), run.time(end_us(it)));
        failure
            .operations
            .push(format!("{from} to {until:>8}  {sentence}"));
        failure
            .steps
            .extend((end_us(it) < at_us).then(|| Step::new(end_us(it), Some(it.client), sentence)));
    }
    let from_us = operations.first().map_or(at_us, |it| it.called_us);
    let near: Vec<_> = run
        .faults
        .iter()
        .filter(|it| it.from_us <= at_us && from_us <= it.until_us)
        .collect();
    // Replicas that were killed together are reported in one step.
    let together = near.chunk_by(|a, b| {
        (a.kind, b.kind, a.from_us) == (FaultKind::Kill, FaultKind::Kill, b.from_us)
    });
    for (place, faults) in together.rev().take(FAULTS_MAX).enumerate() {
        let nodes = faults.iter().flat_map(|it| it.nodes.clone()).collect();
        let fault = Fault {
            nodes,
            ..faults[0].clone()
        };
        if place == 0 && !operations.is_empty() {
            failure.what = format!("{}; {}", failure.what, Circumstance::of(run, &fault, at_us));
        }
        failure.steps.push(Step::of(
            fault.from_us,
            fault.nodes.first().copied(),
            &Circumstance::of(run, &fault, at_us),
        ));
    }
    failure.node = node.map(|it| run.name(it).into());
    failure.steps.sort_by_key(|it| it.at_us);
    failure.steps.extend(last);
}
