/**
 * Interprets the value that the host page sets as `scenario`, `link` or `src`. The value can be a run, a
 * shipped lesson, or a lesson that the host has written. The latest value wins, and clearing its property
 * gives the default. `model/run/wanted-run.ts` has the rule for the calls that wait meanwhile.
 */

import type { LitElement } from "lit";
import { inLanguageOf } from "../../base/languages/languages.js";
import { plain } from "../../base/wasm/load.js";
import { pageIn } from "../../features/guide/chapters/course.js";
import { ALL_CHAPTERS } from "../../features/guide/chapters/loading.js";
import { isExercise } from "../../features/guide/exercise/exercise.js";
import type { Guide } from "../../features/guide/guide.js";
import type { CoursePage } from "../../features/guide/guide-state.js";
import { lessonResolver } from "../../features/guide/resolver.js";
import type { Controller } from "../../model/controller.js";
import type { Resolver } from "../../model/run/resolver.js";
import type { Written } from "../../model/time/sharing.js";
import type { WorldSource } from "../../model/world/running-world.js";
import { withoutPunctuation } from "../route.js";
import { resolveFile } from "./given-file.js";
import type { Downloads } from "./parts/downloads.js";
import { GUIDE } from "./parts/groups.js";

type Property = "scenario" | "link" | "src";

export class GivenSource {
  /**
   * True if the host named a shipped lesson, a page of the lessons or a step of a scenario, which the
   * guide should show.
   */
  isGuided = false;
  readonly #host: LitElement;
  readonly #controller: Controller;
  readonly #downloads: Downloads;
  /** The last source that the host gave, and the source that the controller got for it. */
  #last: { readonly given?: WorldSource | undefined; readonly used?: WorldSource } = {};
  /** The property that holds that source. */
  #property: Property | undefined;
  /**
   * True until the element first enters a page. Frameworks turn a tag's attributes into properties,
   * so everything that is set until then counts as written in the tag.
   */
  #isInTag = true;

  constructor(host: LitElement, controller: Controller, downloads: Downloads) {
    this.#host = host;
    this.#downloads = downloads;
    this.#controller = controller;
  }

  /** True if the source is the file that `src` names. */
  get hasFile(): boolean {
    return this.#property === "src";
  }

  /** Returns the running source in the form in which the host gave it. */
  get(): WorldSource {
    const { source } = this.#controller;
    return source === this.#last.used ? (this.#last.given ?? source) : source;
  }

  /** Takes the new value of a property. That of `src` must be an absolute address. */
  set(property: Property, value: WorldSource | null | undefined): void {
    if (value === null || value === undefined || value === "") {
      // A framework's wrapper passes all three properties, also those without a value.
      if (property === this.#property) {
        this.#replace(undefined);
        this.#setScenario(undefined);
      }
      return;
    }
    this.#replace(property);
    if (property === "src") {
      this.#fetch(String(value), resolveFile, false);
    } else if (property === "link") {
      this.#setLink(String(value));
    } else {
      this.#setScenario(value);
    }
  }

  /** Opens a source at once, as the value of `scenario`. Returns false if that fails. */
  open(given: WorldSource, seed: number | undefined): boolean {
    this.#replace("scenario");
    return this.#controller.open(this.#convert(given), seed, "host");
  }

  #setScenario(given: WorldSource | undefined): void {
    const controller = this.#controller;
    const text = typeof given === "string" ? withoutPunctuation(given.trim()) : "";
    const page = text.startsWith("#learn.") ? pageIn(text.replace("#learn.", "")) : undefined;
    const resolver = lessonResolver(text, (withChapters) => this.#loadGuide(withChapters));
    this.isGuided = (page ?? resolver) !== undefined;
    if (page) {
      this.#openPage(page);
    } else if (resolver) {
      this.#fetch(text, resolver, true);
    } else {
      controller.source = given === undefined ? given : this.#convert(given);
    }
  }

  /** Opens a link, which may be a full URL or only its fragment. */
  #setLink(link: string): void {
    const fragment = link.slice(Math.max(0, link.indexOf("#"))).replace(/^#?/, "#");
    this.#setScenario(fragment);
    this.note({ link: fragment });
  }

  /** The old run keeps its poster and its page until the source has arrived. */
  #fetch(source: string, resolver: Resolver, isGuided: boolean): void {
    this.#controller.wanted.fetch({ source }, async (opening, seed, signal) => {
      const resolved = await resolver(opening, seed, signal);
      if ("source" in resolved && !signal.aborted) {
        this.isGuided = isGuided;
        this.#controller.poster.renew();
        this.#controller.set({ coursePage: undefined });
      }
      return resolved;
    });
    this.#host.requestUpdate();
  }

  /** Opens a page of the lessons. It covers the cluster, so a run that has begun stays. */
  #openPage(page: CoursePage): void {
    const last = this.#last;
    if (!this.#controller.run) {
      this.#controller.source = undefined;
    }
    void this.#loadGuide(false).then(({ school }) => {
      if (this.#last === last) {
        inLanguageOf(this.#host, () => school.openPage(page));
      }
    });
  }

  /** Records something that the host has set, if it is part of the tag. */
  note(written: Written): void {
    if (this.#isInTag) {
      Object.assign(this.#controller.sharing.written, written);
    }
  }

  endTag(): void {
    this.#isInTag = false;
  }

  /**
   * Converts a source from the host into the form that the controller takes, and remembers both
   * forms. An exercise object becomes JSON text, and any other source is unchanged.
   */
  #convert(given: WorldSource): WorldSource {
    const text = typeof given === "object" && "steps" in given ? plain(given) : undefined;
    const used = typeof text === "string" && isExercise(text) ? text : given;
    this.#last = { given, used };
    return used;
  }

  #replace(property: Property | undefined): void {
    // Only a world that replaces another closes the last failure.
    if (this.hasFile && !this.#controller.run) {
      this.#controller.closeFailure();
      this.#host.requestUpdate();
    }
    this.#property = property;
    this.#last = {};
    this.#controller.wanted.replace();
  }

  async #loadGuide(withChapters: boolean): Promise<Guide> {
    const downloads = this.#downloads;
    const [{ addGuide }] = await Promise.all([
      downloads.get(GUIDE),
      withChapters && downloads.get(ALL_CHAPTERS),
    ]);
    const { guide } = addGuide(this.#controller);
    if (withChapters) {
      await guide.school.load();
    }
    return guide;
  }
}
