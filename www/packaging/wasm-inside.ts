/** In place of `src/wasm/wasm-source.ts` where the core is within the script: as xz, in base64. */
import packed from "virtual:raftarium-core";
import { XzReadableStream } from "xz-decompress";

export async function wasmSource(): Promise<BufferSource> {
  const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
  return new Response(new XzReadableStream(new Blob([bytes]).stream())).arrayBuffer();
}
