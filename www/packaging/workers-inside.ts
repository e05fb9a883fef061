/** In place of `src/workers-source.ts` where the page is one file: the modules are gzip, in base64. */
import packed from "virtual:raftarium-workers";

export { default as JobsWorker } from "../src/lab/worker.js?worker&inline";
export { default as JudgeWorker } from "../src/own/judge/worker.js?worker&inline";

export function moduleBytes(name: keyof typeof packed): Promise<ArrayBuffer> {
  const bytes = Uint8Array.from(atob(packed[name]), (letter) => letter.charCodeAt(0));
  const unpacked = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(unpacked).arrayBuffer();
}
