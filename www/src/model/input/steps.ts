/** Single steps forwards and back. Each step names its event in the status line. */

import byHand from "../../../../src/text/en/by-hand.json" with { type: "json" };
import failures from "../../../../src/text/en/failures.json" with { type: "json" };
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { Due, type Notice } from "../../../pkg/raftarium.js";
import { nextEventText } from "../../base/text/events/next-event.js";
import { joined } from "../../base/text/say.js";
import { findMessage } from "../../base/wasm/in-flight.js";
import { payloadOf } from "../../base/wasm/match.js";
import { PERSON } from "../../base/wasm/person.js";
import type { Narrator } from "../narrator/narrator.js";
import type { State } from "../state/state.js";
import type { Uses } from "../time/modules.js";
import { eventText, readReplicas, stepText, ticksText } from "../time/step-text.js";
import { seatedClients } from "../world/details.js";
import type { RunningWorld } from "../world/running-world.js";

/** After this many consecutive ticks, a step over ticks assumes that no other event will occur. */
const TICKS_MAX = 100_000;
/** The number of recent notices that are searched for those of the latest event. */
const NOTICES_MAX = 64;
/** A step back searches this many events for each replica, which spans the usual election timeout. */
const EVENTS_BACK = 32;

type Needs = Uses<"store" | "live" | "status" | "pace" | "actions" | "time"> & {
  readonly narrator: Narrator;
};

export class Steps {
  readonly #uses: Needs;

  constructor(uses: Needs) {
    this.#uses = uses;
    const { store } = uses;
    const forget = () => store.state.beforeStep && store.set({ beforeStep: undefined });
    store.observe({
      moved: forget,
      called: forget,
      stateChanged: (_, { playing, isStepping }) => playing && !isStepping && forget(),
    });
  }

  /** Plays the narrator's next sentence, or else runs to the next event that changes the picture. */
  next(): void {
    const { store, live, status, actions, narrator } = this.#uses;
    // The narrator would take the sentence under a hint for unread, and only show it again.
    status.endHint();
    actions.withWorld((run) => {
      const beforeStep = narrator.stepsBySentence && readReplicas(run);
      if (!beforeStep || !narrator.step(run)) {
        this.forwards("visible");
      } else if (run === live.run) {
        store.set({ beforeStep });
      }
    });
  }

  /** Goes back to the last sentence or change. Without the narrator, goes back before the last visible event. */
  previous(): void {
    const { actions, narrator } = this.#uses;
    if (narrator.stepsBySentence) {
      actions.withWorld((run) => narrator.stepBack(run));
    } else if (narrator.tellsMoves) {
      this.back();
    } else {
      this.#backVisibly();
    }
  }

  /** Pauses, and runs up to and including the next event of the wanted kind. */
  forwards(to: "event" | "no_tick" | "visible"): void {
    const { store, live, status, pace, actions, narrator } = this.#uses;
    pace.enter({ kind: "stepped" });
    actions.withWorld((run) => {
      const beforeStep = readReplicas(run);
      store.set({ beforeStep });
      const startUs = run.now.at_us;
      for (let ticks = 0; ticks < TICKS_MAX; ticks += 1) {
        const due = run.enter(nextEventText);
        const endsTicks =
          to === "no_tick" && run.enter((world) => world.nextDue(Infinity)) !== Due.Tick;
        const replicas = endsTicks ? readReplicas(run) : beforeStep;
        const messages = run.call("messages");
        const wasVisible = to === "visible" && watchNext(store.state, run);
        if (live.loop?.step() === Due.None) {
          const isTurn = run.enter(run.timekeeping.awaitsMove) && !live.frame?.view.violation;
          status.show(isTurn ? byHand.your_turn : due);
          return;
        }
        if (narrator.tellsMoves) {
          status.clear();
          return;
        }
        if (wasVisible ? wasVisible() : endsTicks || to === "event") {
          const notices = noticesOf(run, run.now.events);
          const text = joined("sentences", [
            endsTicks && ticksText(beforeStep, replicas, startUs),
            stepText(run, { due, notices }, { replicas, messages }),
          ]);
          status.show(text, "step_forwards");
          return;
        }
      }
      status.show(failures.only_ticks_left);
    });
  }

  /** Returns a function that tells the coming press as a step, if the run is paused and its steps move by events. */
  watchPress(): (() => void) | undefined {
    const { store, live, status, actions, narrator } = this.#uses;
    const isTold = () =>
      narrator.tellsMoves ||
      (!store.state.playing && narrator.room?.line === "reserved" && !narrator.isOn);
    const run = isTold() ? live.run : undefined;
    const start = run?.look((world) => ({
      events: world.events,
      replicas: readReplicas(run),
      messages: world.messages(),
    }));
    if (!run || !start) {
      return undefined;
    }
    const tell = () => {
      const notices = noticesOf(run, run.now.events, start.events + 1);
      store.set({ beforeStep: start.replicas });
      if (narrator.tellsMoves) {
        return;
      }
      // An action clears the line, so any text there is a remark on that action.
      const texts = [stepText(run, { due: "", notices }, start), store.state.status];
      status.show(joined("sentences", texts), "step_forwards");
    };
    return () => {
      // A host's listener may have played the run, or opened another.
      if (run === live.run && run.now.events > start.events && isTold()) {
        actions.withWorld(tell);
      }
    };
  }

  /** Goes back one event. */
  back(): void {
    this.#backBefore((run) => run.now.events);
  }

  /** Goes back to just before the last event that changed the picture. */
  #backVisibly(): void {
    const { store } = this.#uses;
    this.#backBefore((run) => {
      const { events, replicas } = run.call("view");
      if (store.state.seeking || events === 0) {
        return events;
      }
      const from = Math.max(0, events - EVENTS_BACK * replicas.length);
      let last = from + 1;
      // `run.rewind` would reject the user's waiting requests, although the world returns to this event.
      run.takeNotices();
      run.enter((world) => world.rewind(from));
      for (let event = from + 1; event <= events; event += 1) {
        const wasVisible = watchNext(store.state, run);
        run.enter((world) => world.proceed());
        last = wasVisible() ? event : last;
      }
      // These notices have been reported before.
      run.takeNotices();
      return last;
    });
  }

  /** Goes back to just before the event whose number `choose` returns. */
  #backBefore(choose: (run: RunningWorld) => number): void {
    const { live, status, pace, actions, time, narrator } = this.#uses;
    actions.withWorld((run) => {
      const events = choose(run);
      const notices = noticesOf(run, events);
      const describe = () => {
        // The seek may have been cancelled, or a host's listener may have gone elsewhere.
        if (run === live.run && run.now.events === events - 1) {
          const due = run.look(nextEventText) ?? "";
          status.show(eventText(run, { due, notices }), "step_back");
        }
      };
      time.seek({ to: { events: Math.max(events - 1, 0) } });
      pace.stepped();
      if (events === 0) {
        status.show(words.at_the_start);
      } else if (!narrator.tellsMoves) {
        time.afterSeek(describe);
      }
    });
  }
}

/**
 * Returns a function to call after the next event, which is true if the reader could see that event.
 * Most ticks and disk writes are invisible: they send no message, and cause no notice. So are the
 * actions that prepare a client, and the events of clients that are not drawn.
 */
function watchNext(state: State, run: RunningWorld): () => boolean {
  const inFlight = () => run.enter((world) => world.messages().length);
  const before = inFlight();
  const due = run.enter((world) => world.dueAction());
  const arriving =
    due && "deliver" in due && findMessage(run.call("messages"), due.deliver.message);
  const isOffStage = arriving && arriving.to < 0 && !isDrawn(run, -arriving.to);
  const isQuiet = !due || "tick" in due || ("persist" in due && state.stageMode !== "disk");
  return () => {
    // The journal may begin with an older notice, even with this limit.
    const notice = run.call("journal", 1).at(-1);
    const what = notice?.event === run.now.events ? notice.what : undefined;
    if (what && "done" in what) {
      const { action } = what.done;
      const { client = PERSON }: { client?: number } = Object(payloadOf(action));
      return !("mislead" in action || "set_workload" in action) && isDrawn(run, client);
    }
    return !isOffStage && (!isQuiet || what !== undefined || inFlight() !== before);
  };
}

function isDrawn(run: RunningWorld, client: number): boolean {
  return seatedClients(run.call("view")).some(({ id }) => id === client);
}

/** Returns the notices of the events from `first` to `last`. */
function noticesOf(run: RunningWorld, last: number, first = last): Notice[] {
  return run.call("journal", NOTICES_MAX).filter(({ event }) => event >= first && event <= last);
}
