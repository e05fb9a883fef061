/** The options of the code for embedding. */
import type { System } from "../../base/text/snippets.js";
import type { Controller } from "../../model/controller.js";

interface Choices {
  system: System;
  /** True if the code includes the picture. */
  pictured: boolean;
}

const chosen = new WeakMap<Controller, Choices>();

/** Returns the author's choices, which stay the same for everything that is embedded. */
export function choicesIn(controller: Controller): Choices {
  const choices = chosen.get(controller) ?? { system: "html", pictured: false };
  chosen.set(controller, choices);
  return choices;
}
