/** An item on the stage that has actions, and that the pointer or the keyboard can select. */
export type Subject =
  | { kind: "replica"; id: number }
  | { kind: "message"; id: number }
  | { kind: "client"; id: number }
  /** An entry of a replica's log. */
  | { kind: "entry"; replica: number; index: number }
  /** A pair of replicas, both directions; `from` is the lower number. */
  | { kind: "link"; from: number; to: number };

/** Returns a string that identifies the subject, for use in keys and comparisons. */
export function subjectKey(subject: Subject): string {
  switch (subject.kind) {
    case "link":
      return `link ${subject.from} ${subject.to}`;
    case "entry":
      return `entry ${subject.replica} ${subject.index}`;
    default:
      return `${subject.kind} ${subject.id}`;
  }
}

/** True if `a` and `b` are the same subject. */
export function sameSubject(a: Subject | undefined, b: Subject | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && subjectKey(a) === subjectKey(b));
}

/** Returns the ID of the inspected replica, or of the replica that holds the inspected entry. */
export function watchedIn(inspected: Subject | undefined): number | undefined {
  return inspected?.kind === "entry"
    ? inspected.replica
    : inspected?.kind === "replica"
      ? inspected.id
      : undefined;
}

/**
 * A reference in a lesson step's text to something on the stage: the user, a replica, a term, an
 * entry or a value.
 */
export type Name =
  | { readonly kind: "replica" | "term" | "entry"; readonly number: number }
  /** A written key and value as the stage displays them, such as `x=7`. */
  | { readonly kind: "value"; readonly text: string };

/**
 * The references that the user's pointer is on, in a step's text or on the stage. Pointing at one
 * in the text highlights it on the stage, and vice versa.
 */
export interface Pointing {
  readonly on: "text" | "stage";
  readonly names: readonly Name[];
}

/** True if the list contains the name. */
export function hasName(names: readonly Name[], name: Name): boolean {
  return names.some((other) => keyOf(other) === keyOf(name));
}

function keyOf(name: Name): string {
  return `${name.kind} ${"number" in name ? name.number : name.text}`;
}
