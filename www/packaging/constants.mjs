// The values that every build inserts into the page's code.

import { readdirSync, readFileSync } from "node:fs";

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

export const CONSTANTS = {
  __RAFTARIUM_VERSION__: JSON.stringify(read(new URL("../package.json", import.meta.url)).version),
  __RAFTARIUM_CLUSTER_SIZES__: JSON.stringify(["shipped", "shipped/flaws"].flatMap(clusterSizes)),
};

/** Without this mark, a browser reads a classic script in the encoding of its page or server. Modules are always UTF-8. */
export const BYTE_ORDER_MARK = "\ufeff";

/** Rolldown would warn about our plugins' share of the time whenever the machine is slow. */
export const BUNDLER_CHECKS = { bundlerTimings: false };
