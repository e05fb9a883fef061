//! Faults of which the page has only the order, on the clock of the lines. The network goes through the page's states
//! one after the other, and each message that arrived or was lost fits some of them and not others. A fault is shown
//! for the time in which it holds in every reading that fits about as well as the best (forward-backward, with costs).

use std::collections::{BTreeMap, BTreeSet};

use raftarium_judge::run::{Fault, FaultKind, Role, Run, State};

use crate::draft::Draft;
use crate::post::Troubles;

/// The cost of a loss without a fault, as an unreliable network has them, and of an arrival in spite of one.
const MISFIT: [u32; 2] = [1, 2];
/// A reading that costs this much more than the best is still possible.
const MARGIN: u32 = 1;
/// Signs times states. A longer log is thinned out.
const CELLS_MAX: usize = 4_000_000;

/// Two servers, and whether one reached the other. A server that reaches itself is up.
type Sign = (usize, usize, bool);

/// Adds the faults that the lines bear out. `ends` is when the page ends, by its own clock and by that of the lines.
/// Returns times of the page, each with a time of the lines by which it has passed.
pub(super) fn place(draft: &mut Draft, faults: &[Fault], ends: (u64, u64)) -> BTreeMap<u64, u64> {
    let changes = faults.iter().flat_map(|it| [it.from_us, it.until_us]);
    let changes: BTreeSet<u64> = changes.filter(|&us| us < ends.0).chain([0]).collect();
    let changes = Vec::from_iter(changes);
    let mut signs = signs(&draft.run);
    signs.retain(|it| it.0 < ends.1);
    let step = signs.len() * changes.len() / CELLS_MAX + 1;
    let signs: Vec<_> = signs.into_iter().step_by(step).collect();
    let troubles = Troubles::of(faults);
    let mut readings = readings(&signs, &changes, &troubles);
    // If more than a few messages got through a fault, the lines are misread, or are of another run.
    let arrivals = signs.iter().zip(&readings).filter(|it| it.0.1.2);
    let misfits = arrivals
        .clone()
        .filter_map(|((_, sign), it)| troubles.loss(sign.0, sign.1, it.1));
    if misfits.count() > 2 + arrivals.count() / 50 {
        return BTreeMap::new();
    }
    let last = changes[changes.len() - 1];
    readings.push((ends.1, last, last));

    let before = |us| Some(readings.iter().rfind(|it| it.2 < us)?.0);
    let after = |us| Some(readings.iter().find(|it| it.1 >= us)?.0);
    let (run, mut passed) = (&mut draft.run, BTreeMap::new());
    let reigns = run.reigns().into_iter();
    let reigns: Vec<_> = reigns.map(|it| (it.0.clone(), it.1)).collect();
    for fault in faults {
        let Some(from_us) = after(fault.from_us) else {
            continue;
        };
        if let Some(until_us) = before(fault.until_us).filter(|&us| us > from_us) {
            let span = (from_us, until_us + 1);
            run.fault(fault.kind, fault.nodes.clone(), span, None);
            passed.extend([(fault.from_us, from_us), (fault.until_us, until_us)]);
        }
        // A crash ends a reign, even if it was too short to show.
        let up_us = before(fault.from_us).filter(|_| fault.kind == FaultKind::Kill);
        let ended = reigns.iter().filter(|(it, end)| {
            fault.nodes == [it.node] && Some(it.at_us) <= up_us && end.is_none_or(|us| us > from_us)
        });
        run.states.extend(ended.map(|(it, _)| State {
            at_us: from_us,
            role: Role::Follower,
            ..it.clone()
        }));
    }
    let troubles = Troubles::of(&run.faults);
    for it in &mut run.messages {
        if it.arrived_us.is_none() && !it.kind.ends_with("Reply") {
            it.lost = troubles.loss(it.from, it.to, it.sent_us).or(it.lost);
        }
    }
    passed
}

fn signs(run: &Run) -> Vec<(u64, Sign)> {
    let requests = run.messages.iter().filter(|it| !it.kind.ends_with("Reply"));
    let mut signs: Vec<_> = requests
        .filter(|it| it.arrived_us.is_some() || it.lost.is_some())
        .map(|it| (it.sent_us, (it.from, it.to, it.lost.is_none())))
        .collect();
    let mut leader = None;
    for it in run.states.iter().filter(|it| it.role != Role::Follower) {
        signs.push((it.at_us, (it.node, it.node, true)));
        // Who begins an election has not heard from the latest leader.
        match leader {
            _ if it.role == Role::Leader => leader = Some(it.node),
            Some(old) if old != it.node => signs.push((it.at_us, (old, it.node, false))),
            _ => {}
        }
    }
    signs.sort_by_key(|it| it.0);
    signs
}

/// For each sign: its time, and the earliest and the latest change that may be the last before it.
fn readings(signs: &[(u64, Sign)], changes: &[u64], troubles: &Troubles) -> Vec<(u64, u64, u64)> {
    let mut costs = BTreeMap::new();
    for &(_, sign @ (one, other, reached)) in signs {
        let cost = |&us| {
            let loss = troubles
                .loss(one, other, us)
                .or(troubles.loss(other, one, us));
            MISFIT[usize::from(reached)] * u32::from(loss.is_some() == reached)
        };
        costs
            .entry(sign)
            .or_insert_with(|| changes.iter().map(cost).collect::<Vec<_>>());
    }
    // By state: the least cost of the signs before one, and then of those from it on.
    let pass = |sums: &mut Vec<u32>, sign| {
        for (sum, cost) in sums.iter_mut().zip(&costs[sign]) {
            *sum += cost;
        }
    };
    let (mut sums, mut earlier) = (vec![0; changes.len()], Vec::new());
    for (_, sign) in signs {
        earlier.push(sums.clone());
        pass(&mut sums, sign);
        (1..sums.len()).for_each(|at| sums[at] = sums[at].min(sums[at - 1]));
    }
    let limit = sums[sums.len() - 1] + MARGIN;
    sums.fill(0);
    let mut readings = Vec::new();
    for ((at_us, sign), earlier) in signs.iter().zip(earlier).rev() {
        pass(&mut sums, sign);
        let mut fitting = (0..sums.len()).filter(|&at| earlier[at] + sums[at] <= limit);
        let first = fitting.next().unwrap_or(0);
        readings.push((
            *at_us,
            changes[first],
            changes[fitting.next_back().unwrap_or(first)],
        ));
        (1..sums.len())
            .rev()
            .for_each(|at| sums[at - 1] = sums[at].min(sums[at - 1]));
    }
    readings.reverse();
    readings
}
