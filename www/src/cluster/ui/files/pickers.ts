/** Buttons that open the browser's dialog for files or for a folder. */
import { html } from "lit";
import type { NamedFile } from "./drops.js";

export type PickerKind = "file" | "files" | "folder";

/** Returns a button that passes the chosen files to `take`. A file in a folder is named by its path. */
export function picker(kind: PickerKind, label: string, take: (files: NamedFile[]) => void) {
  const open = ({ currentTarget }: Event) =>
    ((currentTarget as HTMLElement).nextElementSibling as HTMLInputElement).click();
  const chosen = ({ target }: Event) => {
    const input = target as HTMLInputElement;
    const files = Array.from(input.files ?? [], (file) => ({
      name: file.webkitRelativePath || file.name,
      file,
    }));
    // The same file can then be chosen again after it was edited.
    input.value = "";
    take(files);
  };
  return html`<button @click=${open}>${label}</button>
    <input
      hidden
      type="file"
      name=${kind}
      ?multiple=${kind === "files"}
      ?webkitdirectory=${kind === "folder"}
      @change=${chosen}
    />`;
}
