//! Were the answers right? If not: the wrong one in a sentence, with the operations that it contradicts.

use super::run::{self, Failure, Fault, FaultKind, Outcome, Role, Run, Step};
use super::{listed, seconds, short};
use crate::history::{Answer, Completion, FailingPart, History, Operation, Record, Value, Verdict};

/// The search for an order of the operations of one key takes so many steps at most.
const STEPS_MAX: u64 = 5_000_000;
/// A fault that ended so long before an answer may still be its cause.
const AFTERMATH_US: u64 = 200_000;

const CHECK_LEADS: &str = "Before a replica answers a read, it must hear from a majority that its leader still leads, or send the read through the log. Raft thesis, §6.4";
const CHECK_DISK: &str = "Answer a write only when a majority has it on the disk. After a kill, a replica needs its term, its vote and its log again, and a new leader must commit an entry from its own term before it answers a read. Raft paper, Figure 2 and §8";
const CHECK_ONE_LEADER: &str = "Did two replicas lead at once? They can if a voter forgets its vote in a kill, and votes again in the same term. If their terms differ, the older leader must not answer without a majority. Raft paper, §5.2 and §8";
const CHECK_ORDER: &str = "Answer a request only when its entry is committed and applied, reads too. Apply each request once, even if it arrives twice. Raft paper, §5.3 and §8";
const CHECK_REFUSAL: &str = "Refuse a request only if it can never take effect. An entry that is in any log may still be committed, so its outcome is unknown. Raft thesis, §6.3";

/// When an event of a history happened, and at which replica.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    /// When.
    pub at_us: u64,
    /// Who was asked, or answered.
    pub node: Option<usize>,
}

/// Puts the operations of a history into a run, and judges them.
///
/// `moment` takes the place of an event, `client` takes a process and returns its lane, and `go_on` is asked now and
/// then whether the search may go on.
pub fn judge(
    run: &mut Run,
    history: &History,
    moment: impl Fn(usize) -> Moment,
    client: impl Fn(u64) -> usize,
    go_on: impl FnMut() -> bool,
) {
    let operation = |record: &Record| {
        let called = moment(record.called_at);
        let ended = record.ended.as_ref().map(|(end, _)| moment(*end));
        let (outcome, answer) = match &record.ended {
            Some((_, Completion::Ok(answer))) => (Outcome::Ok, short(&answer.to_string())),
            Some((_, Completion::Fail)) => (Outcome::Fail, "refused".into()),
            _ if ended.is_some_and(|it| it.node.is_some()) => {
                (Outcome::Info, "outcome unknown".into())
            }
            _ => (Outcome::Info, "no answer".into()),
        };
        run::Operation {
            client: client(record.process),
            node: called.node,
            answered_by: ended.and_then(|it| it.node),
            called_us: called.at_us,
            ended_us: ended.map(|it| it.at_us),
            key: format!("{:#}", record.key),
            asked: format!("{:#}", record.operation),
            outcome,
            answer,
        }
    };
    run.operations = history.records().iter().map(operation).collect();
    // A broken form or rule is nearer to the cause. But a wrong answer counts for more than that none came later.
    if run
        .failure
        .as_ref()
        .is_some_and(|it| matches!(it.kind, "form" | "raft"))
    {
        return;
    }
    let (verdict, order) = history.explain(STEPS_MAX, go_on);
    run.order = order;
    match verdict {
        Verdict::Linearizable => {}
        Verdict::NotLinearizable(part) => {
            run.failure = Some(
                Case {
                    run,
                    history,
                    part: &part,
                }
                .failure(),
            );
        }
        Verdict::Undecided { .. } => run.undecided = run.failure.is_none(),
    }
}

/// Operations that contradict each other.
struct Case<'a> {
    run: &'a Run,
    history: &'a History,
    part: &'a FailingPart,
}

/// Why an answer is wrong.
struct Reason<'a> {
    title: &'static str,
    /// Goes on behind the answer.
    words: String,
    /// The operation that the answer overlooks.
    overlooked: Option<&'a Record>,
}

const IMPOSSIBLE: &str = "gave an impossible answer";
const OLD: &str = "gave an old answer";
const REFUSED: &str = "showed a write that was refused";

impl Case<'_> {
    fn failure(&self) -> Failure {
        let Self { run, part, .. } = self;
        let is_wrong = |it: &&Record| matches!(it.ended, Some((end, _)) if end == part.breaks_at);
        let last = part
            .operations
            .iter()
            .find(is_wrong)
            .or(part.operations.last());
        let last = last.expect("what fails has an operation");
        let wrong = self.shown(last);
        let node = wrong.answered_by.or(wrong.node);
        let reason = self.reason(last).unwrap_or_else(|| Reason {
            title: IMPOSSIBLE,
            words: "and there is no order of these requests in which all their answers are right"
                .into(),
            overlooked: None,
        });
        let fault = self.fault(wrong, reason.overlooked.map(|it| self.shown(it)));
        let at_us = end_us(wrong);
        let told = format!("{}, {}", self.told(last), reason.words);
        let trouble = fault.map_or_else(String::new, |it| format!("; {}", self.trouble(it, at_us)));

        let mut records: Vec<&Record> = part
            .operations
            .iter()
            .chain(part.source(self.history))
            .collect();
        records.sort_by_key(|record| record.called_at);
        let others = records.iter().copied().filter(|record| *record != last);
        let mut steps = self.steps(others.clone(), fault, at_us);
        steps.push(Step {
            at_us,
            lane: Some(wrong.client),
            text: told.clone(),
        });
        let is_apart = |fault: &Fault| node.is_some_and(|node| fault.nodes.contains(&node));
        let others_are_killed = |fault: &Fault| {
            let mut kills = run
                .faults
                .iter()
                .filter(|it| it.kind == FaultKind::Kill && !is_apart(it));
            kills.any(|it| (fault.from_us..at_us).contains(&it.from_us))
        };
        Failure {
            kind: "linearizability",
            title: format!(
                "{} {}",
                node.map_or("The store", |it| run.name(it)),
                reason.title
            ),
            what: told + &trouble,
            at_us,
            node: node.map(|node| run.name(node).into()),
            operations: records.iter().map(|it| self.line(it)).collect(),
            contradicting: others.chain([last]).map(|it| self.place(it)).collect(),
            steps,
            check: Some(match fault {
                _ if reason.title == REFUSED => CHECK_REFUSAL,
                Some(fault) if fault.kind == FaultKind::Kill => CHECK_DISK,
                Some(fault) if is_apart(fault) && others_are_killed(fault) => CHECK_ONE_LEADER,
                Some(fault)
                    if is_apart(fault)
                        && reason.title == OLD
                        && last.operation == Operation::Read =>
                {
                    CHECK_LEADS
                }
                _ => CHECK_ORDER,
            }),
            is_at_start: false,
        }
    }

    /// What came before the wrong answer: the other operations, the fault, and who came to lead meanwhile.
    fn steps<'r>(
        &self,
        others: impl Iterator<Item = &'r Record>,
        fault: Option<&Fault>,
        at_us: u64,
    ) -> Vec<Step> {
        let step = |record: &Record| {
            let shown = self.shown(record);
            let at_us = if answer(record).is_some() {
                end_us(shown)
            } else {
                shown.called_us
            };
            Step {
                at_us,
                lane: Some(shown.client),
                text: self.told(record),
            }
        };
        let mut steps: Vec<Step> = others.map(step).filter(|it| it.at_us <= at_us).collect();
        steps.extend(fault.map(|fault| Step {
            at_us: fault.from_us,
            lane: fault.nodes.first().copied(),
            text: self.trouble(fault, u64::MAX),
        }));
        let from_us = steps.iter().map(|it| it.at_us).min().unwrap_or(at_us);
        let mut term = 0;
        for state in self.run.states.iter().filter(|it| it.role == Role::Leader) {
            if state.term > term && (from_us..at_us).contains(&state.at_us) {
                let text = format!(
                    "{} became the leader of term {}",
                    self.run.name(state.node),
                    state.term
                );
                steps.push(Step {
                    at_us: state.at_us,
                    lane: Some(state.node),
                    text,
                });
            }
            term = term.max(state.term);
        }
        steps.sort_by_key(|step| step.at_us);
        steps
    }

    fn place(&self, record: &Record) -> usize {
        self.history
            .records()
            .partition_point(|it| it.called_at < record.called_at)
    }

    fn shown(&self, record: &Record) -> &run::Operation {
        &self.run.operations[self.place(record)]
    }

    /// The client of an operation, who answered it, and when.
    fn parties(&self, record: &Record) -> (&str, &str, String) {
        let shown = self.shown(record);
        let node = shown
            .answered_by
            .or(shown.node)
            .map_or("the store", |it| self.run.name(it));
        (self.run.name(shown.client), node, self.time(end_us(shown)))
    }

    fn time(&self, us: u64) -> String {
        match self.run.clock {
            run::Clock::Order => format!("event {}", us / 1_000),
            _ => seconds(us),
        }
    }

    fn key(&self) -> String {
        match &self.part.key {
            Value::Null => "the register".into(),
            key => format!("key {key:#}"),
        }
    }

    /// An operation in a sentence.
    fn told(&self, record: &Record) -> String {
        let ((client, node, at), key) = (self.parties(record), self.key());
        let that = match (&record.operation, answer(record)) {
            (operation, None) => {
                return format!("{client} asked {node} for “{operation:#}” on {key}");
            }
            (
                _,
                Some(
                    Answer::Value(Value::Null)
                    | Answer::NotSwapped {
                        found: Some(Value::Null),
                    }
                    | Answer::Deleted { existed: false },
                ),
            ) => {
                format!("{key} does not exist")
            }
            (_, Some(Answer::Value(value))) => {
                return format!("{client} read {value:#} for {key} from {node} at {at}");
            }
            (_, Some(Answer::NotSwapped { found: Some(value) })) => {
                format!("{key} holds {value:#}")
            }
            (Operation::Cas { expected, new }, Some(Answer::Swapped)) => {
                format!("it had set {key} from {expected:#} to {new:#}")
            }
            (Operation::Cas { expected, .. }, _) => format!("{key} does not hold {expected:#}"),
            (Operation::Write(value), _) => format!("it had set {key} to {value:#}"),
            (Operation::Append(text), _) => {
                format!("it had appended {:#} to {key}", Value::Text(text.clone()))
            }
            (Operation::Read | Operation::Delete, _) => format!("it had deleted {key}"),
        };
        format!("{node} told {client} at {at} that {that}")
    }

    /// Why an answer is wrong, where that can be said in half a sentence.
    fn reason(&self, last: &Record) -> Option<Reason<'_>> {
        let all = &self.part.operations;
        let others = all.iter().filter(|record| *record != last);
        let mut earlier = others.clone().filter(|it| is_before(it, last));
        let impossible = |words, overlooked| {
            Some(Reason {
                title: IMPOSSIBLE,
                words,
                overlooked,
            })
        };
        if all
            .iter()
            .any(|it| matches!(it.operation, Operation::Append(_)))
        {
            return self.lost_append(last).or_else(|| self.doubled_append(last));
        }
        if let (Operation::Cas { expected, .. }, Answer::NotSwapped { found: None }) =
            (&last.operation, answer(last)?)
        {
            let source = earlier.find(|it| written(it).or(seen(it)) == Some(expected))?;
            let (_, node, at) = self.parties(source);
            let words = format!(
                "though {node} had confirmed that value at {at}, and nothing newer was written"
            );
            let is_only = others.filter_map(written).all(|it| it == expected);
            return impossible(words, Some(source)).filter(|_| is_only);
        }
        let value = seen(last)?;
        let source = self.part.source(self.history);
        if source.is_some_and(|it| {
            written(it).is_none() || matches!(it.ended, Some((_, Completion::Fail)))
        }) {
            let words =
                format!("though the client that wanted to write {value:#} had been refused");
            return Some(Reason {
                title: REFUSED,
                words,
                overlooked: None,
            });
        }
        if all.len() == 1 {
            return match source {
                None => impossible(format!("though nobody ever wrote {value:#} there"), None),
                Some(source) if is_before(last, source) => {
                    impossible(format!("before anybody had asked to write {value:#}"), None)
                }
                Some(_) => None,
            };
        }
        let swaps = |it: &Record| {
            answer(it) == Some(&Answer::Swapped)
                && seen(it) == Some(value)
                && written(it) != Some(value)
        };
        if let Some(rival) = others
            .clone()
            .find(|it| swaps(it) && swaps(last) && !is_before(it, last))
            && others
                .clone()
                .filter(|it| written(it) == Some(value))
                .count()
                <= usize::from(*value != Value::Null)
        {
            let (client, node, at) = self.parties(rival);
            return impossible(
                format!("though {node} had let {client} replace the same value at {at}"),
                Some(rival),
            );
        }
        // Another value is newer for sure if the old one was in place before anybody asked for the other.
        let sources: Vec<&Record> = others
            .clone()
            .filter(|it| written(it) == Some(value))
            .collect();
        let is_newer = |newer: &Record| {
            let shows_old =
                |it: &Record| seen(it) == Some(value) && (it == newer || is_before(it, newer));
            sources.iter().all(|it| is_before(it, newer))
                || sources.len() == 1 && others.clone().any(shows_old)
        };
        let mut held = earlier.filter_map(|it| Some((it, written(it).or(seen(it))?)));
        let (newer, new) = held.rfind(|(record, new)| *new != value && is_newer(record))?;
        let (client, node, at) = self.parties(newer);
        let words = match written(newer) {
            Some(_) if *value == Value::Null => {
                format!("though {node} had acknowledged the value {new:#} at {at}")
            }
            Some(_) => format!("though {node} had acknowledged the newer value {new:#} at {at}"),
            None => format!("though {client} had already seen the newer value {new:#} at {at}"),
        };
        Some(Reason {
            title: OLD,
            words,
            overlooked: Some(newer),
        })
    }

    /// A read that lacks what was appended before it.
    fn lost_append(&self, last: &Record) -> Option<Reason<'_>> {
        let all = &self.part.operations;
        let read = match seen(last)? {
            Value::Text(text) => &**text,
            _ => "",
        };
        all.iter().find_map(|record| {
            let Operation::Append(text) = &record.operation else {
                return None;
            };
            let stays = all
                .iter()
                .all(|it| written(it).is_none() || is_before(it, record));
            (is_before(record, last) && stays && !read.contains(&**text)).then(|| {
                let ((_, node, at), text) = (self.parties(record), Value::Text(text.clone()));
                let words =
                    format!("though {node} had acknowledged the append of {text:#} at {at}");
                Reason {
                    title: OLD,
                    words,
                    overlooked: Some(record),
                }
            })
        })
    }

    /// A read that has a text twice which was appended once: a request that came again was carried out again.
    fn doubled_append(&self, last: &Record) -> Option<Reason<'_>> {
        /// The latest appends are the suspects. To try all would take quadratic time.
        const TRIED_MAX: usize = 100;
        let Value::Text(read) = seen(last)? else {
            return None;
        };
        let records = self.history.records().iter();
        let texts = records
            .filter(|it| it.key == last.key && it.called_at < self.part.breaks_at)
            .filter_map(|it| match (&it.operation, written(it)) {
                (Operation::Append(text), _) | (_, Some(Value::Text(text))) => Some(text),
                _ => None,
            });
        let doubled = texts.clone().rev().take(TRIED_MAX).find(|text| {
            let count = |within: &str| within.matches(&***text).count();
            count(read) > 1 && texts.clone().map(|it| count(it)).sum::<usize>() == 1
        })?;
        Some(Reason {
            title: "carried out a request twice",
            words: format!(
                "which has {:#} more than once, though only one request wrote it",
                Value::Text(doubled.clone())
            ),
            overlooked: None,
        })
    }

    /// The fault that is nearest to a wrong answer, among those since the operation that it overlooks.
    fn fault(&self, wrong: &run::Operation, overlooked: Option<&run::Operation>) -> Option<&Fault> {
        let first = overlooked.unwrap_or_else(|| self.shown(&self.part.operations[0]));
        let is_near = |it: &&Fault| {
            it.from_us <= end_us(wrong)
                && it.until_us.saturating_add(AFTERMATH_US) >= first.called_us
        };
        self.run.faults.iter().filter(is_near).max_by_key(|fault| {
            let befalls = |it: &run::Operation| {
                it.answered_by
                    .is_some_and(|node| fault.nodes.contains(&node))
            };
            // Whoever was away while the newer value was written, or was killed since, has reason not to know it.
            let explains = fault.from_us <= end_us(first) || fault.kind == FaultKind::Kill;
            (
                fault.kind != FaultKind::Loss,
                explains,
                befalls(wrong),
                befalls(first),
            )
        })
    }

    /// A fault, as it is told at a moment.
    fn trouble(&self, fault: &Fault, at_us: u64) -> String {
        let mut names: Vec<&str> = fault.nodes.iter().map(|&it| self.run.name(it)).collect();
        names.sort_unstable();
        let names = if names.is_empty() {
            "some replicas".into()
        } else {
            listed(&names)
        };
        let from = self.time(fault.from_us);
        let what = match fault.kind {
            FaultKind::Cut => format!("{names} had been cut off from the others"),
            FaultKind::Mute => format!("{names} had been unable to send to the others"),
            FaultKind::Deaf => format!("{names} had been unable to hear the others"),
            FaultKind::Loss => "the network had been losing messages".into(),
            FaultKind::Pause => format!("{names} had been paused"),
            FaultKind::Kill => return format!("{names} had been killed at {from}"),
            FaultKind::Other => match short(fault.text.as_deref().unwrap_or(&names)) {
                text if text.starts_with("no ") => format!("there had been {text}"),
                text => format!("there had been a fault ({text})"),
            },
        };
        if fault.until_us >= at_us {
            format!("{what} since {from}")
        } else {
            format!("{what} from {from} to {}", self.time(fault.until_us))
        }
    }

    /// An operation as a line of a table.
    fn line(&self, record: &Record) -> String {
        let shown = self.shown(record);
        let (client, node, at) = self.parties(record);
        let asked = shown.node.map_or(node, |it| self.run.name(it));
        let (until, outcome) = match record.ended {
            None => ("...".into(), "not answered by then".into()),
            Some(_) if asked == node => (at, shown.answer.clone()),
            Some(_) => (at, format!("{} (by {node})", shown.answer)),
        };
        let (from, key) = (self.time(shown.called_us), self.key());
        format!(
            "{from} to {until:>8}  {client} asked {asked}, {key}: {}: {outcome}",
            shown.asked
        )
    }
}

fn end_us(operation: &run::Operation) -> u64 {
    operation.ended_us.unwrap_or(operation.called_us)
}

fn answer(record: &Record) -> Option<&Answer> {
    match &record.ended {
        Some((_, Completion::Ok(answer))) => Some(answer),
        _ => None,
    }
}

/// Whether one operation was carried out before the other was called.
fn is_before(one: &Record, other: &Record) -> bool {
    matches!(one.ended, Some((end, Completion::Ok(_))) if end < other.called_at)
}

/// The value that an operation wrote, or may have.
fn written(record: &Record) -> Option<&Value> {
    match (&record.operation, answer(record)) {
        (_, Some(Answer::NotSwapped { .. })) => None,
        (Operation::Write(value) | Operation::Cas { new: value, .. }, _) => Some(value),
        (Operation::Delete, _) => Some(&Value::Null),
        _ => None,
    }
}

/// The value that an operation found, by its answer.
fn seen(record: &Record) -> Option<&Value> {
    match (&record.operation, answer(record)?) {
        (_, Answer::Value(value) | Answer::NotSwapped { found: Some(value) })
        | (
            Operation::Cas {
                expected: value, ..
            },
            Answer::Swapped,
        ) => Some(value),
        _ => None,
    }
}
