/**
 * Shows the branches of the run as a small tree. Each branch has its name, and a line from its fork
 * to its end. For the keyboard and screen readers it is a tree widget.
 */
import { css, html, nothing, svg } from "lit";
import words from "../../../../src/text/en/timeline.json" with { type: "json" };
import type { Branches, BranchView } from "../../../pkg/raftarium.js";
import { branchLabel, branchName, differsText } from "../../base/text/branches.js";
import { seconds } from "../../base/text/names.js";
import { COMMANDS, type Command } from "../../model/commands.js";
import type { State } from "../../model/state/state.js";
import { shareOf, wholeRun } from "../../picture/canvas/time-scale.js";
import { commandButton } from "../ui/command-button.js";
import { hasModifier } from "../ui/keys.js";
import { Part } from "../ui/part.js";
import { repeat } from "../ui/repeat.js";
import { styled } from "../ui/styled.js";
import { shared } from "../ui/styles/shared.css.js";
import { COLUMN } from "../ui/styles/widths.css.js";

/** The width of the SVG's coordinate system, which is stretched to fit the column. */
const WIDE = 1000;
/** The height of a row in the drawing's coordinates. */
const ROW = 100;

export class RaftBranches extends Part {
  static override properties = { renaming: { state: true }, inUse: { state: true } };
  static override readonly draws = ["branches", "picked", "comparison", "tab"] as const;
  /** The branch whose name is being typed. */
  declare private renaming: number | undefined;
  /**
   * True from when the branch tree gets the focus until another part of the page gets it. The
   * tree's buttons are shown only while this is true.
   */
  declare private inUse: boolean | undefined;

  #refocus = false;

  static override styles = [
    shared,
    css`
      .frame {
        display: grid;
        grid-template-columns: auto minmax(0, 1fr);
        align-items: center;
        border: 1px solid var(--_line);
        border-radius: 8px;
        background: var(--_surface);
        padding: 0.25rem;
      }
      .frame > b {
        padding-inline: 0.375rem;
      }
      .tree {
        grid-area: 2 / 1 / 3 / 3;
        position: relative;
        max-height: calc(2.5 * var(--_target));
        overflow: auto;
        scrollbar-width: thin;
      }
      [role="treeitem"] {
        position: relative;
        display: grid;
        grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
        align-items: center;
        gap: 0.5rem;
        height: var(--_target);
        padding-inline-start: 0.375rem;
        border-radius: 4px;
        cursor: pointer;
      }
      [role="treeitem"]:hover {
        background: var(--_tint);
      }
      [role="treeitem"][aria-selected="true"] {
        background: var(--_tint);
        outline: 1.5px solid var(--_accent);
        outline-offset: -1.5px;
      }
      [role="treeitem"]:focus-visible {
        outline: 2px solid var(--_ink);
        outline-offset: -2px;
      }
      .name {
        overflow: hidden;
        text-overflow: ellipsis;
        white-space: nowrap;
        unicode-bidi: isolate;
      }
      .shown .name {
        font-weight: 650;
      }
      .name::before {
        content: "";
        display: inline-block;
        width: calc(0.75rem * var(--level));
      }
      .sign {
        font-weight: 650;
      }
      .alarm {
        color: var(--_danger);
      }
      svg {
        display: block;
        width: 100%;
        height: 100%;
        overflow: visible;
      }
      .lanes {
        position: absolute;
        inset-block: 0;
        inset-inline: calc(40% + 0.5rem) 0.5rem;
        pointer-events: none;
      }
      path,
      line {
        fill: none;
        stroke: var(--_muted);
        stroke-width: 2;
        vector-effect: non-scaling-stroke;
      }
      .lane.now {
        stroke: var(--_accent);
        stroke-width: 4;
      }
      /* The buttons share the line of the title, so that the tree stays in place when they appear. */
      .tools {
        display: flex;
        grid-area: 1 / 2;
        justify-content: end;
        min-height: calc(var(--_target) - 0.25rem);
      }
      .tools button {
        min-height: calc(var(--_target) - 0.25rem);
        padding-inline: 0.3125rem;
        font-size: 0.8125rem;
        white-space: nowrap;
      }
      .tools button:enabled:not([aria-disabled]) {
        color: var(--_accent);
      }
      .tools button:is(:disabled, [aria-disabled]) {
        border-color: transparent;
      }
      .undo {
        grid-column: 1 / 3;
        color: var(--_accent);
      }
      input {
        width: 100%;
        min-height: 0;
        height: calc(var(--_target) - 4px);
      }
      .unfold {
        display: none;
        width: 100%;
      }
      /* A short panel needs its room for the answer to “Why?”. */
      @container ${COLUMN} {
        .unfold {
          display: flex;
        }
        .unfold + .frame {
          display: none;
        }
      }
      @media (forced-colors: active) {
        [role="treeitem"][aria-selected="true"] {
          outline-color: Highlight;
        }
        .lane.now {
          stroke: Highlight;
        }
      }
    `,
  ];

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    // A click on the stage gives no other part the focus.
    if (after.inspected && before.inspected !== after.inspected) {
      this.inUse = false;
    }
  }

  override willUpdate(): void {
    this.hidden = !hasBranches(this.controller.state);
  }

  /** Opens the side panel, below which the list is, and focuses the selected branch. */
  override focus(): void {
    this.controller.selection.showPanel();
    this.inUse = true;
    requestAnimationFrame(() => {
      this.renderRoot.querySelector<HTMLElement>("[aria-selected=true]")?.focus();
    });
  }

  override updated(): void {
    const field = this.renderRoot.querySelector("input");
    if (field && this.renaming !== undefined && this.#refocus) {
      this.#refocus = false;
      field.focus();
      field.select();
    }
  }

  override render() {
    const { controller } = this;
    const { branches, picked } = controller.state;
    if (!branches || this.hidden) {
      return nothing;
    }
    const rows = asTree(branches);
    const chosen = rows.some(({ branch }) => branch.id === picked) ? picked : branches.shown;
    const isFolded = controller.state.tab === "inspect" && !this.inUse;
    return html`${isFolded ? html`<button class="unfold" aria-expanded="false" @click=${this.focus}>${words.branches} (${rows.length})</button>` : nothing}
    <div class="frame" @focusin=${this.#focusMoved} @focusout=${this.#focusMoved}>
      <b aria-hidden="true">${words.branches}</b>
      <div class="tree" role="tree" aria-label=${words.branches} @keydown=${this.#keydown}>
        ${repeat(
          rows,
          ({ branch }) => branch.id,
          (row) => this.#item(row, branches, row.branch.id === chosen),
        )}
        ${lanes(rows, branches)}
      </div>
      <div class="tools" role="group" aria-label=${words.chosen_branch}>
        ${this.inUse ? this.#tools() : nothing}
      </div>
      ${branches.deleted.length > 0 ? commandButton(COMMANDS.restoreBranch, controller, { kind: "plain undo" }) : nothing}
    </div>`;
  }

  #tools() {
    const { controller } = this;
    const { state } = controller;
    const { showBranch, compareBranch, deleteBranch } = COMMANDS;
    return html`${commandButton(showBranch, controller, { kind: "plain" })}
      <button
        class="plain"
        aria-label=${compareBranch.label()}
        title=${compareBranch.label()}
        ?disabled=${!compareBranch.enabled(state)}
        @click=${() => compareBranch.run(controller)}
      >
        ${words.compare}
      </button>
      <button class="plain" ?disabled=${this.renaming !== undefined} @click=${this.#rename}>${words.rename}</button>
      ${commandButton(deleteBranch, controller, { kind: "plain" })}`;
  }

  #focusMoved({ type, relatedTarget }: FocusEvent) {
    // Keep the buttons visible if the focus moves to no element, because Safari does not focus
    // clicked buttons. Also keep them during a comparison, whose dialog returns the focus when it
    // closes.
    const staysHere =
      !(relatedTarget instanceof Node) ||
      this.renderRoot.contains(relatedTarget) ||
      this.controller.state.comparison !== undefined;
    this.inUse = type === "focusin" || staysHere;
  }

  #item({ branch, level }: Row, branches: Branches, chosen: boolean) {
    const { id } = branch;
    const shown = id === branches.shown;
    return html`<div
      role="treeitem"
      class=${shown ? "shown" : ""}
      data-branch=${id}
      aria-level=${level + 1}
      aria-selected=${chosen}
      aria-current=${shown ? "true" : nothing}
      aria-label=${branchLabel(branch, branches)}
      tabindex=${chosen ? 0 : -1}
      ${styled({ "--level": String(Math.min(level, 4)) })}
      title=${branch.differs_from_us === undefined ? nothing : differsText(branch.differs_from_us)}
      @click=${() => this.controller.time.pick(id)}
      @dblclick=${() => this.controller.time.seek({ branch: id, to: { end: {} } })}
    >
      ${
        this.renaming === id
          ? html`<input
              aria-label=${words.name_of_the_branch}
              maxlength="80"
              .value=${branchName(branch)}
              @keydown=${this.#nameKeydown}
              @blur=${this.#named}
              @click=${(event: Event) => event.stopPropagation()}
            />`
          : html`<span class="name">${branchName(branch)}</span>`
      }
      <span class="sign">
        ${branch.violation === undefined ? nothing : html`<span class="alarm" aria-hidden="true">⚠</span>`}
        ${branch.differs_from_us === undefined ? nothing : html`<span aria-hidden="true">≠</span>`}
      </span>
    </div>`;
  }

  #rename() {
    const { branches, picked } = this.controller.state;
    this.#refocus = true;
    this.renaming = picked ?? branches?.shown;
  }

  #nameKeydown(event: KeyboardEvent) {
    // Keep the tree from handling keys that are typed into the field.
    event.stopPropagation();
    if (event.key === "Enter") {
      event.preventDefault();
      this.#named(event);
    } else if (event.key === "Escape") {
      event.preventDefault();
      this.#leaveField();
    }
  }

  #named(event: Event) {
    const { renaming: id } = this;
    const name = (event.currentTarget as HTMLInputElement).value.trim();
    const branch = this.controller.state.branches?.branches.find((each) => each.id === id);
    this.#leaveField();
    if (id !== undefined && branch && name !== branchName(branch)) {
      this.controller.time.rename(id, name);
    }
  }

  #leaveField() {
    const { renaming } = this;
    this.renaming = undefined;
    if (renaming !== undefined) {
      void this.updateComplete.then(() => this.#focus(renaming));
    }
  }

  #focus(id: number) {
    this.renderRoot.querySelector<HTMLElement>(`[data-branch="${id}"]`)?.focus();
  }

  #keydown(event: KeyboardEvent) {
    const { branches, picked } = this.controller.state;
    if (!branches || hasModifier(event)) {
      return;
    }
    const rows = asTree(branches);
    const at = rows.findIndex(({ branch }) => branch.id === (picked ?? branches.shown));
    const row = rows[at];
    const parent = rows.findIndex(({ branch }) => branch.id === row?.branch.parent);
    const child = rows.findIndex(({ branch }) => branch.parent === row?.branch.id);
    const moves: Record<string, number> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      ArrowLeft: parent,
      ArrowRight: child,
      Home: 0,
      End: rows.length - 1,
    };
    const to = moves[event.key];
    const target = to === undefined ? undefined : rows[to];
    const command = KEYS[event.key];
    if (target) {
      this.controller.time.pick(target.branch.id);
      void this.updateComplete.then(() => this.#focus(target.branch.id));
    } else if (event.key === "F2") {
      this.#rename();
    } else if (command && command.enabled?.(this.controller.state) !== false) {
      command.run(this.controller);
      void this.updateComplete.then(() => {
        this.renderRoot.querySelector<HTMLElement>("[role=treeitem][tabindex='0']")?.focus();
      });
    } else if (to === undefined) {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }
}

/** True if the run has more than one branch, or a deleted one that can be restored. */
export function hasBranches({ branches }: State): boolean {
  return branches !== undefined && (branches.branches.length > 1 || branches.deleted.length > 0);
}

const KEYS: Readonly<Record<string, Command>> = {
  Enter: COMMANDS.showBranch,
  " ": COMMANDS.showBranch,
  Delete: COMMANDS.deleteBranch,
};

interface Row {
  readonly branch: BranchView;
  readonly level: number;
}

/** Returns the branches in depth-first order, so that each is followed by its children. */
function asTree({ branches }: Branches): Row[] {
  const rowsBelow = (parent: number | undefined, level: number): Row[] =>
    branches
      .filter((branch) => branch.parent === parent)
      .flatMap((branch) => [{ branch, level }, ...rowsBelow(branch.id, level + 1)]);
  return rowsBelow(undefined, 0);
}

/** Renders a line for each branch, connected to its parent at the fork. */
function lanes(rows: readonly Row[], { shown, now }: Branches) {
  const end = Math.max(now.at_us, ...rows.map(({ branch }) => branch.end.at_us));
  const span = wholeRun(end);
  const x = (us: number) => shareOf(span, us) * WIDE;
  const y = (row: number) => (row + 0.5) * ROW;
  const rowOf = (id: number | undefined) => rows.findIndex(({ branch }) => branch.id === id);
  return html`<div class="lanes">
    ${svg`<svg viewBox=${`0 0 ${WIDE} ${rows.length * ROW}`} preserveAspectRatio="none" aria-hidden="true">
      ${rows.map(({ branch }, row) => {
        const from = x(branch.left_at.at_us);
        const parent = rowOf(branch.parent);
        const fork = parent < 0 ? "" : `M${from} ${y(parent)}V${y(row)}`;
        return svg`<path class=${branch.id === shown ? "lane now" : "lane"} d=${`${fork}M${from} ${y(row)}H${Math.max(from + 4, x(branch.end.at_us))}`}>
          <title>${seconds(branch.end.at_us)}</title>
        </path>`;
      })}
      <line x1=${x(now.at_us)} x2=${x(now.at_us)} y1=${y(rowOf(shown)) - ROW * 0.35} y2=${y(rowOf(shown)) + ROW * 0.35} />
    </svg>`}
  </div>`;
}
