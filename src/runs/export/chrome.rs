//! Chrome's trace event format, which Perfetto opens. There is a thread for the events of each replica and
//! client, a thread for each replica's role, and flow arrows for messages.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{Display, Write as _};

use raftarium_sim::causality::{HappeningId, MessageSummary, Place, What};
use serde_json::{Value, json};

use super::words::name;
use super::{Stretch, words};

/// The process id. The whole cluster is one process.
const PID: u32 = 1;

/// The trace events as JSON text, which takes far less memory than JSON values.
struct Events(String);

impl Events {
    fn describe(&mut self, tid: u32, what: &str, args: &Value) {
        self.push(&json!({"ph": "M", "name": what, "pid": PID, "tid": tid, "args": args}));
    }

    fn thread(&mut self, tid: u32, name: &str) {
        self.describe(tid, "thread_name", &json!({"name": name}));
        // Without a sort index, viewers choose their own order of threads.
        self.describe(tid, "thread_sort_index", &json!({"sort_index": tid}));
    }

    fn push(&mut self, event: &dyn Display) {
        let comma = if self.0.ends_with('}') { "," } else { "" };
        write!(self.0, "{comma}\n{event}").expect("it is a string");
    }
}

/// Exports a part of a run in Chrome's trace event format: one JSON object with `traceEvents`.
pub fn chrome(stretch: &Stretch<'_>) -> String {
    let graph = stretch.graph;
    let mut events = Events("{\"displayTimeUnit\":\"ms\",\"traceEvents\":[".into());
    let process = format!("{} (seed {})", stretch.title, stretch.seed);
    events.describe(0, "process_name", &json!({"name": process}));

    // Give each replica or client an even thread id, so that the odd id after it is free for a replica's role
    // thread.
    let mut threads: BTreeMap<Place, u32> = BTreeMap::new();
    let places: BTreeSet<Place> = graph.iter().map(|(_, it)| it.place).collect();
    for (number, place) in (1..).zip(places) {
        threads.insert(place, 2 * number);
        events.thread(2 * number, &words::place(place));
    }
    roles(stretch, &threads, &mut events);
    let mut arrows: BTreeMap<HappeningId, Vec<HappeningId>> = BTreeMap::new();
    for (id, _) in graph.iter() {
        if let Some(sent) = stretch.sending(id) {
            arrows.entry(sent).or_default().push(id);
        }
    }
    for (id, happening) in graph.iter() {
        let tid = threads[&happening.place];
        let ts = happening.at_us;
        let args = stretch.json_with(&format!("\"id\":{}", id.0), happening);
        events.push(&format!(
            "{{\"ph\":\"X\",\"pid\":{PID},\"tid\":{tid},\"ts\":{ts},\"dur\":1,\"name\":{},\"cat\":{},\"args\":{args}}}",
            json!(words::label(happening)),
            json!(name(&happening.what)),
        ));
        // Write each end of an arrow directly after its own slice, because Perfetto attaches it to the last
        // preceding slice in the file that is still open.
        let begins = arrows.get(&id).into_iter().flatten();
        let messages = begins.filter_map(|&end| graph.get(end)?.letter());
        for message in messages {
            events.push(&end_of_arrow("s", message, tid, ts));
        }
        if let (Some(_), Some(message)) = (stretch.sending(id), happening.letter()) {
            let mut event = end_of_arrow("f", message, tid, ts);
            // Bind the arrow to the enclosing slice, not to the next one.
            event["bp"] = "e".into();
            events.push(&event);
        }
    }
    if let Some(left_out) = stretch.left_out() {
        events.push(&json!({
            "ph": "i", "s": "g", "pid": PID, "tid": 0, "ts": stretch.end_us(), "name": left_out,
        }));
    }
    events.0 + "\n]}\n"
}

fn end_of_arrow(ph: &str, message: &MessageSummary, tid: u32, ts: u64) -> Value {
    json!({
        "ph": ph, "pid": PID, "tid": tid, "ts": ts,
        "id": message.message.0, "name": name(&message.kind), "cat": "message",
    })
}

/// Adds a thread for each replica, with one slice for each role or status that it had.
fn roles(stretch: &Stretch<'_>, threads: &BTreeMap<Place, u32>, events: &mut Events) {
    for replica in &stretch.graph.beginning().replicas {
        let place = Place::Replica(replica.id);
        let Some(tid) = threads.get(&place).map(|tid| tid + 1) else {
            continue;
        };
        events.thread(tid, &format!("{} role", replica.id));
        let mut since = stretch.from_us;
        let mut name = format!("{} {}, term {}", replica.status, replica.role, replica.term);
        let own = stretch.graph.iter().filter(|(_, it)| it.place == place);
        for (_, it) in own {
            let next = match &it.what {
                What::Became { role, term, .. } => format!("{role}, term {term}"),
                What::Crashed {} | What::Paused {} | What::Started {} | What::Resumed {} => {
                    words::name(&it.what).into()
                }
                _ => continue,
            };
            events.push(&stay(tid, since, it.at_us, &name));
            (since, name) = (it.at_us, next);
        }
        events.push(&stay(tid, since, stretch.end_us().max(since), &name));
    }
}

fn stay(tid: u32, from_us: u64, to_us: u64, name: &str) -> Value {
    json!({
        "ph": "X", "pid": PID, "tid": tid, "ts": from_us, "dur": to_us - from_us.min(to_us),
        "name": name, "cat": "role",
    })
}
