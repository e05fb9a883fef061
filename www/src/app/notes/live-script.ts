/** Fetches the script that defines our tags, from a hidden link that `src/extras/figures/adapters` has put into the page. */

/** The adapters supply this script, with a file for each translation beside it. Any other is the author's. */
const SUPPLIED = "/raftarium_files/standalone.js";

/** The classic scripts that have run or are on their way, by address. */
const requested = new Map<string, Promise<unknown>>();

/** mdBook defines this in each page: the relative address of the book's folder. */
declare const path_to_root: unknown;

/** Returns the script's address. The link is wrong on a book's front page, if that is a copy of a chapter in a folder. */
export function addressOf(link: HTMLAnchorElement): string {
  const inBook = document.querySelector<HTMLElement>("[data-raft-script]")?.dataset.raftScript;
  return inBook && typeof path_to_root === "string"
    ? new URL(path_to_root + inBook, document.baseURI).href
    : link.href;
}

/** Resolves once the tag is defined. `language` is the code of the translation that the tag needs. */
export async function defineTag(tag: string, address = "", language = "en"): Promise<void> {
  const isSupplied = address.endsWith(SUPPLIED);
  if (isSupplied && language !== "en") {
    // Without its translation, the tag still works in English.
    await run(new URL(`raftarium.${language}.js`, address).href).catch(console.warn);
  }
  if (!customElements.get(tag)) {
    // A page that is opened from a disk may import no module.
    const isClassic = isSupplied || address.startsWith("file:");
    await (isClassic ? run(address) : import(/* @vite-ignore */ address));
  }
  if (!customElements.get(tag)) {
    throw new Error(`${address} does not define <${tag}>`);
  }
}

/** Fetches the script at once for a page in which the author has written tags, such as that of an exercise. */
export function followLoaders(): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>("a.raft-loader")) {
    link.classList.remove("raft-loader");
    defineTag("raft-cluster", addressOf(link), link.lang).catch(console.error);
  }
}

function run(src: string): Promise<unknown> {
  const running =
    requested.get(src) ??
    new Promise((onload, reject) => {
      const onerror = () => {
        requested.delete(src);
        reject(new Error(`${src} could not be loaded`));
      };
      document.head.append(
        Object.assign(document.createElement("script"), { src, onload, onerror }),
      );
    });
  requested.set(src, running);
  return running;
}
