/** Plays the lessons in Node, with the page's own controller and guide. */

import type { Action, View } from "../../pkg/raftarium.js";
import { spelled } from "../../src/base/text/language.js";
import { readMessages } from "../../src/base/wasm/in-flight.js";
import { PERSON } from "../../src/base/wasm/person.js";
import { menuFor } from "../../src/cluster/stage/menu-items.js";
import { destinationIn } from "../../src/features/guide/chapters/course.js";
import { withGuide } from "../../src/features/guide/controller.js";
import type { GuideState } from "../../src/features/guide/guide-state.js";
import { offeredIn } from "../../src/features/guide/offered.js";
import { feedback, turn } from "../../src/features/guide/panel/feedback.js";
import { stepWords } from "../../src/features/guide/panel/words.js";
import { hasForm } from "../../src/features/guide/state.js";
import type { State } from "../../src/model/state/state.js";
import type { Subject } from "../../src/picture/scene/subject.js";
import { Driver, FRAMES_MAX } from "../driver.js";
import { textIn } from "../rendered.js";
import { CHAPTERS } from "./lesson-files.js";

export class Learner extends Driver {
  readonly guide = withGuide(this.controller).guide;

  /** The guide's state, with its verdict spelled out in the current language. */
  get state() {
    const state = this.controller.state.guide as GuideState;
    const [did, notYet, missing, outcome] = [
      state?.did,
      state?.notYet,
      state?.missing,
      state?.outcome,
    ].map((text) => text && spelled(text));
    return state && { ...state, did, notYet, missing, outcome };
  }

  /** The template of the step's text and the feedback under it. */
  get column(): unknown {
    return [
      stepWords(withGuide(this.controller), this.state),
      " ",
      feedback(this.guide, this.state),
      turn(this.guide, this.state),
    ];
  }

  get feedback(): string {
    return textIn([feedback(this.guide, this.state), turn(this.guide, this.state)]);
  }

  /** The moves of the shown task's solution. */
  get solution(): Action[] {
    return this.state.lesson.steps[this.state.at]?.task?.solution.map((move) => move.do) ?? [];
  }

  /** Opens an address such as `lesson-3.4`, and waits at its step. */
  open(address: string): void {
    const destination = destinationIn(address.replace("#learn.", ""));
    if (!destination || !this.guide.school.openAt(destination)) {
      throw new Error(`There is no ${address}`);
    }
    this.watch();
  }

  /** Makes each move, and watches until the guide waits again. */
  play(...moves: Action[]) {
    for (const move of moves) {
      if (!this.controller.attempt(move)) {
        throw new Error(this.controller.state.status);
      }
      this.watch();
    }
    return this.state;
  }

  /** Draws frames until the guide waits, and calls `see` after each. */
  watch(see?: () => void): void {
    for (let frame = 0; frame === 0 || this.state.phase !== "waiting"; frame += 1) {
      if (frame > FRAMES_MAX) {
        throw new Error(
          `The guide stays ${this.state.phase} after ${JSON.stringify(this.state.made)}`,
        );
      }
      this.drawFrame();
      see?.();
    }
  }

  /** Draws frames until a condition holds or the try is over, and presses “Continue” at each pause. */
  watchUntil(holds: (view: View) => boolean): void {
    const isOver = () => this.state.ended || this.state.solved || this.state.reached;
    while (!isOver() && !holds(this.view)) {
      if (this.state.phase === "waiting") {
        this.guide.letRun();
      }
      this.drawFrame();
    }
  }

  /** Lets at least this much virtual time pass, unless the try is over sooner. */
  watchFor(us: number): void {
    const endUs = this.view.now_us + us;
    this.watchUntil(({ now_us }) => now_us >= endUs);
  }

  /** Returns every move that the menus, the buttons and the form of the shown task offer in a world. */
  offered(world = this.simulation): Action[] {
    const step = this.state.lesson.steps[this.state.at];
    const frame = {
      view: world.view(),
      messages: world.messages(),
      nowUs: world.nowUs,
      recent: [],
    };
    const ids = frame.view.replicas.map(({ id }) => id);
    const subjects: Subject[] = [
      { kind: "client", id: PERSON },
      ...ids.map((id) => ({ kind: "replica", id }) as const),
      ...ids.flatMap((from) => ids.slice(from).map((to) => ({ kind: "link", from, to }) as const)),
      ...readMessages(frame.messages, 100).map(({ id }) => ({ kind: "message", id }) as const),
    ];
    // Without a run, a menu does not ask the core about each of its many lines.
    const state: State = { ...this.controller.state, run: undefined };
    const items = subjects.flatMap((subject) => menuFor(subject, frame, state)?.items ?? []);
    return [
      ...offeredIn(step, items).map(({ action }) => action),
      ...(step?.task?.offers ?? []).map((offer) => offer.do),
      ...(hasForm(this.state) ? [put("1"), put("5")] : []),
    ].filter((action) => world.refusal(action) === undefined);
  }
}

export function put(value: string): Action {
  return { request: { operation: { put: { key: "x", value } } } };
}

/** Makes the body of a test. */
export function withLearner(body: (learner: Learner) => void) {
  return () => {
    const learner = new Learner();
    const { guide } = learner;
    const { session } = learner.controller;
    try {
      // The tests of a worker share one progress, as the elements of a page do.
      guide.school.progress.forget();
      guide.school.chapters = CHAPTERS;
      guide.haste = "faster";
      learner.controller.wanted.open({ source: "agreement" }, undefined);
      guide.open();
      body(learner);
    } finally {
      session.detach();
    }
  };
}
