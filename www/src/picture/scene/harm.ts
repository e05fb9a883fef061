/**
 * The harm that a broken rule has done, as plain data. It can be written as JSON, and needs no
 * simulator, so any checker can supply it. `paint/harm` draws it.
 */
import words from "../../../../src/text/en/harm.json" with { type: "json" };
import { replicaName } from "../../base/text/names.js";
import { joined, say } from "../../base/text/say.js";
import { PERSON } from "../../base/wasm/person.js";

/** The keys of `words.titles`. They are listed, because the npm package's types cannot import that file. */
export type HarmKind =
  | "two_leaders"
  | "two_votes"
  | "disagree"
  | "saved_lost"
  | "committed_lost"
  | "entry_lost"
  | "stale_read"
  | "applied_twice"
  | "no_majority"
  | "not_on_disk"
  | "not_loaded"
  | "stalled"
  | "broken"
  | "two_majorities";

/** A fact about one replica that is evidence of a harm. */
export interface Evidence {
  readonly replica: number;
  /** The fact in two or three words, such as “x = 2”. */
  readonly text: string;
  /** The words that introduce the text, such as “applied”. */
  readonly caption: string;
  /** The index of the log entry that the fact is about. */
  readonly index?: number | undefined;
}

export interface Harm {
  readonly kind: HarmKind;
  /** The fact that is wrong. */
  readonly wrong?: Evidence | undefined;
  /** The fact that it contradicts. The two are drawn joined. */
  readonly against?: Evidence | undefined;
  /** Further facts that explain the harm, such as a second vote. */
  readonly causes?: readonly Evidence[];
  /** A command that a client was told is saved, and that is lost. */
  readonly lost?: { readonly client: number; readonly command: string } | undefined;
}

export function evidenceOf({ wrong, against, causes = [] }: Harm): Evidence[] {
  return [wrong, against, ...causes].filter((fact) => fact !== undefined);
}

/** Returns the picture of a harm in words, for screen readers. */
export function harmText(harm: Harm, nameOf = replicaName): string {
  const facts = evidenceOf(harm).map(({ replica, caption, text }) =>
    say(words.spoken_fact, { replica: nameOf(replica), caption, text }),
  );
  const title = words.titles[harm.kind];
  const lost =
    harm.lost?.client === PERSON && say(words.spoken_lost, { command: harm.lost.command });
  return facts.length > 0
    ? joined("sentences", [say(words.spoken, { title, facts: joined("clauses", facts) }), lost])
    : title;
}
