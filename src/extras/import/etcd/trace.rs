//! Reads the state trace that etcd's Raft writes when it is built `with_tla`. Each line is one event in JSON,
//! either bare or wrapped by a logger.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Clock, Entry, LogChange, Lost, Message, Role};

use super::members::Members;
use crate::draft::Draft;
use crate::fields::{self, Fields};
use crate::text::{Text, between};
use crate::time::{LAST_US, Span};
use crate::trace::{ENTRIES_MAX, role};
use crate::traffic::{Address, End, FaultIndex, Traffic};
use crate::{Form, Reading};

#[expect(clippy::unnecessary_wraps, reason = "all readers have one type")]
pub(crate) fn read(texts: &[Text]) -> Reading {
    let files: Vec<(&Text, Vec<&str>)> = texts
        .iter()
        .filter_map(|it| Some((it, records(&it.body)?)))
        .collect();
    if files.is_empty() {
        return Ok(None);
    }
    // A folder may hold the traces of many tests. If several files each show a new cluster starting, read
    // only the first of those with the worst verdict.
    let clusters = files.chunks(1).filter(|file| founds_cluster(&file[0].1));
    let mut shown = &files[..];
    if files.len() > 1 && clusters.clone().nth(1).is_some() {
        let rank = |test: &&[(&Text, Vec<&str>)]| {
            let run = draft_of(test).finish().unwrap_or_default();
            (run.failure.is_none(), !run.undecided)
        };
        shown = clusters.min_by_key(rank).unwrap_or(shown);
    }
    Ok(Some(draft_of(shown)))
}

/// Reads the records of these files as one run.
fn draft_of<'a>(files: &[(&'a Text<'a>, Vec<&'a str>)]) -> Draft {
    let mut trace = Trace {
        draft: Draft::new(Form::EtcdTrace, files.iter().map(|&(file, _)| file)),
        traffic: Traffic::default(),
        logs: BTreeMap::new(),
        members: Members::default(),
    };
    trace.draft.is_exact = true;
    trace.draft.zone_us = files
        .iter()
        .find_map(|(_, records)| super::zone_us(records.first()?));
    let (mut all, mut latest_us) = (Vec::new(), BTreeMap::new());
    for (_, records) in files {
        let stamps: Vec<_> = records.iter().map(|it| super::stamp(it)).collect();
        let mut times = super::times(&mut trace.draft, &stamps);
        // Never let a member's times decrease, so that its events stay in order even if its clock steps back,
        // or if it has several files without times.
        if trace.draft.run.clock == Clock::Real {
            latest_us.clear();
        }
        for (at_us, record) in times.iter_mut().zip(records) {
            let id = between(record, "\"nid\"", ",").map(|it| it.trim_end_matches('}'));
            let latest_us = latest_us.entry(id).or_insert(0);
            *latest_us = (*at_us).max(*latest_us);
            *at_us = *latest_us;
        }
        let span = Span::of(&times);
        all.extend(
            times
                .into_iter()
                .zip(records)
                .map(|(at_us, record)| (at_us, span, record)),
        );
    }
    all.sort_by_key(|&(at_us, ..)| at_us);
    let has_one_clock = files.len() == 1 || trace.draft.run.clock == Clock::Real;
    for (at_us, span, record) in all {
        match Event::of(record) {
            Some(event) => trace.event(&event, at_us, has_one_clock.then_some(span)),
            None => trace.draft.line(None, at_us, record),
        }
    }
    trace.finish(has_one_clock)
}

/// True if a trace file shows a new cluster starting: it has events of several members before the first
/// election.
fn founds_cluster(records: &[&str]) -> bool {
    let events = records.iter().filter_map(|it| Event::of(it));
    let early = events.take_while(|it| it.term <= 1 && it.role == Role::Follower);
    early.map(|it| it.id).collect::<BTreeSet<_>>().len() > 1
}

/// True if no message arrives before a message that was sent earlier on the same link.
fn keeps_order(messages: &[Message]) -> bool {
    let mut latest = BTreeMap::new();
    let mut arrived = messages.iter().filter(|it| it.arrived_us.is_some());
    arrived.all(|it| {
        let before = latest.insert((it.from, it.to), it);
        before
            .is_none_or(|before| before.sent_us == it.sent_us || before.arrived_us <= it.arrived_us)
    })
}

/// Marks a message that never arrived as lost if a later message of the same kind arrived on the same link.
/// This finds losses even in the trace of a test, which lasts only milliseconds. Without a common clock, a
/// message is not marked if the later one is identical, because the two can't be distinguished.
fn lose_overtaken(messages: &mut [Message], has_one_clock: bool) {
    let (mut firsts, mut spans) = (BTreeMap::new(), BTreeMap::new());
    let link = |it: &Message| (it.from, it.to, it.kind.clone());
    for (place, it) in messages.iter().enumerate() {
        if it.arrived_us.is_some() {
            // Consider only the messages from the first one that arrived on this link, because the receiver's
            // file may begin late.
            let first = *firsts.entry((it.from, it.to)).or_insert(place);
            spans.insert(link(it), first..place);
        }
    }
    for place in 0..messages.len() {
        let it = &messages[place];
        if it.arrived_us.is_none()
            && let Some(span) = spans.get(&link(it))
            && span.contains(&place)
            && (has_one_clock || messages[span.end].text != it.text)
        {
            messages[place].lost = Some(Lost::Unknown);
        }
    }
}

/// Returns the lines of a trace, or its JSON objects if it does not have one on each line. Returns `None` if
/// the text is not a trace.
fn records(text: &str) -> Option<Vec<&str>> {
    let is_trace = |records: &Vec<&str>| records.iter().any(|it| Event::of(it).is_some());
    if !text.contains("\"nid\"") {
        return None;
    }
    let is_array = text
        .trim_start()
        .strip_prefix('[')
        .is_some_and(|it| it.trim_start().starts_with('{'));
    let lines = (!is_array).then(|| text.lines().collect()).filter(is_trace);
    lines.or_else(|| Some(fields::maps(text).collect()).filter(is_trace))
}

/// Returns whether an event's name denotes the send or the arrival of a message, or `None` for any other
/// event. Forks, and other libraries that use etcd's format, have their own names for an arrival.
fn end_of(event: &str) -> Option<End> {
    match event.get(..4)? {
        "Send" => Some(End::Sent),
        "Rece" | "Recv" | "Hand" => Some(End::Arrived),
        _ => None,
    }
}

struct Event<'a> {
    name: &'a str,
    id: &'a str,
    role: Role,
    term: u64,
    fields: Fields<'a>,
    state: Fields<'a>,
}

impl<'a> Event<'a> {
    fn of(record: &'a str) -> Option<Self> {
        // Reject a line that is cut off, because it may end in the middle of a number.
        if !record.trim_end().trim_end_matches(',').ends_with('}') {
            return None;
        }
        let outer = Fields::of(&record[record.find('{')?..]);
        let fields = outer
            .raw("event")
            .filter(|it| it.starts_with('{'))
            .map_or(outer, Fields::of);
        let state = Fields::of(fields.raw("state")?);
        Some(Self {
            name: fields.word("name").or_else(|| fields.word("event"))?,
            id: fields.word("nid")?,
            role: role(fields.word("role")?)?,
            term: state.number("term")?,
            fields,
            state,
        })
    }
}

/// A follower's acceptance of a leader's entries.
#[derive(Clone, Copy)]
struct Accepted {
    leader: usize,
    /// The index of the last accepted entry.
    last: u64,
}

struct Trace<'a> {
    draft: Draft,
    traffic: Traffic,
    logs: BTreeMap<usize, Log>,
    members: Members<'a>,
}

/// A member's log. The trace has only its length, so the term of each entry is inferred from the leader that
/// appended it.
#[derive(Default)]
struct Log {
    last: u64,
    terms: BTreeMap<u64, u64>,
    /// The index after which the entries of the latest `MsgApp` began.
    offered: u64,
    /// True if the latest message that arrived was a snapshot.
    is_restoring: bool,
}

impl<'a> Trace<'a> {
    /// Adds an event to the draft. `span` is the time that the event's file covers, if all files have one
    /// clock.
    fn event(&mut self, event: &Event<'a>, at_us: u64, span: Option<Span>) {
        let node = self.draft.node(event.id);
        if let Some(span) = span {
            self.traffic.watch(node, span);
        }
        self.members
            .acts(&mut self.draft, node, at_us, event.name == "InitState");
        if event.role == Role::Leader
            && let Some(conf) = event.fields.raw("conf")
        {
            self.members
                .configure(&mut self.draft, at_us, event.term, conf);
        }
        // These events come before the replica has read its term from the disk.
        let is_starting = event.term == 0 && matches!(event.name, "InitState" | "ApplyConfChange");
        // A fall back to term 0 or 1 is not an ordinary crash, which may lose the newest terms but hardly all
        // of them.
        if !is_starting && event.term <= 1 && event.term < self.draft.state(node).term {
            self.draft.rerun_us.get_or_insert(at_us);
            self.draft.note(
                "A member begins again from its first term: it has lost its disk, or these are \
                 several runs.",
            );
        }
        let message = event.fields.raw("msg").filter(|it| it.starts_with('{'));
        let message = message.zip(end_of(event.name));
        let accepted = message.and_then(|(text, end)| self.message(node, at_us, end, text));
        if message.is_none() && !matches!(event.name, "Ready" | "Advance" | "Commit" | "Replicate")
        {
            let more = event.fields.raw("prop").unwrap_or_default();
            self.draft
                .line(Some(node), at_us, &format!("{} {more}", event.name));
        }
        if is_starting {
            return self.draft.steps_down(node, at_us);
        }
        let log = self.log(node, event, accepted);
        let vote = event
            .state
            .any_of(&["vote", "votedfor"])
            .filter(|it| !matches!(*it, "0" | "" | "null"));
        let vote = vote.map(|it| self.draft.node(it));
        self.draft.change(node, at_us, |state| {
            (state.role, state.term, state.vote) = (event.role, event.term, vote);
            (state.commit, state.log) = (event.state.number("commit"), log);
        });
    }

    fn finish(self, has_one_clock: bool) -> Draft {
        let mut draft = self.draft;
        draft.run.messages = self
            .traffic
            .settle(true)
            .into_iter()
            .map(|it| it.message)
            .collect();
        if !has_one_clock || keeps_order(&draft.run.messages) {
            lose_overtaken(&mut draft.run.messages, has_one_clock);
        }
        if has_one_clock {
            self.members.end_silent(&mut draft);
            let fault_index = FaultIndex::of(&draft.run.faults);
            for it in draft
                .run
                .messages
                .iter_mut()
                .filter(|it| it.arrived_us.is_none())
            {
                it.lost = fault_index.loss(it.from, it.to, it.sent_us).or(it.lost);
            }
        } else {
            draft.note(
                "The files have no times, so only the order within each is right, and not the \
                 order between members. A loss shows only if a later message arrived.",
            );
        }
        draft.note(
            "A message counts as lost if it was sent, and its receiver's file goes on without its \
             arrival. The trace does not record partitions.",
        );
        draft
    }

    /// Records the send or the arrival of a message. If `node` sends an answer that accepts entries, returns
    /// their leader and the last accepted index.
    fn message(&mut self, node: usize, at_us: u64, end: End, text: &str) -> Option<Accepted> {
        let fields = Fields::of(text);
        let other = fields.word(if end == End::Sent { "to" } else { "from" })?;
        // etcd has no member 0. A message with that id at both ends comes from the member's own program.
        if other == "0" && fields.word("from") == fields.word("to") {
            self.draft.line(Some(node), at_us, text);
            return None;
        }
        let other = self.draft.node(other);
        // Skip the messages that a replica sends to itself, which only report what its disk has written.
        if other == node {
            return None;
        }
        let (kind, index) = (fields.word("type")?, fields.number("index"));
        let rejects = fields.word("reject") == Some("true");
        let mut marks = ["term", "index", "logTerm", "entries", "commit"]
            .map(|it| fields.number(it))
            .to_vec();
        marks.push(Some(rejects.into()));
        let address = Address::seen_by(node, end, other, kind, &marks);
        self.traffic.add(address, end, at_us, text);
        if end == End::Arrived
            && let Some(log) = self.logs.get_mut(&node)
        {
            log.is_restoring = matches!(kind, "MsgSnap" | "MsgSnapshot");
        }
        if end == End::Arrived && matches!(kind, "MsgApp" | "MsgAppend") {
            self.logs.entry(node).or_default().offered = index?;
        }
        let accepts = !rejects && matches!(kind, "MsgAppResp" | "MsgAppendResponse");
        (end == End::Sent && accepts).then_some(Accepted {
            leader: other,
            last: index?,
        })
    }

    fn log(&mut self, node: usize, event: &Event, accepted: Option<Accepted>) -> Option<LogChange> {
        let last = event.fields.number("log")?.min(LAST_US);
        let is_new = !self.logs.contains_key(&node);
        let mut log = self.logs.remove(&node).unwrap_or_default();
        if log.is_restoring && last != log.last && event.state.number("commit") == Some(last) {
            self.logs.insert(
                node,
                Log {
                    last,
                    ..Log::default()
                },
            );
            return Some(LogChange {
                from: last + 1,
                entries: Vec::new(),
                snapshot: true,
            });
        }
        // Use the leader's log to infer the terms of the accepted entries only if the leader is still in this
        // term. Later, its log may have changed.
        let leader =
            accepted.filter(|accepted| self.draft.state(accepted.leader).term == event.term);
        let leader = leader.and_then(|accepted| self.logs.get(&accepted.leader));
        let agreed = accepted.map_or(0, |accepted| accepted.last);
        let term = |index: u64| match leader.and_then(|it| it.terms.get(&index)) {
            Some(&term) if index <= agreed => term,
            _ if event.role == Role::Leader && !is_new => event.term,
            _ => 0,
        };
        let (kept, shown) = (log.last.min(last), last.saturating_sub(ENTRIES_MAX));
        let is_replaced = |index: &u64| {
            term(*index) > 0 && log.terms.get(index).is_some_and(|&it| it != term(*index))
        };
        let replaced = (log.offered.max(shown)..agreed.min(kept))
            .map(|it| it + 1)
            .find(is_replaced);
        let change = (replaced.is_some() || last != log.last).then(|| {
            let from = replaced.unwrap_or(kept.max(shown) + 1);
            log.terms.split_off(&from);
            log.terms
                .extend((from..=last).map(|index| (index, term(index))));
            let entries = (from..=last).map(|index| Entry {
                term: term(index),
                command: None,
            });
            LogChange {
                from,
                entries: entries.collect(),
                snapshot: shown > kept,
            }
        });
        self.logs.insert(node, Log { last, ..log });
        change
    }
}
