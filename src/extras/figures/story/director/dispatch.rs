//! Passes each line that makes something happen, such as `A wins` or `B crashes`, to the module that performs it.
//!
//! A line may end with the fate of its messages, as in `A sends to B, reply lost`. That ending is its `delivery`.
//! `Named::of` borrows the replicas that a line is about, which are a list or the word `all`.

use super::replication::Extent;
use super::{
    Director, Named, Outcome, asking, clients, elections, faults, handovers, leadership,
    membership, messages, replication, timeouts,
};
use crate::story::grammar::{DataLoss, Delivery, NewEntries, Sending, Statement, VoteRequest};
use crate::story::script::Line;

/// Performs a line, or returns the reason why it cannot happen.
pub(super) fn perform(director: &mut Director, line: &Line) -> Outcome {
    let delivery = line.delivery;
    match &line.statement {
        // Elections and leaders.
        Statement::TimeOut(group, repeat) => {
            timeouts::time_out_each(director, Named::of(group), *repeat)
        }
        Statement::Ask(request) => ask(director, request, delivery),
        Statement::Elect(election) => elections::elect(director, election),
        Statement::StepDown(leader) => leadership::step_down(director, *leader),
        Statement::HandOver { leader, successor } => {
            handovers::hand_over(director, *leader, *successor, delivery.request)
        }
        Statement::GiveUpHandover(leader) => handovers::give_up(director, *leader),
        Statement::Change(change) => membership::change_membership(director, change),

        // Requests and replication.
        Statement::Request { at, operation } => {
            clients::request(director, *at, operation, delivery.reply)
        }
        Statement::Retry { at, operation } => {
            clients::retry(director, *at, operation.as_ref(), delivery.reply)
        }
        Statement::Append(entries) => append(director, entries),
        Statement::Send(sending) => send(director, sending, delivery),
        Statement::DelayedArrives { at } => messages::deliver_delayed(director, Named::of(at)),
        Statement::ReplyArrives => messages::deliver_replies(director),
        Statement::Snapshot(group) => replication::take_snapshots(director, Named::of(group)),

        // Faults.
        Statement::Crash(group) => faults::crash(director, Named::of(group)),
        Statement::Restart(group) => faults::restart(director, Named::of(group)),
        Statement::Reboot(group) => faults::reboot(director, Named::of(group)),
        Statement::Split(sides) => faults::split(director, sides),
        Statement::Heal => faults::heal(director),
        Statement::Links(links) => faults::change_links(director, links),
        Statement::Lose(fault) => lose_data(director, fault),

        // These lines change nothing in the cluster.
        Statement::Caption(_)
        | Statement::Question(_)
        | Statement::Claim(_)
        | Statement::Mark(_)
        | Statement::BeginHere => Ok(()),
    }
}

/// `A asks B C`
fn ask(director: &mut Director, request: &VoteRequest, delivery: Delivery) -> Outcome {
    let voters = Named::of(&request.voters);
    asking::ask(director, request.candidate, voters, delivery)?;
    Ok(())
}

/// `A appends 2 entries`
fn append(director: &mut Director, entries: &NewEntries) -> Outcome {
    let command = entries.command.as_deref();
    clients::append(director, entries.leader, entries.count, command)
}

/// `A sends to B`, or `A sends entry 2 to B`
fn send(director: &mut Director, sending: &Sending, delivery: Delivery) -> Outcome {
    let followers = Named::of(&sending.followers);
    let extent = match sending.through {
        Some(index) => Extent::Through(index),
        None => Extent::WholeLog,
    };
    replication::send(director, sending.leader, followers, extent, delivery)
}

/// `A loses its disk`, or `A restarts with an empty disk`
fn lose_data(director: &mut Director, fault: &DataLoss) -> Outcome {
    let replicas = Named::of(&fault.replicas);
    faults::lose(director, replicas, fault.loss)?;
    if fault.restarts {
        faults::restart(director, replicas)?;
    }
    Ok(())
}
