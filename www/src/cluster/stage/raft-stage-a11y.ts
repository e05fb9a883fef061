/**
 * The accessible counterpart of the canvas. It places an invisible button over each item, for
 * screen readers and the keyboard, and the stage draws the focus ring. Left and Right move among
 * items of one kind, and Up and Down move between kinds.
 */

import { css, html, LitElement, nothing } from "lit";
import words from "../../../../src/text/en/stage.json" with { type: "json" };
import type { ReplicaView, View } from "../../../pkg/raftarium.js";
import { clientLabel, linkState, replicaLabel } from "../../base/text/labels.js";
import { messageText } from "../../base/text/messages.js";
import { labelled, replicaName } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { readMessages } from "../../base/wasm/in-flight.js";
import { spokenKeys } from "../../model/commands.js";
import type { Frame } from "../../model/world/frame.js";
import { LINKED_MAX } from "../../picture/paint/layout.js";
import { contentsOf } from "../../picture/paint/marks/pills.js";
import { pairsOf } from "../../picture/paint/world/links.js";
import { voteText } from "../../picture/paint/world/replicas.js";
import type { Client, Replica } from "../../picture/scene/scene.js";
import { type Subject, sameSubject, subjectKey } from "../../picture/scene/subject.js";
import { hasModifier, itemAfter } from "../ui/keys.js";
import { repeat } from "../ui/repeat.js";
import { styled } from "../ui/styled.js";

/** The maximum number of messages that the keyboard steps through. */
const MESSAGES_MAX = 100;

type Kind = Subject["kind"];
const KINDS: readonly Kind[] = ["replica", "link", "message", "client", "entry"];

export interface Item {
  subject: Subject;
  label: string;
  pressed?: boolean;
}

export class RaftStageA11y extends LitElement {
  static override properties = {
    heading: { attribute: false },
    preview: { attribute: false },
    frame: { attribute: false },
    listed: { attribute: false },
    playing: { attribute: false },
    selected: { attribute: false },
    place: { attribute: false },
    open: { attribute: false },
    moved: { attribute: false },
    freeze: { attribute: false },
    entries: { attribute: false },
    values: { attribute: false },
    drawnClients: { attribute: false },
    drawnReplica: { attribute: false },
    current: { state: true },
  };
  /** The figure's title, if it has one. */
  declare heading: string | undefined;
  /** The caption of the figure's poster, while the poster is shown. */
  declare preview: string | undefined;
  declare frame: Frame | undefined;
  /** The items and the description of the keys, for a stage that has no `frame` of the simulator. */
  declare listed: { readonly items: Item[]; readonly keys: string } | undefined;
  declare playing: boolean;
  declare selected: readonly number[];
  /** Returns the position of a subject on the stage. */
  declare place: (subject: Subject) => { x: number; y: number; r: number } | undefined;
  declare open: (subject: Subject) => void;
  /** Called when the focus moves to a subject, or with `undefined` when the focus leaves. */
  declare moved: (subject: Subject | undefined) => void;
  /** Requests a pause, because the keyboard can step through messages only while paused. */
  declare freeze: () => void;
  /** Returns the visible log entries, row by row. */
  declare entries: () => readonly Item[];
  /** Returns the applied values that are drawn at a replica. */
  declare values: (replica: ReplicaView) => readonly string[];
  /** Returns a replica as the last frame has drawn it. */
  declare drawnReplica: ((id: number) => Replica | undefined) | undefined;
  /** Returns the clients that the last frame has drawn. */
  declare drawnClients: () => readonly Client[];
  /** The subject that gets the focus when the user tabs to the stage. */
  declare private current: Subject | undefined;

  #items: Item[] = [];

  static override styles = css`
    :host {
      position: absolute;
      inset: 0;
      overflow: hidden;
      pointer-events: none;
    }
    button {
      position: absolute;
      padding: 0;
      border: 0;
      border-radius: 50%;
      background: none;
      color: inherit;
      outline: none;
      opacity: 0;
    }
  `;

  override willUpdate(): void {
    const { frame } = this;
    this.#items = frame
      ? [
          ...frame.view.replicas.map((replica) => this.#replica(replica, frame.view)),
          ...links(frame),
          ...(this.playing ? [] : messages(frame)),
          ...clients(frame.view, this.drawnClients()),
          ...(this.playing ? [] : this.entries()),
        ]
      : (this.listed?.items ?? []);
    if (!this.#items.some(({ subject }) => sameSubject(subject, this.current))) {
      // The focused item is gone, so move to another item of the same kind.
      const { current } = this;
      const left = this.#items.find(({ subject }) => subject.kind === current?.kind);
      this.current = (left ?? this.#items[0])?.subject;
      if (this.shadowRoot?.activeElement) {
        void this.updateComplete.then(() => this.focus());
      }
    }
  }

  override render() {
    const name = this.heading ? labelled(words.stage, this.heading) : words.stage;
    return html`<p id="keys" hidden>
        ${this.listed?.keys ?? spokenKeys()}
      </p>
      <div
      role="group"
      aria-label=${joined("clauses", [name, this.preview])}
      aria-describedby="keys"
      @keydown=${this.#keydown}
      @focusout=${() => this.moved(undefined)}
    >
      ${repeat(
        this.#items,
        ({ subject }) => subjectKey(subject),
        ({ subject, label, pressed }) => {
          const { x, y, r } = this.place(subject) ?? { x: 0, y: 0, r: 4 };
          return html`<button
            tabindex=${sameSubject(subject, this.current) ? 0 : -1}
            data-subject=${subjectKey(subject)}
            aria-label=${label}
            aria-haspopup=${subject.kind === "entry" ? nothing : "menu"}
            ${styled({ left: `${x - r}px`, top: `${y - r}px`, width: `${2 * r}px`, height: `${2 * r}px` })}
            ?data-selected=${pressed}
            @focus=${() => this.#arrive(subject)}
            @click=${() => this.open(subject)}
          ></button>`;
        },
      )}
    </div>`;
  }

  /** Focuses the item that last had the focus. */
  override focus(): void {
    const key = this.current && subjectKey(this.current);
    this.renderRoot.querySelector<HTMLElement>(`[data-subject="${key}"]`)?.focus();
  }

  /** Focuses a subject, or another item of the same kind if the subject is gone. */
  focusOn(subject: Subject): void {
    this.current = subject;
    void this.updateComplete.then(() => this.focus());
  }

  #arrive(subject: Subject) {
    this.current = subject;
    this.moved(subject);
  }

  #keydown(event: KeyboardEvent) {
    const { current } = this;
    if (!current || hasModifier(event)) {
      return;
    }
    const siblings = this.#items.filter(({ subject }) => subject.kind === current.kind);
    const here = siblings.findIndex(({ subject }) => sameSubject(subject, current));
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const item = by
      ? this.#nextKind(current.kind, by)
      : itemAfter(event.key, siblings, here, "row");
    if (item) {
      event.preventDefault();
      this.focusOn(item.subject);
    }
  }

  /**
   * Returns the first item of the next or previous kind (replica, link, message, client, entry)
   * that has any items. Pauses the world if that item is a message or an entry.
   */
  #nextKind(from: Kind, by: number): Item | undefined {
    for (let steps = 1; steps < KINDS.length; steps += 1) {
      const kind = KINDS[(KINDS.indexOf(from) + by * steps + 2 * KINDS.length) % KINDS.length];
      const listed = this.#items.find(({ subject }) => subject.kind === kind);
      // Messages and entries are listed only while paused.
      const first = listed ?? this.#moving().find(({ subject }) => subject.kind === kind);
      if (first) {
        if (!listed) {
          this.freeze();
        }
        return first;
      }
    }
    return undefined;
  }

  #moving(): Item[] {
    return this.frame && this.playing ? [...messages(this.frame), ...this.entries()] : [];
  }

  #replica(replica: ReplicaView, view: View): Item {
    const selected = this.selected.includes(replica.id);
    const values = joined("items", this.values(replica));
    const drawn = this.drawnReplica?.(replica.id);
    const [tally] = contentsOf({ votes: drawn?.votes });
    const vote = tally?.texts[0] ?? (drawn && voteText(drawn));
    return {
      subject: { kind: "replica", id: replica.id },
      label: joined("phrases", [
        joined("clauses", [
          joined("phrases", [replicaLabel(replica, view), vote]),
          values && say(words.store_holds, { values }),
        ]),
        drawn?.shortfall && words[drawn.shortfall],
        selected && words.is_selected,
      ]),
      pressed: selected,
    };
  }
}

function links({ view }: Frame): Item[] {
  const count = view.replicas.length;
  // A large cluster lists only its faulty links, and usually has none.
  if (!view.offers.links || (count > LINKED_MAX && view.cuts.length + view.clogs.length === 0)) {
    return [];
  }
  return pairsOf(count)
    .map(({ from, to }) => ({ from, to, state: linkState(from, to, view) }))
    .filter(({ state }) => count <= LINKED_MAX || state !== "")
    .map(({ from, to, state }) => ({
      subject: { kind: "link", from, to },
      label: joined("phrases", [
        say(words.link, { from: replicaName(from), to: replicaName(to) }),
        state,
      ]),
    }));
}

function messages({ messages }: Frame): Item[] {
  return readMessages(messages, MESSAGES_MAX).map((message) => ({
    subject: { kind: "message", id: message.id },
    label: messageText(message),
  }));
}

function clients(view: View, drawn: readonly Client[]): Item[] {
  const answers = new Map(drawn.map(({ id, state }) => [id, state?.text]));
  return view.clients
    .filter(({ id }) => answers.has(id))
    .map((it) => ({
      subject: { kind: "client", id: it.id },
      label: clientLabel(it, answers.get(it.id)),
    }));
}
