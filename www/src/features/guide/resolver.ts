/** Resolves the name of a shipped lesson, or the address of a scenario's step, once the guide has arrived. */
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import type { Resolver } from "../../model/run/resolver.js";
import { destinationIn } from "./chapters/course.js";
import type { Guide } from "./guide.js";

/** Returns `undefined` if the text names neither. `loadGuide` also downloads all lessons if its argument is true. */
export function lessonResolver(
  text: string,
  loadGuide: (withChapters: boolean) => Promise<Guide>,
): Resolver | undefined {
  const name = text.replace(/^#learn\./, "");
  const destination = destinationIn(name);
  if (destination) {
    return async (_opening, _seed, signal) => {
      const { school } = await loadGuide(true);
      const source = signal.aborted ? undefined : school.prepare(school.stopAt(destination));
      const message = () => say(words.no_such_lesson, { name });
      return source === undefined
        ? { refusal: { message, code: "scenario" } }
        : { source, hasOwnSeed: true };
    };
  }
  const [, source, step = 1] = /^#learn\.([\w-]+)(?:\.(\d+))?$/.exec(text) ?? [];
  return source === undefined
    ? undefined
    : async (_opening, _seed, signal) => {
        const guide = await loadGuide(false);
        if (!signal.aborted) {
          guide.beginAt(Math.max(0, Number(step) - 1));
        }
        return { source };
      };
}
