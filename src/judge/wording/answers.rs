//! The words for wrong answers, and the clues to their causes.

use std::fmt;

use raftarium_history::{Answer, Operation, Value};

use super::values::optional;
use crate::checks::answers::symptom::Row;
use crate::data::failure::{
    Anomaly, AnswerClue, Contradiction, Exchange, Leadership, Loss, Newer, Parties, Server,
};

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

#[rustfmt::skip]
impl fmt::Display for Contradiction {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoOrder => write!(out, "and there is no order of these requests in which all their answers are correct"),
            Self::Confirmed(by) => write!(out, "though {} had confirmed that value at {}, and nothing newer was written", by.node, by.at),
            Self::NeverWritten(value) => write!(out, "though no client ever wrote {value:#} there"),
            Self::NotRecentlyWritten(value) => write!(out, "though no recent operation wrote {value:#} there"),
            Self::WrittenLater(value) => write!(out, "before any client had asked to write {value:#}"),
            Self::SwappedTwice(by) => write!(out, "though {} had let {} replace the same value at {}", by.node, by.client, by.at),
            Self::Refused(value) => write!(out, "though the client that wanted to write {value:#} had been refused"),
            Self::AppendedTwice(text) => write!(out, "which has {text:#} more than once, though only one request wrote it"),
            Self::Old(newer) => write!(out, "though {newer}"),
        }
    }
}

#[rustfmt::skip]
impl Contradiction {
    pub(super) fn title(&self) -> String {
        match self {
            Self::NoOrder | Self::Confirmed(_) | Self::NeverWritten(_) | Self::NotRecentlyWritten(_)
            | Self::WrittenLater(_) | Self::SwappedTwice(_) => "gave an impossible answer".into(),
            Self::Refused(_) => "showed a write that was refused".into(),
            Self::AppendedTwice(_) => "applied a request twice".into(),
            Self::Old(_) => "gave an old answer".into(),
        }
    }
}

#[rustfmt::skip]
impl fmt::Display for Newer {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Created { node, new, at } => write!(out, "{node} had acknowledged the value {new:#} at {at}"),
            Self::Written { node, new, at } => write!(out, "{node} had acknowledged the newer value {new:#} at {at}"),
            Self::Appended { node, text, at } => write!(out, "{node} had acknowledged the append of {text:#} at {at}"),
            Self::Seen { client, new, at } => write!(out, "{client} had already seen the newer value {new:#} at {at}"),
            Self::SeenUnordered { client, new, at, old } => write!(out, "{client} had seen {new:#} at {at}, after {old:#} had been written"),
        }
    }
}

#[rustfmt::skip]
impl fmt::Display for Anomaly {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unordered => write!(out, "Two answers contradict each other"),
            Self::Duplicated { node } => write!(out, "{node} applied a forwarded request that the judge had doubled"),
            Self::ForwardedTwice { node } => write!(out, "{node} applied a request that was forwarded twice"),
            Self::Resent => write!(out, "A request seems to have been applied twice"),
            Self::Lost { loss, is_acknowledged } => write!(out, "{}", lost(*loss, *is_acknowledged)),
        }
    }
}

#[rustfmt::skip]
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

#[rustfmt::skip]
impl fmt::Display for AnswerClue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SecondCopy { client, asked, to, at } => write!(out, "The second copy of {client}'s “{asked}” reached {to} at {at}. If {to} applied that copy as a new request, that explains the wrong answer."),
            Self::Resent { client, asked } => write!(out, "{client} sent “{asked}” more than once, with the same `msg_id`. If the later copy was applied as a new request, that explains the wrong answer."),
            Self::Refused { by, asked, is_certain, text } => write!(out, "{} refused {}'s “{asked}” at {}, but {}{}.", by.node, by.client, by.at, effect(*is_certain), optional(". The refusal was ", text.as_ref())),
            Self::Lost { loss, is_acknowledged } => write!(out, "{} {loss}.", lost(*loss, *is_acknowledged)),
            Self::EarlierWithoutMajority { node, value, is_acknowledged } => write!(out, "{node} {} the value {value:#} without hearing from a majority after the request arrived.", if *is_acknowledged { "acknowledged" } else { "returned" }),
            Self::WithoutMajority { node } => write!(out, "{node} gave the wrong answer without hearing from a majority after the request arrived."),
            Self::WithMajority { node, is_replicated: true } => write!(out, "{node} sent the request to the other replicas like any log entry, and heard from a majority before it answered."),
            Self::WithMajority { node, .. } => write!(out, "{node} heard from a majority before it answered."),
            Self::CameBack { value, node, at } => write!(out, "The value {value:#} came back: {node} showed it at {at}."),
            Self::Unacknowledged(value) => write!(out, "The write of {value:#} had not been acknowledged, so the earlier answer may have shown an entry that was not committed."),
            Self::LaterWrite { node, at } => write!(out, "{node} still gave the old value after it had acknowledged a later write at {at}."),
            Self::NotDelivered { node, value } => write!(out, "No message with the value {value:#} had reached {node}."),
            Self::Delivered { node, value, at } => write!(out, "A message with the value {value:#} reached {node} at {at}. So {node} may have rejected the entry, removed it, or never applied it."),
            Self::OtherServer { old, new, after } => write!(out, "{old} served the earlier request and {new} the later one, so the leader has probably changed{}.", optional(", after ", after.as_ref())),
            Self::Leaders { fact, is_guess: true } => write!(out, "The messages suggest that {fact}."),
            Self::Leaders { fact, .. } => write!(out, "{fact}."),
        }
    }
}

#[rustfmt::skip]
impl fmt::Display for Leadership {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rivals { first, second, term } => write!(out, "{first} and {second} both led term {term}"),
            Self::ElectedAgain { node, term, at, after } => write!(out, "{node} was elected again for term {term} at {at}{}", optional(", after ", after.as_ref())),
            Self::Changed { old, new, term, at, after } => write!(out, "{new} replaced {old} as the leader in term {term} at {at}{}", optional(", after ", after.as_ref())),
            Self::ReplacedBeforeWrite { node } => write!(out, "{node} had been replaced before it acknowledged the write"),
            Self::Behind { node, leader, term, at } => write!(out, "{node} was not the current leader: {leader} had been elected for term {term} at {at}"),
            Self::New { node } => write!(out, "{node} was a new leader that had acknowledged no later write before this request, so it may not have known which entries were committed"),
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

fn effect(is_certain: bool) -> &'static str {
    if is_certain {
        "the request took effect"
    } else {
        "its value was replicated, so the request may have taken effect"
    }
}
