/**
 * Interprets the value that the host page sets as `scenario`, `link` or `src`. The value can be a run, a
 * shipped lesson, or a lesson that the host has written. The latest value wins, and clearing its property
 * gives the default. `model/run/wanted-run.ts` has the rule for the calls that wait meanwhile.
 */
import type { LitElement } from "lit";
import failures from "../../../../src/text/en/failures.json" with { type: "json" };
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { inLanguageOf } from "../../base/languages/languages.js";
import { shortAddress } from "../../base/text/failures.js";
import { say } from "../../base/text/say.js";
import { plain } from "../../base/wasm/load.js";
import { type Destination, destinationIn, pageIn } from "../../features/guide/chapters/course.js";
import { ALL_CHAPTERS } from "../../features/guide/chapters/loading.js";
import type { School } from "../../features/guide/chapters/school.js";
import { isExercise } from "../../features/guide/exercise/exercise.js";
import type { Guide } from "../../features/guide/guide.js";
import type { Controller } from "../../model/controller.js";
import type { Written } from "../../model/time/sharing.js";
import type { WorldSource } from "../../model/world/running-world.js";
import { withoutPunctuation } from "../route.js";
import { readAddress } from "./given-file.js";
import type { Downloads } from "./parts/downloads.js";
import { GUIDE } from "./parts/groups.js";

type Property = "scenario" | "link" | "src";

interface Source {
  given: WorldSource | undefined;
  used?: WorldSource;
  /** The file that `src` names. Its text is the source, once it has arrived. */
  readonly file?: { readonly name: string; isAwaited: boolean };
}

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
  #last: Source = { given: undefined };
  /** The property that holds that source. */
  #property: Property | undefined;
  /** The functions that end the waits for the downloads of that source. */
  readonly #waits: (() => void)[] = [];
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

  /** The file that the host has named, unless it has set another source since. */
  get file(): Readonly<Source["file"]> {
    return this.#last.file;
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
        this.#property = undefined;
        this.#setScenario(undefined);
      }
      return;
    }
    this.#property = property;
    if (property === "src") {
      this.#setFile(String(value));
    } else if (property === "link") {
      this.#setLink(String(value));
    } else {
      this.#setScenario(value);
    }
  }

  /** Opens a source at once, as the value of `scenario`. Returns false if that fails. */
  open(given: WorldSource, seed: number | undefined): boolean {
    this.#property = "scenario";
    return this.#controller.open(this.#convert(given), seed, "host");
  }

  #setScenario(given: WorldSource | undefined): void {
    const controller = this.#controller;
    const text = typeof given === "string" ? withoutPunctuation(given.trim()) : "";
    const name = text.replace(/^#learn\./, "");
    const [, shipped, step] = (name !== text && /^([\w-]+)(?:\.(\d+))?$/.exec(name)) || [];
    const destination = destinationIn(name);
    const page = name === text ? undefined : pageIn(name);
    this.isGuided = destination !== undefined || page !== undefined || shipped !== undefined;
    this.#replace({ given });
    if (destination) {
      this.#openLesson(name, destination);
    } else if (page) {
      if (!controller.run) {
        controller.source = undefined;
      }
      this.#withGuide((guide) => guide.school.openPage(page));
    } else if (shipped !== undefined) {
      this.#withGuide((guide) => {
        guide.beginAt(Math.max(0, Number(step ?? 1) - 1));
        controller.source = shipped;
      });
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

  /** Loads the file at an address. A run that has begun goes on until the file has arrived. */
  #setFile(address: string): void {
    const [host, controller] = [this.#host, this.#controller];
    const file = { name: shortAddress(address), isAwaited: true };
    const source: Source = { given: undefined, file };
    this.#replace(source);
    const download = new AbortController();
    this.#waits.push(() => download.abort());
    host.requestUpdate();
    this.#after(readAddress(address, download.signal), (reading) => {
      file.isAwaited = false;
      if ("text" in reading) {
        const { text } = reading;
        this.isGuided = false;
        Object.assign(source, { given: text, used: text });
        controller.session.file = { name: file.name, text };
        controller.source = text;
      } else {
        const message = () =>
          say(failures.file_not_opened, { file: file.name, reason: reading.reason() });
        controller.session.wanted.fail({ message, code: "scenario" });
      }
      // The first world needs the arrangement that suits its source, such as the guide.
      host.requestUpdate();
      return host.updateComplete;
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
    this.#replace({ given, used });
    return used;
  }

  /** Delays the first world until a download has arrived, or the host has set another source. */
  waitFor(download: Promise<unknown>): void {
    const replaced = new Promise<void>((resolve) => this.#waits.push(resolve));
    this.#controller.session.waitFor(Promise.race([download, replaced]));
  }

  #replace(source: Source): void {
    // Only a world that replaces another closes the last failure.
    if (this.file && !this.#controller.run) {
      this.#controller.closeFailure();
      this.#host.requestUpdate();
    }
    this.#last = source;
    this.#controller.session.wanted.replace();
    for (const end of this.#waits.splice(0)) {
      end();
    }
  }

  /** Calls `open` at once if the guide is there, and otherwise after its download. */
  #withGuide(open: (guide: Guide) => void): void {
    if (GUIDE.value) {
      open(GUIDE.value.addGuide(this.#controller).guide);
    } else {
      this.#after(this.#downloads.get(GUIDE), () => this.#withGuide(open));
    }
  }

  #openLesson(name: string, destination: Destination): void {
    this.#after(this.#loadSchool(), (school) => {
      if (!school.openAt(destination)) {
        this.#controller.session.wanted.fail({
          message: () => say(words.no_such_lesson, { name }),
          code: "scenario",
        });
      }
    });
  }

  async #loadSchool(): Promise<School> {
    const downloads = this.#downloads;
    const [{ addGuide }] = await Promise.all([downloads.get(GUIDE), downloads.get(ALL_CHAPTERS)]);
    const { school } = addGuide(this.#controller).guide;
    await school.load();
    return school;
  }

  /** Calls `open` after a download, unless the host has set another source meanwhile. */
  #after<T>(download: Promise<T>, open: (code: T) => unknown): void {
    const { wanted } = this.#controller.session;
    this.waitFor(
      wanted.requestAfter(download, (code) => inLanguageOf(this.#host, () => open(code))),
    );
  }
}
