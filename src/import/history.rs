//! A history with what the checker passes over: times, errors, and what Jepsen's nemesis did.

use std::collections::BTreeMap;

use raftarium_history::{Answer, History, Value, Verdict};
use raftarium_judge::answers::Moment;
use raftarium_judge::run::{Clock, Operation, Outcome};

use super::draft::{Answers, Draft};
use super::fields::{self, Fields, bare};
use super::text::{Text, short};
use super::{ImportError, time};

/// The line of Jepsen's log at which the times of its history begin.
pub(super) const BEGINNING: &str = "Relative time begins now";

#[derive(Clone, Copy)]
pub(super) struct Event<'a> {
    pub(super) at_us: u64,
    pub(super) process: &'a str,
    pub(super) kind: &'a str,
    pub(super) f: &'a str,
    pub(super) value: &'a str,
    error: &'a str,
}

/// An operation, and where it was asked, once that is known.
pub(super) struct Call<'a> {
    pub(super) called: Event<'a>,
    pub(super) ended: Option<Event<'a>>,
    /// Jepsen gives a worker a new process whenever an outcome is unknown.
    pub(super) worker: String,
    pub(super) node: Option<usize>,
    pub(super) answered_by: Option<usize>,
}

pub(super) struct Calls<'a> {
    pub(super) file: &'a Text<'a>,
    pub(super) all: Vec<Call<'a>>,
    pub(super) nemesis: Vec<Event<'a>>,
    pub(super) has_times: bool,
}

impl<'a> Calls<'a> {
    /// `None` if the file is no history.
    pub(super) fn of(file: &'a Text<'a>) -> Option<Self> {
        let text = file.body.trim_start();
        if !text.contains("invoke") {
            return None;
        }
        let in_maps = text.starts_with(['{', '[', '(', '#', ';', '/']);
        let (events, stamps): (Vec<Event>, Vec<Option<u64>>) = if in_maps {
            fields::maps(text).filter_map(of_map).unzip()
        } else {
            let zero = text
                .lines()
                .find(|it| it.contains(BEGINNING))
                .and_then(time::wall)
                .map_or(0, |it| it.0);
            text.lines().filter_map(|it| of_line(it, zero)).unzip()
        };
        // Jepsen's times are nanoseconds. Smaller numbers are in a unit that nobody knows.
        let is_real = |it: &Vec<u64>| it[it.len() - 1] >= it[0] + 10 * it.len() as u64;
        let times = time::filled(&stamps).filter(is_real);
        let mut calls = Self {
            file,
            all: Vec::new(),
            nemesis: Vec::new(),
            has_times: times.is_some(),
        };
        let (mut open, mut now) = (BTreeMap::new(), 0);
        for (event, at_us) in events
            .into_iter()
            .zip(times.unwrap_or_else(|| time::in_order(stamps.len())))
        {
            now = at_us.clamp(now, time::LAST_US);
            let event = Event {
                at_us: now,
                ..event
            };
            if event.process == "nemesis" {
                calls.nemesis.push(event);
            } else if event.kind == "invoke" {
                open.insert(event.process, calls.all.len());
                calls.all.push(Call {
                    called: event,
                    ended: None,
                    worker: worker(event.process),
                    node: None,
                    answered_by: None,
                });
            } else if let Some(place) = open.remove(event.process) {
                calls.all[place].ended = Some(event);
            }
        }
        calls.join_workers();
        (!calls.all.is_empty()).then_some(calls)
    }

    /// With n workers, process p + n follows process p. Takes the least n for which that fits.
    fn join_workers(&mut self) -> Option<()> {
        const WORKERS_MAX: u64 = 1000;
        let mut lives: BTreeMap<u64, (u64, Option<u64>)> = BTreeMap::new();
        for call in &self.all {
            let life = lives
                .entry(call.called.process.parse().ok()?)
                .or_insert((call.called.at_us, None));
            life.1 = call.ended.filter(|it| it.kind == "info").map(|it| it.at_us);
        }
        let fits = |&count: &u64| {
            let follows = |process: u64, born: u64| {
                lives
                    .get(&(process - count))
                    .and_then(|it| it.1)
                    .is_some_and(|end| end <= born)
            };
            lives
                .range(count..)
                .all(|(&process, life)| follows(process, life.0))
        };
        let count = (1..=WORKERS_MAX).find(fits)?;
        for call in &mut self.all {
            call.worker = format!("p{}", call.called.process.parse::<u64>().ok()? % count);
        }
        Some(())
    }

    /// Has the operations judged, or only listed if they are not those of a key-value store.
    pub(super) fn tell(&self, draft: &mut Draft) -> Result<(), ImportError> {
        self.tell_errors(draft);
        let is_known = |f: &&str| {
            matches!(
                *f,
                "read" | "get" | "write" | "put" | "cas" | "append" | "delete" | ""
            )
        };
        if let Some(other) = self
            .all
            .iter()
            .map(|it| it.called.f)
            .find(|it| !is_known(it))
        {
            draft.note(format!(
                "The answers are not judged here: “{}” is no operation of a key-value store.",
                short(other)
            ));
            for call in &self.all {
                let operation = call.listed(draft.client(&call.worker));
                draft.run.operations.push(operation);
            }
            draft.run.undecided = true;
            return Ok(());
        }
        let mut answers = Answers {
            history: self.history(draft)?,
            ..Answers::default()
        };
        // A comment may hold what looks like an event. Then the checker's reading counts, which has no times.
        let is_same = answers.history.records().len() == self.all.len();
        for (place, record) in answers.history.records().iter().enumerate() {
            let call = self.all.get(place).filter(|_| is_same);
            let name = call.map_or_else(
                || worker(bare(&answers.history.process(record.process).to_string())),
                |it| it.worker.clone(),
            );
            answers.clients.insert(record.process, draft.client(&name));
            let mut happened = |place: usize, event: Option<Event>, node| {
                let at_us = event.map_or(place as u64 * time::STEP_US, |it| it.at_us);
                answers.moments.insert(place, Moment { at_us, node });
            };
            let called = call.map(|it| it.called);
            happened(record.called_at, called, call.and_then(|it| it.node));
            if let Some((end, _)) = record.ended {
                let ended = call.and_then(|it| it.ended).or(called);
                happened(end, ended, call.and_then(|it| it.answered_by));
            }
        }
        if !is_same {
            draft.run.clock = Clock::Order;
        } else if let Some(stricter) = self.stricter(&answers.history) {
            answers.history = stricter;
            draft.note("“No such key” and “another value” are taken as answers here. Maelstrom passes over both, so it may call this run valid.");
        }
        draft.answers = Some(answers);
        Ok(())
    }

    /// An operation shows only that it failed. Why it did goes on its client's lane, unless that is an answer.
    fn tell_errors(&self, draft: &mut Draft) {
        let is_trouble = |it: &Event| {
            let name = fields::items(it.error).next().unwrap_or(it.error);
            it.kind != "ok"
                && !matches!(
                    name,
                    "" | "nil" | "null" | ":key-does-not-exist" | ":precondition-failed"
                )
        };
        for call in &self.all {
            if let Some(end) = call.ended.filter(is_trouble) {
                let client = draft.client(&call.worker);
                draft.line(
                    Some(client),
                    end.at_us,
                    &format!("{}: {}", end.f, end.error),
                );
            }
        }
    }

    fn history(&self, draft: &mut Draft) -> Result<History, ImportError> {
        let text = &*self.file.body;
        History::from_text(text.as_bytes()).or_else(|error| {
            let whole = text
                .trim_end()
                .rsplit_once('\n')
                .filter(|it| !it.1.ends_with(['}', ']']));
            let history = whole.and_then(|it| History::from_text(it.0.as_bytes()).ok());
            draft.note("The last line of the history is cut off, and left out.");
            history.ok_or_else(|| self.file.fault(error.to_string()))
        })
    }

    /// Two of Maelstrom's errors tell what a key held. Returns the history with these as answers, if only they
    /// show it to be wrong.
    fn stricter(&self, history: &History) -> Option<History> {
        const STEPS_MAX: u64 = 500_000;
        let mut stricter = None;
        for (place, call) in self.all.iter().enumerate() {
            let error = call
                .ended
                .filter(|it| it.kind == "fail")
                .and_then(|it| fields::items(it.error).next());
            let answer = match (call.called.f, error) {
                ("read", Some(":key-does-not-exist")) => Answer::Value(Value::Null),
                // Some nodes tell a compare-and-set the one error for the other.
                ("cas", Some(":key-does-not-exist" | ":precondition-failed")) => {
                    Answer::NotSwapped { found: None }
                }
                _ => continue,
            };
            stricter
                .get_or_insert_with(|| history.clone())
                .take_as_answer(place, answer);
        }
        let is_wrong = |it: &History| matches!(it.check(STEPS_MAX), Verdict::NotLinearizable(_));
        stricter.filter(|it| is_wrong(it) && !is_wrong(history))
    }
}

impl Call<'_> {
    fn listed(&self, client: usize) -> Operation {
        let (outcome, answer) = match self.ended {
            Some(it) if it.kind == "ok" => (Outcome::Ok, it.value),
            Some(it) if it.kind == "fail" => (Outcome::Fail, "refused"),
            _ => (Outcome::Info, "no answer"),
        };
        Operation {
            client,
            node: self.node,
            answered_by: self.answered_by,
            called_us: self.called.at_us,
            ended_us: self.ended.map(|it| it.at_us),
            key: String::new(),
            asked: short(
                format!("{} {}", self.called.f, self.called.value).trim_end_matches(" nil"),
            ),
            outcome,
            answer: short(answer),
        }
    }
}

/// `p3` for process 3. In our own histories, `C1.7` is the seventh request of `C1`.
fn worker(process: &str) -> String {
    match process.split_once('.') {
        Some((client, request)) if client.starts_with('C') && request.parse::<u64>().is_ok() => {
            client.into()
        }
        _ if process.parse::<u64>().is_ok() => format!("p{process}"),
        _ => process.into(),
    }
}

fn of_map(map: &str) -> Option<(Event<'_>, Option<u64>)> {
    let fields = Fields::of(map.strip_suffix('}')?);
    let [f, value, error] = ["f", "value", "error"].map(|it| fields.raw(it).unwrap_or_default());
    let event = Event {
        at_us: 0,
        process: fields.word("process")?,
        kind: fields.word("type")?,
        f: bare(f),
        value,
        error,
    };
    Some((event, fields.number("time").map(|ns| ns / 1000)))
}

/// A line of `history.txt`, or of Jepsen's log.
fn of_line(line: &str, zero_us: u64) -> Option<(Event<'_>, Option<u64>)> {
    let at = [":invoke", ":ok", ":fail", ":info"]
        .iter()
        .filter_map(|it| line.find(it))
        .min()?;
    let process = line[..at]
        .split_whitespace()
        .next_back()
        .filter(|it| *it == ":nemesis" || it.parse::<u64>().is_ok())?;
    let mut forms = fields::forms(&line[at..]);
    let [kind, f, value, error] = [(); 4].map(|()| forms.next().unwrap_or_default());
    // In the last column, an error may be a sentence without quotes.
    let error = line[at..].splitn(4, '\t').nth(3).map_or(error, str::trim);
    let event = Event {
        at_us: 0,
        process: bare(process),
        kind: bare(kind),
        f: bare(f),
        value,
        error,
    };
    Some((
        event,
        time::wall(&line[..at]).map(|it| it.0.saturating_sub(zero_us)),
    ))
}
