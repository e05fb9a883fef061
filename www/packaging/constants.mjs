// The values that every build inserts into the page's code.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { env } from "node:process";

const read = (/** @type {URL} */ file) => JSON.parse(readFileSync(file, "utf8"));

/** Returns the name and the number of replicas of each scenario in a folder. A leading number only orders the files. */
function clusterSizes(/** @type {string} */ path) {
  const folder = new URL(`../../src/sim/scenario/${path}/`, import.meta.url);
  const files = readdirSync(folder).filter((file) => file.endsWith(".json"));
  return files.sort().map((file) => {
    const { replicas, spares = 0 } = read(new URL(file, folder));
    return [file.replaceAll(/^\d+-|\.json$/g, ""), replicas + spares];
  });
}

/** True if `cargo xtask` asks for the solutions, and the checkout has them, which the copy for GitHub does not. */
export const HAS_SOLUTIONS =
  env.RAFTARIUM_WITH_SOLUTIONS === "1" &&
  existsSync(new URL("../src/features/own/replicas/correct.js", import.meta.url));

export const CONSTANTS = {
  __RAFTARIUM_SOLUTIONS__: JSON.stringify(HAS_SOLUTIONS),
  __RAFTARIUM_VERSION__: JSON.stringify(read(new URL("../package.json", import.meta.url)).version),
  __RAFTARIUM_CLUSTER_SIZES__: JSON.stringify(["shipped", "shipped/flaws"].flatMap(clusterSizes)),
};

/** Without this mark, a browser reads a classic script in the encoding of its page or server. Modules are always UTF-8. */
export const BYTE_ORDER_MARK = "\ufeff";

/** Rolldown would warn about our plugins' share of the time whenever the machine is slow. */
export const BUNDLER_CHECKS = { bundlerTimings: false };
