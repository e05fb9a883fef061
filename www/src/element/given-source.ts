/**
 * Interprets the value that the host page sets as `scenario` or `link`. The value can be a run, a
 * shipped lesson, or a lesson that the host has written.
 */
import words from "../../../src/text/en/status.json" with { type: "json" };
import type { Written } from "../core/time/sharing.js";
import type { WorldSource } from "../core/world/running-world.js";
import { isExercise } from "../exercise/exercise.js";
import type { GuidedController } from "../guide/controller.js";
import { type Destination, destinationIn, goToSchool, pageIn } from "../guide/course/course.js";
import { withoutPunctuation } from "../route.js";
import { say } from "../text/say.js";
import { errorText } from "../wasm/errors.js";
import { plain } from "../wasm/load.js";

export class GivenSource {
  /**
   * True if the host named a shipped lesson, a page of the lessons or a step of a story, which the
   * guide should show.
   */
  isGuided = false;
  readonly #controller: GuidedController;
  /** The last source that the host gave, and the source that the controller got for it. */
  #last: { given: WorldSource | null | undefined; used?: WorldSource } = { given: undefined };
  /**
   * True until the element first enters a page. Frameworks turn a tag's attributes into properties,
   * so everything that is set until then counts as written in the tag.
   */
  #isInTag = true;

  constructor(controller: GuidedController) {
    this.#controller = controller;
  }

  /** Returns the running source in the form in which the host gave it. */
  get(): WorldSource {
    const { source } = this.#controller;
    return source === this.#last.used ? (this.#last.given ?? source) : source;
  }

  set(given: WorldSource | null | undefined): void {
    const controller = this.#controller;
    const text = typeof given === "string" ? withoutPunctuation(given.trim()) : "";
    const name = text.replace(/^#learn\./, "");
    const [, story, step] = (name !== text && /^([\w-]+)(?:\.(\d+))?$/.exec(name)) || [];
    const destination = destinationIn(name);
    const page = name === text ? undefined : pageIn(name);
    this.isGuided = destination !== undefined || page !== undefined || story !== undefined;
    this.#last = { given };
    if (destination) {
      void this.#openLesson(name, destination);
    } else if (page) {
      controller.guide.school.openPage(page);
    } else if (story !== undefined) {
      controller.guide.beginAt(Math.max(0, Number(step ?? 1) - 1));
      controller.source = story;
    } else {
      controller.source = given === null || given === undefined ? given : this.convert(given);
    }
  }

  /** Opens a link, which may be a full URL or only its fragment. */
  setLink(link: string | null | undefined): void {
    if (link !== null && link !== undefined && link !== "") {
      const fragment = link.slice(Math.max(0, link.indexOf("#"))).replace(/^#?/, "#");
      this.set(fragment);
      this.note({ link: fragment });
    }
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
  convert(given: WorldSource): WorldSource {
    const text = typeof given === "object" && "steps" in given ? plain(given) : undefined;
    const used = typeof text === "string" && isExercise(text) ? text : given;
    this.#last = { given, used };
    return used;
  }

  async #openLesson(name: string, destination: Destination): Promise<void> {
    const controller = this.#controller;
    const wanted = this.#last;
    try {
      const school = await goToSchool(controller);
      // The host may have set another source while the lessons were loading.
      if (wanted !== this.#last) {
        return;
      }
      if (!school.openAt(destination)) {
        const message = say(words.no_such_lesson, { name });
        controller.fail({ message, code: "scenario" });
      }
    } catch (error) {
      const message = say(words.lessons_not_loaded, { reason: errorText(error) });
      controller.fail({ message, code: "scenario" });
    }
  }
}
