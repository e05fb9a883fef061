//! The jobs that play many futures. They keep their worker busy until they end: to stop one, the page ends that.

use js_sys::{Date, Function};
use raftarium::lab::certainty::{self, CertaintyReport};
use raftarium::lab::search::{self, SearchReport};
use wasm_bindgen::prelude::*;

use crate::json::{give, take};

/// How often progress is told.
const TELL_MS: u32 = 200;

fn stopwatch() -> impl Fn() -> u32 {
    let began_ms = Date::now();
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_sign_loss,
        reason = "it saturates"
    )]
    move || (Date::now() - began_ms) as u32
}

/// Searches for `ms_max` at most; a find then gets as long again to be shrunk.
///
/// # Errors
/// The first fault of the order.
#[wasm_bindgen(unchecked_return_type = "SearchReport")]
pub fn search(
    #[wasm_bindgen(unchecked_param_type = "SearchOrder")] order: &JsValue,
    ms_max: f64,
    #[wasm_bindgen(unchecked_param_type = "(report: SearchReport) => void")] tell: &Function,
) -> Result<JsValue, JsError> {
    let (elapsed_ms, mut told_ms, mut found_ms) = (stopwatch(), 0, None);
    let mut report = search::search(&take(order)?, |report| {
        let ms = elapsed_ms();
        let is_news = report.find.is_some() && found_ms.is_none();
        found_ms = found_ms.or(is_news.then_some(ms));
        if is_news || ms >= told_ms + TELL_MS {
            told_ms = ms;
            tell.call1(
                &JsValue::NULL,
                &give(&SearchReport {
                    ms,
                    ..report.clone()
                }),
            )
            .ok();
        }
        f64::from(ms) < f64::from(found_ms.unwrap_or(0)) + ms_max
    })?;
    report.ms = elapsed_ms();
    Ok(give(&report))
}

/// How likely a failure was at the moments before it.
///
/// # Errors
/// The first fault of the order.
#[wasm_bindgen(unchecked_return_type = "CertaintyReport")]
pub fn certainty(
    #[wasm_bindgen(unchecked_param_type = "CertaintyOrder")] order: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "(report: CertaintyReport) => void")] tell: &Function,
) -> Result<JsValue, JsError> {
    let (elapsed_ms, mut told_ms) = (stopwatch(), 0);
    let mut report = certainty::certainty(&take(order)?, |report| {
        let ms = elapsed_ms();
        if ms >= told_ms + TELL_MS {
            told_ms = ms;
            tell.call1(
                &JsValue::NULL,
                &give(&CertaintyReport {
                    ms,
                    ..report.clone()
                }),
            )
            .ok();
        }
    })?;
    report.ms = elapsed_ms();
    Ok(give(&report))
}
