//! Separate `Node`s, whose clocks and messages JavaScript drives.

// The module's package is only a `cdylib`, which no test can depend on.
#[path = "../../src/wasm/core/node/mod.rs"]
#[allow(
    unreachable_pub,
    unfulfilled_lint_expectations,
    clippy::unnecessary_wraps,
    reason = "the module is public in its own package"
)]
mod bindings;

use bindings::Node;
use js_sys::Array;
use wasm_bindgen::prelude::*;
use wasm_bindgen_test::wasm_bindgen_test;

use crate::{field, json, text};

#[wasm_bindgen(module = "/network.js")]
extern "C" {
    fn run(nodes: &Array, ticks: u32) -> Array;
    fn request(nodes: &Array, id: u32, request: &JsValue) -> JsValue;
}

/// Runs the nodes for several election timeouts, and returns the leader that all of them then name.
fn elect(nodes: &Array) -> u32 {
    run(nodes, 200);
    let mut running = nodes.iter().filter(JsValue::is_object);
    let leader = field(&running.next().expect("a node runs"), "leader");
    assert!(running.all(|node| field(&node, "leader") == leader));
    (0..3).find(|id| leader == *id).expect("one is elected")
}

#[wasm_bindgen_test]
fn three_nodes_keep_a_value_when_they_lose_their_leader() {
    let start = |id| {
        let options =
            format!(r#"{{ "cluster": "test", "id": {id}, "voters": [0, 1, 2], "seed": {id} }}"#);
        JsValue::from(Node::new(&json(&options), Vec::new()).unwrap())
    };
    let nodes: Array = (0..3).map(start).collect();
    let first = elect(&nodes);
    let put = json(r#"{ "type": "put", "key": "x", "value": "kept", "client": 1, "sequence": 1 }"#);
    assert_eq!(text(&request(&nodes, first, &put), "status"), "ok");

    nodes.delete(first);
    let second = elect(&nodes);
    assert_ne!(second, first);
    let reply = request(&nodes, second, &json(r#"{ "type": "get", "key": "x" }"#));
    assert_eq!(text(&reply, "status"), "ok");
    assert_eq!(text(&reply, "value"), "kept");
}
