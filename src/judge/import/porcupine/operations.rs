//! The operations of a page. Porcupine keeps only their descriptions. Those of the course's models are read
//! and judged again, to name the wrong answer; for any other model the page's own finding stands.

use std::collections::{BTreeMap, BTreeSet};

use super::{Item, Partition, Times};
use crate::history::{Answer, Completion, History, Operation, Value, Verdict};
use crate::judge::import::draft::{Answers, Draft};
use crate::judge::import::text::short;
use crate::judge::run::{self, Outcome};

/// The steps for a first look at the operations near the one that does not fit.
const STEPS_MAX: u64 = 500_000;

pub(super) fn read(draft: &mut Draft, partitions: &[Partition], times: &Times, has_passed: bool) {
    // Each operation, and whether the longest order that Porcupine found lacks it.
    let mut items: Vec<(&Item, bool)> = Vec::new();
    for partition in partitions {
        let longest = partition
            .partial_linearizations
            .iter()
            .flatten()
            .flatten()
            .max_by_key(|it| it.len());
        let ordered: BTreeSet<usize> = longest.into_iter().flatten().map(|it| it.index).collect();
        let history = partition.history.iter().flatten().enumerate();
        items.extend(history.map(|(index, it)| (it, !ordered.contains(&index))));
    }
    items.sort_by_key(|it| it.0.start);
    let calls: Vec<Option<Call>> = items.iter().map(|it| Call::of(&it.0.description)).collect();
    for ((item, _), call) in items.iter().zip(&calls) {
        let operation = listed(draft, item, call.as_ref(), times);
        draft.run.operations.push(operation);
    }
    if items.iter().any(|it| it.0.description == "<invalid>") {
        draft.note("The course's model writes “<invalid>” for an append that returns the old value. The page lacks their values, so the answers can't be judged again.");
    }
    let left_out = items.iter().enumerate().filter(|(_, it)| it.1);
    let Some((place, (stuck, _))) = left_out.min_by_key(|(_, it)| it.0.end) else {
        if !items.is_empty() {
            draft.note("Porcupine has found an order in which all answers are right.");
        }
        return;
    };
    if let Some(calls) = calls.into_iter().collect::<Option<Vec<Call>>>() {
        let part = |first, until| answers(&items, &calls, &draft.run.operations, first, until);
        let is_wrong =
            |it: &Answers| matches!(it.history.check(STEPS_MAX), Verdict::NotLinearizable(_));
        // The smaller the part that is wrong, the fewer operations a reader has to look at.
        let mut near = [stuck.end, i64::MAX]
            .into_iter()
            .filter_map(|until| part(last_good_put(&items, &calls, place, until), until));
        draft.answers = near.find(is_wrong).or_else(|| part(None, i64::MAX));
        // This model is judged here just as Porcupine judges it. What the page lacks besides, it had no time for.
        if draft.answers.is_some() && calls.iter().all(|it| it.version.is_none()) {
            return;
        }
    }
    if has_passed {
        return draft
            .note("Porcupine did not finish its search, and the tester let the test pass.");
    }
    let client = stuck.client();
    let what = format!(
        "Porcupine found no order of the operations that gets past {client}'s {}",
        stuck.description
    );
    let failure = draft.report(
        times.span(stuck).1,
        &format!("An answer to {client} does not fit"),
        &what,
    );
    failure.contradicting = vec![place];
    failure.check = Some(
        "The page looks the same if Porcupine only ran out of time. The test's output tells which it was.",
    );
}

/// An operation of the course's key-value store.
struct Call<'a> {
    name: &'a str,
    key: &'a str,
    /// What is written, or was read.
    value: &'a str,
    /// Since 2025: the version that a put expects, or that a get saw.
    version: Option<u64>,
    status: &'a str,
}

impl<'a> Call<'a> {
    fn of(description: &'a str) -> Option<Self> {
        const COMMA: &str = "', '";
        let (name, rest) = description.split_once("('")?;
        let (key, value, version, status) = match (name, rest.split_once("') -> ('")) {
            ("get", Some((key, answer))) => {
                let (answer, status) = answer.strip_suffix("')")?.rsplit_once(COMMA)?;
                let (value, version) = answer.rsplit_once(COMMA)?;
                (key, value, Some(version.parse().ok()?), status)
            }
            ("put", Some((asked, status))) => {
                let (key, rest) = asked.split_once(COMMA)?;
                let (value, version) = rest.rsplit_once(COMMA)?;
                (
                    key,
                    value,
                    Some(version.parse().ok()?),
                    status.strip_suffix("')")?,
                )
            }
            ("get", None) => {
                let (key, value) = rest.strip_suffix('\'')?.split_once("') -> '")?;
                (key, value, None, "OK")
            }
            ("put" | "append", None) => {
                let (key, value) = rest.strip_suffix("')")?.split_once(COMMA)?;
                (key, value, None, "OK")
            }
            _ => return None,
        };
        Some(Self {
            name,
            key,
            value,
            version,
            status,
        })
    }

    /// In a history's words. A put with a version is a compare-and-set from that version to the next.
    fn meaning(&self, values: &BTreeMap<(&str, u64), &str>) -> (Operation, Completion) {
        let Some(version) = self.version else {
            let (operation, answer) = match self.name {
                "get" => (Operation::Read, Answer::Value(self.value.into())),
                "put" => (Operation::Write(self.value.into()), Answer::Done),
                _ => (Operation::Append(self.value.into()), Answer::Done),
            };
            return (operation, Completion::Ok(answer));
        };
        let held = |version: u64, value: Option<&str>| match (version, value) {
            (0, None | Some("")) => Value::Null,
            (_, None) => Value::Word(format!("version {version}").into()),
            (_, Some(value)) => Value::Word(format!("version {version}: {value}").into()),
        };
        let known = |version: u64| values.get(&(self.key, version)).copied();
        let completion = match (self.name, self.status) {
            ("get", "OK" | "ErrNoKey") => {
                Completion::Ok(Answer::Value(held(version, Some(self.value))))
            }
            ("put", "OK") => Completion::Ok(Answer::Swapped),
            ("put", "ErrVersion") => Completion::Ok(Answer::NotSwapped { found: None }),
            ("put", "ErrNoKey") => Completion::Fail,
            _ => Completion::Info,
        };
        if self.name == "get" {
            return (Operation::Read, completion);
        }
        // If nobody saw the value of a version, any of the puts that may have made it will do.
        let next = version.saturating_add(1);
        let (expected, new) = (
            held(version, known(version)),
            held(next, known(next).map(|_| self.value)),
        );
        (Operation::Cas { expected, new }, completion)
    }
}

fn listed(draft: &mut Draft, item: &Item, call: Option<&Call>, times: &Times) -> run::Operation {
    let (asked, answer) = item
        .description
        .split_once(" -> ")
        .unwrap_or((&item.description, "done"));
    let (asked, answer) = match call.map(|it| (it.name, it.value, it.version, it.status)) {
        Some(("get", value, Some(version), "OK")) => {
            ("get".into(), format!("'{value}' (version {version})"))
        }
        Some(("get", _, Some(_), status)) => ("get".into(), status.into()),
        Some(("get", ..)) => ("get".into(), answer.into()),
        Some((name, value, Some(version), status)) => (
            format!("{name} '{value}' at version {version}"),
            status.into(),
        ),
        Some((name, value, ..)) => (format!("{name} '{value}'"), answer.into()),
        None => (asked.to_owned(), answer.to_owned()),
    };
    let (called_us, ended_us) = times.span(item);
    run::Operation {
        client: draft.client(&item.client()),
        node: None,
        answered_by: None,
        called_us,
        ended_us: Some(ended_us),
        key: short(call.map_or("", |it| it.key)),
        asked: short(&asked),
        outcome: if answer == "ErrMaybe" {
            Outcome::Info
        } else {
            Outcome::Ok
        },
        answer: short(&answer),
    }
}

/// Each version rests on the one before, so a contradiction would list all puts since the first. Returns the place of a
/// put to begin with instead: one that comes before all versions that are in play where Porcupine is stuck.
fn last_good_put(
    items: &[(&Item, bool)],
    calls: &[Call],
    stuck: usize,
    until: i64,
) -> Option<usize> {
    let of_key = || (0..calls.len()).filter(|&it| calls[it].key == calls[stuck].key);
    let in_play = of_key().filter(|&it| items[it].1 && items[it].0.start <= items[stuck].0.end);
    let in_play = in_play.filter(|&it| items[it].0.end <= until);
    let lowest = in_play.map(|it| calls[it].version).min()?;
    let puts = of_key().filter(|&it| (calls[it].name, calls[it].status) == ("put", "OK"));
    puts.filter(|&it| calls[it].version < lowest)
        .max_by_key(|&it| calls[it].version)
}

/// The history. With a `first` put, that is a plain write, and only what concerns later versions of its key counts.
/// Answers that came after `until` count as unknown.
fn answers(
    items: &[(&Item, bool)],
    calls: &[Call],
    listed: &[run::Operation],
    first: Option<usize>,
    until: i64,
) -> Option<Answers> {
    // The value of each version: what a put was told it had written, or else what a get saw.
    // A store that has lost its state counts its versions anew, so what Porcupine could put in order goes first.
    let mut values = BTreeMap::new();
    let mut done: Vec<_> = items
        .iter()
        .zip(calls)
        .filter(|it| it.1.status == "OK")
        .collect();
    done.sort_by_key(|((_, is_left_out), call)| (*is_left_out, call.name != "put"));
    for (_, call) in done {
        let ahead = u64::from(call.name == "put");
        if let Some(version @ 1..) = call.version.map(|it| it.saturating_add(ahead)) {
            values.entry((call.key, version)).or_insert(call.value);
        }
    }
    let has_versions = calls.iter().any(|it| it.version.is_some());
    let history = History::new(if has_versions { Value::Null } else { "".into() });
    let mut answers = Answers {
        history,
        ..Answers::default()
    };
    // For Porcupine, operations that touch overlap: at one time, calls come first.
    let ends = items.iter().enumerate().flat_map(|(place, (it, _))| {
        [
            (it.start, false, place),
            (it.end.max(it.start), true, place),
        ]
    });
    for (_, is_end, place) in ends.collect::<BTreeSet<_>>() {
        // Some tests give several clients one number, so each operation is a process.
        let (process, call, listed) = (place as u64, &calls[place], &listed[place]);
        let (operation, completion) = match (call.meaning(&values), first.map(|it| &calls[it])) {
            ((Operation::Cas { new, .. }, _), _) if first == Some(place) => {
                (Operation::Write(new), Completion::Ok(Answer::Done))
            }
            (_, Some(first)) if call.key != first.key || call.version <= first.version => {
                (Operation::Read, Completion::Fail)
            }
            _ if items[place].0.start > until => (Operation::Read, Completion::Fail),
            ((operation, _), _) if items[place].0.end > until => (operation, Completion::Info),
            (meaning, _) => meaning,
        };
        if is_end {
            answers.history.end(process, completion).ok()?;
            answers.happened(listed.ended_us?, None);
        } else {
            answers
                .history
                .invoke(process, call.key.into(), operation)
                .ok()?;
            answers.happened(listed.called_us, None);
            answers.clients.insert(process, listed.client);
        }
    }
    Some(answers)
}
