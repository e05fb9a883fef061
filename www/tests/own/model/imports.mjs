// Resolves the imports of the workbench that need Vite or a browser. `bench.ts` registers these hooks with Node.
import { globSync, readFileSync } from "node:fs";
import { sep } from "node:path";

/** @type {import("node:module").ResolveHookSync} */
export function resolve(specifier, context, next) {
  const isInJudge = context.parentURL?.includes("/src/features/own/judge/");
  if (context.parentURL?.includes("/src/features/own/") && specifier.endsWith(".js?raw")) {
    const text = JSON.stringify(readFileSync(new URL(specifier, context.parentURL), "utf8"));
    const url = `data:text/javascript,export default ${encodeURIComponent(text)}`;
    return { url, shortCircuit: true };
  }
  const isReplaced = isInJudge && /(\?worker|\/serve\.js|\/module-source\.js)$/.test(specifier);
  return next(isReplaced ? new URL("worker.ts", import.meta.url).href : specifier, context);
}

/**
 * Gives the module of the solutions Vite's `import.meta.glob`, which Node lacks.
 *
 * @type {import("node:module").LoadHookSync}
 */
export function load(url, context, next) {
  const loaded = next(url, context);
  if (!url.endsWith("/src/features/own/replicas/solutions.ts")) {
    return loaded;
  }
  const prelude = `import { textsOf } from "${import.meta.url}"; import.meta.glob = (patterns) => textsOf(patterns, import.meta.url);`;
  return { ...loaded, source: `${prelude}${loaded.source}` };
}

/** Returns the texts of the files that match, by their paths from the module at `base`. */
export function textsOf(/** @type {string[]} */ patterns, /** @type {string} */ base) {
  const paths = globSync(patterns, { cwd: new URL(".", base) })
    .map((path) => path.replaceAll(sep, "/"))
    .map((path) => (path.startsWith(".") ? path : `./${path}`));
  return Object.fromEntries(paths.map((path) => [path, readFileSync(new URL(path, base), "utf8")]));
}
