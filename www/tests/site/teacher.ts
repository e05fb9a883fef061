/** The run that a teacher shares. */
import type { Laboratory } from "../laboratory/model.js";

const END_US = 900_000;

/** Makes a run with two faults, and returns its link. */
export function teach(lab: Laboratory): string {
  lab.controller.set({ fillsWindow: true });
  lab.goTo(500_000);
  lab.apply({ crash: { replica: 2 } });
  lab.goTo(800_000);
  lab.apply({ restart: { replica: 2 } });
  lab.goTo(END_US);
  return lab.simulation.link({ paused: true }).fragment ?? "";
}
