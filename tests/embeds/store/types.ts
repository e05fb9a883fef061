// This file only has to compile, under `strict` and without `skipLibCheck`.

import { Node as CoreNode } from "raftarium/core";
import type { Action, NodeStatus, Notice, Simulation, View } from "raftarium/core";
import type { Node, NodeOutput, NodeWrite } from "raftarium/node";

export function send(node: Node, channel: RTCDataChannel) {
  for (const { to, bytes } of node.confirmWrite().messages) {
    channel.send(bytes);
    void fetch(`/raft/${to}`, { method: "POST", body: bytes });
  }
}

export const toBlob = (write: NodeWrite) => new Blob([write.bytes]);
export const ownWrite = (bytes: Uint8Array): NodeWrite => ({ bytes, replaces: false });
export const ownOutput = (bytes: Uint8Array): NodeOutput => ({ messages: [{ to: 1, bytes }], replies: [] });
export const eitherNode: Node = new CoreNode({ cluster: "test", id: 1, voters: [1] });
export const status: NodeStatus = eitherNode.status();
export function act(simulation: Simulation, action: Action): [View, Notice[]] {
  simulation.apply(action);
  return [simulation.view(), simulation.notices()];
}
// @ts-expect-error: The bytes must not become `any` in any version of TypeScript.
export const notText = (write: NodeWrite): string => write.bytes;
