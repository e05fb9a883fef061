/** The laboratory in Node. A test that asks only for `lab` starts no browser. */
import type { Action, Operation, ReadMode } from "../../pkg/raftarium.js";
import { replicaLabel } from "../../src/base/text/labels.js";
import { RaftEventList } from "../../src/cluster/controls/event-list.js";
import { answered, requestState } from "../../src/cluster/controls/request-state.js";
import { menuFor } from "../../src/cluster/stage/menu-items.js";
import type { Part } from "../../src/cluster/ui/part.js";
import type { Sender } from "../../src/model/input/requests.js";
import { FIRST_SCENARIO } from "../../src/model/state/state.js";
import type { WorldSource } from "../../src/model/world/running-world.js";
import type { Subject } from "../../src/picture/scene/subject.js";
import { test as base, expect } from "../cluster.js";
import { Driver, FRAMES_MAX } from "../driver.js";
import { textIn, textsIn } from "../rendered.js";

export class Laboratory extends Driver {
  /** The lines of the tab “Events”. */
  get journal(): string {
    return textsIn(this.render(RaftEventList), "li").join("\n");
  }

  /** The sentence in the request form. */
  get answer(): string {
    return textIn(requestState(this.controller.state)?.text);
  }

  get alarms(): string[] {
    return textsIn(this.render(RaftEventList), "li.alarm");
  }

  get stores(): Record<string, string>[] {
    return this.view.replicas.map(({ id }) =>
      Object.fromEntries(this.simulation.store(id, 100).map(({ key, value }) => [key, value])),
    );
  }

  /** Returns a replica's name for screen readers. */
  label(id: number): string | undefined {
    const { view } = this;
    return view.replicas.map((replica) => replicaLabel(replica, view))[id - 1];
  }

  /** Returns the template of a part of the page. */
  render(Part: new () => Part & { render(): unknown }, properties = {}): unknown {
    return Object.assign(new Part(), { controller: this.controller }, properties).render();
  }

  /** Opens a scenario, paused at a moment. */
  open(source: WorldSource, us = 0): void {
    expect(this.controller.open(source), this.controller.state.failure).toBe(true);
    this.goTo(us);
  }

  /** Plays until a leader has committed its first entry, and returns that leader. */
  elect(): number {
    this.playUntil(() => this.view.counters.committed_entries === 1);
    return this.view.leader ?? 0;
  }

  /** Plays until a condition holds, and pauses. Fails if that takes a minute of virtual time. */
  playUntil(holds: () => unknown): void {
    this.controller.play();
    for (let frame = 0; !holds(); frame += 1) {
      if (frame > FRAMES_MAX) {
        throw new Error(`This never holds: ${holds}`);
      }
      this.drawFrame();
    }
    this.controller.pause();
    this.drawFrame();
  }

  apply(action: Action): void {
    this.controller.actions.apply(action);
    this.drawFrame();
  }

  /** Returns the line with this label in the menu of a replica or another subject. */
  line(of: number | Subject, label: string) {
    const { frame, state } = this.controller;
    const subject = typeof of === "number" ? ({ kind: "replica", id: of } as const) : of;
    const item = frame && menuFor(subject, frame, state)?.items.find((it) => it.label === label);
    if (!item || !("action" in item)) {
      throw new Error(`The menu has no action “${label}”.`);
    }
    return item;
  }

  choose(of: number | Subject, label: string): void {
    const { action, refused } = this.line(of, label);
    expect(refused).toBeUndefined();
    this.apply(action);
  }

  /** Opens the link to the shown moment, as a reload of the site does. */
  reload(): void {
    expect(this.controller.open(this.simulation.link({ paused: true }).fragment ?? "")).toBe(true);
    this.drawFrame();
  }

  /** Returns “Put here” and “Get here” as a form performs them, whose key is `x`. */
  form(value: () => string): Sender {
    const { requests } = this.controller;
    const send = (operation: Operation, target: number) =>
      void requests.submit(operation, { target }).catch(() => undefined);
    return {
      putHere(replica) {
        const put = { put: { key: "x", value: value() } };
        if (!requests.divertPut(replica, put)) {
          send(put, replica);
        }
      },
      getHere: (replica) => send({ get: { key: "x" } }, replica),
    };
  }

  /** Lets the user's client know the leader, if there is one, as it does after a put. */
  tellLeader(): void {
    const { leader: replica, clients } = this.view;
    if (replica !== undefined && replica !== clients[0]?.believed_leader) {
      this.controller.actions.attemptQuietly({ mislead: { client: 1, replica } });
    }
  }

  /** Sends a request as the form does. */
  submit(operation: Operation, reads?: ReadMode): void {
    this.controller.requests.submit(operation, { reads }).catch(() => undefined);
  }

  /** Sends a request, plays until it is answered, and returns the form's sentence. */
  async send(operation: Operation): Promise<string> {
    const answer = this.controller.ask(operation);
    this.playUntil(() => !this.controller.session.awaited);
    return textIn(answered(operation, await answer).text);
  }
}

export const test = base.extend<{ lab: Laboratory }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a pattern.
  lab: async ({}, use) => {
    const lab = new Laboratory();
    lab.controller.wanted.open({ source: FIRST_SCENARIO }, undefined);
    lab.controller.pace.speed = 1;
    lab.controller.set({ room: { line: "reserved" } });
    await use(lab);
    lab.controller.session.detach();
  },
});
