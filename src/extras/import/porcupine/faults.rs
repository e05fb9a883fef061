//! Reads the faults in the annotations of a page.

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::FaultKind;

use super::Item;
use crate::draft::{Draft, OPEN};
use crate::prose;
use crate::text::{short, start};
use crate::time::Span;

/// The time that the tester leaves between two consecutive annotations of the network's state.
const GAP_US: u64 = 1000;

/// A kind of fault, and the servers that have it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct FaultKey {
    kind: FaultKind,
    nodes: Vec<usize>,
}

/// The faults read so far. The tester reports the complete state of the network at each change, and a fault
/// that continues through several states is recorded once.
#[derive(Default)]
pub(super) struct Faults {
    /// The index of the latest fault for each kind and set of servers.
    latest: BTreeMap<FaultKey, usize>,
    /// The indexes of the faults in the latest state of the network.
    state: Vec<usize>,
    /// The servers that have restarted since the tester last checked the connections.
    restarted: BTreeSet<usize>,
}

impl Faults {
    /// Adds the faults of a state such as `partition = [0] [1 2] / crash = [3]`, and returns the servers that
    /// are down.
    pub(super) fn add(&mut self, draft: &mut Draft, text: &str, span: Span) -> Vec<usize> {
        let text = start(text, 1000);
        let (parted, crashed) = text.split_once("crash").unwrap_or((text, ""));
        let (mut sides, crashed) = (groups(draft, parted), groups(draft, crashed).concat());
        if sides.is_empty() && crashed.is_empty() {
            draft.run.fault(
                FaultKind::Other,
                Vec::new(),
                span.range(),
                Some(short(text)),
            );
        }
        // A restart connects a server, but the tester lists it as disconnected until it next checks the
        // connections. Such a check appears as a state with the same crashes as the state before.
        let before = self.state.iter().map(|&it| &draft.run.faults[it]);
        let down: Vec<usize> = before
            .filter(|it| {
                it.kind == FaultKind::Kill && span.from_us <= it.until_us.saturating_add(GAP_US)
            })
            .map(|it| it.nodes[0])
            .collect();
        if down == crashed {
            self.restarted.clear();
        }
        self.restarted.extend(down);
        // The largest side is the rest of the cluster, and gets no fault of its own.
        sides.sort_by_key(Vec::len);
        sides.pop();
        sides.retain(|it| !matches!(it[..], [node] if self.restarted.contains(&node)));
        self.state.clear();
        let sides = sides.into_iter().map(|nodes| FaultKey {
            kind: FaultKind::Cut,
            nodes,
        });
        let kills = crashed.iter().map(|&node| FaultKey {
            kind: FaultKind::Kill,
            nodes: vec![node],
        });
        for key in sides.chain(kills) {
            match self.latest.get(&key).map(|&it| &mut draft.run.faults[it]) {
                Some(fault) if span.from_us.saturating_sub(GAP_US) <= fault.until_us => {
                    fault.until_us = span.until_us;
                }
                _ => {
                    draft
                        .run
                        .fault(key.kind, key.nodes.clone(), span.range(), None);
                    self.latest.insert(key.clone(), draft.run.faults.len() - 1);
                }
            }
            self.state.push(self.latest[&key]);
        }
        crashed
    }

    /// True if this server was down, or on a disconnected side of a partition, during all of `span`. Only the
    /// faults in the latest state of the network count.
    pub(super) fn is_apart(&self, draft: &Draft, node: usize, span: Span) -> bool {
        let mut faults = self.state.iter().map(|&it| &draft.run.faults[it]);
        faults.any(|it| {
            it.nodes.contains(&node) && it.from_us <= span.from_us && span.until_us <= it.until_us
        })
    }

    /// Adds a fault that another tester annotated, such as `crash 2`, `partition [1] [2 3]` or `heal`. A
    /// fault that is marked at a single moment lasts until its end is marked. Returns the servers that went
    /// down, or `None` if the annotation is not about a fault.
    pub(super) fn add_marked(
        &mut self,
        draft: &mut Draft,
        item: &Item,
        span: Span,
    ) -> Option<Vec<usize>> {
        let text = start(&item.description, 1000).to_lowercase();
        let text = text.trim_start_matches(|it: char| !it.is_alphabetic());
        let (verb, rest) = text.split_once([' ', ':', '(']).unwrap_or((text, ""));
        let server = match rest {
            "" => prose::server_in(item.tag()),
            _ => prose::server_in(rest.trim_matches([' ', ')'])),
        };
        let (at_us, lasts) = (span.from_us, span.from_us < span.until_us);
        let (kind, begins) = match (verb, server) {
            ("heal" | "healed", _) => {
                self.heal(draft, at_us);
                return Some(Vec::new());
            }
            ("partition", _) if lasts => return Some(self.add(draft, text, span)),
            ("partition", _) if groups(draft, rest).len() > 1 => {
                self.heal(draft, at_us);
                return Some(self.add(draft, text, Span::new(at_us, OPEN)));
            }
            ("crash" | "crashed" | "kill" | "killed", Some(_)) => (FaultKind::Kill, true),
            ("restart" | "restarted" | "recover" | "recovered", Some(_)) => {
                (FaultKind::Kill, false)
            }
            ("pause" | "paused", Some(_)) => (FaultKind::Pause, true),
            ("resume" | "resumed", Some(_)) => (FaultKind::Pause, false),
            _ if lasts && matches!(&*item.tag().to_lowercase(), "fault" | "faults" | "nemesis") => {
                draft.run.fault(
                    FaultKind::Other,
                    Vec::new(),
                    span.range(),
                    Some(short(&item.text)),
                );
                return Some(Vec::new());
            }
            _ => return None,
        };
        let node = prose::lane(draft, server?);
        if begins {
            draft.begin(node, at_us, kind);
        }
        if lasts || !begins {
            draft.end(node, span.until_us, kind);
        }
        Some(Vec::from_iter(
            (begins && kind == FaultKind::Kill).then_some(node),
        ))
    }

    fn heal(&mut self, draft: &mut Draft, at_us: u64) {
        for place in self.state.drain(..) {
            let fault = &mut draft.run.faults[place];
            fault.until_us = fault.until_us.min(at_us);
        }
    }
}

/// Returns the groups of servers in a text such as `[0] [1 2]` or `[n0] [n1, n2]`.
pub(super) fn groups(draft: &mut Draft, text: &str) -> Vec<Vec<usize>> {
    let lists = text
        .split('[')
        .skip(1)
        .filter_map(|it| it.split_once(']').map(|(list, _)| list));
    let group = |list: &str| {
        let servers = list.split([' ', ',']).filter_map(prose::server_in);
        servers.map(|it| prose::lane(draft, it)).collect::<Vec<_>>()
    };
    lists.map(group).filter(|it| !it.is_empty()).collect()
}
