/** The start page, which offers the four ways to test your own Raft. */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/own.json" with { type: "json" };
import { copyText } from "../../cluster/ui/clipboard.js";
import type { NamedFile } from "../../cluster/ui/files/drops.js";
import { manual } from "../../cluster/ui/manual.js";
import { HAS_SOLUTIONS } from "./replicas/has-solutions.js";

const COMMAND = "raftarium judge -- ./my-replica";

export function start(take: (files: NamedFile[]) => void) {
  const chosen = ({ target }: Event) => {
    const field = target as HTMLInputElement;
    const files = [...(field.files ?? [])];
    // Clear the field so that the same file can be chosen again, for example after the next run of
    // a test.
    field.value = "";
    take(files.map((file) => ({ name: file.webkitRelativePath || file.name, file })));
  };
  const pick = ({ currentTarget }: Event) =>
    ((currentTarget as Element).nextElementSibling as HTMLElement).click();
  const picker = (label: string, kind: "file" | "files" | "folder") =>
    html`<button class="big" @click=${pick}>${label}</button>
      <input type="file" hidden ?multiple=${kind === "files"} ?webkitdirectory=${kind === "folder"} @change=${chosen} />`;
  return html`<div class="start">
    <h2>${words.title}</h2>
    <p>${words.about}</p>
    <div class="ways">
      <section>
        <h3>${words.write_title}</h3>
        <p>${words.write_about} ${HAS_SOLUTIONS ? words.puzzles_about : nothing}</p>
        <div class="row">
          <a class="button big primary" href="#own.stage">${words.open_stages}</a>
          ${HAS_SOLUTIONS ? html`<a class="button big" href="#own.write.puzzle-1">${words.find_a_fault}</a>` : nothing}
        </div>
      </section>
      <section>
        <h3>${words.run_title}</h3>
        <p>${words.run_about}</p>
        <div class="command row">
          <code>${COMMAND}</code>
          <button class="plain" aria-live="polite" .textContent=${words.copy} @click=${copy}></button>
        </div>
        <div class="links row">${manual("install", words.install)} ${manual("judge", words.protocol)}</div>
      </section>
      <section>
        <h3>${words.log_title}</h3>
        <p>${words.log_about}</p>
        <div class="row">${picker(words.choose_logs, "files")} ${picker(words.choose_folder, "folder")}</div>
        <div class="links row">${manual("import", words.log_forms)}</div>
      </section>
      <section>
        <h3>${words.saved_title}</h3>
        <p>${words.saved_about}</p>
        <div class="row">${picker(words.choose_run, "file")}</div>
      </section>
    </div>
  </div>`;
}

async function copy({ currentTarget }: Event): Promise<void> {
  const button = currentTarget as HTMLElement;
  if (await copyText(COMMAND, button.previousElementSibling)) {
    button.textContent = words.copied;
  }
}
