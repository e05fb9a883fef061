/**
 * Encodes code and settings as a URL fragment: `#own.code.1.`, then JSON, compressed with zlib and
 * encoded in base64url.
 */
import words from "../../../../../../src/text/en/own.json" with { type: "json" };
import { stageNamed } from "../../../../base/text/stage-names.js";
import { FAULTS, faultsIn, type Settings } from "../../judge/protocol.js";

const PREFIX = "#own.code.1.";
/** The maximum size of a code file, and of a link's code and settings before compression. */
export const CODE_BYTES_MAX = 1_000_000;

export const NODES = [1, 3, 5, 7];
export const RUNS = [1, 10, 50, 200, 1000];
export const SETTINGS: Settings = { nodes: 3, runs: 50, faults: FAULTS };

/**
 * Returns the settings for newly opened code, with its own faults and stage. A stage uses the
 * default numbers of replicas and runs. Other code keeps the numbers from `before`.
 */
export function settingsFor(
  before: Settings,
  { faults, stage }: Pick<Settings, "faults" | "stage">,
): Settings {
  return { ...(stage ? SETTINGS : before), faults, stage };
}

export interface Linked {
  readonly code: string;
  readonly settings: Settings;
}

export async function fragmentOf({ code, settings }: Linked): Promise<string> {
  const json = new Blob([JSON.stringify({ code, ...settings })]);
  if (json.size > CODE_BYTES_MAX) {
    throw new Error(words.code_too_long);
  }
  const packed = new Response(json.stream().pipeThrough(new CompressionStream("deflate")));
  const bytes = new Uint8Array(await packed.arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return PREFIX + base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

export async function linkedIn(fragment: string): Promise<Linked> {
  const { code, nodes, runs, faults, stage } =
    (await unpack(fragment).catch(() => undefined)) ?? {};
  if (!fragment.startsWith(PREFIX) || typeof code !== "string") {
    throw new Error(words.link_damaged);
  }
  const settings = {
    nodes: NODES.includes(nodes) ? nodes : SETTINGS.nodes,
    runs: RUNS.includes(runs) ? runs : SETTINGS.runs,
    faults: faultsIn(faults),
    stage: stageNamed(stage),
  };
  return { code, settings };
}

async function unpack(fragment: string) {
  // Ignore trailing characters: the full stop of a sentence may have been copied with the link.
  const [base64 = ""] = fragment.slice(PREFIX.length).split(/[^\w-]/, 1);
  const binary = atob(base64.replaceAll("-", "+").replaceAll("_", "/"));
  let size = 0;
  const bounded = new TransformStream<Uint8Array, Uint8Array>({
    transform(piece, stream) {
      size += piece.length;
      return size > CODE_BYTES_MAX ? stream.terminate() : stream.enqueue(piece);
    },
  });
  const packed = new Blob([Uint8Array.from(binary, (byte) => byte.charCodeAt(0))]).stream();
  const json = packed.pipeThrough(new DecompressionStream("deflate")).pipeThrough(bounded);
  return new Response(json).json();
}
