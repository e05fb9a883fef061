//! The words for what the judge saw.

use std::fmt;

use raftarium_sentence::Text;

use super::steps;
use super::values::optional;
use crate::data::failure::{Criterion, Mismatch, Symptom, Titled};

impl fmt::Display for Symptom {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::BrokenRule {
                node,
                did,
                at,
                though,
                ..
            } => write!(out, "{node} {did} at {at}, though {though}"),
            Self::Lab {
                node, did, earlier, ..
            } => write!(
                out,
                "{node} {did}{}",
                optional(", though ", earlier.as_ref())
            ),
            Self::Replica { node, problem } => write!(out, "{node} {problem}"),
            Self::Stall(stall) => write!(out, "{stall}"),
            Self::Unmet {
                step,
                cause,
                nodes,
                waited,
            } => write!(out, "{}", steps::unmet(*step, *cause, &nodes.0, *waited).1),
            Self::WrongAnswer {
                exchange,
                contradiction,
                after,
                ..
            } => write!(
                out,
                "{exchange}, {contradiction}{}",
                optional("; ", after.as_ref().map(Text::english))
            ),
            Self::MissedCriterion { figures, .. } => write!(out, "{figures}"),
            Self::WrongGet {
                node,
                client,
                key,
                value,
                at,
                last,
                acknowledged,
                fault,
                ..
            } => write!(
                out,
                "Client {client} got {value} for key {key} from {node} at {at}, though {last} was \
                 the last value to be acknowledged, at {acknowledged}{}",
                optional(
                    "; ",
                    fault
                        .as_ref()
                        .map(|(absent, at)| format!("{absent} at {at}"))
                )
            ),
        }
    }
}

impl Titled for Symptom {
    fn title(&self) -> String {
        match self {
            Self::BrokenRule { node, breach, .. } | Self::Lab { node, breach, .. } => {
                format!("{node} {breach}")
            }
            Self::Replica { node, problem } => format!("{node} {}", problem.title()),
            Self::Stall(stall) => stall.title(),
            Self::Unmet {
                step,
                cause,
                nodes,
                waited,
            } => steps::unmet(*step, *cause, &nodes.0, *waited).0,
            Self::WrongAnswer {
                anomaly: Some(anomaly),
                ..
            } => anomaly.to_string(),
            Self::WrongAnswer {
                exchange,
                contradiction,
                ..
            } => format!(
                "{} {}",
                exchange.parties.node.0.as_deref().unwrap_or("The store"),
                contradiction.title()
            ),
            Self::MissedCriterion { criterion, .. } => criterion.to_string(),
            Self::WrongGet { node, mismatch, .. } => format!("{node} {mismatch}"),
        }
    }
}

impl fmt::Display for Criterion {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Hello => write!(out, "A message came before its receiver's `hello`"),
            Self::Leader => write!(out, "No leader was elected"),
            Self::Announcement => write!(out, "No leader's heartbeat was recognised"),
            Self::Stored => write!(out, "Nothing was stored"),
            Self::Messages => write!(out, "Too few messages between the replicas"),
            Self::FirstPuts => write!(out, "The first puts took too long"),
            Self::Answers => write!(out, "Too few requests were answered"),
            Self::Availability => write!(out, "The cluster had a long outage"),
            Self::StableLeader => write!(out, "There were many elections without a fault"),
            Self::AllAnswers => write!(out, "Many requests were never answered"),
            Self::OneLeader => write!(out, "Two replicas seem to lead the same term"),
            Self::OneAnswer => write!(out, "Requests were answered more than once"),
        }
    }
}

impl fmt::Display for Mismatch {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unanswered => write!(out, "gave a value before its put was answered"),
            Self::Overwritten => write!(out, "gave a value that had been overwritten"),
            Self::NeverPut => write!(out, "gave a value that was never put under that key"),
            Self::Old => write!(out, "gave an old answer"),
        }
    }
}
