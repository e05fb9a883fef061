import "raftarium";
import type { RaftCluster, Scenario } from "raftarium";
import { useRef, useState, useSyncExternalStore } from "react";

const neverChanges = () => () => {};

export function Figure({ scenario }: { scenario: string | Scenario }) {
  // React sets no object and no listener on a tag that was rendered on a server.
  const isInBrowser = useSyncExternalStore(neverChanges, () => true, () => false);
  const cluster = useRef<RaftCluster>(null);
  const [text, setText] = useState("");
  async function putAndGet() {
    if (!cluster.current) return;
    cluster.current.play();
    await cluster.current.put("x", "1");
    const answer = await cluster.current.get("x");
    setText(`x is ${answer.value?.value}`);
  }
  if (!isInBrowser) return null;
  return (
    <>
      <raft-cluster ref={cluster} scenario={scenario} level="steps" speed={1} paused
        onraft-error={({ detail }) => setText(detail.message)} />
      <button onClick={() => putAndGet().catch((error) => setText(error.message))}>Put and get</button>
      <output>{text}</output>
    </>
  );
}
