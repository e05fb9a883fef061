/**
 * Copies the arguments of a `Node` into plain data, so that no getter or proxy of the caller runs
 * inside the core. The core then checks the values.
 */
import type { NodeError, NodeOptions, NodeRequest } from "../../../pkg/raftarium.js";

const REQUEST_FIELDS = new Set([
  "type",
  "key",
  "value",
  "expected",
  "client",
  "session",
  "sequence",
]);

/** `JSON.stringify` turns a `Uint8Array` into an object, of which `new Uint8Array` keeps nothing. */
const JSON_ADVICE =
  "To pass bytes through JSON, write Array.from(bytes), and read Uint8Array.from(array).";

export function nodeError(
  message: string,
  code: NodeError["code"] = "argument",
  options?: ErrorOptions,
): NodeError {
  return Object.assign(new Error(message, options), { name: "NodeError" as const, code });
}

export function copyOptions(options: NodeOptions): NodeOptions {
  requireObject("options", options);
  const copy = read("options", () => ({
    ...options,
    cluster: options.cluster,
    id: options.id,
    voters: options.voters,
  }));
  return { ...copy, voters: copyVoters(copy.voters) };
}

export function copyVoters(voters: readonly number[]): number[] {
  const copy = copyArray("voters", voters);
  if (!copy) {
    throw nodeError("voters: must be an array of ids");
  }
  return copy as number[];
}

export function copyStored(stored: unknown): Uint8Array[] {
  const records = copyArray("stored", stored ?? []);
  if (!records) {
    // One piece may be empty, like a new file.
    return [copyBytes("stored", stored, "record")];
  }
  const copies = records.map((record, place) => copyBytes(`stored[${place}]`, record, "record"));
  // A later write may be empty, but a node's first never is. The node would replace this disk.
  if (copies.length > 0 && copies.every((record) => record.length === 0)) {
    const problem = "every record is empty, so its bytes were lost; a new node takes an empty list";
    throw nodeError(`stored: ${problem}. ${JSON_ADVICE}`, "record");
  }
  return copies;
}

/** `code` is the code of the error for bytes that are gone. */
export function copyBytes(name: string, bytes: unknown, code: NodeError["code"]): Uint8Array {
  // Unlike `instanceof`, this getter accepts an array from another frame, and refuses a proxy.
  if (Reflect.get(Uint8Array.prototype, Symbol.toStringTag, bytes) !== "Uint8Array") {
    throw nodeError(`${name}: must be a Uint8Array. ${JSON_ADVICE}`);
  }
  try {
    return new Uint8Array(bytes as Uint8Array);
  } catch (cause) {
    throw nodeError(`${name}: was transferred, so its bytes are gone`, code, { cause });
  }
}

export function copyRequest(request: NodeRequest): NodeRequest {
  requireObject("request", request);
  const given = request as Record<string, unknown>;
  const copy = read("request", () => {
    const { type, key, value, expected, client, session, sequence } = given;
    return { type, key, value, expected, client, session, sequence };
  });
  const problem = copy.type !== "get" && read("request", () => ignoredField(given));
  if (problem) {
    throw nodeError(problem);
  }
  return copy as NodeRequest;
}

/**
 * Describes a field of a write that asks for something that would not happen. Other unknown fields
 * are the caller's own.
 */
function ignoredField(write: Record<string, unknown>): string | undefined {
  const isUnconditional = write.type === "put" || write.type === "delete";
  if (isUnconditional && write.expected !== undefined) {
    return `expected: a ${write.type} has no condition; use a cas`;
  }
  for (const name of Object.keys(write)) {
    if (REQUEST_FIELDS.has(name)) {
      continue;
    }
    const isCondition = isMisspelt(name, "expected") || /^expect(ed)?(_?value)?$/i.test(name);
    if (isUnconditional && isCondition && write[name] !== undefined) {
      return `${name}: a ${write.type} has no condition; use a cas`;
    }
    if (write.session === undefined && isMisspelt(name, "session") && write[name] !== undefined) {
      return `${name}: there is no such field; did you mean session?`;
    }
    if (name === "ttl" && write.ttl) {
      return "ttl: keys never expire";
    }
  }
  return undefined;
}

/** True if the names differ at most in case and in one added, missing, wrong or swapped letter. */
function isMisspelt(given: string, field: string): boolean {
  const name = given.toLowerCase();
  let same = 0;
  while (same < field.length && name[same] === field[same]) {
    same += 1;
  }
  const [a, b] = [name.slice(same), field.slice(same)];
  const swapped = a.charAt(1) + a.charAt(0) + a.slice(2);
  return a.slice(1) === b || a === b.slice(1) || a.slice(1) === b.slice(1) || swapped === b;
}

function copyArray(name: string, value: unknown): unknown[] | undefined {
  return read(name, () => (Array.isArray(value) ? [...value] : undefined));
}

function requireObject(name: string, value: unknown): void {
  if (typeof value !== "object" || value === null) {
    throw nodeError(`${name}: must be an object`);
  }
}

/** Runs `copy`, and turns an exception of the caller's code into a `NodeError`. */
function read<T>(name: string, copy: () => T): T {
  try {
    return copy();
  } catch (cause) {
    const reason = cause instanceof Error ? `: ${cause.message}` : "";
    throw nodeError(`${name}: cannot be read${reason}`, "argument", { cause });
  }
}
