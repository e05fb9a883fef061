//! Decides which of a student's actions count. A Put or a Get never does, whatever its press has recorded.

use super::replay::seek;
use crate::kv::ClientId;
use crate::sim::action::Action;
use crate::sim::scenario::Workload;
use crate::sim::view::Endpoint;
use crate::sim::{Intervention, SeekTo, Timeline, World};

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
/// compared with those that the page records for a request (`www/src/model/core/request-presses.ts`).
fn only_sends_request(press: &[Intervention], timeline: &mut Timeline) -> bool {
    let sender = press.iter().find_map(|it| match it.action {
        Action::Request { client, .. } => Some(client.unwrap_or(ClientId(1))),
        _ => None,
    });
    let Some(sender) = sender else {
        return false;
    };
    let Some(usual) = world_before(&press[0], timeline).map(|world| world.view().workload) else {
        return false;
    };
    let mut workload = usual;
    let serves_request = |it: &Intervention| match it.action {
        Action::Request { .. } => true,
        Action::Mislead { client, .. } => client == sender,
        // A spare client, which is neither the user nor part of the workload, leaves after its put.
        Action::Leave { client } => client == sender && client.0 > usual.clients + 1,
        // A spare client is added by a larger workload, which then shrinks again.
        Action::SetWorkload { workload: changed } => {
            workload = changed;
            let clients = usual.clients;
            Workload { clients, ..changed } == usual
        }
        Action::Deliver { message } => world_before(it, timeline)
            .and_then(|world| world.message_detail(message))
            .is_some_and(|detail| matches!(detail.view.from, Endpoint::Client(_))),
        _ => false,
    };
    press.iter().all(serves_request) && workload == usual
}

fn world_before<'a>(action: &Intervention, timeline: &'a mut Timeline) -> Option<&'a World> {
    seek(timeline, SeekTo::Events(action.after_events)).then_some(timeline.world())
}
