//! Reads the faults that Jepsen's nemesis reports. The nemesis writes each action twice: first its intent,
//! and then its outcome.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_history::Event;
use raftarium_judge::run::FaultKind;

use crate::draft::{Draft, OPEN};
use crate::fields::{self, bare, items};
use crate::finish::NODES_MAX;
use crate::text::short;
use crate::time::SECOND_US;
use crate::traffic::Link;

/// For each node, the nodes from which it receives no messages.
type Grudge<'a> = BTreeMap<&'a str, BTreeSet<&'a str>>;

/// For each time at which the partition changes, the links that are cut from then on.
#[derive(Default)]
pub(super) struct Cuts(BTreeMap<u64, BTreeSet<Link>>);

impl Cuts {
    /// True if a link is cut from this time to the end of the run.
    pub(super) fn stays(&self, from: usize, to: usize, at_us: u64) -> bool {
        let last = self.0.last_key_value();
        last.is_some_and(|(&since_us, links)| {
            since_us <= at_us && links.contains(&Link { from, to })
        })
    }

    /// True if a cut explains the loss of a message that was sent at this time. The cut may begin a little
    /// later, because Maelstrom drops a message when its receiver fetches it, and reports a cut only once it
    /// is in place.
    pub(super) fn explains(&self, from: usize, to: usize, at_us: u64) -> bool {
        let now = self.0.range(..=at_us).next_back();
        let next = self.0.range(at_us..at_us + SECOND_US).next();
        now.into_iter()
            .chain(next)
            .any(|(_, links)| links.contains(&Link { from, to }))
    }
}

pub(super) fn read(draft: &mut Draft, events: &[Event]) -> Cuts {
    let mut cuts = Cuts::default();
    let mut open = 0..0;
    for event in events {
        let Event {
            at_us, f, value, ..
        } = *event;
        draft.line(None, at_us, &format!("nemesis: {f} {value}"));
        let parts = value.starts_with("[:isolated");
        if parts || value.contains("healed") || value.contains("fully connected") {
            for fault in &mut draft.run.faults[open] {
                fault.until_us = at_us;
            }
            let grudge = pairs(items(value).nth(1).unwrap_or_default());
            let grudge: Grudge = grudge
                .map(|(node, unheard)| (node, items(unheard).map(bare).collect()))
                .collect();
            let links = grudge
                .iter()
                .flat_map(|(to, unheard)| unheard.iter().map(move |from| (from, to)));
            cuts.0.insert(
                at_us,
                links
                    .map(|(from, to)| Link {
                        from: draft.node(from),
                        to: draft.node(to),
                    })
                    .collect(),
            );
            let first = draft.run.faults.len();
            partition(draft, at_us, &grudge);
            open = first..draft.run.faults.len();
        } else if value.starts_with('{') {
            for (name, outcome) in pairs(value).filter(|&(name, _)| is_node(value, name)) {
                // Determine the action. Jepsen's older nemeses call every action `:start` or `:stop`, and say
                // in the outcome what they did.
                let action = match f {
                    "pause" if outcome == ":not-running" => continue,
                    "start" | "stop" if outcome.starts_with("[:paused") => "pause",
                    "start" | "stop" if outcome.starts_with("[:resumed") => "resume",
                    "start" | "stop" if outcome.starts_with("[:killed") => "kill",
                    "stop" if outcome.starts_with("[:restarted") => "start",
                    "kill" | "pause" | "resume" => f,
                    // Treat a `start` as a restart only for known nodes. It may also begin some other fault,
                    // and then the map holds options instead of nodes.
                    _ if is_start(f) && draft.known_node(name).is_some() => "start",
                    _ => continue,
                };
                let node = draft.node(name);
                match action {
                    "kill" => {
                        draft.end(node, at_us, FaultKind::Pause);
                        draft.begin(node, at_us, FaultKind::Kill);
                    }
                    "pause" if draft.open_fault_since(node, FaultKind::Kill).is_some() => {}
                    "start" => draft.end(node, at_us, FaultKind::Kill),
                    "pause" => draft.begin(node, at_us, FaultKind::Pause),
                    _ => draft.end(node, at_us, FaultKind::Pause),
                }
            }
        }
    }
    cuts
}

/// True if an action starts processes. Tests have their own names for that, such as `:start-node` or `:restart-db`.
fn is_start(action: &str) -> bool {
    let (verb, object) = action.split_once('-').unwrap_or((action, ""));
    matches!(verb, "restart" | "recover" | "revive")
        || verb == "start" && !object.contains("partition") && !object.contains("clock")
}

/// True if a key of a map is a node. Jepsen writes nodes as strings, and the options of a nemesis as keywords.
fn is_node(map: &str, key: &str) -> bool {
    map.contains(&format!("\"{key}\""))
}

fn pairs(map: &str) -> impl Iterator<Item = (&str, &str)> {
    fields::pairs(map).take(NODES_MAX)
}

fn partition(draft: &mut Draft, at_us: u64, grudge: &Grudge) {
    let mut sides: BTreeMap<&BTreeSet<&str>, Vec<usize>> = BTreeMap::new();
    for (node, unheard) in grudge {
        sides.entry(unheard).or_default().push(draft.node(node));
    }
    // A partition such as a ring has no separate sides, because each node hears a different set of nodes.
    if sides
        .iter()
        .any(|(unheard, side)| unheard.len() + side.len() != grudge.len())
    {
        let deaf = grudge.iter().map(|(node, unheard)| {
            format!(
                "{node} does not hear {}",
                Vec::from_iter(unheard.clone()).join(", ")
            )
        });
        let text = deaf.collect::<Vec<_>>().join("; ");
        return draft.run.fault(
            FaultKind::Other,
            sides.into_values().flatten().collect(),
            at_us..OPEN,
            Some(short(&text)),
        );
    }
    // The largest side is the rest of the cluster, and gets no fault of its own.
    let mut sides: Vec<Vec<usize>> = sides.into_values().collect();
    sides.sort_by_key(Vec::len);
    sides.pop();
    for side in sides {
        draft.run.fault(FaultKind::Cut, side, at_us..OPEN, None);
    }
}
