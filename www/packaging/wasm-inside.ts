/** Replaces `src/base/wasm/wasm-source.ts` in the builds that carry the full module inside, as xz in base64. */
import packed from "virtual:raftarium-core";
import { XzReadableStream } from "xz-decompress";

export async function fetchCore(): Promise<Response> {
  const letters = atob(packed);
  const bytes = new Uint8Array(letters.length);
  // `Uint8Array.from` would call a function for each byte, which blocks the page for longer.
  for (let at = 0; at < bytes.length; at += 1) {
    bytes[at] = letters.charCodeAt(at);
  }
  // The `Blob` of jsdom, in which users test their pages, has no `stream`.
  const stream = new Response(bytes).body as ReadableStream<Uint8Array>;
  return new Response(new XzReadableStream(stream));
}
