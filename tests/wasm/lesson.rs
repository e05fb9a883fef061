//! Tests lessons and goals through the JavaScript bindings.

use js_sys::JSON;
use raftarium_wasm_bindings::{Simulation, is_called, read_lesson};
use wasm_bindgen::JsValue;
use wasm_bindgen_test::wasm_bindgen_test;

use super::{assert_refused, drive, field, json, text};

#[wasm_bindgen_test]
fn a_task_is_met_by_its_solution() {
    let majority = json(include_str!("../worlds/lessons/majority.json"));
    let lesson = JsValue::from(read_lesson(&majority).unwrap());
    let steps = field(&lesson, "steps.length").as_f64().unwrap();
    // The lesson's recording has the steps as its narration.
    assert_eq!(
        field(&lesson, "recording.scenario.story.length").as_f64(),
        Some(steps)
    );
    let task = field(&lesson, "steps.1.task");

    let mut simulation = Simulation::new(&field(&lesson, "recording"), None, None).unwrap();
    drive(&mut simulation, 300_000.0);
    let goals = JSON::stringify(&field(&task, "goal")).unwrap();
    simulation
        .pursue(&json(&format!("[{goals}]")), 300_000.0)
        .unwrap();
    let held = |simulation: &Simulation| {
        let goal = simulation.goals().unwrap().remove(0);
        field(&goal.into(), "holds") == JsValue::TRUE
    };
    assert!(!held(&simulation));
    for number in 0..3 {
        let timed = field(&task, &format!("solution.{number}"));
        drive(&mut simulation, field(&timed, "at_us").as_f64().unwrap());
        let action = field(&timed, "do");
        assert_eq!(is_called(&action, "crash").unwrap(), number < 2);
        simulation.apply(&action).unwrap();
    }
    drive(&mut simulation, 4_000_000.0);
    assert!(held(&simulation));

    let before = simulation.digest();
    let faulty = simulation.pursue(&json(r#"[{ "leader": 9 }]"#), 0.0);
    let error = assert_refused(&simulation, &before, faulty);
    assert_eq!(text(&error, "path"), "goals[0].leader");
}

#[wasm_bindgen_test]
fn a_scenario_is_a_lesson_and_comes_back_as_it_went() {
    let lesson = JsValue::from(read_lesson(&"leader-crash".into()).unwrap());
    assert_eq!(text(&lesson, "steps.0.title"), "No leader");
    let again = JsValue::from(read_lesson(&lesson).unwrap());
    let written = |lesson: &JsValue| String::from(JSON::stringify(lesson).unwrap());
    assert_eq!(written(&again), written(&lesson));
}
