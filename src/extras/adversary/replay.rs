//! Replays a case, which must reproduce its failure.

use raftarium_runs::case::{Case, Failure};
use raftarium_sim::action::Action;
use raftarium_sim::notice::Notice;
use raftarium_sim::{Intervention, ReplayError, ReplayFault, World};

use super::broken::Broken;
use super::guarded;
use super::liveness::check_rest;
use super::monitor::Monitor;
use super::run::{unchanged, violated};

/// One event of a replay.
#[derive(Debug)]
pub struct ReplayedEvent<'a> {
    /// The world after the event.
    pub world: &'a World,
    /// The action that the event performed.
    pub action: &'a Action,
    /// True if the event is an intervention from outside the simulation.
    pub by_hand: bool,
    /// The notices that the event produced.
    pub notices: &'a [Notice],
}

/// Replays a case and checks it again, calling `watch` after each event. Returns the failure that the
/// replay finds, if any, and the final world. A case from another version is
/// [converted](Case::in_this_version) first.
///
/// # Errors
/// Returns the first error in the recording.
pub fn replay(
    case: &Case,
    mut watch: impl FnMut(&ReplayedEvent),
) -> Result<(Option<Failure>, World), ReplayError> {
    if let Some((converted, _)) = case.in_this_version()? {
        return replay(&converted, watch);
    }
    let mut world = case.recording.beginning()?;
    let mut monitor = Monitor::new(world.scenario());
    let mut impossible = None;
    let checked = guarded(|| {
        repeat(case, &mut world, &mut monitor, &mut watch).unwrap_or_else(|error| {
            impossible = Some(error);
            Ok(())
        })
    });
    match impossible {
        Some(error) => Err(error),
        None => Ok((checked.err().map(|broken| broken.at(&world)), world)),
    }
}

fn repeat(
    case: &Case,
    world: &mut World,
    monitor: &mut Monitor,
    watch: &mut impl FnMut(&ReplayedEvent),
) -> Result<Result<(), Broken>, ReplayError> {
    let mut rest = (0..).zip(&case.recording.interventions).peekable();
    loop {
        let next = rest.next_if(|(_, next)| next.after_events <= world.events());
        let due;
        let (action, by_hand) = if let Some((number, intervention)) = next {
            if let Err(broken) = intervene(world, intervention, number)? {
                return Ok(Err(broken));
            }
            (&intervention.action, true)
        } else {
            let next_us = world.next_due().map(|due| due.at_us);
            let is_over = next_us.is_none_or(|at_us| at_us > case.end.at_us);
            if is_over || world.events() >= case.end.events {
                break;
            }
            match world.step() {
                Ok(Some(happened)) => due = happened,
                _ => break,
            }
            (&due.action, false)
        };
        let notices = world.take_notices();
        watch(&ReplayedEvent {
            world,
            action,
            by_hand,
            notices: &notices,
        });
        if let Some(violation) = world.violation() {
            return Ok(Err(violated(violation)));
        }
        if let Err(broken) = monitor.hear(&notices, world.notices_missed()) {
            return Ok(Err(broken));
        }
    }
    world.advance(case.end.at_us);
    let rest = case.end.rest.as_ref();
    Ok(rest.map_or(Ok(()), |rest| check_rest(rest, world, monitor)))
}

/// Applies a recorded intervention at its time. If the world refuses the action and yet changes, returns that
/// as a violated property. Any other refusal means that the recording is invalid.
fn intervene(
    world: &mut World,
    intervention: &Intervention,
    number: usize,
) -> Result<Result<(), Broken>, ReplayError> {
    world.advance(intervention.at_us);
    let (digest, view) = (world.digest(), world.view());
    let Err(fault) = intervention.repeat(world) else {
        return Ok(Ok(()));
    };
    if let ReplayFault::Refused(refused) = &fault {
        let left = unchanged(world, digest, &view, &intervention.action, refused);
        if left.is_err() {
            return Ok(left);
        }
    }
    Err(ReplayError::Intervention { number, fault })
}
