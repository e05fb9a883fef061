//! The sentences for the evidence about a replica of the networks course.

use std::fmt;

use crate::data::failure::{CourseClue, Fate, NamedLeader};

impl fmt::Display for CourseClue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::ValuesEncoded => out.write_str(
                "The values seem to travel encoded, so the judge cannot tell which replicas got \
                 this one.",
            ),
            Self::NoValueSent => out.write_str(
                "No message between replicas contained the put's value, or that of any other put.",
            ),
            Self::ValueNotSent => out.write_str(
                "No message between replicas contained the put's value, although other values \
                 travelled.",
            ),
            Self::AcknowledgedEarly { node, holders, all } => write!(
                out,
                "{node} acknowledged the put when only {holders} had its value, which is no \
                 majority of {all}."
            ),
            Self::Rejected { nodes } => write!(
                out,
                "{nodes} had received a message with the value, but did not accept it."
            ),
            Self::AcknowledgedItself { node } => {
                write!(out, "{node} had acknowledged that put itself.")
            }
            Self::NeverReceived { node, holders } => write!(
                out,
                "{node} never got the put's value from another replica; {holders} had it."
            ),
            Self::Received { node, at, before } => write!(
                out,
                "{node} got the put's value at {at}, {before} before it answered the get."
            ),
            Self::LedInMinority { node, at } => write!(
                out,
                "Judging by its messages, {node} began to lead at {at}, while it was cut off with \
                 a minority. No majority can have voted for it."
            ),
            Self::NamedItselfInMinority { node, at } => write!(
                out,
                "{node} began to name itself as `leader` at {at}, while it was cut off with a \
                 minority. Did it win with too few votes, or does it name itself before it has won?"
            ),
            Self::LastMessage { at, text } => {
                write!(out, "The last message to it, at {at}, was {text}")
            }
            Self::Unanswered {
                count,
                all,
                fate,
                node,
                at,
            } => write!(
                out,
                "For {count} of {all} waiting requests, {fate}. One of them was at {node} at {at}."
            ),
            Self::CameWhileBusy { count } => write!(
                out,
                "{count} of them arrived while the leader was working on another request, which it \
                 did answer."
            ),
            Self::FirstAcknowledged { at } => {
                write!(out, "The first put was acknowledged at {at}.")
            }
            Self::BeforeHello { from, to, at } => {
                write!(
                    out,
                    "{from} sent a message to {to} at {at}, but {to} had not said `hello` yet."
                )
            }
            Self::SecondLeader {
                node,
                term,
                won_term,
            } => second_leader(out, node, *term, *won_term),
            Self::OtherLeader { node, term } => {
                write!(out, "{node} seems to be the other leader of term {term}.")
            }
            Self::SecondAnswer { node, at } => write!(
                out,
                "At {at}, {node} answered a request that already had its `ok`."
            ),
            Self::FirstAnswer { node, at } => write!(
                out,
                "{node} had sent the first answer with that `MID` at {at}."
            ),
        }
    }
}

/// Describes the suspect of two leaders of one term. `won_term` is the earlier term that it had won, if any.
fn second_leader(
    out: &mut fmt::Formatter<'_>,
    node: &str,
    term: u64,
    won_term: Option<u64>,
) -> fmt::Result {
    write!(
        out,
        "{node} seems to be one of two leaders of term {term}. "
    )?;
    match won_term {
        Some(won) => write!(
            out,
            "It led term {won}, and has not asked for votes since. Does a leader step down when it \
             sees a higher term?"
        ),
        None => out.write_str("Can it act as the leader without a majority of its own?"),
    }
}

/// Continues the sentence “For 5 of 7 waiting requests, …”.
impl fmt::Display for Fate {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TypeIgnored { kind } => write!(
                out,
                "nothing followed: no replica ever reacted to a {kind}, not even with a redirect"
            ),
            Self::IgnoredByLeader => out.write_str(
                "the leader got the request, but neither answered it nor sent it to a follower",
            ),
            Self::IgnoredByOther => out.write_str(
                "a replica that did not name itself as the leader got the request, and never \
                 redirected it",
            ),
            Self::Untraceable => out.write_str(
                "the leader got the request. Entries seem to travel encoded, so the judge cannot \
                 tell whether it was replicated",
            ),
            Self::CutOff => out.write_str(
                "a replica that was cut off from the majority got the request, and kept it",
            ),
            Self::Failed => out.write_str("the answer was `fail`, again and again"),
            Self::Redirected(leader) => {
                write!(out, "the client was redirected again and again, {leader}")
            }
            Self::Forwarded => {
                out.write_str("the request was passed to another replica, which never answered it")
            }
            Self::Replicated => {
                out.write_str("the leader sent the request to its followers, but never answered")
            }
            Self::Skipped => out.write_str(
                "the leader sent the request to its followers, and then answered only later ones",
            ),
            Self::LeaderDeposed => out.write_str(
                "the leader got the request, stopped leading soon afterwards, and never answered",
            ),
            Self::Misaddressed { to_itself } => {
                let receiver = if *to_itself {
                    "itself"
                } else {
                    "another replica"
                };
                write!(
                    out,
                    "a replica sent the answer, with the right `MID`, to {receiver} instead of the \
                     client"
                )
            }
        }
    }
}

impl fmt::Display for NamedLeader {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unknown => out.write_str("without a replica in the field `leader`"),
            Self::Sender => out.write_str("to the same replica that sent the redirect"),
            Self::Killed(node) => write!(out, "to {node}, which had been killed"),
            Self::Running(node) => write!(out, "to {node}, which did not serve it either"),
        }
    }
}
