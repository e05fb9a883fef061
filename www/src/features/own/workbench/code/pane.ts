/** The pane around the editor: its menu, its tools and its notices. */
import { html, nothing } from "lit";
import words from "../../../../../../src/text/en/own.json" with { type: "json" };
import workbenchWords from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { mayDeleteStorage } from "../../../../cluster/ui/browser.js";
import { fileIcon, linkIcon, playIcon, saveIcon } from "../../../../cluster/ui/icons.js";
import { binIcon } from "../icons.js";
import type { Player } from "../run/player.js";
import type { Editor } from "./editor.js";
import { type CodeMenu, draftList, menu } from "./menu.js";

interface Pane extends CodeMenu {
  readonly player: Player;
  readonly editor: Editor | undefined;
  readonly listsDrafts: boolean;
  readonly said: string;
  readonly link: string | undefined;
  readonly problem: string | undefined;
  find(selector: string): HTMLElement | null;
  run(): void;
  share(): void;
  save(): void;
  openFile(file: File): void;
  remove(): void;
}

export function codePane(pane: Pane) {
  const { opened, drafts, player, said, link, problem, find } = pane;
  const select = ({ target }: Event) => (target as HTMLInputElement).select();
  const tool = (label: string, icon: unknown, press: () => unknown) =>
    html`<button class="plain" aria-label=${label} title=${label} @click=${press}>${icon}</button>`;
  // A tablet has no easy way to drop a file.
  const openChosen = ({ target }: Event) => {
    const input = target as HTMLInputElement;
    const file = input.files?.[0];
    input.value = "";
    if (file) {
      pane.openFile(file);
    }
  };
  const isAtRisk = opened.kind === "draft" && drafts.areKept && mayDeleteStorage();
  return html`<div class="code">
    <div class="bar">
      ${menu(pane)}
      ${tool(words.copy_link, linkIcon, pane.share)} ${tool(words.save_file, saveIcon, pane.save)}
      ${tool(words.open_file, fileIcon, () => find("[type=file]")?.click())}
      <input hidden type="file" @change=${openChosen} />
      ${opened.kind === "draft" ? tool(words.delete, binIcon, pane.remove) : nothing}
      <button class="plain near" aria-label=${words.run} @click=${pane.run}>${playIcon}</button>
    </div>
    ${pane.listsDrafts ? draftList(pane) : nothing}
    <p class="said" aria-live="polite">${said || nothing}</p>
    ${link ? html`<input readonly aria-label=${words.link} .value=${link} @focus=${select} />` : nothing}
    ${problem ? html`<p class="problem" role="alert">${problem}</p>` : nothing}
    ${drafts.areKept ? nothing : html`<p class="problem" role="alert">${words.not_kept}</p>`}
    <div class="editor"></div>
    ${player.recording && !player.isStale ? html`<button class="skip" @click=${() => find("raft-workbench-timeline")?.focus()}>${workbenchWords.to_time}</button>` : nothing}
    ${isAtRisk ? html`<p class="at-risk muted">${words.may_be_deleted} <button class="link" @click=${pane.save}>${words.save_a_copy}</button></p>` : nothing}
    <raft-workbench-calls .player=${player} .editor=${pane.editor}></raft-workbench-calls>
  </div>`;
}
