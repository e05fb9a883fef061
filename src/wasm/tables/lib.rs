//! Reads and answers tables of logs, without the simulator. This file is a wasm module of its own, and also part of
//! the full module. Each call keeps no state and does a bounded amount of work, so it runs in the page itself.

#![cfg(target_family = "wasm")]

use raftarium_figures::tables::{Answers, Reading, STEPS_MAX, Table, TableError, words};
use serde::Serialize;
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::*;

#[derive(Serialize)]
#[serde(untagged)]
enum Parsed {
    Table {
        table: Table,
        doubts: Vec<words::Text>,
    },
    Error {
        error: TableError,
    },
}

#[derive(Serialize)]
struct Solution {
    answers: Answers,
    sentences: words::Texts,
}

/// Reads a table, with a sentence for each doubt. A mistake is returned as data, because it is usual while a reader types.
///
/// # Errors
/// If the result can't be passed to JavaScript.
#[wasm_bindgen(js_name = readFigure, unchecked_return_type = "{ table: FigureTable; doubts: Text[]; error?: undefined } \
                             | { table?: undefined; doubts?: undefined; error: FigureError }")]
pub fn read_figure(text: &str) -> Result<JsValue, JsValue> {
    let parsed = match text.parse() {
        Ok(Reading { table, doubts }) => Parsed::Table {
            table,
            doubts: doubts.iter().map(words::doubt).collect(),
        },
        Err(error) => Parsed::Error { error },
    };
    Ok(to_value(&parsed)?)
}

/// Returns the text of a table. Only `readFigure` checks the limits.
///
/// # Errors
/// If the value is not a table.
#[wasm_bindgen(js_name = writeFigure)]
pub fn write_figure(
    #[wasm_bindgen(unchecked_param_type = "FigureTable")] table: JsValue,
) -> Result<String, JsValue> {
    Ok(from_value::<Table>(table)?.to_string())
}

/// Answers the three questions about a table, as data and in sentences.
///
/// # Errors
/// If the text is not a table.
#[wasm_bindgen(js_name = answerFigure, unchecked_return_type = "{ answers: FigureAnswers; sentences: FigureSentences }")]
pub fn answer_figure(text: &str) -> Result<JsValue, JsValue> {
    let table: Table = text.parse().map_err(JsError::from)?;
    let answers = table.answers(STEPS_MAX);
    let sentences = words::texts(&table, &answers);
    Ok(to_value(&Solution { answers, sentences })?)
}

// The form of `raftarium_sentence::Text`. The linker keeps a declaration only beside code that it needs, and the
// full module includes this file too.
#[wasm_bindgen(typescript_custom_section)]
const TEXT: &str = r#"
/** Text as keys and arguments, for Raftarium's own page. Its form and its keys may change. */
export type Text =
    | string
    | { key: string; english: string; values: [string, Text][] }
    | { join: "and" | "or" | "items" | "phrases" | "clauses" | "sentences"; items: Text[] }
    | { capital: Text };
"#;
