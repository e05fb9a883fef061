/**
 * The exports of `raftarium/node`. Its sources and types name the core's bindings, which
 * `packaging/store.mjs` replaces with those of `src/wasm/node` in the shipped scripts.
 */
export type {
  NodeBytes,
  NodeEntry,
  NodeError,
  NodeFollower,
  NodeMessageView,
  NodeOperation,
  NodeOptions,
  NodeOutput,
  NodeReply,
  NodeRequest,
  NodeSession,
  NodeStatus,
  NodeView,
  NodeWrite,
} from "../../../pkg/raftarium.js";
export { describe, Node } from "./node-class.js";
