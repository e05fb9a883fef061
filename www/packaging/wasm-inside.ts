/** Replaces `src/base/wasm/wasm-source.ts` in the builds that carry the full module inside, as xz in base64. */
import packed from "virtual:raftarium-core";
import { XzReadableStream } from "xz-decompress";

export async function fetchCore(): Promise<Response> {
  const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
  // The `Blob` of jsdom, in which users test their pages, has no `stream`.
  const stream = new Response(bytes).body as ReadableStream<Uint8Array>;
  return new Response(new XzReadableStream(stream));
}
