//! The public interface of `raftarium::wasm` at commit 460c815, in the form that `mod.rs` describes.
//! The module exists only in wasm builds, so `tests/wasm/wasm.rs` includes this file.

#![allow(
    dead_code,
    deprecated,
    dropping_copy_types,
    dropping_references,
    unused_imports,
    clippy::all,
    clippy::pedantic,
    reason = "this code is generated, never edited and never run"
)]

use std::fmt::Debug;

use js_sys::{Float64Array, Uint8Array, Uint32Array};
use raftarium::flaw::Flaw;
use raftarium::sim::causality::Beginning;
use raftarium::sim::scenario::Scenario;
use raftarium::sim::view::LinkView;
use raftarium::wasm;
use raftarium::wasm::{
    CourseFile, CourseTable, CutsSince, Due, FlawStory, HappeningField, HappeningKind,
    MessageField, ShippedScenario, ShippedTitle, Simulation, SimulationError, SimulationErrorCode,
    TraceBeginning,
};
use wasm_bindgen::JsValue;

fn course_file(_: CourseFile)
where
    CourseFile: Send + Sync,
{
    let _ = |name: &'static str, text: &'static str| CourseFile { name, text };
}

fn course_table(_: CourseTable)
where
    JsValue: From<CourseTable>,
    CourseTable: Send + Sync,
{
    let _: fn(&JsValue, Option<f64>) -> Result<CourseTable, JsValue> = CourseTable::new;
    let _: fn(&mut CourseTable, &JsValue, &JsValue) -> Result<(), JsValue> = CourseTable::add;
    let _: fn(&mut CourseTable, &JsValue, &JsValue) -> Result<(), JsValue> = CourseTable::refuse;
    let _: fn(&mut CourseTable, f64) -> Result<bool, JsValue> = CourseTable::advance;
    let _: fn(&CourseTable) -> Result<_, JsValue> = CourseTable::progress;
    let _: fn(&CourseTable) -> Result<Vec<_>, JsValue> = CourseTable::rows;
    let _: fn(&CourseTable, f64) -> Result<Option<_>, JsValue> = CourseTable::recording;
    let _: fn(&CourseTable) -> String = CourseTable::csv;
    let _: fn(&CourseTable) -> String = CourseTable::markdown;
}

fn cuts_since(_: CutsSince)
where
    CutsSince: Send + Sync,
{
    let _ = |at_us: u64, cuts: Vec<LinkView>| CutsSince { at_us, cuts };
}

fn flaw_story(_: FlawStory)
where
    FlawStory: Send + Sync,
{
    let _ =
        |name: Flaw, title: &'static str, story: &'static str, source: &'static str| FlawStory {
            name,
            title,
            story,
            source,
        };
}

fn shipped_scenario(_: ShippedScenario)
where
    ShippedScenario: Send + Sync,
{
    let _ = |name: &'static str, scenario: Scenario| ShippedScenario { name, scenario };
}

fn shipped_title(_: ShippedTitle)
where
    ShippedTitle: Send + Sync,
{
    let _ = |name: &'static str, title: &'static str, flaw: Option<Flaw>| ShippedTitle {
        name,
        title,
        flaw,
    };
}

fn simulation(_: Simulation)
where
    JsValue: From<Simulation>,
    Simulation: Send + Sync,
{
    let _: fn(&mut Simulation, f64, f64, Option<f64>) -> Result<_, JsValue> = Simulation::compare;
    let _: fn(&mut Simulation, f64) -> Result<_, JsValue> = Simulation::compare_on;
    let _: fn(&Simulation) -> Result<Option<_>, JsValue> = Simulation::comparison;
    let _: fn(&mut Simulation, f64, f64, f64) -> Result<_, JsValue> = Simulation::export;
    let _: fn(&mut Simulation, f64) -> Result<_, JsValue> = Simulation::export_on;
    let _: fn(&mut Simulation, &JsValue) -> Result<String, JsValue> = Simulation::exported;
    let _: fn(&Simulation, &JsValue) -> Result<String, JsValue> = Simulation::hand_in;
    let _: fn(&mut Simulation, &JsValue, f64) -> Result<(), JsValue> = Simulation::pursue;
    let _: fn(&Simulation) -> Result<Vec<_>, JsValue> = Simulation::goals;
    let _: fn(&Simulation, &JsValue) -> Result<_, JsValue> = Simulation::link;
    let _: fn(&Simulation) -> Result<_, JsValue> = Simulation::logs;
    let _: fn(&Simulation, f64, f64) -> Result<Float64Array, JsValue> = Simulation::log_window;
    let _: fn(&Simulation, f64, f64, f64) -> Result<Vec<String>, JsValue> =
        Simulation::log_commands;
    let _: fn(&Simulation, f64, f64) -> Result<Option<_>, JsValue> = Simulation::entry;
    let _: fn(&Simulation) -> Result<Vec<_>, JsValue> = Simulation::story;
    let _: fn(&JsValue, Option<f64>, Option<f64>) -> Result<Simulation, JsValue> = Simulation::new;
    let _: fn(&Simulation) -> f64 = Simulation::seed;
    let _: fn(&Simulation) -> f64 = Simulation::now_us;
    let _: fn(&Simulation) -> f64 = Simulation::events;
    let _: fn(&Simulation) -> Result<_, JsValue> = Simulation::scenario;
    let _: fn(&Simulation) -> Option<String> = Simulation::idle_flaw;
    let _: fn(&Simulation, &str) -> Option<String> = Simulation::why_idle;
    let _: fn(&Simulation, f64) -> Due = Simulation::next_due;
    let _: fn(&Simulation) -> Option<f64> = Simulation::due_at;
    let _: fn(&Simulation) -> Option<f64> = Simulation::due_subject;
    let _: fn(&Simulation) -> Result<Option<_>, JsValue> = Simulation::due_action;
    let _: fn(&mut Simulation, f64) -> Result<(), JsValue> = Simulation::tick;
    let _: fn(&mut Simulation, f64) -> Result<(), JsValue> = Simulation::deliver;
    let _: fn(&mut Simulation) -> Result<(), JsValue> = Simulation::proceed;
    let _: fn(&mut Simulation, f64, f64) -> Result<f64, JsValue> = Simulation::proceed_until;
    let _: fn(&mut Simulation, f64) -> Result<(), JsValue> = Simulation::advance;
    let _: fn(&mut Simulation, &JsValue) -> Result<(), JsValue> = Simulation::apply;
    let _: fn(&Simulation, &JsValue) -> Result<Option<String>, JsValue> = Simulation::refusal;
    let _: fn(&mut Simulation, &JsValue, Option<f64>, &JsValue) -> Result<f64, JsValue> =
        Simulation::request;
    let _: fn(&Simulation) -> Result<_, JsValue> = Simulation::view;
    let _: fn(&Simulation) -> Result<_, JsValue> = Simulation::view_with_commands;
    let _: fn(&mut Simulation) -> Float64Array = Simulation::messages;
    let _: fn(&mut Simulation) -> Result<Vec<_>, JsValue> = Simulation::notices;
    let _: fn(&Simulation, f64, f64) -> Result<_, JsValue> = Simulation::replica;
    let _: fn(&Simulation, f64) -> Result<Option<_>, JsValue> = Simulation::message;
    let _: fn(&Simulation, f64, f64) -> Result<Vec<_>, JsValue> = Simulation::store;
    let _: fn(&Simulation) -> String = Simulation::digest;
    let _: fn(&mut Simulation, f64) -> Result<(), JsValue> = Simulation::rewind;
    let _: fn(&Simulation) -> Result<_, JsValue> = Simulation::recording;
    let _: fn(&Simulation) -> Result<_, JsValue> = Simulation::branches;
    let _: fn(&mut Simulation, &JsValue) -> Result<_, JsValue> = Simulation::seek;
    let _: fn(&mut Simulation, f64) -> Result<_, JsValue> = Simulation::seek_on;
    let _: fn(&mut Simulation) = Simulation::seek_cancel;
    let _: fn(&mut Simulation) -> bool = Simulation::tidy;
    let _: fn(&mut Simulation, f64, &str) -> Result<(), JsValue> = Simulation::rename_branch;
    let _: fn(&mut Simulation, f64) -> Result<(), JsValue> = Simulation::delete_branch;
    let _: fn(&mut Simulation, f64) -> Result<(), JsValue> = Simulation::restore_branch;
    let _: fn(&mut Simulation, f64, f64) -> Result<(), JsValue> = Simulation::note_difference;
    let _: fn(&Simulation, f64, f64, f64, f64) -> Result<_, JsValue> = Simulation::overview;
    let _: fn(&Simulation, f64, f64, f64, f64) -> Result<Vec<_>, JsValue> = Simulation::marks;
    let _: fn(&Simulation, f64) -> Result<Vec<_>, JsValue> = Simulation::journal;
    let _: fn(&Simulation, f64) -> Result<Vec<_>, JsValue> = Simulation::recent;
    let _: fn(&Simulation) -> Result<_, JsValue> = Simulation::tree;
    let _: fn(&Simulation) -> f64 = Simulation::replayed;
    let _: fn(&mut Simulation, f64, f64, f64) -> Result<_, JsValue> = Simulation::trace;
    let _: fn(&mut Simulation, f64, Option<f64>) -> Result<_, JsValue> = Simulation::trace_on;
    let _: fn(&mut Simulation) = Simulation::trace_end;
    let _: fn(&Simulation) -> Result<_, JsValue> = Simulation::trace_beginning;
    let _: fn(&Simulation, f64) -> Result<Float64Array, JsValue> = Simulation::traced;
    let _: fn(&Simulation, f64) -> Result<_, JsValue> = Simulation::happening;
    let _: fn(&Simulation, f64) -> Result<Uint32Array, JsValue> = Simulation::causes_of;
    let _: fn(&Simulation, f64, f64) -> Result<Uint32Array, JsValue> = Simulation::led_here;
    let _: fn(&Simulation, f64, f64) -> Result<Uint32Array, JsValue> = Simulation::came_of;
    let _: fn(&Simulation, f64) -> Result<Uint8Array, JsValue> = Simulation::relations;
    let _: fn(&Simulation, &JsValue) -> Result<Option<_>, JsValue> = Simulation::why;
    let _: fn(&Simulation, &JsValue) -> Result<Option<u32>, JsValue> = Simulation::where_leads;
}

fn simulation_error(_: SimulationError)
where
    SimulationError: Send + Sync,
{
    let _ = |name: &'static str,
             message: String,
             code: SimulationErrorCode,
             path: Option<String>| SimulationError {
        name,
        message,
        code,
        path,
    };
}

fn trace_beginning(_: TraceBeginning)
where
    TraceBeginning: Send + Sync,
{
    let _ = |beginning: Beginning, cuts: Vec<CutsSince>| TraceBeginning { beginning, cuts };
}

fn due(value: Due)
where
    Due: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
    JsValue: From<Due>,
{
    match value {
        Due::None => {}
        Due::Tick => {}
        Due::Delivery => {}
        Due::Other => {}
    }
}

fn happening_field(value: HappeningField)
where
    HappeningField: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
    JsValue: From<HappeningField>,
{
    match value {
        HappeningField::AtUs => {}
        HappeningField::Event => {}
        HappeningField::Place => {}
        HappeningField::What => {}
        HappeningField::Cause => {}
        HappeningField::Message => {}
        HappeningField::Other => {}
        HappeningField::MessageKind => {}
        HappeningField::Term => {}
        HappeningField::Number => {}
        HappeningField::Detail => {}
        HappeningField::Stride => {}
    }
}

fn happening_kind(value: HappeningKind)
where
    HappeningKind: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
    JsValue: From<HappeningKind>,
{
    match value {
        HappeningKind::Sent => {}
        HappeningKind::Received => {}
        HappeningKind::Lost => {}
        HappeningKind::Started => {}
        HappeningKind::Crashed => {}
        HappeningKind::Paused => {}
        HappeningKind::Resumed => {}
        HappeningKind::TimedOut => {}
        HappeningKind::Decided => {}
        HappeningKind::Became => {}
        HappeningKind::Appended => {}
        HappeningKind::Truncated => {}
        HappeningKind::Committed => {}
        HappeningKind::Wrote => {}
        HappeningKind::Applied => {}
        HappeningKind::Restored => {}
        HappeningKind::SnapshotTaken => {}
        HappeningKind::ReadServed => {}
        HappeningKind::Asked => {}
        HappeningKind::Told => {}
        HappeningKind::GaveUp => {}
        HappeningKind::SessionRenewed => {}
        HappeningKind::Done => {}
        HappeningKind::Noted => {}
    }
}

fn message_field(value: MessageField)
where
    MessageField: Clone + Debug + PartialEq + Copy + Eq + Send + Sync,
    JsValue: From<MessageField>,
{
    match value {
        MessageField::Id => {}
        MessageField::From => {}
        MessageField::To => {}
        MessageField::Kind => {}
        MessageField::Term => {}
        MessageField::Entries => {}
        MessageField::SentUs => {}
        MessageField::ArriveUs => {}
        MessageField::LostUs => {}
        MessageField::HeldUs => {}
        MessageField::Duplicate => {}
        MessageField::Stride => {}
    }
}

fn simulation_error_code(value: SimulationErrorCode)
where
    SimulationErrorCode: Send + Sync,
{
    match value {
        SimulationErrorCode::Scenario => {}
        SimulationErrorCode::Action => {}
        SimulationErrorCode::Refused => {}
        SimulationErrorCode::Stopped => {}
        SimulationErrorCode::Argument => {}
        SimulationErrorCode::Link => {}
    }
}

fn functions_and_constants_of_wasm() {
    let _: fn() -> Result<Vec<_>, JsValue> = wasm::course_files;
    let _: fn() -> Result<_, JsValue> = wasm::default_choice;
    let _: fn(&JsValue) -> Result<String, JsValue> = wasm::exercise_link;
    let _: fn() -> Result<Vec<_>, JsValue> = wasm::flawed_scenarios;
    let _: fn() -> Result<Vec<_>, JsValue> = wasm::flaws;
    let _: fn() -> Result<u32, JsValue> = wasm::fresh_seed;
    let _: fn(&str, &str, bool) -> Result<String, JsValue> = wasm::grade_codes;
    let _: fn(&JsValue, &str) -> Result<bool, JsValue> = wasm::is_called;
    let _: fn(&str) -> bool = wasm::is_exercise;
    let _: fn(&str) -> bool = wasm::is_link;
    let _: fn(&JsValue) -> bool = wasm::is_test_file;
    let _: fn(&JsValue, f64) -> Result<_, JsValue> = wasm::lesson_with_seed;
    let _: fn(&JsValue) -> Result<_, JsValue> = wasm::link_of;
    let _: fn() -> Result<Vec<_>, JsValue> = wasm::message_kinds;
    let _: fn(&str) -> bool = wasm::needs_whole;
    let _: fn(&str) -> Result<_, JsValue> = wasm::open_link;
    let _: fn(&JsValue) -> Result<_, JsValue> = wasm::read_lesson;
    let _: fn() -> Result<Vec<_>, JsValue> = wasm::shipped_scenarios;
    let _: fn() -> Result<Vec<_>, JsValue> = wasm::shipped_titles;
    let _: fn() = wasm::start;
}

mod paths {
    use raftarium::wasm as _;
    use raftarium::wasm::{
        CourseFile as _, CourseTable as _, CutsSince as _, Due as _, FlawStory as _,
        HappeningField as _, HappeningKind as _, MessageField as _, ShippedScenario as _,
        ShippedTitle as _, Simulation as _, SimulationError as _, SimulationErrorCode as _,
        TraceBeginning as _, course_files as _, default_choice as _, exercise_link as _,
        flawed_scenarios as _, flaws as _, fresh_seed as _, grade_codes as _, is_called as _,
        is_exercise as _, is_link as _, is_test_file as _, lesson_with_seed as _, link_of as _,
        message_kinds as _, needs_whole as _, open_link as _, read_lesson as _,
        shipped_scenarios as _, shipped_titles as _, start as _,
    };
}

#[rustfmt::skip]
#[path = "../pins_in_wasm.rs"]
mod pins;
