/** A part of the page in Node.js that keeps its own state, and whose listeners a test calls by their labels. */
import type { Part } from "../../src/cluster/ui/part.js";
import { expect } from "../cluster.js";
import { elementsIn, type Rendered, textIn } from "../rendered.js";
import type { Laboratory } from "./model.js";

type Renderable = Part & { render(): unknown };

export class Panel {
  readonly #lab: Laboratory;
  readonly #parts: Renderable[];

  /** Shows one part, or several below each other. */
  constructor(lab: Laboratory, ...kinds: (new () => Renderable)[]) {
    const { controller } = lab;
    this.#lab = lab;
    this.#parts = kinds.map((Kind) => Object.assign(new Kind(), { controller }));
    for (const part of this.#parts) {
      // Without a canvas, a part follows only the state.
      controller.observe({ stateChanged: (before, after) => part.stateChanged(before, after) });
    }
  }

  get template(): unknown {
    return this.#parts.map((part) => part.render());
  }

  get text(): string {
    return textIn(this.template);
  }

  /** The texts of the warnings that are not empty. */
  get warnings(): unknown[] {
    return elementsIn(this.template, "p").flatMap(({ bound }) => bound[".textContent"] || []);
  }

  /** The value of each field, by its label. */
  get fields(): Record<string, unknown> {
    return Object.fromEntries(
      elementsIn(this.template, "label").map((field) => [
        labelOf(field),
        field.bound[".checked"] ?? field.bound[".value"],
      ]),
    );
  }

  isEnabled(button: string | RegExp): boolean {
    return !this.#find("button", button).bound["?disabled"];
  }

  press(button: string | RegExp): void {
    expect(this.isEnabled(button), `${button} is enabled`).toBe(true);
    this.#call(this.#find("button", button), "@click", {});
  }

  type(label: string, valueAsNumber: number): void {
    this.#call(this.#find("label", label), "@change", { valueAsNumber });
  }

  check(label: string | RegExp, checked = true): void {
    this.#call(this.#find("label", label), "@change", { checked });
  }

  /** Chooses the option with this value. */
  select(label: string, value: string): void {
    const field = this.#find("label", label);
    const values = field.within("option").map(({ bound }) => bound.value);
    expect(values).toContain(value);
    this.#call(field, "@change", { selectedIndex: values.indexOf(value) });
  }

  #find(tag: "button" | "label", name: string | RegExp): Rendered {
    const [found, ...others] = elementsIn(this.template, tag).filter((element) =>
      typeof name === "string" ? labelOf(element) === name : name.test(labelOf(element)),
    );
    if (!found || others.length > 0) {
      throw new Error(`The panel must have exactly one ${tag} “${name}”: ${this.text}`);
    }
    return found;
  }

  #call({ bound }: Rendered, listener: string, target: object): void {
    (bound[listener] as (event: object) => void)({ target });
    this.#lab.awaitSeek();
  }
}

function labelOf({ bound, text, within }: Rendered): string {
  const ariaLabel = bound["aria-label"];
  if (typeof ariaLabel === "string") {
    return ariaLabel;
  }
  // The text of a list's label also has the options.
  return within("option").length > 0 ? (within("span")[0]?.text ?? "") : text;
}
