/**
 * The inspector, which shows one replica, message, link or client in detail. Fields have their
 * names from the Raft paper.
 */
import { css, html, nothing, type TemplateResult } from "lit";
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import type { MessageDetail, ReplicaDetail, View } from "../../../../pkg/raftarium.js";
import { entryThatMatters } from "../../../base/wasm/committed.js";
import type { DeepRequired } from "../../../base/wasm/load.js";
import { COMMANDS } from "../../../model/commands.js";
import type { Frame } from "../../../model/world/frame.js";
import type { Subject } from "../../../picture/scene/subject.js";
import { sameSubject } from "../../../picture/scene/subject.js";
import { courseJson, courseJsonStyle, messageLike } from "../../controls/course-json.js";
import { shownGraded } from "../../controls/graded.js";
import { commandButton } from "../../ui/command-button.js";
import { Part } from "../../ui/part.js";
import { panel } from "../../ui/styles/panel.css.js";
import { shared } from "../../ui/styles/shared.css.js";
import { entryFacts } from "./entry.js";
import { clientFacts, clusterFacts, linkFacts } from "./facts.js";
import { messageFacts } from "./message.js";
import { questionsOf } from "./questions.js";
import { replicaFacts } from "./replica.js";

/**
 * The inspector shows at most this many entries from the end of a replica's log, and this many keys
 * of its store.
 */
const ENTRIES = 50;

export class RaftInspector extends Part {
  static override readonly draws = ["shown", "inspected", "whyTopic"] as const;

  static override properties = { open: { state: true } };
  /**
   * The names of the expanded sections. They stay expanded when another replica is selected, so
   * that replicas are easy to compare.
   */
  declare private open: ReadonlySet<string>;

  /**
   * The last known state of the selected message, kept so that it can still be read after it has
   * arrived.
   */
  #lastSeen: { subject: Subject; detail: MessageDetail } | undefined;

  static override styles = [
    shared,
    panel,
    courseJsonStyle,
    css`
      dl {
        display: grid;
        grid-template-columns: fit-content(55%) 1fr;
        gap: 0.125rem 0.875rem;
        margin-block: 0.375rem;
      }
      dt {
        color: var(--_muted);
        overflow-wrap: normal;
      }
      dd {
        font-variant-numeric: tabular-nums;
      }
      h2 small {
        color: var(--_muted);
        font-size: 0.8125rem;
        font-weight: 400;
      }
      details {
        border-block-start: 1px solid var(--_line);
      }
      /* Collapsed sections are in two columns; an expanded section takes the full width. */
      .parts {
        display: grid;
        grid-template-columns: 1fr 1fr;
        grid-auto-flow: dense;
        column-gap: 0.75rem;
      }
      .parts details {
        min-width: 0;
      }
      .parts details[open] {
        grid-column: 1 / -1;
      }
      summary {
        padding-block: 0.125rem;
        cursor: pointer;
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
      }
      summary .muted {
        font-size: 0.8125rem;
      }
      @media (pointer: coarse) {
        summary {
          padding-block: 0.625rem;
        }
      }
      /* The back button is next to the name of the inspected object. */
      .back {
        float: inline-end;
        margin-inline-start: 0.5rem;
      }
      .back button {
        min-height: 1.5rem;
        padding: 0 0.375rem;
        font-size: 0.75rem;
      }
      td.state,
      .agreement span {
        white-space: nowrap;
      }
      .agreement {
        padding: 0;
        list-style: none;
        font-size: 0.8125rem;
      }
      .decisions li {
        padding-block: 0.1875rem;
        border-bottom: 1px solid var(--_line);
      }
      .refusal {
        margin-block-end: 0.5rem;
        font-weight: 600;
      }
      :is(.decisions, .refusal) span {
        color: var(--_muted);
        font-size: 0.75rem;
        font-variant-numeric: tabular-nums;
      }
      .decisions .broken {
        padding-inline-start: 0.375rem;
        border-inline-start: 4px solid var(--_danger);
        font-weight: 650;
      }
      button.why {
        min-height: 1.5rem;
        min-width: 1.5rem;
        padding: 0 0.25rem;
        border-color: transparent;
        background: none;
        text-decoration-line: underline;
        text-decoration-style: dotted;
      }
      tr.uncommitted td {
        color: var(--_muted);
      }
    `,
  ];

  constructor() {
    super();
    this.open = new Set();
  }

  override render() {
    const { controller } = this;
    const { inspected } = controller.state;
    const { run, frame } = controller.state.shown;
    if (!frame || !run) {
      return nothing;
    }
    const why = html`<raft-why
      .controller=${controller}
      .questions=${questionsOf(controller.state)}
    ></raft-why>`;
    if (!inspected) {
      return html`${clusterFacts(frame, run, why)}`;
    }
    return html`
      <div class="back">${commandButton(COMMANDS.inspectCluster, controller)}</div>
      ${this.#facts(inspected, frame, why)}
    `;
  }

  #facts(subject: Subject, frame: Frame, why: TemplateResult) {
    switch (subject.kind) {
      case "replica": {
        const detail = this.#replica(subject.id);
        return detail
          ? replicaFacts(detail, frame.view as DeepRequired<View>, {
              why,
              refusal: this.controller.state.shown.run?.look((world) =>
                world.currentRefusal(subject.id),
              ),
              open: this.open,
              entry:
                this.controller.state.shown.run?.look((world) =>
                  entryThatMatters(world, detail.view),
                ) ?? 0,
              toggle: (part, open) => this.#toggle(part, open),
              ask: (index) => this.controller.selection.askWhy(subject.id, index),
              store: () => this.#store(subject.id),
            })
          : nothing;
      }
      case "message": {
        const { detail, gone } = this.#message(subject);
        return detail
          ? html`${messageFacts(detail, gone, frame.view, why)}
              ${courseJson(messageLike(shownGraded(this.controller.state), detail), { isOpen: true })}`
          : html`<h2>${words.a_message}</h2>
              <p class="muted">${words.not_in_flight}</p>
              ${why}`;
      }
      case "entry": {
        const { run } = this.controller.state.shown;
        return run ? entryFacts(subject, run, frame, why) : nothing;
      }
      case "link":
        return linkFacts(subject.from, subject.to, frame);
      case "client":
        return clientFacts(subject.id, frame, why);
    }
  }

  #toggle(part: string, open: boolean): void {
    if (this.open.has(part) !== open) {
      const others = [...this.open].filter((other) => other !== part);
      this.open = new Set(open ? [...others, part] : others);
    }
  }

  #replica(id: number): ReplicaDetail | undefined {
    return this.controller.state.shown.run?.look((world) => world.replica(id, ENTRIES));
  }

  #store(id: number) {
    return this.controller.state.shown.run?.look((world) => world.store(id, ENTRIES)) ?? [];
  }

  #message(subject: Subject & { kind: "message" }) {
    const detail = this.controller.state.shown.run?.look((world) => world.message(subject.id));
    if (detail) {
      this.#lastSeen = { subject, detail };
      return { detail, gone: false };
    }
    const seen = sameSubject(this.#lastSeen?.subject, subject);
    return { detail: seen ? this.#lastSeen?.detail : undefined, gone: true };
  }
}
