import "raftarium";
import type { RaftCluster } from "raftarium";
import { useRef, useState } from "react";

export function Figure({ scenario }: { scenario: string }) {
  const cluster = useRef<RaftCluster>(null);
  const [text, setText] = useState("");
  async function putAndGet() {
    if (!cluster.current) return;
    cluster.current.play();
    await cluster.current.put("x", "1");
    const answer = await cluster.current.get("x");
    setText(`x is ${answer.value?.value}`);
  }
  return (
    <>
      <raft-cluster ref={cluster} scenario={scenario} level="steps" speed={1} paused
        onraft-error={({ detail }) => setText(detail.message)} />
      <button onClick={() => putAndGet().catch((error) => setText(error.message))}>Put and get</button>
      <output>{text}</output>
    </>
  );
}
