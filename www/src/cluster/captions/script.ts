/** Reads the dialog's code for a bundler, however a formatter has changed its quotes, commas and lines. */
import type { Attributes } from "../../base/text/snippets.js";

const CREATION = /([\w$]+)\s*=\s*document\s*\.createElement\(\s*["']raft-cluster["']/;
const STRING = String.raw`"(?:[^"\\\n]|\\.)*"`;
/** A string in either kind of quotes, a bare key, a comment, or a comma after the last item. */
const UNLIKE_JSON = new RegExp(
  String.raw`(${STRING}|'(?:[^'\\\n]|\\.)*')|(?<![\w$])([\w$]+)(?=:)|//.*|/\*[^]*?\*/|,(?=\s*[\]})])`,
  "g",
);
/** A statement that sets an attribute or a property to a string. Any other string is matched so that it is skipped. */
const SETTING = new RegExp(
  String.raw`${STRING}|(?<![\w$])([\w$]+)\.(?:setAttribute\(\s*"([\w-]+)",|(\w+)\s*=)\s*(${STRING})(?=\s*\)|;|\s*$)`,
  "gm",
);

export interface Script {
  /** The attributes and the properties that the script sets to a string. */
  readonly settings: Attributes;
  /** The script, in which each string and each object is JSON. */
  readonly text: string;
}

/** Returns `undefined` unless the text creates a cluster. */
export function readScript(written: string): Script | undefined {
  const cluster = CREATION.exec(written)?.[1];
  if (cluster === undefined) {
    return undefined;
  }
  const text = written.replace(UNLIKE_JSON, (_, string?: string, key?: string) => {
    const inner = string === undefined ? key : forDoubleQuotes(string.slice(1, -1));
    return inner === undefined ? "" : `"${inner}"`;
  });
  const settings = [...text.matchAll(SETTING)]
    .filter(([, owner]) => owner === cluster)
    .map(([, , attribute, property, value = ""]) => [attribute ?? property, JSON.parse(value)]);
  return { settings: Object.fromEntries(settings), text };
}

function forDoubleQuotes(inner: string): string {
  return inner.replace(/\\.|"/g, (found) => ({ '"': '\\"', "\\'": "'" })[found] ?? found);
}
