/**
 * Tells an author of the mistakes in a tag. The messages stay in English, so that people can search for them.
 * `src/extras/figures/adapters/pages/cluster_attributes.rs` finds the same mistakes during a build.
 */
import { attributeWarning } from "../../../pkg/raftarium.js";
import { CODES } from "../../base/languages/language-files.js";
import { givenTranslations, matching } from "../../base/languages/translations.js";
import { enterCore } from "../../base/wasm/load.js";
import { LAYOUTS } from "../../model/state/state.js";
import { posterUsIn } from "../../model/time/poster.js";
import { EVENTS_MAX } from "../../model/world/copies.js";
import type { WorldSource } from "../../model/world/running-world.js";
import { SPEED_MAX, SPEED_MIN } from "../../model/world/speed.js";
import { CONTROLS, LABORATORY } from "./options.js";

const CUT_OFF =
  "A quotation mark or an apostrophe has cut off the JSON in `scenario`. Write scenario='…', and each apostrophe inside it as &#39;.";

export class Mistakes {
  readonly #host: HTMLElement;
  readonly #reported = new Set<string>();

  constructor(host: HTMLElement) {
    this.#host = host;
  }

  /** Warns of a value that the element does not take as it is written. An empty value selects the default. */
  check(name: string, value: unknown): void {
    const text = String(value ?? "");
    const allowed = text && allowedInstead(name, text);
    if (allowed) {
      this.#warn(`${this.#asWritten(name, text)} is not valid. Allowed: ${allowed}.`);
    }
  }

  /** Warns of each attribute that is misspelt, has typographic quotes, or is a scenario's field. The core must be loaded. */
  checkFields(): void {
    // The rest of a cut-off JSON may have any word.
    for (const { name, value } of isCutOff(this.#host) ? [] : this.#host.attributes) {
      const warning = enterCore(() => attributeWarning(name, value));
      if (warning) {
        this.#warn(warning);
      }
    }
  }

  /** Warns of a poster whose moment the element can't show. Only running the scenario can find that. */
  posterNotReached(value: unknown): void {
    const poster = this.#asWritten("poster", String(value));
    this.#warn(
      `${poster} can't be reached. The run stops earlier, or needs ${EVENTS_MAX} events or more for this many seconds.`,
    );
  }

  /** Returns and logs advice on a source that can't be opened, if the core's own error would mislead. */
  adviceOn(source: WorldSource): string | undefined {
    if (typeof source !== "string") {
      return undefined;
    }
    if (source === this.#host.getAttribute("scenario") && isCutOff(this.#host)) {
      return this.#warn(CUT_OFF);
    }
    const name = ["scenario", "link"].find((name) => source === this.#host.getAttribute(name));
    const warning = name && enterCore(() => attributeWarning(name, source));
    if (warning) {
      return this.#warn(warning);
    }
    if (!/[{[<#\n]|%23/.test(source) && /\/|\.json/i.test(source)) {
      return this.#warn(`\`scenario\` can't load a file. Write src="${source}" instead.`);
    }
    return undefined;
  }

  /** Keeps the advice visible if a word of cut-off JSON has become the attribute `hidden`. */
  reveal(): void {
    if (isCutOff(this.#host)) {
      this.#host.hidden = false;
    }
  }

  #asWritten(name: string, text: string): string {
    const isData = name === "poster" && this.#host.getAttribute("data-poster") === text;
    return `${isData ? "data-poster" : name}="${text}"`;
  }

  #warn(message: string): string {
    if (!this.#reported.has(message)) {
      this.#reported.add(message);
      console.warn(`<raft-cluster> ${message}`, this.#host);
    }
    return message;
  }
}

/** True if the rest of a scenario's JSON has turned into further attributes. */
function isCutOff(host: HTMLElement): boolean {
  const isJson = host.getAttribute("scenario")?.includes("{") ?? false;
  return isJson && host.getAttributeNames().some((name) => /["']/.test(name));
}

/** Describes the allowed values of an attribute, unless it has one of them. */
function allowedInstead(name: string, value: string): string | false {
  const word = value.trim().toLowerCase();
  const lacks = (list: readonly string[], item: string) => !list.includes(item) && list.join(", ");
  switch (name) {
    case "level":
      return lacks(CONTROLS, word);
    case "layout":
      return lacks(LAYOUTS, word);
    case "poster":
      return posterUsIn(value) === undefined && "a time in seconds, such as 0.332";
    case "theme":
      return lacks(["light", "dark"], value);
    case "parts": {
      const known = [...LABORATORY, "score"];
      const hasOther = word.split(/[\s,]+/).some((part) => part && lacks(known, part));
      return hasOther && word !== "guide" && `${known.join(", ")}; or guide alone`;
    }
    case "speed": {
      const isInRange = Number(value) >= SPEED_MIN && Number(value) <= SPEED_MAX;
      return !isInRange && `a number from ${SPEED_MIN} to ${SPEED_MAX}`;
    }
    case "paused":
    case "instruments":
      return /^(false|no|off|0)$/.test(word) && "no value; remove the attribute to turn it off";
    case "lang": {
      const codes = [...new Set(["en", ...CODES, ...Object.keys(givenTranslations())])];
      return !matching(value, codes) && codes.join(", ");
    }
    default:
      return false;
  }
}
