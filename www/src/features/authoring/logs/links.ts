/** Follows the links in a page's prose, such as `#seven.elect.a`, which start an election in the table with that ID. */

/** Returns the candidate that a fragment names for the table with this ID. */
export function candidateIn(hash: string, id: string): string | undefined {
  const prefix = `#${id}.elect.`;
  const text = decoded(hash);
  return id !== "" && text.startsWith(prefix) ? text.slice(prefix.length) : undefined;
}

/** Returns the row that a link names, or -1. A link may have the name as it was written, with its role or full-width signs. */
export function rowNamed(rows: readonly { readonly name: string }[], written: string): number {
  const plain = written.normalize("NFKC");
  const names = rows.map(({ name }) => name);
  const forms = [written, plain, plain.replace(/(.)\s*[([,].*/, "$1").trim()];
  return names.indexOf(forms.find((form) => names.includes(form)) ?? written);
}

/** Calls `elect` for the page's address and for each such link, until `signal` aborts. */
export function followLinks(
  host: Element,
  signal: AbortSignal,
  elect: (name: string, link?: HTMLElement) => void,
): void {
  const { defaultView: view, location } = host.ownerDocument;
  const arrive = () => {
    const name = candidateIn(location?.hash ?? "", host.id);
    if (name !== undefined) {
      elect(name);
    }
  };
  const click = (event: MouseEvent) => {
    const link = (event.composedPath() as HTMLAnchorElement[]).find(
      ({ localName }) => localName === "a",
    );
    const isHere = link?.getAttribute("href")?.startsWith("#") || pageOf(link) === pageOf(location);
    const name = isHere ? candidateIn(link?.hash ?? "", host.id) : undefined;
    if (name !== undefined && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
      // A site's router would look for a heading with that name.
      event.preventDefault();
      event.stopPropagation();
      elect(name, link);
    }
  };
  view?.addEventListener("click", click, { signal, capture: true });
  view?.addEventListener("hashchange", arrive, { signal });
  arrive();
}

function pageOf(address: { origin: string; pathname: string } | undefined): string {
  return `${address?.origin}${address?.pathname}`.replace(/\/(index\.html)?$/, "");
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // A name may contain a plain percent sign.
    return text;
  }
}
