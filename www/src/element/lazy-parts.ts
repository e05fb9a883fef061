/**
 * Registers the parts of the element under their tag names. The parts of the first screen are
 * registered immediately, and the others are loaded later. Until then such a part is an empty
 * element, which the browser upgrades when its name is registered.
 */

import type { LitElement } from "lit";
import words from "../../../src/text/en/controls.json" with { type: "json" };
import type { Controller } from "../core/controller.js";
import type { Frame } from "../core/session.js";
import { RaftGuide } from "../guide/raft-guide.js";
import { RaftGuideBar } from "../guide/raft-guide-bar.js";
import { RaftStage } from "../stage/raft-stage.js";
import { RaftStageA11y } from "../stage/raft-stage-a11y.js";
import { say } from "../text/say.js";
import { anyDocument } from "../ui/any-document.js";
import { errorText } from "../wasm/errors.js";
import type { LATER } from "./later.js";

/** The parts that every cluster needs. */
export const FIRST_PARTS = {
  "raft-guide": RaftGuide,
  "raft-guide-bar": RaftGuideBar,
  "raft-stage": RaftStage,
  "raft-stage-a11y": RaftStageA11y,
};

/** Fetches the parts in `later.ts` when an element needs them. */
export class LazyParts {
  readonly #controller: Controller;
  #requested = false;

  constructor(controller: Controller) {
    this.#controller = controller;
    controller.observe({
      drawFrame: (frame) => {
        if (isTimeForAll(controller, frame)) {
          this.load();
        }
      },
      stateChanged: (before, after) => {
        if (after.coursePage && after.coursePage.kind !== "opening") {
          this.load();
        }
        if (this.#requested && before.instruments !== after.instruments) {
          this.#loadInstruments();
        }
      },
    });
  }

  /** Fetches the parts. Only the first call has an effect. */
  load(): void {
    if (!this.#requested) {
      this.#requested = true;
      void this.#load(async () => define((await import("./later.js")).LATER));
      this.#loadInstruments();
    }
  }

  #loadInstruments(): void {
    void this.#load(async () => this.#controller.instruments?.define());
  }

  /** Runs `fetch`, and shows the user an error if the code cannot be loaded. Never rejects. */
  #load(fetch: () => Promise<unknown>): Promise<unknown> {
    return fetch().catch((error: unknown) => {
      const message = say(words.part_not_loaded, { reason: errorText(error) });
      this.#controller.fail({ message, code: "page" });
    });
  }
}

/**
 * True if the lazily loaded parts should be fetched now: once a leader is elected, or the user
 * pauses or opens another tab, view or menu. Never true while the guide plays its first step. The
 * delay keeps the download from slowing down the first election.
 */
function isTimeForAll({ state }: Controller, { view }: Frame): boolean {
  const { tab, opened, helpShown, sight, playing, guide } = state;
  const turnedAway = tab !== "story" || opened !== undefined || helpShown || sight !== "ring";
  const inFirstStep = guide?.at === 0 && guide.phase === "moving";
  return !inFirstStep && (turnedAway || !playing || view.leader !== undefined);
}

/** Registers parts as custom elements, and skips those that are already registered. */
export function define(parts: Record<string, new () => LitElement>): void {
  for (const [name, part] of Object.entries(parts)) {
    if (!customElements.get(name)) {
      customElements.define(name, anyDocument(part as typeof LitElement));
    }
  }
}

type Parts = typeof FIRST_PARTS & typeof LATER;
type Elements = { [Name in keyof Parts]: InstanceType<Parts[Name]> };

declare global {
  interface HTMLElementTagNameMap extends Elements {}
}
