/** Replaces `src/base/wasm/wasm-source.ts` in the builds that carry the full module inside, as xz in base64. */
import packed from "virtual:raftarium-core";
import { XzReadableStream } from "xz-decompress";

export async function fetchCore(): Promise<Response> {
  const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
  return new Response(new XzReadableStream(new Blob([bytes]).stream()));
}
