/**
 * The groups in which the parts of the element are downloaded. Until its group arrives, a part is an empty
 * element, which the browser upgrades when its name is registered.
 */
import { Lazy } from "../../../base/loading/lazy.js";
import { defineParts, type Elements } from "../../../cluster/ui/define.js";
import type { PARTS as Controls } from "./controls.js";
import type { PARTS as Lessons } from "./lessons.js";
import type { PARTS as Network } from "./network.js";
import type { PARTS as Panels } from "./panels.js";

export const GUIDE = new Lazy(() => import("../guided.js"));
export const CONTROLS = new Lazy(async () => defineParts((await import("./controls.js")).PARTS));
export const PANELS = new Lazy(async () => defineParts((await import("./panels.js")).PARTS));
export const NETWORK = new Lazy(async () => defineParts((await import("./network.js")).PARTS));
export const LESSONS = new Lazy(async () => defineParts((await import("./lessons.js")).PARTS));
export const INSTRUMENTS = new Lazy(() => import("../../../features/lab/raft-instrument.js"));

declare global {
  interface HTMLElementTagNameMap
    extends Elements<typeof Controls & typeof Lessons & typeof Network & typeof Panels> {}
}
