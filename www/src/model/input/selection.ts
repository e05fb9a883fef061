/** Owns the user's attention: the inspected item, the selected replicas, the open menu, the tab and the question of “Why?”. */

import words from "../../../../src/text/en/status.json" with { type: "json" };
import { entryThatMatters } from "../../base/wasm/committed.js";
import { type Subject, sameSubject } from "../../picture/scene/subject.js";
import type { Tab } from "../state/state.js";
import type { Uses } from "../time/modules.js";
import type { Poster } from "../time/poster.js";

type Needs = Uses<"store" | "live" | "guide" | "status" | "display" | "pace"> & {
  readonly poster: Poster;
};

export class Selection {
  readonly #uses: Needs;

  constructor(uses: Needs) {
    this.#uses = uses;
  }

  /** Selects the subject for the inspector. A closed side panel stays closed. */
  inspect(subject: Subject | undefined): void {
    const { store, live, guide } = this.#uses;
    if (subject && store.state.tab !== "table") {
      store.set({ tab: "inspect" });
    }
    if (!sameSubject(subject, store.state.inspected)) {
      store.set({ inspected: subject, whyTopic: undefined });
      guide()?.looked(subject !== undefined);
      this.#sendSelection();
      live.loop?.redraw();
    }
  }

  /** Shows why an entry in a replica's log is or is not committed. */
  askWhy(replica: number, index: number): void {
    this.inspect({ kind: "replica", id: replica });
    this.#uses.store.set({ whyTopic: { replica, index } });
    this.showPanel();
  }

  /**
   * Opens the “Why?” explanation for a subject. For a log entry, it explains why the entry is or is
   * not committed. For a replica, it explains the replica's first uncommitted entry, or its last
   * entry if all are committed. If there is neither an entry nor a refusal to explain, it falls back to
   * `askWhyNow`.
   */
  askWhyOf(subject: Subject | undefined): void {
    if (subject?.kind === "entry") {
      this.askWhy(subject.replica, subject.index);
      return;
    }
    const { run, frame } = this.#uses.display.shown;
    const view = frame?.view;
    // If nothing is selected, choose a leader with an uncommitted entry, unless there is a
    // violation to explain.
    const replica = view?.replicas.find(({ id, role, log, commit_index }) =>
      subject
        ? subject.kind === "replica" && id === subject.id
        : !view.violation && role === "leader" && log.last_index > commit_index,
    );
    const index = replica && run?.look((world) => entryThatMatters(world, replica));
    if (replica && index) {
      this.askWhy(replica.id, index);
    } else if (subject && replica && run?.look((world) => world.currentRefusal(replica.id))) {
      this.inspect(subject);
      this.showPanel();
    } else {
      this.askWhyNow();
    }
  }

  /**
   * Opens the inspector with an explanation of the latest significant event, such as an election, a
   * leader stepping down or a violation.
   */
  askWhyNow(): void {
    this.inspect(undefined);
    this.#uses.store.set({ tab: "inspect", whyTopic: "moment" });
    this.showPanel();
  }

  /** Selects an event of the trace, or clears the selection. */
  point(happening: number | undefined): void {
    const { store, live } = this.#uses;
    store.set({ happening });
    live.loop?.redraw();
  }

  select(replicas: readonly number[]): void {
    this.#uses.store.set({ selected: replicas.toSorted((a, b) => a - b) });
    this.#sendSelection();
  }

  /** Turns partition mode on or off. In that mode, a click on a replica selects it. */
  split(splitting: boolean): void {
    this.#uses.poster.enter();
    this.#uses.store.set({ splitting, opened: undefined });
    this.select([]);
  }

  /** Selects a replica, or takes it out of the selection. */
  toggle(replica: number): void {
    // The selection serves only to partition the network.
    if (this.#uses.live.run?.offers.links === false) {
      return;
    }
    this.#uses.poster.enter();
    const { selected } = this.#uses.store.state;
    const rest = selected.filter((other) => other !== replica);
    this.select(rest.length < selected.length ? rest : [...selected, replica]);
  }

  /**
   * Inspects an item on the stage and opens its action menu. Pauses if the item is a message, so
   * that the message stays in flight.
   */
  openMenu(subject: Subject, opensAtVariables = false): void {
    const { store, status, pace, poster } = this.#uses;
    poster.enter();
    this.inspect(subject);
    if (subject.kind === "message" && pace.playing) {
      pace.pause();
      status.show(words.message_stays);
    }
    store.set({ opened: subject, opensAtVariables });
  }

  closeMenu(): void {
    this.#uses.store.set({ opened: undefined });
  }

  /** Opens the side panel, unless it is open. */
  showPanel(panel: "opened" | "docked" = "opened"): void {
    const { store } = this.#uses;
    if (store.state.panel === "closed") {
      store.set({ panel });
    }
  }

  closePanel(): void {
    this.#uses.store.set({ panel: "closed" });
  }

  /** Opens the side panel at a tab. */
  showTab(tab: Tab): void {
    this.selectTab(tab);
    this.showPanel();
  }

  /** Selects a tab. A closed side panel stays closed. */
  selectTab(tab: Tab): void {
    // Close the action menu, because the user's attention has moved to the tab.
    this.#uses.store.set({ tab, opened: undefined });
  }

  #sendSelection(): void {
    const { store } = this.#uses;
    const { inspected, selected } = store.state;
    store.send("raft-select", { inspected, selected });
  }
}
