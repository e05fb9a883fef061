/** Reads an author's choices about a story's picture. `docs/src/element.md` lists them. */
import { attributesIn } from "../logs/written.js";

export const WIDTH = { least: 280, most: 4000 };
const PIXELS: Record<string, number> = { px: 1, pt: 96 / 72, mm: 96 / 25.4, cm: 96 / 2.54, in: 96 };

export type StoryOptions = ReturnType<typeof optionsOf>;

/** An attribute of the tag wins over the text's first line. A bad value is ignored, with a warning. */
export function optionsOf(text: string, steps: number, tag?: Element) {
  const written = attributesIn(text);
  const warnings: string[] = [];
  const read = <T>(name: string, expected: string, parse: (value: string) => T | undefined) => {
    const value = tag?.getAttribute(name) ?? written.get(name);
    const parsed = value ? parse(value.trim()) : undefined;
    if (value && parsed === undefined) {
      // Messages for programmers are always in English.
      warnings.push(`<raft-story> ignores ${name}="${value}". It must be ${expected}.`);
    }
    return parsed;
  };
  const oneOf = <T extends string>(name: string, ...values: T[]) =>
    read(name, values.join(" or "), (value) => values.find((known) => known === value));
  return {
    range: read("range", `a step or a range such as 2-4, within 1-${steps}`, (value) =>
      rangeIn(value, steps),
    ),
    width: read("width", `${WIDTH.least} to ${WIDTH.most} px, in px, pt, mm, cm or in`, widthIn),
    step: read("step", "a number from 1", (value) =>
      /^[1-9]\d*$/.test(value) ? Number(value) : undefined,
    ),
    theme: oneOf("theme", "light", "dark"),
    view: oneOf("view", "lifelines", "logs"),
    answers: tag?.hasAttribute("answers") || written.has("answers"),
    /** The tag's own language is inherited. */
    lang: tag?.hasAttribute("lang") ? undefined : written.get("lang"),
    warnings,
  };
}

function rangeIn(value: string, steps: number): [number, number] | undefined {
  const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(value) ?? [];
  const [first, last] = [Number(from), Math.min(Number(to), steps)];
  return 1 <= first && first <= last ? [first, last] : undefined;
}

function widthIn(value: string): number | undefined {
  const [, number, unit = "px"] = /^([\d.]+)(px|pt|mm|cm|in)?$/.exec(value) ?? [];
  const width = Math.round(Number(number) * Number(PIXELS[unit]));
  return WIDTH.least <= width && width <= WIDTH.most ? width : undefined;
}
