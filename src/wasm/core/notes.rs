//! The blocks of course notes, for the plugin of markdown-it. The player leaves this out.

use js_sys::Function;
use raftarium::notes::{Block, BlockKind, Html, Locale};
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::story::translated;

#[derive(Serialize)]
struct Built {
    html: Option<String>,
    findings: Vec<Finding>,
}

#[derive(Serialize)]
struct Finding {
    /// The distance from the opening fence, in lines.
    line: usize,
    label: &'static str,
    message: String,
}

/// Checks a block, and draws it as HTML unless it has an error.
///
/// `choose` makes a language current and returns its code, or nothing if it is unknown. The page's own `language` is
/// current until then.
///
/// # Errors
/// If the tag is not that of a story or a table.
#[wasm_bindgen(js_name = buildBlock, unchecked_return_type = "{ html?: string; findings: { line: number; label: string; message: string }[] }")]
pub fn build_block(
    tag: &str,
    text: &str,
    script: &str,
    language: String,
    #[wasm_bindgen(unchecked_param_type = "(code: string) => string | undefined")]
    choose: &Function,
    #[wasm_bindgen(unchecked_param_type = "(text: Text) => string")] translate: &Function,
) -> Result<JsValue, JsError> {
    let kind = BlockKind::named(tag).ok_or_else(|| JsError::new("there is no such tag"))?;
    let mut block = Block::check(kind, text, &[]);
    let own = block.language(|code| choose.call1(&JsValue::NULL, &code.into()).ok()?.as_string());
    let locale = Locale {
        code: &own.unwrap_or(language),
        translate: &|text| translated(translate, text),
    };
    let html = block.html(locale, Some(script).filter(|address| !address.is_empty()));
    let findings = block.findings.into_iter().map(|finding| Finding {
        line: finding.line.unwrap_or(0),
        label: finding.severity.label(),
        message: finding.message,
    });
    Ok(serde_wasm_bindgen::to_value(&Built {
        html: html.map(Html::into_markup),
        findings: findings.collect(),
    })?)
}
