//! [`kv::Node`] for JavaScript. Its types are declared in `types.d.ts`. The class and the types are a stable
//! interface.

#![expect(clippy::missing_errors_doc, reason = "every error is a `NodeError`")]

mod input;
mod output;

use js_sys::Uint8Array;
use raftarium_raft::kv::{self, node};
use wasm_bindgen::prelude::*;

use output::error;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("types.d.ts");

/// The base class of the `Node` in `raftarium/node` and `raftarium/core`, which guards its calls.
#[wasm_bindgen]
pub struct Node {
    node: kv::Node,
}

#[wasm_bindgen]
impl Node {
    /// Starts a node from the bytes that it has written.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "NodeOptions")] options: &JsValue,
        stored: Vec<Uint8Array>,
    ) -> Result<Node, JsValue> {
        let input::Options { config, seed } = input::options(options)?;
        let stored: Vec<_> = stored.into_iter().map(|bytes| bytes.to_vec()).collect();
        let node = kv::Node::start(&config, seed, &stored.concat()).map_err(error)?;
        Ok(Self { node })
    }

    /// Advances the node's clock by one tick. The default options suit a tick of 10 ms.
    pub fn tick(&mut self) {
        self.node.tick();
    }

    /// Takes a message from another node. Messages may be lost, duplicated and reordered.
    pub fn receive(&mut self, message: &[u8]) -> Result<(), JsValue> {
        self.node.receive(message).map_err(error)
    }

    /// Takes a client's request, and returns the number that its reply will have. Only the leader serves
    /// requests; any other node replies with a redirect.
    pub fn request(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "NodeRequest")] request: &JsValue,
    ) -> Result<f64, JsValue> {
        let id = self.node.request(&input::command(request)?);
        Ok(output::number(id.map_err(error)?.0))
    }

    /// Requests a membership change to exactly these voters, and returns the request number that its reply
    /// will carry. The change waits until the new nodes have caught up. Each new node needs an id that was
    /// never used. Repeat the call on each new leader until the reply is `ok`.
    #[wasm_bindgen(js_name = changeMembers)]
    pub fn change_members(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "readonly number[]")] voters: &JsValue,
    ) -> Result<f64, JsValue> {
        let id = self.node.change_members(input::voters(voters)?);
        Ok(output::number(id.map_err(error)?.0))
    }

    /// Returns the next write. Returns `undefined` if there is nothing to write, send or reply, or if the previous
    /// write is not confirmed yet. If a write fails, drop the node, and start it again from the disk.
    #[wasm_bindgen(js_name = takeWrite, unchecked_return_type = "NodeWrite | undefined")]
    pub fn take_write(&mut self) -> Result<JsValue, JsValue> {
        let write = self.node.take_write();
        Ok(write.as_ref().map_or(JsValue::UNDEFINED, output::write))
    }

    /// Confirms that the write from `takeWrite` is durable. Returns the messages and replies that waited for it.
    #[wasm_bindgen(js_name = confirmWrite, unchecked_return_type = "NodeOutput")]
    pub fn confirm_write(&mut self) -> Result<JsValue, JsValue> {
        Ok(output::output(&self.node.confirm_write().map_err(error)?))
    }

    /// The leader of the current term, as far as this node knows, or `null`.
    #[wasm_bindgen(getter, unchecked_return_type = "number | null")]
    pub fn leader(&self) -> Result<JsValue, JsValue> {
        Ok(output::id(self.node.leader()))
    }

    /// Returns a summary of the node's state. The cost depends only on the number of members.
    #[wasm_bindgen(unchecked_return_type = "NodeStatus")]
    pub fn status(&self) -> Result<JsValue, JsValue> {
        output::status(&self.node)
    }

    /// Returns a copy of the node's state, with its whole log and store, for drawing. The state may be ahead of the
    /// disk, and the store may be stale: clients must use a `get`.
    #[wasm_bindgen(unchecked_return_type = "NodeView")]
    pub fn view(&self) -> Result<JsValue, JsValue> {
        output::view(&self.node)
    }
}

/// Returns the contents of a `Node`'s message as plain data, for drawing or logging.
#[wasm_bindgen(unchecked_return_type = "NodeMessageView")]
pub fn describe(message: &[u8]) -> Result<JsValue, JsValue> {
    output::message(&node::describe(message).map_err(error)?)
}
