/** Checks for JSON values. Each has the type of the values that it accepts, so a format is written down only once. */

/** Returns `undefined` if a value is valid, or else a path and the problem: `[3].from is not a lane`. */
export interface Check<T> {
  (value: unknown): string | undefined;
  /** Never set. It carries the type. */
  readonly accepts?: [T];
}

export type Accepted<C> = C extends Check<infer T> ? T : never;
type OptionalNames<T> = { [Name in keyof T]: undefined extends T[Name] ? Name : never }[keyof T];
type Fields<T> = Omit<T, OptionalNames<T>> & {
  [Name in OptionalNames<T>]?: Exclude<T[Name], undefined>;
};

export const text = is<string>("a text", (it) => typeof it === "string");
export const number = is<number>("a number", Number.isFinite);
export const whole = below("a whole number", 2 ** 65);

/** Accepts anything, for a field whose wrong or missing value does no harm. */
export function unchecked<T>(): Check<T> {
  return () => undefined;
}

export function is<T>(what: string, holds: (value: unknown) => boolean): Check<T> {
  return (value) => (holds(value) ? undefined : ` is not ${what}`);
}

export function below(what: string, limit: number): Check<number> {
  return is(what, (it) => Number.isInteger(it) && Number(it) >= 0 && Number(it) < limit);
}

export function oneOf<const T extends string>(...names: T[]): Check<T> {
  return is(`one of ${names.join(", ")}`, (it) => names.includes(it as T));
}

export function maybe<T>(check: Check<T>): Check<T | undefined> {
  return (value) => (value === undefined ? undefined : check(value));
}

export function orNull<T>(check: Check<T>): Check<T | null> {
  return (value) => (value === null ? undefined : check(value));
}

export function list<T>(check: Check<T>): Check<T[]> {
  return (value) => {
    if (!Array.isArray(value)) {
      return " is not a list";
    }
    const at = value.findIndex(check);
    return at < 0 ? undefined : `[${at}]${check(value[at])}`;
  };
}

export function fields<T>(checks: { [Name in keyof T]: Check<T[Name]> }): Check<Fields<T>> {
  const all = Object.entries<Check<unknown>>(checks);
  return (value) => {
    for (const [name, check] of all) {
      const wrong = check(Object(value)[name]);
      if (wrong) {
        return `.${name}${wrong}`;
      }
    }
    return undefined;
  };
}
