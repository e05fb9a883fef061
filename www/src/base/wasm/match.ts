/**
 * Pattern matching on the core's enums. They arrive as serde writes them: a string such as
 * `"granted"`, or an object with one field named after the variant, such as
 * `{ older_term: { current: 3 } }`. A variant without a case is a compile error.
 */

/** The names of the variants. */
export type Tag<Sum> = Sum extends string ? Sum : Sum extends object ? keyof Sum : never;

/** The type of a variant's data, or `undefined` for a variant without data. */
export type Payload<Sum, Name> = Sum extends string
  ? Name extends Sum
    ? undefined
    : never
  : Name extends keyof Sum
    ? Sum[Name]
    : never;

/** An object with a handler function for each variant of the enum `Sum`. */
export type Cases<Sum, Result> = {
  readonly [Name in Tag<Sum>]: (payload: Payload<Sum, Name>) => Result;
};

/** Returns the name of a value's variant. */
export function tagOf<Sum extends string | object>(value: Sum): Tag<Sum> {
  return (typeof value === "string" ? value : Object.keys(value)[0]) as Tag<Sum>;
}

/** Returns the data of a value's variant. */
export function payloadOf<Sum extends string | object>(value: Sum): Payload<Sum, Tag<Sum>> {
  const payload = typeof value === "string" ? undefined : value[tagOf(value) as keyof Sum];
  return payload as Payload<Sum, Tag<Sum>>;
}

/** Calls the case for the value's variant with the variant's data. */
export function match<Sum extends string | object, Result>(
  value: Sum,
  cases: Cases<Sum, Result>,
): Result {
  return cases[tagOf(value)](payloadOf(value));
}
