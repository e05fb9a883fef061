/** Replaces `src/base/wasm/module-source.ts` in the page that is one file. */
import packed from "virtual:raftarium-site-modules";

export async function fetchModule(name: keyof typeof packed): Promise<Response> {
  const bytes = Uint8Array.from(atob(packed[name]), (letter) => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
}
