//! Passes each line that makes something happen, such as `A wins` or `B crashes`, to the module that performs it.
//!
//! `line.delivery` holds a line's ending, such as `reply lost`: the fates of the request and of the reply. `Named::of`
//! distinguishes a list of replicas from `all`, which the grammar stores as an empty group.

use super::elections::Election;
use super::faults::Links;
use super::replication::Extent;
use super::timeouts::Repeat;
use super::{
    Director, Named, Outcome, asking, clients, elections, faults, handovers, leadership,
    membership, messages, replication, timeouts,
};
use crate::story::grammar::Statement;
use crate::story::script::Line;

/// Performs a line, or returns the reason why it cannot happen. Captions, questions and claims change nothing.
pub(super) fn perform(director: &mut Director, line: &Line) -> Outcome {
    let delivery = line.delivery;
    match &line.statement {
        Statement::Caption(_)
        | Statement::Question(_)
        | Statement::Claim(_)
        | Statement::Mark(_)
        | Statement::BeginHere => Ok(()),

        // Elections.
        Statement::TimeOut {
            replicas,
            term,
            count,
        } => {
            let repeat = term.map_or(Repeat::Times(*count), Repeat::UntilTerm);
            timeouts::time_out_each(director, Named::of(replicas), repeat)
        }
        Statement::Ask {
            candidate, voters, ..
        } => asking::ask(director, *candidate, Named::of(voters), delivery).map(drop),
        Statement::Elect {
            candidate,
            voters,
            term,
            wins,
        } => {
            let election = Election {
                candidate: *candidate,
                voters: Named::of(voters),
                term: *term,
                must_win: *wins,
            };
            elections::elect(director, &election)
        }

        // Requests and replication.
        Statement::Request { at, operation } => {
            clients::request(director, *at, operation, delivery.reply)
        }
        Statement::Append {
            leader,
            count,
            command,
        } => clients::append(director, *leader, *count, command.as_deref()),
        Statement::Retry { at, operation } => {
            clients::retry(director, *at, operation.as_ref(), delivery.reply)
        }
        Statement::Send {
            leader,
            followers,
            through,
            ..
        } => {
            let extent = through.map_or(Extent::WholeLog, Extent::Through);
            replication::send(director, *leader, Named::of(followers), extent, delivery)
        }
        Statement::DelayedArrives { at } => messages::deliver_delayed(director, Named::of(at)),
        Statement::ReplyArrives => messages::deliver_replies(director),
        Statement::Snapshot(group) => replication::take_snapshots(director, Named::of(group)),

        // Faults. The grammar reads `heal` as a split without sides.
        Statement::Crash(group) => faults::crash(director, Named::of(group)),
        Statement::Restart(group) => faults::restart(director, Named::of(group)),
        Statement::Reboot(group) => faults::reboot(director, Named::of(group)),
        Statement::Split(sides) if sides.is_empty() => faults::heal(director),
        Statement::Split(sides) => faults::split(director, sides),
        Statement::Links {
            from,
            to,
            both_ways,
            cuts,
        } => {
            let links = Links {
                from: Named::of(from),
                to: Named::of(to),
                both_ways: *both_ways,
                cuts: *cuts,
            };
            faults::change_links(director, &links)
        }
        Statement::Lose {
            replicas,
            loss,
            restarts,
        } => {
            faults::lose(director, Named::of(replicas), *loss)?;
            if *restarts {
                faults::restart(director, Named::of(replicas))?;
            }
            Ok(())
        }

        // Changes of the members or the leader.
        Statement::Change(change) => membership::change_membership(director, change),
        Statement::StepDown(leader) => leadership::step_down(director, *leader),
        Statement::HandOver { leader, successor } => {
            handovers::hand_over(director, *leader, *successor, delivery.request)
        }
        Statement::GiveUpHandover(leader) => handovers::give_up(director, *leader),
    }
}
