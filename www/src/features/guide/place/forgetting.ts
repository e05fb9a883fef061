/** “Forget” prepares a shared computer for the next student. This file erases all that belongs to the last one. */
import { stored } from "../../../cluster/ui/storage.js";
import type { School } from "../chapters/school.js";
import type { Homework } from "../exercise/homework.js";

/** The key in `localStorage` whose changes notify the other tabs. Unlike a message, such a change never overtakes the codes. */
const NEWS_KEY = "raftarium.forget";
/** The keys in `sessionStorage` that earlier pages of this tab have left. They may hold a student's run or number. */
const LEFTOVERS = /^raftarium\.(last-address|before-reload\.explained|work)\b/;

export class Forgetting {
  readonly #school: School;
  readonly #homework: Homework;
  #isOnSite = false;

  constructor(school: School, homework: Homework) {
    this.#school = school;
    this.#homework = homework;
  }

  /** Makes “Forget” and its “Undo” apply to all tabs of the site. Only Raftarium's own page calls this. */
  includeOtherTabs(): void {
    this.#isOnSite = true;
    let undo: (() => void) | undefined;
    window.addEventListener("storage", ({ key, newValue }) => {
      if (key === NEWS_KEY && newValue === "forget") {
        undo = this.#forgetInTab();
      } else if (key === NEWS_KEY && newValue === "undo") {
        undo?.();
        undo = undefined;
      }
    });
  }

  /** Erases the progress, the work, the codes and the student's number. Returns a function that brings them back. */
  forget(): () => void {
    const { kept } = this.#homework;
    const codes = kept?.forget() ?? [];
    const undoLessons = this.#school.forget();
    const undoInTab = this.#forgetInTab();
    this.#notify("forget");
    return () => {
      kept?.add(codes);
      undoLessons();
      undoInTab();
      this.#notify("undo");
    };
  }

  #forgetInTab(): () => void {
    const { work } = this.#school;
    const erased = work.forget();
    this.#homework.startOver();
    // An exercise that begins again notes its first step, which “Undo” must replace.
    work.forget();
    if (this.#isOnSite) {
      stored(() => {
        for (const key of Object.keys(sessionStorage).filter((key) => LEFTOVERS.test(key))) {
          sessionStorage.removeItem(key);
        }
      });
    }
    return () => {
      work.restore(erased);
      this.#homework.startOver();
    };
  }

  #notify(news: "forget" | "undo"): void {
    if (this.#isOnSite) {
      stored((storage) => {
        storage.setItem(NEWS_KEY, news);
        storage.removeItem(NEWS_KEY);
      });
    }
  }
}
