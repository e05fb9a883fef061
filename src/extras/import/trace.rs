//! Reads Raftarium's own JSON Lines, as `raftarium export jsonl` writes them.

use std::collections::BTreeMap;

use raftarium_history::{self as history, Completion};
use raftarium_judge::failure;
use raftarium_judge::run::{Clock, Entry, FaultKind, LogChange, Lost, Message, Role};
use raftarium_raft::kv;
use raftarium_sim::violation::Violation;
use serde::Deserialize as _;
use serde_json::Value;

use super::draft::{Answers, Draft};
use super::text::{Text, short, start};
use super::time::LAST_US;
use super::{Form, Reading};

/// The maximum number of entries shown for one change of a log. If there are more, only the last are shown.
pub(super) const ENTRIES_MAX: u64 = 256;

pub(super) fn read(texts: &[Text]) -> Reading {
    let is_trace = |it: &&Text| {
        start(it.body.trim_start(), 1 << 20)
            .lines()
            .take(1)
            .any(|it| it.contains("\"raftarium-trace\""))
    };
    let Some(text) = texts.iter().find(is_trace) else {
        return Ok(None);
    };
    // An interrupted export may end within a character, which was decoded as the replacement character.
    let body = text
        .body
        .strip_suffix(char::REPLACEMENT_CHARACTER)
        .unwrap_or(&text.body);
    if body.contains([char::REPLACEMENT_CHARACTER, '\0']) {
        text.check_encoding()?;
    }
    let mut trace = Trace {
        draft: Draft::new(Form::Trace, [text]),
        in_flight: BTreeMap::new(),
        last_index: BTreeMap::new(),
        processes: BTreeMap::new(),
        heard: BTreeMap::new(),
    };
    let lines = (1..).zip(body.lines());
    let mut lines = lines
        .filter(|(_, it)| !it.trim().is_empty())
        .enumerate()
        .peekable();
    while let Some((place, (number, line))) = lines.next() {
        let read = match serde_json::from_str::<Value>(line) {
            Ok(head) if place == 0 && head["version"] != 1 => {
                return Err(text.error("version: only 1 is known; a newer Raftarium may read it"));
            }
            Ok(head) if place == 0 => trace.head(&head),
            Ok(happening) => trace.happening(&happening),
            Err(error)
                if place > 0
                    && lines.peek().is_none()
                    && line.starts_with('{')
                    && error.is_eof() =>
            {
                trace.draft.note("The last line is cut off, and left out.");
                trace.draft.is_cut_off = true;
                break;
            }
            Err(_) => None,
        };
        read.ok_or_else(|| {
            text.error(format!(
                "line {number} is not as `raftarium export jsonl` writes it"
            ))
        })?;
    }
    Ok(Some(trace.draft))
}

/// Parses the name of a role, as Raftarium's traces or etcd's write it.
pub(super) fn role(name: &str) -> Option<Role> {
    Some(
        match name.to_ascii_lowercase().trim_start_matches("state") {
            "follower" => Role::Follower,
            "precandidate" | "pre_candidate" | "pre-candidate" => Role::PreCandidate,
            "candidate" => Role::Candidate,
            "leader" => Role::Leader,
            _ => return None,
        },
    )
}

/// A client's request, identified by its sequence number.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct RequestId {
    client: usize,
    sequence: u64,
}

struct Trace {
    draft: Draft,
    /// The index in the run of each message in flight, by the message's number.
    in_flight: BTreeMap<u64, usize>,
    last_index: BTreeMap<usize, u64>,
    /// The history's process number for each request. A client may have several pending requests, so each
    /// request gets its own process.
    processes: BTreeMap<RequestId, u64>,
    /// For each lane, the replica from which it last received a message.
    heard: BTreeMap<usize, usize>,
}

fn number(value: &Value) -> Option<u64> {
    value.as_u64().filter(|&it| it <= LAST_US)
}

impl Trace {
    fn head(&mut self, head: &Value) -> Option<()> {
        let (draft, at_us) = (&mut self.draft, number(&head["from_us"])?);
        draft.is_exact = true;
        draft.run.clock = Clock::Virtual;
        draft.run.seed = head["seed"].as_u64();
        draft.run.end_us = number(&head["to_us"])?;
        if at_us == 0 {
            draft.answers = Some(Answers::default());
        } else {
            draft.note("The answers are not judged: the trace does not begin with the run, so what the keys held is unknown.");
        }
        for replica in head["beginning"]["replicas"].as_array()? {
            let node = draft.node(&format!("R{}", replica["id"]));
            draft.becomes(
                node,
                at_us,
                role(replica["role"].as_str()?)?,
                number(&replica["term"])?,
            );
            match replica["status"].as_str()? {
                "crashed" => draft.begin(node, at_us, FaultKind::Kill),
                "paused" => draft.begin(node, at_us, FaultKind::Pause),
                _ => {}
            }
        }
        Some(())
    }

    fn lane(&mut self, place: &Value) -> Option<usize> {
        Some(match place.get("replica") {
            Some(id) => self.draft.node(&format!("R{id}")),
            None => self.draft.client(&format!("C{}", place.get("client")?)),
        })
    }

    fn happening(&mut self, happening: &Value) -> Option<()> {
        let (at_us, lane) = (number(&happening["at_us"])?, self.lane(&happening["place"]));
        let (name, what) = happening["what"].as_object()?.iter().next()?;
        let is_replica = happening["place"].get("replica").is_some();
        if name == "noted" {
            self.alarm(at_us, what);
        }
        match &**name {
            "sent" => self.message(what, at_us).map(drop)?,
            "received" => {
                let message = self.message(&what["letter"], at_us)?;
                message.arrived_us = Some(at_us.max(message.sent_us));
                let sender = &what["letter"]["from"];
                if sender.get("replica").is_some() {
                    let from = self.lane(sender)?;
                    self.heard.insert(lane?, from);
                }
            }
            "lost" => {
                self.message(&what["letter"], at_us)?.lost =
                    Some(match what["cause"].as_str()? {
                        "cut" => Lost::Cut,
                        "dead" | "away" => Lost::Down,
                        _ => Lost::Dropped,
                    });
            }
            "asked" | "told" | "gave_up" if !is_replica && self.draft.answers.is_some() => {
                self.request(lane?, at_us, name, what)?;
            }
            _ if is_replica => self.replica(lane?, at_us, name, what)?,
            _ => self.draft.line(lane, at_us, &format!("{name} {what}")),
        }
        Some(())
    }

    /// Records the findings of the simulator's own checkers: the first violation as the run's failure, and a
    /// stuck run as a note. Those checkers see disks and stores, which a trace does not have.
    fn alarm(&mut self, at_us: u64, noted: &Value) {
        if let Some(why) = noted["stuck"]["why"].as_str() {
            self.draft.note(short(why));
        }
        let broken = noted["violated"]["violation"].as_object();
        let (None, Some(broken)) = (&self.draft.reported, broken) else {
            return;
        };
        let failure = match Violation::deserialize(broken) {
            Ok(violation) => {
                let property = violation.blamed_property();
                let title = format!("A property is broken: {}", property.name);
                let failure = self.draft.report(at_us, &title, &violation.to_string());
                failure.causes = vec![failure::Cause::Imported(
                    property.statement.trim_end_matches('.'),
                )];
                failure
            }
            // A newer Raftarium may know more properties.
            Err(_) => self
                .draft
                .report(at_us, "A property is broken", &noted.to_string()),
        };
        failure.kind = failure::Kind::Raft;
    }

    /// Returns the message in flight with the envelope's number, which then no longer counts as in flight. If
    /// there is none, adds a new message in flight and returns it.
    fn message(&mut self, envelope: &Value, sent_us: u64) -> Option<&mut Message> {
        let id = envelope["message"].as_u64()?;
        let (from, to) = (self.lane(&envelope["from"])?, self.lane(&envelope["to"])?);
        let messages = &mut self.draft.run.messages;
        if let Some(place) = self.in_flight.remove(&id) {
            return messages.get_mut(place);
        }
        self.in_flight.insert(id, messages.len());
        let (kind, text) = (
            short(envelope["kind"].as_str()?),
            short(&envelope.to_string()),
        );
        messages.push(Message::new(from, to, sent_us, &kind, &text));
        messages.last_mut()
    }

    fn replica(&mut self, node: usize, at_us: u64, name: &str, what: &Value) -> Option<()> {
        let draft = &mut self.draft;
        let field = |name: &str| number(&what[name]);
        match name {
            "became" => draft.becomes(node, at_us, role(what["role"].as_str()?)?, field("term")?),
            "crashed" => {
                draft.end(node, at_us, FaultKind::Pause);
                draft.begin(node, at_us, FaultKind::Kill);
                draft.steps_down(node, at_us);
            }
            "started" => draft.end(node, at_us, FaultKind::Kill),
            "paused" => draft.begin(node, at_us, FaultKind::Pause),
            "resumed" => draft.end(node, at_us, FaultKind::Pause),
            "committed" => draft.change(node, at_us, |it| it.commit = field("last")),
            "appended" => self.log(node, at_us, field("first")?, field("last")?, field("term")?),
            "truncated" => self.log(
                node,
                at_us,
                field("last_index")? + 1,
                field("last_index")?,
                0,
            ),
            "restored" if self.last_index.get(&node).copied() < field("index") => {
                self.log(node, at_us, field("index")? + 1, field("index")?, 0);
            }
            _ => draft.line(Some(node), at_us, &format!("{name} {what}")),
        }
        Some(())
    }

    fn log(&mut self, node: usize, at_us: u64, first: u64, last: u64, term: u64) {
        let from = first.max(last.saturating_sub(ENTRIES_MAX) + 1);
        let before = self.last_index.insert(node, last).unwrap_or(0);
        let entries = (from..=last)
            .map(|_| Entry {
                term,
                command: None,
            })
            .collect();
        let snapshot = from > before + 1 || from > first;
        self.draft.change(node, at_us, |it| {
            it.log = Some(LogChange {
                from,
                entries,
                snapshot,
            });
        });
    }

    fn request(&mut self, client: usize, at_us: u64, name: &str, what: &Value) -> Option<()> {
        let answers = self.draft.answers.as_mut()?;
        let next = self.processes.len() as u64;
        let sequence = number(&what["sequence"])?;
        let process = *self
            .processes
            .entry(RequestId { client, sequence })
            .or_insert(next);
        answers.clients.insert(process, client);
        let taken = match name {
            "asked" => {
                let (key, operation) =
                    history::asked(&kv::Operation::deserialize(&what["operation"]).ok()?);
                answers.history.invoke(process, key, operation)
            }
            "told" => answers.history.end(
                process,
                history::answered(&kv::Answer::deserialize(&what["answer"]).ok()?),
            ),
            _ => answers.history.end(process, Completion::Info),
        };
        answers.happened(
            at_us,
            self.heard.get(&client).copied().filter(|_| name == "told"),
        );
        taken.ok()
    }
}
