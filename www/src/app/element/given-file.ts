/** Resolves the file that the host names in `src`. */

import words from "../../../../src/text/en/failures.json" with { type: "json" };
import { decode } from "../../base/text/decode.js";
import { shortAddress } from "../../base/text/failures.js";
import { say } from "../../base/text/say.js";
import { errorText } from "../../base/wasm/errors.js";
import { FILE_BYTES_MAX } from "../../cluster/controls/scenario-file.js";
import { type Resolver, refusalOf } from "../../model/run/resolver.js";

/** A file's text, or the reason why it can't be read. */
type Reading = { readonly text: string } | { readonly reason: () => string };

/** Reads the file whose absolute address is the source. */
export const resolveFile: Resolver = async ({ source: address }, _seed, signal) => {
  const file = shortAddress(String(address));
  const reading = await readAddress(String(address), signal);
  return "text" in reading
    ? { source: reading.text, file }
    : refusalOf({ source: address, file }, reading.reason);
};

async function readAddress(address: string, signal: AbortSignal): Promise<Reading> {
  if (address.startsWith("file:")) {
    const isOnDisk = location.protocol === "file:";
    return { reason: () => (isOnDisk ? words.file_needs_server : words.file_on_disk) };
  }
  if (address.startsWith("data:")) {
    return decoded(() => dataIn(address));
  }
  try {
    // A browser may otherwise keep an old version, even if its author reloads the page.
    const response = await fetch(address, { signal, cache: "no-cache" });
    if (!response.ok) {
      return { reason: () => say(words.file_refused, { status: String(response.status) }) };
    }
    const file = await bodyOf(response);
    return file ? decoded(() => file) : { reason: () => words.file_too_large };
  } catch (error) {
    // The browser hides the cause from scripts, and even the page's own origin may redirect to another.
    return { reason: () => say(words.file_not_fetched, { error: errorText(error) }) };
  }
}

async function decoded(file: () => Blob): Promise<Reading> {
  try {
    const text = decode(new Uint8Array(await file().arrayBuffer()));
    return text === undefined ? { reason: () => words.file_not_utf8 } : { text };
  } catch (error) {
    return { reason: () => errorText(error) };
  }
}

/** Returns `undefined` as soon as the body is too large, since it may have no end. */
async function bodyOf({ body }: Response): Promise<Blob | undefined> {
  const reader = body?.getReader();
  const chunks: BlobPart[] = [];
  for (let bytes = 0; bytes <= FILE_BYTES_MAX;) {
    const chunk = (await reader?.read())?.value;
    if (!chunk) {
      return new Blob(chunks);
    }
    chunks.push(chunk);
    bytes += chunk.length;
  }
  await reader?.cancel();
  return undefined;
}

/** Decodes a `data:` address, which a content security policy would not let us fetch. */
function dataIn(address: string): Blob {
  const comma = address.indexOf(",");
  const unescaped = address
    .slice(comma + 1)
    .replace(/#.*/s, "")
    .replace(/%([\da-f]{2})/gi, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
  const bytes = /;\s*base64\s*$/i.test(address.slice(0, comma)) ? atob(unescaped) : unescaped;
  return new Blob([Uint8Array.from(bytes, (byte) => byte.charCodeAt(0))]);
}
