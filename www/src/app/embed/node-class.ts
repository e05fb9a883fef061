/** The `Node` of `raftarium/node` and `raftarium/core`. */
import * as core from "../../../pkg/raftarium.js";
import { bindCalls, guard, requireReady } from "./guard.js";
import {
  copyBytes,
  copyOptions,
  copyRequest,
  copyStored,
  copyVoters,
  nodeError,
} from "./node-arguments.js";

/**
 * One member of a replicated key-value store. The caller owns the clock, the network and the disk.
 *
 * After any number of inputs, call `takeWrite`, make its bytes durable, and call `confirmWrite` to
 * get the messages and the replies. A call that fails throws a `NodeError`, and changes nothing.
 */
export class Node extends core.Node {
  /**
   * Starts a node from the bytes that it has written, as a list of records or in one piece. A new
   * node has none. A last record that a crash has torn is ignored.
   */
  constructor(options: core.NodeOptions, stored?: Uint8Array | readonly Uint8Array[] | null) {
    requireReady("Node", nodeError);
    super(copyOptions(options), copyStored(stored));
    bindCalls(this);
  }

  override receive(message: Uint8Array): void {
    super.receive(copyBytes("message", message, "message"));
  }

  override request(request: core.NodeRequest): number {
    return super.request(copyRequest(request));
  }

  override changeMembers(voters: readonly number[]): number {
    return super.changeMembers(copyVoters(voters));
  }
}

/** Returns the contents of a `Node`'s message as plain data, for drawing or logging. */
export function describe(message: Uint8Array): core.NodeMessageView {
  requireReady("describe", nodeError);
  return core.describe(copyBytes("message", message, "message"));
}

guard("Node", core.Node.prototype, nodeError);
