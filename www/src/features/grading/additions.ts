/** The files and folders that a teacher has added, for grading or for the exam's results. */
import { html } from "lit";
import words from "../../../../src/text/en/teachers.json" with { type: "json" };
import { counted, say } from "../../base/text/say.js";
import type { NamedFile } from "../../cluster/ui/files/drops.js";

/** A file or a folder that the teacher has added, and can remove again. */
export interface Addition {
  /** The name of the file or folder. */
  readonly name: string;
  readonly files: readonly NamedFile[];
}

/** A longer list is folded, and a notice names no more than this. */
const LISTED_MAX = 6;

/**
 * Adds files, each of which replaces an earlier file or folder of its name. The notice names those. The order stays,
 * because the first class list gets the points.
 */
export function withFiles(earlier: readonly Addition[], files: readonly NamedFile[]) {
  const all = new Map(earlier.map((addition) => [addition.name, addition]));
  const replaced: string[] = [];
  for (const addition of additionsOf(files)) {
    const { name } = addition;
    const folder = all.has(name) ? undefined : folderWithTable(earlier, all, name);
    if (folder) {
      const path = `${folder.name}/${name}`;
      all.set(folder.name, { ...folder, files: folder.files.filter((it) => it.name !== path) });
      replaced.push(path);
    } else if (all.has(name)) {
      replaced.push(name);
    }
    all.set(name, addition);
  }
  const names = replaced.length > LISTED_MAX ? [...replaced.slice(0, LISTED_MAX), "…"] : replaced;
  return {
    additions: [...all.values()].filter(({ files }) => files.length > 0),
    notice: names.length > 0 ? say(words.replaced, { names: names.join(", ") }) : undefined,
  };
}

/** Renders the additions, with buttons that pass the remaining ones to `keep`. */
export function additionList(all: readonly Addition[], keep: (rest: Addition[]) => void) {
  const item = (addition: Addition) => {
    const label = labelOf(addition);
    const remove = () => keep(all.filter((other) => other !== addition));
    return html`<li>
      ${label}
      <button class="plain" aria-label=${say(words.remove, { name: label })} @click=${remove}>×</button>
    </li>`;
  };
  const list = html`<ul class="added row">${all.map(item)}</ul>`;
  return all.length <= LISTED_MAX
    ? list
    : html`<details class="added">
        <summary>${counted(words.loose_files, all.flatMap(({ files }) => files).length)}</summary>
        ${list}
        <button @click=${() => keep([])}>${words.remove_all}</button>
      </details>`;
}

/** Groups files into one addition for each top-level folder and each name of a loose file. */
function additionsOf(files: readonly NamedFile[]): Addition[] {
  const groups = new Map<string, NamedFile[]>();
  const isLoose = ({ name }: NamedFile) => !name.includes("/");
  for (const named of [...files.filter(isLoose), ...files.filter((it) => !isLoose(it))]) {
    const [top = ""] = named.name.split("/");
    const group = groups.get(top) ?? [];
    group.push(named);
    groups.set(top, group);
  }
  return Array.from(groups, ([name, files]) => ({
    name,
    files: files.sort((one, other) => (one.name < other.name ? -1 : 1)),
  }));
}

/** Returns the only earlier folder that directly holds a table of this name. Other files of one name may be of different students. */
function folderWithTable(
  earlier: readonly Addition[],
  current: ReadonlyMap<string, Addition>,
  name: string,
): Addition | undefined {
  if (!/\.([ct]sv|xlsx)$/i.test(name)) {
    return undefined;
  }
  const folders = earlier
    .map((addition) => current.get(addition.name) ?? addition)
    .filter((folder) => folder.files.some((file) => file.name === `${folder.name}/${name}`));
  return folders.length === 1 ? folders[0] : undefined;
}

function labelOf({ name, files }: Addition): string {
  const isOneFile = files.length === 1 && files[0]?.name === name;
  return isOneFile ? name : say(words.folder_files, { name, count: files.length });
}
