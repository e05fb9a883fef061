//! The event graph of a stretch of a run, for a diagram: all its happenings as one array of numbers, and the
//! details of a single happening.

use js_sys::{Float64Array, Uint8Array, Uint32Array};
use raftarium_raft::Decision;
use raftarium_sim::causality::{
    Beginning, CausalGraph, Happening, HappeningId, MessageSummary, Outcome, What,
};
use raftarium_sim::notice::AttemptEnd;
use raftarium_sim::view::LinkView;
use raftarium_sim::{TraceProgress, Tracing};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use super::error::{argument, refused};
use super::simulation::Simulation;
use super::values::{branch_id, endpoint, give, js_number, place, small, whole};

/// The offset of each field within a happening of `Simulation.traced()`.
#[wasm_bindgen]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HappeningField {
    /// The time of the happening, in microseconds.
    AtUs = 0,
    /// The number of the simulator event during which the happening occurred.
    Event = 1,
    /// The place: a replica's id, a client's id negated, 0 for the network, or 65,536 for outside.
    Place = 2,
    /// The kind of happening, as a `HappeningKind`.
    What = 3,
    /// The id of the happening's main cause, or −1 if none is known.
    Cause = 4,
    /// The id of the happening's message, or −1 if there is none.
    Message = 5,
    /// The other end of the happening's message, encoded like `Place`: the receiver for a `Sent` happening,
    /// and otherwise the sender. It is 0 if there is no message.
    Other = 6,
    /// The kind of the happening's message as an index into `messageKinds()`, or −1 if there is no message.
    MessageKind = 7,
    /// The term that the happening concerns, or 0 if there is none.
    Term = 8,
    /// The log index that the happening concerns, the sequence number of a client's request, or a session
    /// number for `SessionRenewed`. It is 0 if there is no such number.
    Number = 9,
    /// A detail that depends on the kind, and is 0 for the kinds that are not listed here.
    ///
    /// - `Sent`: the number of entries in the message.
    /// - `Lost`: the share of its way that the message had travelled, in millionths.
    /// - `Received`: 0 if the message was processed, or else a code for the reason why it was not.
    /// - `Became` and `TimedOut`: 0 for follower, 1 for pre-candidate, 2 for candidate and 3 for leader.
    /// - `Decided`: 1 if a rule was broken.
    /// - `Wrote`: 1 if the term or the vote was written.
    /// - `GaveUp`: 1 if a redirect ended the only attempt.
    Detail = 10,
    /// Not a field: how many numbers a happening takes.
    Stride = 11,
}

/// The kind of a happening.
#[wasm_bindgen]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HappeningKind {
    /// A message is sent.
    Sent = 0,
    /// A message is received.
    Received = 1,
    /// A message is lost.
    Lost = 2,
    /// A replica starts.
    Started = 3,
    /// A replica crashes.
    Crashed = 4,
    /// A replica is paused.
    Paused = 5,
    /// A replica is resumed.
    Resumed = 6,
    /// A replica's timer expires, or a clock tick makes the replica act for another reason.
    TimedOut = 7,
    /// A replica makes a decision by one of Raft's rules.
    Decided = 8,
    /// A role or a term has changed.
    Became = 9,
    /// Entries are appended.
    Appended = 10,
    /// Entries are deleted from the end of a log.
    Truncated = 11,
    /// Entries are committed.
    Committed = 12,
    /// A disk finishes a write.
    Wrote = 13,
    /// An entry is applied.
    Applied = 14,
    /// A snapshot is installed.
    Restored = 15,
    /// A snapshot is taken.
    SnapshotTaken = 16,
    /// A read is served without the log.
    ReadServed = 17,
    /// A client is given an operation to request.
    Asked = 18,
    /// A client receives an answer.
    Told = 19,
    /// A client gives up.
    GaveUp = 20,
    /// A client opens another session.
    SessionRenewed = 21,
    /// An action is applied from outside.
    Done = 22,
    /// A property is violated, a read is stale, or the cluster is stuck.
    Noted = 23,
}

/// The state of the world at the start of the traced stretch, and the changes of its links since.
#[derive(Serialize, Tsify)]
pub struct TraceBeginning {
    /// The state of the world at the start of the stretch.
    pub beginning: Beginning,
    /// Each change of the set of cut links, in order.
    pub cuts: Vec<CutsSince>,
}

/// The links that are cut from a given time on.
#[derive(Serialize, Tsify)]
pub struct CutsSince {
    /// The time from which these links are cut, in microseconds.
    pub at_us: u64,
    /// The links that are cut.
    pub cuts: Vec<LinkView>,
}

#[wasm_bindgen]
impl Simulation {
    /// Starts building the event graph, with causes, of a branch and its ancestors between two times in
    /// microseconds. This replaces any other trace, and does not change the shown moment. Call `traceOn`
    /// until it is done.
    pub fn trace(
        &mut self,
        branch: f64,
        from_us: f64,
        to_us: f64,
    ) -> Result<Ts<TraceProgress>, JsValue> {
        let branch = branch_id(branch, "branch")?;
        let (from_us, to_us) = (whole(from_us, "from_us")?, whole(to_us, "to_us")?);
        let tracing = self.timeline.trace(branch, from_us, to_us);
        let tracing = self.tracing.insert(tracing.map_err(refused)?);
        give(&tracing.progress(&self.timeline))
    }

    /// Continues the trace for at most this many events, and extends it to `to_us` if that is given. Reports
    /// that it is done if no trace is in progress.
    #[wasm_bindgen(js_name = traceOn)]
    pub fn trace_on(
        &mut self,
        events: f64,
        to_us: Option<f64>,
    ) -> Result<Ts<TraceProgress>, JsValue> {
        let events = whole(events, "events")?;
        let to_us = to_us.map(|to_us| whole(to_us, "to_us")).transpose()?;
        let Some(tracing) = &mut self.tracing else {
            return give(&TraceProgress {
                done: true,
                replayed: 0,
                upto_us: 0,
                happenings: 0,
                full: false,
            });
        };
        if let Some(to_us) = to_us {
            tracing.extend(to_us);
        }
        give(&tracing.advance(&self.timeline, events))
    }

    /// Returns the state of the world at the start of the traced stretch, and the changes of its links since.
    #[wasm_bindgen(js_name = traceBeginning)]
    pub fn trace_beginning(&self) -> Result<Ts<TraceBeginning>, JsValue> {
        let graph = self.graph()?;
        let since = |(at_us, cuts): &(u64, Vec<LinkView>)| CutsSince {
            at_us: *at_us,
            cuts: cuts.clone(),
        };
        give(&TraceBeginning {
            beginning: graph.beginning().clone(),
            cuts: graph.cuts().iter().map(since).collect(),
        })
    }

    /// Returns the traced happenings from id `from` on, as `HappeningField.Stride` numbers each. Happenings
    /// are numbered from 0 in the order in which they occurred.
    pub fn traced(&self, from: f64) -> Result<Float64Array, JsValue> {
        let from = usize::try_from(whole(from, "from")?).unwrap_or(usize::MAX);
        let graph = self.graph()?;
        let count = graph.len().saturating_sub(from);
        let mut numbers = Vec::with_capacity(count * HappeningField::Stride as usize);
        for (id, happening) in graph.iter().skip(from) {
            numbers.extend(row(graph, id, happening));
        }
        Ok(Float64Array::from(numbers.as_slice()))
    }

    /// Returns the details of one happening.
    pub fn happening(&self, id: f64) -> Result<Ts<Happening>, JsValue> {
        let graph = self.graph()?;
        let id = happening_id(graph, id)?;
        let happening = graph
            .get(id)
            .ok_or_else(|| argument("id", "there is no such event"))?;
        give(happening)
    }

    /// Returns the ids of a happening's chain of causes: the happening itself, its main cause, that one's
    /// main cause, and so on. The chain has at most `limit` items.
    #[wasm_bindgen(js_name = ledHere)]
    pub fn led_here(&self, id: f64, limit: f64) -> Result<Uint32Array, JsValue> {
        let graph = self.graph()?;
        let id = happening_id(graph, id)?;
        let limit = usize::from(small(limit, "limit")?);
        Ok(ids(graph.led_here(id, limit)))
    }

    /// Returns the ids of at most `limit` direct effects of a happening. Merely following it at the same
    /// place does not count.
    #[wasm_bindgen(js_name = cameOf)]
    pub fn came_of(&self, id: f64, limit: f64) -> Result<Uint32Array, JsValue> {
        let graph = self.graph()?;
        let id = happening_id(graph, id)?;
        let limit = usize::from(small(limit, "limit")?);
        Ok(ids(graph.came_of(id, limit)))
    }

    /// Returns each happening's happened-before relation to happening `id`: 0 if they are concurrent, 1 if it
    /// is in the past of `id`, 2 if it is in the future of `id`, and 3 for `id` itself.
    pub fn relations(&self, id: f64) -> Result<Uint8Array, JsValue> {
        let graph = self.graph()?;
        let id = happening_id(graph, id)?;
        let relations = graph.relations(id);
        let numbers: Vec<u8> = relations.iter().map(|&it| it as u8).collect();
        Ok(Uint8Array::from(numbers.as_slice()))
    }

    fn graph(&self) -> Result<&CausalGraph, JsValue> {
        let tracing = self.tracing.as_ref().map(Tracing::graph);
        tracing.ok_or_else(|| argument("trace", "nothing is traced: call trace() first"))
    }
}

fn happening_id(graph: &CausalGraph, id: f64) -> Result<HappeningId, JsValue> {
    let number = whole(id, "id")?;
    let known = usize::try_from(number).is_ok_and(|number| number < graph.len());
    match u32::try_from(number) {
        Ok(number) if known => Ok(HappeningId(number)),
        _ => Err(argument("id", &format!("there is no event {number}"))),
    }
}

fn ids(all: impl IntoIterator<Item = HappeningId>) -> Uint32Array {
    let numbers: Vec<u32> = all.into_iter().map(|id| id.0).collect();
    Uint32Array::from(numbers.as_slice())
}

/// A happening as the numbers of [`HappeningField`].
fn row(
    graph: &CausalGraph,
    id: HappeningId,
    happening: &Happening,
) -> [f64; HappeningField::Stride as usize] {
    let cause = graph.causes(id).next();
    let message = happening.letter();
    let other = message.map_or(0.0, |message| {
        let ends = [message.from, message.to].map(endpoint);
        ends[usize::from(matches!(happening.what, What::Sent(_)))]
    });
    let Summary {
        kind,
        term,
        number,
        detail,
    } = summary(&happening.what);
    [
        js_number(happening.at_us),
        js_number(happening.event),
        place(happening.place),
        f64::from(kind as u8),
        cause.map_or(-1.0, |cause| f64::from(cause.0)),
        message.map_or(-1.0, |message| js_number(message.message.0)),
        other,
        message.map_or(-1.0, |message| f64::from(message.kind as u8)),
        js_number(term),
        js_number(number),
        f64::from(detail),
    ]
}

/// The fields `What`, `Term`, `Number` and `Detail` of a happening. A field that does not apply is 0.
struct Summary {
    kind: HappeningKind,
    term: u64,
    number: u64,
    detail: u32,
}

fn summary(what: &What) -> Summary {
    let new = |kind, term, number, detail| Summary {
        kind,
        term,
        number,
        detail,
    };
    let of =
        |kind, message: &MessageSummary, detail| new(kind, message.term.0, message.number, detail);
    match what {
        What::Sent(message) => of(HappeningKind::Sent, message, message.entries),
        What::Received {
            letter: message,
            outcome,
        } => {
            let outcome = match outcome {
                Outcome::Taken => 0,
                Outcome::Refused(_) => 1,
                Outcome::OlderTerm { .. } => 2,
                Outcome::NotAsked { .. } => 3,
                Outcome::NothingNew => 4,
            };
            of(HappeningKind::Received, message, outcome)
        }
        What::Lost {
            letter: message,
            way_ppm,
            ..
        } => of(HappeningKind::Lost, message, *way_ppm),
        What::Started {} => new(HappeningKind::Started, 0, 0, 0),
        What::Crashed {} => new(HappeningKind::Crashed, 0, 0, 0),
        What::Paused {} => new(HappeningKind::Paused, 0, 0, 0),
        What::Resumed {} => new(HappeningKind::Resumed, 0, 0, 0),
        What::TimedOut { role } => new(HappeningKind::TimedOut, 0, 0, *role as u32),
        What::Decided(decision) => {
            let broken = matches!(decision, Decision::Broken { .. });
            new(HappeningKind::Decided, 0, 0, u32::from(broken))
        }
        What::Became { role, term, .. } => new(HappeningKind::Became, term.0, 0, *role as u32),
        What::Appended { last, term, .. } => new(HappeningKind::Appended, term.0, last.0, 0),
        What::Truncated { last_index } => new(HappeningKind::Truncated, 0, last_index.0, 0),
        What::Committed { last, .. } => new(HappeningKind::Committed, 0, last.0, 0),
        What::Wrote {
            last_index,
            term,
            vote,
        } => new(HappeningKind::Wrote, term.0, last_index.0, u32::from(*vote)),
        What::Applied { index } => new(HappeningKind::Applied, 0, index.0, 0),
        What::Restored { index } => new(HappeningKind::Restored, 0, index.0, 0),
        What::SnapshotTaken { index } => new(HappeningKind::SnapshotTaken, 0, index.0, 0),
        What::ReadServed { index, .. } => new(HappeningKind::ReadServed, 0, index.0, 0),
        What::Asked { sequence, .. } => new(HappeningKind::Asked, 0, *sequence, 0),
        What::Told { sequence, .. } => new(HappeningKind::Told, 0, *sequence, 0),
        What::GaveUp {
            sequence,
            attempts: 1,
            cause: AttemptEnd::Redirect { .. },
            ..
        } => new(HappeningKind::GaveUp, 0, *sequence, 1),
        What::GaveUp { sequence, .. } => new(HappeningKind::GaveUp, 0, *sequence, 0),
        What::SessionRenewed { session } => {
            new(HappeningKind::SessionRenewed, 0, u64::from(*session), 0)
        }
        What::Done(_) => new(HappeningKind::Done, 0, 0, 0),
        What::Noted(_) => new(HappeningKind::Noted, 0, 0, 0),
    }
}
