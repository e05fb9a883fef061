//! Decides which of a student's actions count. A request never does.
//!
//! The page of version 0.10.0 recorded up to seven actions to get a request to a replica. Those codes keep their
//! scores, and [`only_sends_request`] is the one function that knows such a sequence.

use raftarium_raft::kv::{ClientId, Operation};
use raftarium_sim::action::Action;
use raftarium_sim::scenario::Workload;
use raftarium_sim::view::Endpoint;
use raftarium_sim::{Intervention, SeekTo, Timeline, World};

use super::replay::seek;

/// The client of the page's user.
const PERSON: ClientId = ClientId(1);
/// Version 0.10.0 took its spare clients from above this ID.
const OLD_SPARES_ABOVE: u16 = 101;

/// Returns the actions among the first `end_events` events that count and need permission. `timeline` follows
/// the run that has the actions `done`, and may be left at any moment.
pub(super) fn counted_actions<'a>(
    done: &'a [Intervention],
    end_events: u64,
    timeline: &mut Timeline,
) -> Vec<&'a Intervention> {
    let is_in_time = |action: &Intervention| action.after_events < end_events;
    done.chunk_by(|earlier, later| later.same_press && later.at_us == earlier.at_us)
        .take_while(|press| is_in_time(&press[0]))
        .filter(|press| press.len() == 1 || !only_sends_request(press, timeline))
        .flatten()
        .filter(|it| is_in_time(it) && !matches!(it.action, Action::Request { .. }))
        .collect()
}

/// True if a press does nothing but get a request to a replica. A student can forge a code, so each action is
/// compared with those that version 0.10.0 recorded for a request.
fn only_sends_request(press: &[Intervention], timeline: &mut Timeline) -> bool {
    let request = press.iter().find_map(|it| match &it.action {
        Action::Request {
            client, operation, ..
        } => Some((client.unwrap_or(PERSON), operation)),
        _ => None,
    });
    let Some((sender, operation)) = request else {
        return false;
    };
    let aims_or_sends = |it: &Intervention| match it.action {
        Action::Request { .. } => true,
        Action::Mislead { client, .. } => client == sender,
        _ => false,
    };
    if sender == PERSON {
        return press.iter().all(aims_or_sends);
    }
    let Some(usual) = world_before(&press[0], timeline).map(|world| world.view().workload) else {
        return false;
    };
    // Any other sender must be a spare client with a put, and none of the exercise's own.
    if sender.0 <= OLD_SPARES_ABOVE.max(usual.clients + 1)
        || !matches!(operation, Operation::Put { .. })
    {
        return false;
    }
    let mut workload = usual;
    let serves_request = |it: &Intervention| match it.action {
        Action::Leave { client } => client == sender,
        // A spare client is added by a larger workload, which then shrinks again.
        Action::SetWorkload { workload: changed } => {
            workload = changed;
            let clients = usual.clients;
            Workload { clients, ..changed } == usual
        }
        Action::Deliver { message } => world_before(it, timeline)
            .and_then(|world| world.message_detail(message))
            .is_some_and(|detail| {
                [PERSON, sender]
                    .map(Endpoint::Client)
                    .contains(&detail.view.from)
            }),
        _ => aims_or_sends(it),
    };
    press.iter().all(serves_request) && workload == usual
}

fn world_before<'a>(action: &Intervention, timeline: &'a mut Timeline) -> Option<&'a World> {
    seek(timeline, SeekTo::Events(action.after_events)).then_some(timeline.world())
}
