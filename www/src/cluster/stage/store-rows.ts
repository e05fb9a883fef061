/**
 * Lays a transparent button over each row of the stage's list of keys, for the pointer, the keyboard
 * and screen readers. Together the buttons are one stop for Tab, and Up and Down move among them.
 */
import { html, nothing } from "lit";
import stageWords from "../../../../src/text/en/stage.json" with { type: "json" };
import menuWords from "../../../../src/text/en/stage-menus.json" with { type: "json" };
import words from "../../../../src/text/en/store.json" with { type: "json" };
import { labelled, replicaName } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { originOf } from "../../model/describe/key-writes.js";
import type { Rect } from "../../picture/paint/layout.js";
import type { ListRow, StoreList } from "../../picture/paint/store/arrange.js";
import { downTexts, holderTexts, valueText } from "../../picture/paint/store/phrases.js";
import type { StoresSummary, Version } from "../../picture/scene/stores.js";
import { formBeside } from "../ui/cluster-root.js";
import { hasModifier, itemAfter } from "../ui/keys.js";
import { repeat } from "../ui/repeat.js";
import { styled } from "../ui/styled.js";
import type { RaftStage } from "./raft-stage.js";

interface Button {
  readonly id: string;
  readonly label: string;
  readonly box: Rect;
  readonly press: () => void;
}

export class StoreRows {
  readonly #host: RaftStage;
  readonly #openKeys: (replica: number, closed: () => void) => void;
  #list: StoreList | undefined;
  #buttons: readonly Button[] = [];
  /** The ID of the button that Tab reaches. */
  #current: string | undefined;

  constructor(host: RaftStage, openKeys: (replica: number, closed: () => void) => void) {
    this.#host = host;
    this.#openKeys = openKeys;
  }

  /** Takes the list that a frame has drawn. */
  follow(list: StoreList | undefined): void {
    if (list === this.#list) {
      return;
    }
    this.#list = list;
    this.#buttons = list ? this.#buttonsOf(list) : [];
    this.#host.requestUpdate();
    // The row with the focus may be about to go.
    if (this.#host.shadowRoot?.activeElement?.closest(".keys")) {
      this.#focusAfterUpdate();
    }
  }

  render(zoom = 1) {
    if (!this.#list) {
      return nothing;
    }
    const { summary } = this.#list;
    const name = joined("phrases", [
      stageWords.store,
      summary.down.length > 0 && downTexts(summary)[0],
    ]);
    const current = this.#buttons.find(({ id }) => id === this.#current) ?? this.#buttons[0];
    const button = ({ id, label, box: { x, y, w, h }, press }: Button) => html`<button
      tabindex=${id === current?.id ? 0 : -1} data-subject="store" aria-label=${label} title=${label}
      ${styled({ left: `${x * zoom}px`, top: `${y * zoom}px`, width: `${w * zoom}px`, height: `${h * zoom}px` })}
      @focus=${() => this.#arrive(id)} @click=${press}
    ></button>`;
    return html`<div class="keys" role="toolbar" aria-orientation="vertical" aria-label=${name} @keydown=${moveFocus}>
      ${repeat(this.#buttons, ({ id }) => id, button)}
    </div>`;
  }

  #buttonsOf({ rows, summary, omitted, area, texts: [title] }: StoreList): Button[] {
    const buttons = rows.map((row, at) => ({
      id: `${at - rows.findIndex(({ key }) => key === row.key)} ${row.key}`,
      label: joined(
        "clauses",
        row.versions.map((version) =>
          labelled(pairText(row.key, version.value), holderTexts(version, summary)[0] ?? ""),
        ),
      ),
      box: row.box,
      press: () => this.#choose(row, summary),
    }));
    if (omitted && title) {
      buttons.unshift({
        id: "omitted",
        label: labelled(menuWords.all_keys, omitted),
        box: { ...area, h: title.box.h },
        press: () => this.#openKeys(summary.newest, () => this.#focusAfterUpdate()),
      });
    }
    return buttons;
  }

  /** Highlights the entry that wrote the row's value, and puts the key into the form. */
  #choose({ key, versions: [version, ...others] }: ListRow, summary: StoresSummary): void {
    const { controller } = this.#host;
    const origin = controller.shown.run?.look((world) => originOf(world, key, version));
    formBeside(this.#host)?.setKey(key);
    controller.selection.inspect(
      origin && { kind: "entry", replica: origin.replica, index: origin.index },
    );
    if (origin) {
      // Pinned logs would not move to the entry.
      controller.logs.pin(undefined);
    }
    // A status would end a replay.
    if (!controller.shown.isCopy) {
      const text = originText(key, version, origin);
      const [holders = ""] = holderTexts(version, summary);
      controller.say(others.length > 0 ? labelled(holders, text) : text);
    }
  }

  #arrive(id: string): void {
    this.#current = id;
    this.#host.requestUpdate();
  }

  #focusAfterUpdate(): void {
    const host = this.#host;
    void host.updateComplete.then(() =>
      (host.renderRoot.querySelector<HTMLElement>('.keys [tabindex="0"]') ?? host).focus({
        preventScroll: true,
      }),
    );
  }
}

function originText(
  key: string,
  { value, holders }: Version,
  origin: ReturnType<typeof originOf>,
): string {
  if (value === undefined) {
    return origin?.isCertain
      ? say(words.deleted_by, { index: origin.index, key: valueText(key) })
      : say(words.never_written, {
          replica: replicaName(Math.min(...holders)),
          key: valueText(key),
        });
  }
  const pair = pairText(key, value);
  if (!origin) {
    return say(words.compacted, { pair });
  }
  const { index, isCertain } = origin;
  return isCertain
    ? say(words.written_by, { index, pair })
    : say(words.maybe_written_by, { index, pair });
}

function pairText(key: string, value: string | undefined): string {
  return `${valueText(key)} = ${valueText(value)}`;
}

function moveFocus(event: KeyboardEvent): void {
  const buttons = [...(event.currentTarget as Element).querySelectorAll("button")];
  const here = buttons.indexOf(event.target as HTMLButtonElement);
  const next = itemAfter(event.key, buttons, here, "column");
  if (next && !hasModifier(event)) {
    event.preventDefault();
    next.focus();
  }
}
