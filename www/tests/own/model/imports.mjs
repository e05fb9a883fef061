// Resolves the imports of the judge that need Vite or a browser. `bench.ts` registers this hook with Node.
import { readFileSync } from "node:fs";

/** @type {import("node:module").ResolveHookSync} */
export function resolve(specifier, context, next) {
  const isInJudge = context.parentURL?.includes("/src/features/own/judge/");
  if (isInJudge && specifier.endsWith("?raw")) {
    const text = JSON.stringify(readFileSync(new URL(specifier, context.parentURL), "utf8"));
    const url = `data:text/javascript,export default ${encodeURIComponent(text)}`;
    return { url, shortCircuit: true };
  }
  const isReplaced = isInJudge && /(\?worker|\/serve\.js|\/module-source\.js)$/.test(specifier);
  return next(isReplaced ? new URL("worker.ts", import.meta.url).href : specifier, context);
}
