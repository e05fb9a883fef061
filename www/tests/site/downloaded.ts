/** A laboratory in Node.js for the code that first awaits a download. */
import { mock } from "node:test";
import { CORE } from "../../src/base/wasm/load.js";
import { TOOLS_MODULE } from "../../src/base/wasm/modules.js";
import * as figureReader from "../../src/cluster/controls/figure-file.js";
import { FIGURE_READER } from "../../src/cluster/controls/scenario-file.js";
import { test as base } from "../laboratory/model.js";

/** Node.js can't fetch a module, and need not, because the driver has loaded the complete core. */
export const test = base.extend({
  lab: async ({ lab }, use) => {
    // A finished download would outlast the test, so only the calls are replaced.
    const loads = [
      mock.method(CORE, "load", async () => undefined),
      mock.method(TOOLS_MODULE, "load", async () => ({})),
      mock.method(FIGURE_READER, "load", async () => figureReader),
    ];
    await use(lab);
    for (const load of loads) {
      load.mock.restore();
    }
  },
});
