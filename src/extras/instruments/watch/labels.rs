//! Labels the clients' operations for translation. A judged run has only English labels.

use raftarium_history::{Answer, Completion, Operation, Record};
use raftarium_judge::run;
use raftarium_sentence::{Text, ToText, sentence};
use serde::Serialize;

include!(concat!(env!("OUT_DIR"), "/observed.rs"));

/// The labels of an operation's bar.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Labels {
    asked: Text,
    answer: Text,
}

pub(super) fn labels(record: &Record, judged: &run::Operation) -> Labels {
    let asked = match &record.operation {
        Operation::Read => sentence!(asked_read),
        Operation::Write(value) => sentence!(asked_write, values = format!("{value:#}")),
        Operation::Cas { expected, new } => {
            sentence!(asked_cas, values = format!("[{expected:#}, {new:#}]"))
        }
        Operation::Delete => sentence!(asked_delete),
        // Our store has no such operation.
        Operation::Append(_) => judged.asked.to_text(),
    };
    let answer = match &record.ended {
        Some((_, Completion::Ok(answer))) => match answer {
            Answer::Done => sentence!(answer_done),
            Answer::Value(_) => judged.answer.to_text(),
            Answer::Swapped => sentence!(answer_swapped),
            Answer::NotSwapped { found: None } => sentence!(answer_not_swapped),
            Answer::NotSwapped { found: Some(found) } => {
                sentence!(answer_found, found = format!("{found:#}"))
            }
            Answer::Deleted { existed: true } => sentence!(answer_deleted),
            Answer::Deleted { existed: false } => sentence!(answer_was_absent),
        },
        Some((_, Completion::Fail)) => sentence!(answer_refused),
        _ if judged.answered_by.is_some() => sentence!(answer_outcome_unknown),
        _ => sentence!(answer_no_answer),
    };
    Labels { asked, answer }
}
