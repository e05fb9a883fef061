/** Reads the list of keys from a picture's ink, and compares it with the replicas' stores. */
import words from "../../../src/text/en/store.json" with { type: "json" };
import type { Box } from "../../src/picture/canvas/sketch.js";
import { LINKED_MAX } from "../../src/picture/paint/layout.js";
import { isIn, middleOf } from "./ink.js";
import type { Drawn } from "./pictures.js";
import type { ClusterState } from "./state.js";

/** Returns the texts of each row. A text that was cut short is given in full. */
export function listedRows(drawn: Drawn): string[][] {
  return drawn.storeList?.rows.map(({ box }) => textsIn(drawn, box)) ?? [];
}

export function* inStoreList(drawn: Drawn, { replicas }: ClusterState): Generator<string> {
  const list = drawn.storeList;
  if (!list) {
    return;
  }
  const running = replicas.filter(({ isCrashed }) => !isCrashed);
  const shown = new Set(list.rows.map(({ key }) => key));
  for (const key of shown) {
    const rows = list.rows.filter((row) => row.key === key).map(({ box }) => textsIn(drawn, box));
    if (rows[0]?.shift() !== key) {
      yield `the row of “${key}” does not begin with its key`;
    }
    const unlisted = new Map(running.map(({ id, store }) => [id, written(store.get(key))]));
    for (const row of rows) {
      const [value, holders = ""] = row[0] === words.old ? row.slice(1) : row;
      const ids = [...unlisted.keys()].filter(
        (id) => value === words.several_values || unlisted.get(id) === value,
      );
      if (!describes(holders, ids, replicas.length)) {
        yield `“${key}” is “${value}” at ${ids}, not at “${holders}”`;
      }
      const othersLack = holders.endsWith(words.others_lack.replace("{replicas}", ""));
      for (const [id, own] of unlisted) {
        if (ids.includes(id) || (othersLack && own === words.no_value)) {
          unlisted.delete(id);
        }
      }
    }
    yield* [...unlisted].map(([id, value]) => `R${id}'s “${value}” for “${key}” is not listed`);
  }

  const keys = new Set(running.flatMap(({ store }) => [...store.keys()]));
  const omitted = [...keys].filter((key) => !shown.has(key));
  const differs = (key: string) => new Set(running.map(({ store }) => store.get(key))).size > 1;
  const counts = [omitted.length, omitted.filter(differs).length].filter(Boolean);
  const note = (kind: string) =>
    list.texts.flatMap((text) => (text.kind === kind ? textsIn(drawn, text.box) : [])).join();
  if ((note("more").match(/\d+/g) ?? []).join() !== counts.join()) {
    yield `“${note("more")}” does not give the counts ${counts}`;
  }
  // Only the key last used may take the place of one that differs.
  if (omitted.some(differs) && [...shown].filter((key) => !differs(key)).length > 1) {
    yield "a key that differs is omitted for keys that agree";
  }
  const down = replicas.filter(({ isCrashed }) => isCrashed).map(({ id }) => id);
  if (!describes(note("down"), down, replicas.length)) {
    yield `“${note("down")}” does not say that ${down} are down`;
  }
  yield* shown.size === 0 ? ["no key is listed"] : [];
}

/** True if a text names exactly these replicas, or counts them. A large cluster must count them. */
function describes(text: string, ids: readonly number[], total: number): boolean {
  const named = [...text.matchAll(/R(\d+)(?:–R(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, at) => Number(first) + at),
  );
  return named.length > 0
    ? total <= LINKED_MAX && named.join() === ids.join()
    : Number(/\d+/.exec(text)?.[0] ?? 0) === ids.length;
}

function written(value: string | undefined): string {
  return value === undefined ? words.no_value : value || "“”";
}

function textsIn({ texts }: Drawn, box: Box): string[] {
  return texts
    .filter((ink) => isIn(middleOf(ink.box), box))
    .map(({ mark }) => mark.whole ?? mark.text);
}
