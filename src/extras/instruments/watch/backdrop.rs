//! Tracks the faults and the leaders of a run, which the page draws behind the clients' lanes and the plots.
//! They are stored in the form of a judged [`Run`].

use std::collections::{BTreeSet, VecDeque};

use raftarium_judge::run::{Clock, Fault, FaultKind, Role, Run, State};
use raftarium_raft::ReplicaId;
use raftarium_sentence::{Join, Text, ToText, sentence};
use raftarium_sim::World;
use raftarium_sim::action::Action;
use raftarium_sim::notice::{Notice, TraceEvent};
use raftarium_sim::scenario::LinkQuality;
use raftarium_sim::view::{ReplicaView, RoleKind, Status, View};

include!(concat!(env!("OUT_DIR"), "/observed.rs"));

/// The number of recent faults, and of recent leader changes, that are kept.
const KEPT_MAX: usize = 2_000;
/// The maximum number of cut links that are named if they form no partition.
const LINKS_NAMED: usize = 4;
/// A clock within a tenth of the true rate is no fault.
const USUAL_RATE_PPM: std::ops::RangeInclusive<u32> = 900_000..=1_100_000;

/// A [`Fault`] without its times.
#[derive(Clone, PartialEq)]
struct Trouble {
    kind: FaultKind,
    nodes: Vec<usize>,
    text: Option<Text>,
}

/// A fault that has not ended yet.
#[derive(Clone)]
struct Ongoing {
    trouble: Trouble,
    from_us: u64,
}

/// A [`Fault`], and its text for translation.
#[derive(Clone)]
struct Described {
    fault: Fault,
    text: Option<Text>,
}

impl Ongoing {
    fn until(self, until_us: u64) -> Described {
        let Trouble { kind, nodes, text } = self.trouble;
        let fault = Fault {
            // A fault of a clock has its replica.
            names_cut_links: kind == FaultKind::Other && nodes.is_empty(),
            kind,
            nodes,
            from_us: self.from_us,
            until_us,
            text: text.as_ref().map(Text::english),
            guessed: false,
        };
        Described { fault, text }
    }
}

#[derive(Clone, Default)]
pub(super) struct Backdrop {
    lasting: Vec<Ongoing>,
    ended: VecDeque<Described>,
    /// For each replica, the term in which it is leader, if it is.
    leads: Vec<Option<u64>>,
    states: VecDeque<State>,
    is_lossy: bool,
    /// The earliest time at which a stalled clock resumes. No notice reports that moment.
    stall_ends_us: Option<u64>,
}

/// Returns the replica's zero-based index among the lanes of a diagram.
pub(super) fn lane(id: ReplicaId) -> usize {
    usize::from(id.0) - 1
}

fn loses(quality: &LinkQuality) -> bool {
    let (numerator, _) = quality.loss.parts();
    numerator > 0
}

impl Backdrop {
    pub(super) fn new(world: &World) -> Self {
        let view = world.view();
        let mut backdrop = Self {
            leads: vec![None; view.replicas.len()],
            is_lossy: loses(&world.scenario().network),
            ..Self::default()
        };
        backdrop.look(&view);
        backdrop
    }

    /// Updates the faults and leaders after an event. Building a `View` of the world is expensive, so that is
    /// done only if the event may have changed them.
    pub(super) fn after_event(&mut self, world: &World, notices: &[Notice]) {
        let mut has_changed = self.stall_ends_us.is_some_and(|us| us <= world.now_us());
        for notice in notices {
            if let TraceEvent::Done {
                action: Action::SetNetwork { quality },
                ..
            } = &notice.what
            {
                self.is_lossy = loses(quality);
            }
            has_changed |= matches!(
                notice.what,
                TraceEvent::Done { .. }
                    | TraceEvent::LeaderElected { .. }
                    | TraceEvent::SteppedDown { .. }
            );
        }
        if has_changed {
            self.look(&world.view());
        }
    }

    /// Returns the faults and leader changes so far as a `Run` without client operations.
    pub(super) fn run(&self, world: &World) -> Run {
        let end_us = world.now_us();
        let faults = self.faults(end_us).map(|it| it.fault).collect();
        Run {
            seed: Some(world.seed()),
            clock: Clock::Virtual,
            end_us,
            nodes: (1..=self.leads.len()).map(|id| format!("R{id}")).collect(),
            faults,
            states: self.states.iter().cloned().collect(),
            ..Run::default()
        }
    }

    /// Returns the text of each fault of the [run](Self::run), for translation.
    pub(super) fn fault_texts(&self, world: &World) -> Vec<Option<Text>> {
        self.faults(world.now_us()).map(|it| it.text).collect()
    }

    fn faults(&self, end_us: u64) -> impl Iterator<Item = Described> {
        let lasting = self.lasting.iter().map(|it| it.clone().until(end_us));
        let mut faults: Vec<_> = self.ended.iter().cloned().chain(lasting).collect();
        faults.sort_by_key(|it| it.fault.from_us);
        faults.into_iter()
    }

    fn look(&mut self, view: &View) {
        let at_us = view.now_us;
        let mut troubles: Vec<Trouble> = view.replicas.iter().filter_map(trouble_of).collect();
        troubles.extend(partitions(view));
        troubles.extend(self.is_lossy.then(|| Trouble {
            kind: FaultKind::Loss,
            nodes: Vec::new(),
            text: None,
        }));
        self.stall_ends_us = view
            .replicas
            .iter()
            .filter_map(|it| it.stalled_until_us)
            .min();

        // Record the faults that have ended. Drop those that lasted no time, such as the intermediate states
        // while links are cut one by one, but keep every crash.
        let over = self
            .lasting
            .extract_if(.., |it| !troubles.contains(&it.trouble));
        let over = over.map(|it| it.until(at_us));
        self.ended.extend(over.filter(|Described { fault, .. }| {
            fault.from_us < at_us || fault.kind == FaultKind::Kill
        }));
        troubles.retain(|new| self.lasting.iter().all(|it| it.trouble != *new));
        for trouble in troubles {
            self.lasting.push(Ongoing {
                trouble,
                from_us: at_us,
            });
        }

        for (node, replica) in view.replicas.iter().enumerate() {
            let term = replica.term.0;
            let leads = (replica.role == RoleKind::Leader).then_some(term);
            if std::mem::replace(&mut self.leads[node], leads) != leads {
                let role = leads.map_or(Role::Follower, |_| Role::Leader);
                self.states.push_back(State {
                    node,
                    at_us,
                    term,
                    role,
                    ..State::default()
                });
            }
        }
        self.ended
            .drain(..self.ended.len().saturating_sub(KEPT_MAX));
        self.states
            .drain(..self.states.len().saturating_sub(KEPT_MAX));
    }
}

/// Returns the most serious fault of the replica itself, if any.
fn trouble_of(replica: &ReplicaView) -> Option<Trouble> {
    let rate_ppm = replica.clock_rate_ppm;
    let (kind, text) = match replica.status {
        Status::Crashed => (FaultKind::Kill, None),
        Status::Paused => (FaultKind::Pause, None),
        _ if replica.stalled_until_us.is_some() => {
            (FaultKind::Other, Some(sentence!(stopped_clock)))
        }
        _ if rate_ppm < *USUAL_RATE_PPM.start() => (FaultKind::Other, Some(sentence!(slow_clock))),
        _ if rate_ppm > *USUAL_RATE_PPM.end() => (FaultKind::Other, Some(sentence!(fast_clock))),
        Status::Running => return None,
    };
    Some(Trouble {
        kind,
        nodes: vec![lane(replica.id)],
        text,
    })
}

/// Describes the blocked links as faults. Each connected group of replicas, except the largest, becomes one
/// `Cut` fault. The blocked links inside the groups are listed in one further fault.
fn partitions(view: &View) -> Vec<Trouble> {
    let blocked = view.cuts.iter().chain(&view.clogs);
    let blocked: BTreeSet<_> = blocked.map(|it| (lane(it.from), lane(it.to))).collect();
    let are_apart = |a, b| blocked.contains(&(a, b)) && blocked.contains(&(b, a));
    let mut islands: Vec<Vec<usize>> = Vec::new();
    for node in 0..view.replicas.len() {
        let joined = islands.extract_if(.., |it| it.iter().any(|&other| !are_apart(node, other)));
        let mut island: Vec<usize> = joined.flatten().chain([node]).collect();
        island.sort_unstable();
        islands.push(island);
    }

    let within = blocked
        .iter()
        .filter(|(a, b)| islands.iter().any(|it| it.contains(a) && it.contains(b)));
    let mut named = within.filter_map(|&(a, b)| {
        if are_apart(a, b) {
            (a < b).then(|| sentence!(between, first = a + 1, second = b + 1))
        } else {
            Some(sentence!(one_way, from = a + 1, to = b + 1))
        }
    });
    let mut links: Vec<Text> = named.by_ref().take(LINKS_NAMED).collect();
    links.extend(named.next().map(|_| "…".to_text()));
    let text =
        (!links.is_empty()).then(|| sentence!(no_messages, links = Text::list(Join::Items, links)));

    islands.sort_by_key(Vec::len);
    islands.pop();
    let cut_off = islands.into_iter().map(|nodes| Trouble {
        kind: FaultKind::Cut,
        nodes,
        text: None,
    });
    let other = text.map(|text| Trouble {
        kind: FaultKind::Other,
        nodes: Vec::new(),
        text: Some(text),
    });
    cut_off.chain(other).collect()
}
