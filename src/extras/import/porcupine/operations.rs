//! Reads the operations of a Porcupine page, which keeps only their descriptions. If Porcupine found no order
//! for all of them, operations of MIT 6.5840's models are parsed and judged again, to name the wrong answer.
//! For any other model, the page's own finding is reported.

use std::collections::BTreeSet;

use raftarium_history::{Completion, History};
use raftarium_judge::cut;
use raftarium_judge::failure;
use raftarium_judge::run::{self, Outcome};

use super::call::{Call, Labels};
use super::{Content, Item, Partition, Times, versions};
use crate::draft::{Answers, Draft};
use crate::prose;
use crate::text::{between, short};

pub(super) const CHECK_OLD: &str = "Did a deposed leader answer, or a follower that lags? Send reads through the log, and answer \
     a write only when it is committed. After a restart, a snapshot or the move of a shard, all \
     that was committed must still be there. Raft paper, §8";

/// A contradiction among the operations of a partition.
pub(super) struct Finding {
    pub(super) title: String,
    pub(super) what: String,
    /// The indexes of the operations involved, within the partition. The wrong answer is the last.
    pub(super) places: Vec<usize>,
    /// The time at which the contradiction appears, on the page's clock.
    pub(super) at: i64,
    pub(super) check: Option<&'static str>,
}

pub(super) fn read(draft: &mut Draft, page: &Content) {
    let Listing { items, places } = list(draft, page);
    let mut findings = Vec::new();
    for (partition, places) in page.partitions.iter().zip(&places) {
        let order = partition
            .longest()
            .iter()
            .filter_map(|it| places.get(it.index));
        draft.run.order.extend(order);
        if let Some(stuck) = stuck(partition) {
            let history = partition.history();
            let calls = calls(history, true);
            let proven = calls.and_then(|it| versions::contradiction(history, &it));
            // Porcupine may only have run out of time for one key, so a proven contradiction on another key
            // takes precedence.
            let (is_unproven, finding) = (proven.is_none(), proven.unwrap_or(stuck));
            findings.push(((is_unproven, finding.at), finding, places));
        }
    }
    let Some(((is_unproven, at), finding, places)) =
        findings.into_iter().min_by_key(|&(rank, ..)| rank)
    else {
        if !items.is_empty() {
            draft.note("Porcupine has found an order in which all answers are right.");
        }
        return;
    };
    // If the operations are those of the MIT model without versions, leave the verdict to Raftarium's own
    // checker, which judges them as Porcupine does.
    draft.answers = answers(&items, &draft.run.operations);
    if draft.answers.is_some() {
        return;
    }
    if items.iter().any(|it| it.description == "<invalid>") {
        draft.note(
            "The course's model writes “<invalid>” for an append that returns the old value. The \
             page lacks their values, so the answers can't be judged again.",
        );
    }
    if is_unproven && page.says("test passed") {
        draft.run.undecided = true;
        return draft
            .note("Porcupine did not finish its search, and the tester let the test pass.");
    }
    if is_unproven && !page.says("test failed") {
        draft.note(
            "The page looks the same if Porcupine only ran out of time. The test's output shows \
             which it was.",
        );
    }
    let failure = draft.report(page.times.at_us(at), &finding.title, &finding.what);
    failure.kind = failure::Kind::Linearizability;
    failure
        .causes
        .extend(finding.check.map(failure::Cause::Imported));
    failure.contradicting = finding.places.iter().map(|&it| places[it]).collect();
}

/// The operations of a page, as they were added to the run.
struct Listing<'a> {
    /// The operations in the run's order.
    items: Vec<&'a Item>,
    /// For each partition, the indexes of its operations in the run.
    places: Vec<Vec<usize>>,
}

/// Adds the operations to the run, in the order of their calls.
fn list<'a>(draft: &mut Draft, page: &'a Content) -> Listing<'a> {
    let (mut all, mut places) = (Vec::new(), Vec::new());
    for (part, history) in page.partitions.iter().map(Partition::history).enumerate() {
        // A model is partitioned by key, so the first argument is the key if all operations have the same
        // one.
        let keys: BTreeSet<_> = history.iter().map(first_argument).collect();
        let key = keys.first().copied().flatten().filter(|_| keys.len() == 1);
        all.extend(
            history
                .iter()
                .enumerate()
                .map(|(index, it)| (it, key, part, index)),
        );
        places.push(vec![0; history.len()]);
    }
    all.sort_by_key(|(item, ..)| item.start);
    for (place, &(item, key, part, index)) in all.iter().enumerate() {
        places[part][index] = place;
        let operation = listed(draft, item, key.unwrap_or_default(), &page.times);
        draft.run.operations.push(operation);
    }
    let items = all.into_iter().map(|(item, ..)| item).collect();
    Listing { items, places }
}

fn first_argument(item: &Item) -> Option<&str> {
    between(&item.description, "(", ")")?.split(',').next()
}

fn listed(draft: &mut Draft, item: &Item, key: &str, times: &Times) -> run::Operation {
    let (key, Labels { asked, answer }) = if let Some(call) = Call::of(&item.description) {
        (call.key, call.labels())
    } else {
        let Labels { asked, answer } = item.labels();
        let parts = asked.strip_suffix(')').and_then(|it| it.split_once('('));
        let asked = match parts.and_then(|(name, rest)| Some((name, rest.strip_prefix(key)?))) {
            Some((name, rest)) => format!("{name} {}", rest.trim_start_matches([',', ' '])),
            None => asked,
        };
        (key.trim_matches(['"', '\'']), Labels { asked, answer })
    };
    let is_unknown = ["ErrMaybe", "?", "unknown", "timeout"]
        .iter()
        .any(|it| answer.eq_ignore_ascii_case(it));
    let metadata = item.metadata.as_str().unwrap_or_default();
    let server = ["node", "server", "replica"]
        .iter()
        .find_map(|it| prose::server_in(&metadata[metadata.find(it)?..]));
    let node = server.map(|it| prose::lane(draft, it));
    let span = times.span(item);
    run::Operation {
        client: draft.client(&item.client()),
        node,
        answered_by: node.filter(|_| !is_unknown),
        called_us: span.from_us,
        ended_us: Some(span.until_us),
        key: short(key),
        asked: short(&asked),
        request: None,
        outcome: if is_unknown {
            Outcome::Info
        } else {
            Outcome::Ok
        },
        answer: short(&answer),
    }
}

/// Returns a finding about the earliest answer that is missing from Porcupine's longest partial
/// linearization, including the model's state before that call. Returns `None` if no answer is missing.
fn stuck(partition: &Partition) -> Option<Finding> {
    const BYTES_MAX: usize = 90;
    let (history, order) = (partition.history(), partition.longest());
    let ordered: BTreeSet<usize> = order.iter().map(|it| it.index).collect();
    let left_out = history
        .iter()
        .enumerate()
        .filter(|(place, _)| !ordered.contains(place));
    let (place, item) = left_out.min_by_key(|(_, item)| item.end)?;
    let describe = |it: &Item| format!("{}'s {}", it.client(), cut(&it.description, BYTES_MAX));
    let mut finding = Finding {
        title: format!("An answer to {} does not fit", item.client()),
        what: format!(
            "Porcupine found no order of the operations that gets past {}",
            describe(item)
        ),
        places: vec![place],
        at: item.end,
        check: None,
    };
    // The order may continue with operations that overlap the stuck one. Only operations that ended before
    // its call constrain it.
    let last = order
        .iter()
        .rposition(|it| history.get(it.index).is_some_and(|it| it.end < item.start));
    let mut states = order[..last.map_or(0, |it| it + 1)]
        .chunk_by(|a, b| a.state_description == b.state_description);
    if let Some([since, ..]) = states.next_back()
        && let Some(source) = history.get(since.index)
        && !since.state_description.is_empty()
    {
        let (state, answer) = (&since.state_description, &item.labels().answer);
        finding.what = format!(
            "{}. In its longest order, the state before that call is {}, since {}",
            finding.what,
            cut(state, BYTES_MAX),
            describe(source)
        );
        // If the operation that produced the state was still in progress at the stuck call, also list the
        // last operation that ended before that call. Its answer shows that the state had already changed.
        let witness = last
            .filter(|_| source.end >= item.start)
            .map(|it| order[it].index);
        finding.places = [since.index]
            .into_iter()
            .chain(witness)
            .chain([place])
            .collect();
        let name = item.description.to_lowercase();
        if (name.starts_with("get") || name.starts_with("read"))
            && state != answer
            && states.any(|it| it[0].state_description == *answer)
        {
            (finding.title, finding.check) = (
                format!("{} got an old answer", item.client()),
                Some(CHECK_OLD),
            );
        }
    }
    Some(finding)
}

/// Parses the operations as those of the MIT key-value model, with or without versions as `has_versions`
/// says. Returns `None` if any operation does not fit that model.
fn calls<'a>(
    items: impl IntoIterator<Item = &'a Item>,
    has_versions: bool,
) -> Option<Vec<Call<'a>>> {
    let call =
        |it: &'a Item| Call::of(&it.description).filter(|it| it.version.is_some() == has_versions);
    items.into_iter().map(call).collect()
}

/// Returns the history to judge, if the operations are those of the MIT key-value model without versions.
fn answers(items: &[&Item], listed: &[run::Operation]) -> Option<Answers> {
    let calls = calls(items.iter().copied(), false)?;
    let mut answers = Answers {
        history: History::new("".into()),
        ..Answers::default()
    };
    // Porcupine treats operations that touch as overlapping, so at equal times calls come before returns.
    let ends = items.iter().enumerate().flat_map(|(place, it)| {
        [
            (it.start, false, place),
            (it.end.max(it.start), true, place),
        ]
    });
    for (_, is_end, place) in ends.collect::<BTreeSet<_>>() {
        // Some tests give several clients one number, so each operation is a process.
        let (process, call, listed) = (place as u64, &calls[place], &listed[place]);
        if is_end {
            answers
                .history
                .end(process, Completion::Ok(call.answer()))
                .ok()?;
            answers.happened(listed.ended_us?, listed.answered_by);
        } else {
            answers
                .history
                .invoke(process, call.key.into(), call.operation())
                .ok()?;
            answers.happened(listed.called_us, listed.node);
            answers.clients.insert(process, listed.client);
        }
    }
    Some(answers)
}
