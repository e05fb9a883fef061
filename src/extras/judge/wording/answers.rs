//! The words for wrong answers.

use std::fmt;

use raftarium_history::{Answer, Operation, Value};

use crate::checks::answers::symptom::Row;
use crate::data::failure::{Anomaly, Contradiction, Exchange, Loss, Parties, Server};

impl fmt::Display for Server {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.0.as_deref().unwrap_or("the store"))
    }
}

impl fmt::Display for Exchange {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Parties { client, node, at } = &self.parties;
        let key = key_name(&self.key);
        let that = match (&self.operation, &self.answer) {
            (operation, None) => {
                return write!(out, "{client} asked {node} for “{operation:#}” on {key}");
            }
            (
                _,
                Some(
                    Answer::Value(Value::Null)
                    | Answer::NotSwapped {
                        found: Some(Value::Null),
                    }
                    | Answer::Deleted { existed: false },
                ),
            ) => {
                format!("{key} does not exist")
            }
            (_, Some(Answer::Value(value))) => {
                return write!(out, "{client} read {value:#} for {key} from {node} at {at}");
            }
            (_, Some(Answer::NotSwapped { found: Some(value) })) => {
                format!("{key} holds {value:#}")
            }
            (Operation::Cas { expected, new }, Some(Answer::Swapped)) => {
                format!("it had set {key} from {expected:#} to {new:#}")
            }
            (Operation::Cas { expected, .. }, _) => format!("{key} does not hold {expected:#}"),
            (Operation::Write(value), _) => format!("it had set {key} to {value:#}"),
            (Operation::Append(text), _) => {
                format!("it had appended {:#} to {key}", Value::Text(text.clone()))
            }
            (Operation::Read | Operation::Delete, _) => format!("it had deleted {key}"),
        };
        write!(out, "{node} told {client} at {at} that {that}")
    }
}

fn key_name(key: &Value) -> String {
    match key {
        Value::Null => "the register".into(),
        key => format!("key {key:#}"),
    }
}

impl fmt::Display for Row<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            exchange,
            run,
            shown,
            has_ended,
        } = self;
        let Parties { client, node, at } = &exchange.parties;
        let (node, at) = (node.to_string(), at.to_string());
        let asked = shown.node.map_or(&*node, |it| run.name(it));
        let (until, outcome) = if !has_ended {
            ("...".into(), "not answered by then".into())
        } else if asked == node {
            (at, shown.answer.clone())
        } else {
            (at, format!("{} (by {node})", shown.answer))
        };
        let (from, key) = (run.time(shown.called_us), key_name(&exchange.key));
        write!(
            out,
            "{from} to {until:>8}  {client} asked {asked}, {key}: {}: {outcome}",
            shown.asked
        )
    }
}

impl fmt::Display for Contradiction {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoOrder => write!(
                out,
                "and there is no order of these requests in which all their answers are correct"
            ),
            Self::Confirmed(by) => write!(
                out,
                "though {} had confirmed that value at {}, and nothing newer was written",
                by.node, by.at
            ),
            Self::NeverWritten(value) => write!(out, "though no client ever wrote {value:#} there"),
            Self::NotRecentlyWritten(value) => {
                write!(out, "though no recent operation wrote {value:#} there")
            }
            Self::WrittenLater(value) => {
                write!(out, "before any client had asked to write {value:#}")
            }
            Self::SwappedTwice(by) => write!(
                out,
                "though {} had let {} replace the same value at {}",
                by.node, by.client, by.at
            ),
            Self::Refused(value) => write!(
                out,
                "though the client that wanted to write {value:#} had been refused"
            ),
            Self::AppendedTwice(text) => write!(
                out,
                "which has {text:#} more than once, though only one request wrote it"
            ),
            Self::Old(newer) => write!(out, "though {}", newer.english()),
        }
    }
}

impl Contradiction {
    pub(super) fn title(&self) -> String {
        match self {
            Self::NoOrder
            | Self::Confirmed(_)
            | Self::NeverWritten(_)
            | Self::NotRecentlyWritten(_)
            | Self::WrittenLater(_)
            | Self::SwappedTwice(_) => "gave an impossible answer".into(),
            Self::Refused(_) => "showed a write that was refused".into(),
            Self::AppendedTwice(_) => "applied a request twice".into(),
            Self::Old(_) => "gave an old answer".into(),
        }
    }
}

impl fmt::Display for Anomaly {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unordered => write!(out, "Two answers contradict each other"),
            Self::Duplicated { node } => write!(
                out,
                "{node} applied a forwarded request that the judge had doubled"
            ),
            Self::ForwardedTwice { node } => {
                write!(out, "{node} applied a request that was forwarded twice")
            }
            Self::Resent => write!(out, "A request seems to have been applied twice"),
            Self::Lost {
                loss,
                is_acknowledged,
            } => write!(out, "{}", lost(*loss, *is_acknowledged)),
        }
    }
}

impl fmt::Display for Loss {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NewLeader => write!(out, "when the leader changed"),
            Self::RestartAndNewLeader => write!(out, "across a restart and a change of leader"),
            Self::Restart => write!(out, "across a restart"),
            Self::Overlooked | Self::Undone => write!(out, "by the same replica"),
        }
    }
}

fn lost(loss: Loss, is_acknowledged: bool) -> String {
    let write = if is_acknowledged {
        "An acknowledged write"
    } else {
        "A write that a client had seen"
    };
    match loss {
        Loss::Overlooked => format!("{write} was overlooked"),
        Loss::Undone => format!("{write} was undone"),
        _ => format!("{write} was lost"),
    }
}
