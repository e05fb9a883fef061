/** The judge beside the page: reads logs, and runs replicas. One order at a time. */
import variant from "@jitl/quickjs-wasmfile-release-sync";
import {
  newQuickJSWASMModuleFromVariant,
  newVariant,
  type QuickJSWASMModule,
} from "quickjs-emscripten-core";
import init, { Logs, judge as runJudged } from "../../../pkg/workers.js";
import { errorText } from "../../wasm/errors.js";
import type { Done, FromWorker, NamedFile, ToWorker } from "./protocol.js";
import { Replicas } from "./replica.js";

/** Of all replicas together, in pages of 64 KiB: 16 MiB to 256 MiB. */
const MEMORY = { initial: 256, maximum: 4096 };

let wasmModule: WebAssembly.Module;
let quickJs: QuickJSWASMModule | undefined;

async function carryOut({ order, judge, interpreter }: ToWorker): Promise<Done> {
  if (judge) {
    await init({ module_or_path: judge });
  }
  if (interpreter) {
    wasmModule = await WebAssembly.compile(interpreter);
  }
  if (order.kind === "read") {
    return { run: await read(order.files) };
  }
  quickJs ??= await newQuickJSWASMModuleFromVariant(
    newVariant(variant, { wasmModule, wasmMemory: new WebAssembly.Memory(MEMORY) }),
  );
  const { code, seed, settings, wanted } = order;
  const replicas = new Replicas(quickJs, code);
  const run = runJudged(replicas, seed, settings.nodes, settings.faults.join(), wanted);
  const { crash, isTorn, saves } = replicas;
  replicas.clear();
  if (isTorn) {
    quickJs = undefined;
  }
  return { run, crash, saves };
}

async function read(files: readonly NamedFile[]): Promise<string> {
  const names = files.map(({ name }) => name);
  const sizes = BigUint64Array.from(files, ({ file }) => BigInt(file.size));
  const wanted = Logs.wanted(names, sizes);
  const logs = new Logs();
  for (const { name, file } of files.filter((_, place) => wanted[place])) {
    logs.add(name, new Uint8Array(await file.arrayBuffer()));
  }
  return logs.read();
}

const tell = (message: FromWorker): void => self.postMessage(message);
self.onmessage = ({ data }: MessageEvent<ToWorker>) => {
  carryOut(data).then(tell, (error: unknown) => tell({ error: errorText(error) }));
};
