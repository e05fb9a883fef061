//! Finds the few operations that contradict each other in a history that the lab's checker has rejected.
//!
//! Until 2024 a key holds a text. Since 2025 it also has a version, and a `Put` is a compare-and-set of that version.

use std::collections::BTreeMap;

use raftarium_history::{Answer, Completion, History, Operation, Value, Verdict};
use serde::Deserialize;

/// The most operations that are shown. A value rests on all appends or versions before it, and the last ones matter.
const OPERATIONS_MAX: usize = 6;
/// The number of characters that are shown of a value. Appended values differ at their ends.
const VALUE_CHARACTERS: usize = 48;

const GET: u8 = 0;
const PUT: u8 = 1;

/// An operation in the form of the lab's checker. Its times are nanoseconds.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub(super) struct Logged {
    client_id: i64,
    input: Fields,
    output: Fields,
    call: i64,
    r#return: i64,
}

/// The fields that a request or an answer has in any year.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "PascalCase")]
struct Fields {
    op: u8,
    key: String,
    value: String,
    version: Option<i64>,
    err: String,
}

/// Returns a line for each contradicting operation, with the impossible answer last, or `None` if none is found.
pub(super) fn contradiction(all: &[Logged]) -> Option<Vec<String>> {
    let found = two_values(all).or_else(|| failing_part(all))?;
    let start = all.iter().map(|logged| logged.call).min()?;
    let omitted = found.len().saturating_sub(OPERATIONS_MAX);
    let first = (omitted > 0).then(|| format!("(after {omitted} more on this key)"));
    Some(
        first
            .into_iter()
            .chain(found[omitted..].iter().map(|logged| logged.line(start)))
            .collect(),
    )
}

/// Finds two operations that give one version different values. The search below compares only the versions.
fn two_values(all: &[Logged]) -> Option<Vec<&Logged>> {
    let mut known = BTreeMap::new();
    all.iter()
        .filter(|logged| logged.output.err == "OK")
        .find_map(|logged| {
            let (version, value) = match logged.input.op {
                GET => (logged.output.version?, &logged.output.value),
                _ => (logged.input.version?.checked_add(1)?, &logged.input.value),
            };
            let (first, first_value) = *known
                .entry((&logged.input.key, version))
                .or_insert((logged, value));
            (first_value != value).then(|| vec![first, logged])
        })
}

fn failing_part(all: &[Logged]) -> Option<Vec<&Logged>> {
    let mut history = History::new(
        all.first()?
            .input
            .version
            .map_or("".into(), |_| Value::from(0)),
    );
    // Each operation is a process of its own, because some tests give all their clients one number.
    let mut events: Vec<_> = (0..)
        .zip(all)
        .flat_map(|(process, logged)| {
            [
                (logged.call, false, process, logged),
                (logged.r#return, true, process, logged),
            ]
        })
        .collect();
    events.sort_by_key(|&(time, is_answer, ..)| (time, is_answer));
    for (_, is_answer, process, logged) in events {
        let (operation, completion) = logged.meaning();
        if is_answer {
            history.end(process, completion).ok()?;
        } else {
            history
                .invoke(process, logged.input.key.as_str().into(), operation)
                .ok()?;
        }
    }
    let Verdict::NotLinearizable(mut part) = history
        .explain(History::STEPS_MAX, || !crate::signals::was_interrupted())
        .verdict
    else {
        return None;
    };
    part.operations.sort_by_key(|record| {
        record
            .ended
            .as_ref()
            .is_some_and(|(place, _)| *place == part.breaks_at)
    });
    part.operations
        .iter()
        .map(|record| all.get(usize::try_from(record.process).ok()?))
        .collect()
}

impl Logged {
    fn meaning(&self) -> (Operation, Completion) {
        let (input, output) = (&self.input, &self.output);
        match (input.op, input.version) {
            (GET, _) => {
                let value = output
                    .version
                    .map_or_else(|| output.value.as_str().into(), Value::from);
                (Operation::Read, Completion::Ok(Answer::Value(value)))
            }
            (_, Some(version)) => {
                let completion = match &*output.err {
                    "OK" => Completion::Ok(Answer::Swapped),
                    "ErrVersion" => Completion::Ok(Answer::NotSwapped { found: None }),
                    _ => Completion::Info,
                };
                (
                    Operation::Cas {
                        expected: version.into(),
                        new: version.saturating_add(1).into(),
                    },
                    completion,
                )
            }
            (PUT, None) => (
                Operation::Write(input.value.as_str().into()),
                Completion::Ok(Answer::Done),
            ),
            (_, None) => (
                Operation::Append(input.value.as_str().into()),
                Completion::Ok(Answer::Done),
            ),
        }
    }

    /// Describes the operation, with its times since `start`.
    fn line(&self, start: i64) -> String {
        let (key, given, got) = (
            quoted(&self.input.key),
            quoted(&self.input.value),
            quoted(&self.output.value),
        );
        let error = self.output.err.escape_debug();
        let call = match (self.input.op, self.input.version.zip(self.output.version)) {
            (GET, None) => format!("Get({key}) returns {got}"),
            (GET, Some((_, version))) => {
                format!("Get({key}) returns {got}, version {version}, {error}")
            }
            (_, Some((version, _))) => {
                format!("Put({key}, {given}, version {version}) returns {error}")
            }
            (PUT, None) => format!("Put({key}, {given})"),
            (_, None) => format!("Append({key}, {given})"),
        };
        let [from, until] = [self.call, self.r#return]
            .map(|time| std::time::Duration::from_nanos(time.abs_diff(start)).as_secs_f64());
        format!(
            "{from:.6} to {until:.6} s, client {}: {call}",
            self.client_id
        )
    }
}

fn quoted(value: &str) -> String {
    match value.char_indices().nth_back(VALUE_CHARACTERS - 1) {
        Some((start @ 1.., _)) => format!("…{:?}", &value[start..]),
        _ => format!("{value:?}"),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};

    use super::*;

    /// Returns the calls that contradict each other, among operations that follow one another.
    fn found(operations: &[(Json, Json)]) -> Vec<String> {
        let logged = (0..).zip(operations).map(|(time, (input, output))| {
            json!({
                "ClientId": 0, "Input": input, "Output": output,
                "Call": 2 * time, "Return": 2 * time + 1,
            })
        });
        let all: Vec<Logged> = serde_json::from_value(logged.collect()).unwrap();
        contradiction(&all)
            .iter()
            .flatten()
            .map(|line| line.rsplit(": ").next().unwrap().into())
            .collect()
    }

    #[test]
    fn a_lost_append_is_shown_without_the_other_keys() {
        let append = |key| (json!({ "Op": 2, "Key": key, "Value": "x" }), json!({}));
        let get = (json!({ "Op": 0, "Key": "a" }), json!({ "Value": "" }));
        assert_eq!(
            found(&[get.clone(), append("a"), append("b"), get]),
            [r#"Append("a", "x")"#, r#"Get("a") returns """#]
        );
    }

    #[test]
    fn a_version_has_one_value_and_never_goes_back() {
        let put = |version, error| {
            (
                json!({ "Op": 1, "Value": "x", "Version": version }),
                json!({ "Version": 0, "Err": error }),
            )
        };
        let get = |version, value| {
            (
                json!({ "Version": 0 }),
                json!({ "Value": value, "Version": version, "Err": "OK" }),
            )
        };
        for version in [1, 2] {
            assert!(
                found(&[
                    put(0, "OK"),
                    put(0, "ErrVersion"),
                    put(1, "ErrMaybe"),
                    get(version, "x")
                ])
                .is_empty()
            );
        }
        assert_eq!(found(&[put(0, "OK"), get(1, "x"), get(1, "y")]).len(), 2);
        let puts = (0..20).map(|version| put(version, "OK"));
        let stale = found(&puts.chain([get(19, "x")]).collect::<Vec<_>>());
        assert_eq!(stale[0], "(after 15 more on this key)");
        assert_eq!(
            stale[5..],
            [
                r#"Put("", "x", version 19) returns OK"#,
                r#"Get("") returns "x", version 19, OK"#
            ]
        );
    }
}
