/** Finds a figure in a text: a tag, a frame's address, a link or a lesson. Nothing in the text runs or loads. */
import words from "../../../../src/text/en/embed.json" with { type: "json" };
import { shortAddress } from "../../base/text/failures.js";
import { say } from "../../base/text/say.js";
import { type Attributes, type Frame, renamed, type System } from "../../base/text/snippets.js";
import { FIRST_SCENARIO } from "../../model/state/state.js";
import { readScript } from "./script.js";

export interface Pasted {
  /** A link, a scenario's name, or JSON. */
  readonly source: string;
  /** The attributes of the tag, or the frame's query, without `scenario`, `link` and `src`. `data-poster` is named `poster`. */
  readonly attributes?: Attributes;
  /** The attributes whose values are JSX expressions, as they were written. */
  readonly expressions?: readonly string[];
  /** The markup between the tags, as it was written, without the dialog's picture. */
  readonly content?: string | undefined;
  /** The dialog's picture, as SVG on one line. */
  readonly picture?: string | undefined;
  readonly frame?: Frame;
  /** The publishing systems that have code of this form, the likeliest first. */
  readonly systems?: readonly System[];
  /** The number of tags in the text, of which this is the first. */
  readonly tagCount?: number;
}

const START_TAG = /^<(?:"[^"]*"|'[^']*'|[^'">]+(?=['">]))*>/;
/** An attribute such as `style={{fontSize: 14}}`. Quoted values and the tag's content are matched to skip them. */
const EXPRESSION = /"[^"]*"|'[^']*'|>.*|\s(?!scenario=|link=)([\w-]+=\{(?:[^{}]|\{[^{}]*\})*\})/gs;
const END_TAG = /<\/raft-cluster\s*>/i;
/** The dialog's picture, in which a formatter may have broken the lines. For MDX, it is in an image's address. */
const PICTURE =
  /^(?:<svg\s+xmlns=[^>]*\srole="img"\s+aria-label=.*?<\/svg\s*>|<img\s+src=(["'])data:image\/svg\+xml,(%3Csvg.*?)\1[^>]*>)/s;
/** The beginning of an object in JSON, which may have comments. */
const OBJECT = /^(?:\s|\/\/.*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*\{\s*(?:"|\/[/*])/;
const FENCE = /^ *(?:```|~~~).*$/m;
const FRAME_PAGE = /(player|frame|embed)\.html$/;
const ADDRESS = /[?&](scenario|level|controls|parts)=|(player|frame|embed)\.html[?#]/;
/** The markup and the punctuation around an address, as in `src="…">` or `[text](…).` */
const AROUND_ADDRESS = /^[^?#]*["'(<`*]|["')>.,`*]{1,4}$/g;
const LINK = /\brun\.\d+\.[\w.-]*\w|(?<=#)course\.[\w.-]*[\w-]/;

/** Throws an error that names the cause if the text holds no figure. */
export function figureIn(text: string): Pasted {
  // A caption may quote markup, so JSON is recognised first.
  const found = OBJECT.test(text)
    ? { source: outOfAttribute(text.trim()) }
    : (tagIn(text) ??
      scriptIn(text) ??
      frameIn(text) ??
      lessonAmong(text) ??
      addressIn(text) ??
      linkIn(text));
  if (!found) {
    throw new Error(words.no_figure);
  }
  return found;
}

/** Returns the text of markup that is one plain paragraph. */
export function paragraphIn(markup: string): string | undefined {
  return /^<p>[^<]*<\/p>$/.test(markup) ? (parsed(markup, "p")[0]?.textContent ?? "") : undefined;
}

function tagIn(text: string): Pasted | undefined {
  // A chapter may also mention the bare tag in a sentence.
  const tags = text
    .split(/(?=<raft-cluster[\s>])/i)
    .filter(
      (it) => /^<raft-cluster\s/i.test(it) || (/^<raft-cluster>/i.test(it) && END_TAG.test(it)),
    );
  if (tags[0] === undefined) {
    return undefined;
  }
  const before = text.slice(0, text.indexOf(tags[0]));
  const isIndented = before.includes(".. raw:: html");
  const [written = "", after] = (isIndented ? tags[0].replace(/^ {3}/gm, "") : tags[0]).split(
    END_TAG,
  );
  // A parser of HTML would end an expression at its first space.
  const expressions = [...written.matchAll(EXPRESSION)].flatMap((found) => found[1] ?? []);
  const markup = written.replace(EXPRESSION, (found, expression) => (expression ? "" : found));
  const [element] = parsed(markup, "raft-cluster");
  if (element?.getAttributeNames().some((name) => /["']/.test(name))) {
    throw new Error(words.cut_off);
  }
  const start = START_TAG.exec(markup)?.[0];
  if (!element || start === undefined) {
    throw new Error(words.incomplete);
  }
  const inner = after === undefined ? undefined : markup.slice(start.length).trim();
  const [drawn, , encoded] = PICTURE.exec(inner ?? "") ?? [];
  const content = inner?.slice(drawn?.length).trim();
  const isMdx = expressions.length > 0 || encoded !== undefined;
  return {
    ...withSource(attributesOf(element), fileAfter(text)),
    expressions,
    // The dialog leaves out the paragraph below some pictures.
    content: drawn && content === "" ? undefined : content,
    picture: encoded ? decodeURIComponent(encoded) : drawn && onOneLine(drawn),
    systems: isMdx ? ["mdx"] : systemsAfter(before),
    tagCount: tags.length,
  };
}

/** Returns the JSON that follows the first tag, and the end of any wrapper around it. */
function fileAfter(text: string): string | undefined {
  const end = END_TAG.exec(text);
  const rest = end ? text.slice(end.index).replace(/^(?:\s|<\/[\w-]+\s*>|```|\+{4})+/, "") : "";
  return OBJECT.test(rest) ? rest.trim() : undefined;
}

/** Takes out the line breaks of a formatter. Only those between two words or attributes stand for a space. */
function onOneLine(svg: string): string {
  return svg
    .split("\n")
    .map((line) => line.trim())
    .join("\n")
    .replace(/>\n|\n(?=<)|\s(?=\/?>)/g, (found) => found.trim())
    .replaceAll("\n", " ");
}

function systemsAfter(text: string): readonly System[] {
  const signs = [
    ["++++", "asciidoctor"],
    [".. raw:: html", "sphinx"],
    ["```{=html}", "pandoc"],
    ["raftarium-light.js", "hugo"],
    ["<script", "html"],
  ] as const;
  const system = signs.find(([sign]) => text.includes(sign))?.[1];
  return system ? [system] : ["mdbook", "markdown", "mdx", "reveal"];
}

function scriptIn(written: string): Pasted | undefined {
  const script = readScript(written);
  if (!script) {
    return undefined;
  }
  const { settings, text } = script;
  const source = "scenario" in settings ? undefined : jsonIn(text);
  // The run may be in a variable or in another file, so the default scenario would be a guess.
  if (!(source || settings.scenario || settings.link || settings.src)) {
    throw new Error(words.no_run_in_script);
  }
  return { ...withSource(settings, source), ...(source && { source }), systems: ["npm"] };
}

/** Returns the first frame that shows a cluster. */
function frameIn(text: string): Pasted | undefined {
  const elements = /<iframe\s/i.test(text)
    ? parsed(text, "iframe[src*='?'], iframe[src*='#']")
    : [];
  const inPage = elements.map((element) => {
    const { src = "", ...attributes } = attributesOf(element);
    return atAddress(src, "sandbox" in attributes ? "sandbox" : "iframe", attributes);
  });
  const inNotebook = [...text.matchAll(/\bIFrame\(\s*(["'])(.*?)\1/g)].map(([, , address = ""]) =>
    atAddress(address, "jupyter"),
  );
  return [...inPage, ...inNotebook].find(Boolean);
}

function addressIn(text: string): Pasted | undefined {
  // An address that was copied from a page's source has escaped ampersands.
  return unwrapped(text)
    .replace(/&(amp|#38);/g, "&")
    .split(/\s+/)
    .filter((word) => ADDRESS.test(word))
    .map((word) => atAddress(word.replace(AROUND_ADDRESS, ""), "iframe"))
    .find(Boolean);
}

/** Returns `undefined` unless the address shows a cluster. Our frames can also show a story or a table. */
function atAddress(address: string, system: System, attributes?: Attributes): Pasted | undefined {
  const [, page = "", query, fragment = ""] = /^([^?#]*)([^#]*)(.*)/s.exec(address) ?? [];
  const link = /^#(run|course|exercise|learn)\./i.test(fragment) ? { link: fragment } : {};
  const parameters = new URLSearchParams(query);
  // A frame ignores this attribute.
  parameters.delete("src");
  const given = { ...Object.fromEntries(parameters), ...link };
  const isOurs = FRAME_PAGE.test(page);
  const isOtherFigure = "story" in given || "logs" in given || /^#story\./i.test(fragment);
  if (isOtherFigure || !(isOurs || "scenario" in given || "link" in given)) {
    return undefined;
  }
  // The site's own address names a run too, but is no frame.
  return isOurs || attributes
    ? { ...withSource(given), systems: [system], frame: { system, page, attributes } }
    : withSource(given);
}

/** The prose around a fenced lesson may have braces too. */
function lessonAmong(text: string): Pasted | undefined {
  const sources = text.split(FENCE).map(jsonIn);
  const at = sources.findIndex(Boolean);
  const source = sources[at];
  const isFenced = at % 2 === 1;
  return source ? { source: isFenced ? source : outOfAttribute(source) } : undefined;
}

function jsonIn(text: string): string | undefined {
  const source = text.slice(text.indexOf("{"), text.lastIndexOf("}") + 1);
  return /"steps"\s*:/.test(source) ? source : undefined;
}

/** Decodes the references that the dialog writes into a tag, out of which the JSON may have been copied. */
function outOfAttribute(json: string): string {
  return json.replace(/&(?:#(\d{2,4})|amp);/g, (_, code) =>
    code ? String.fromCharCode(Number(code)) : "&",
  );
}

function linkIn(text: string): Pasted | undefined {
  const link = LINK.exec(unwrapped(text))?.[0];
  return link ? { source: `#${link}` } : undefined;
}

/** A mail program may have wrapped an address that stands alone. */
function unwrapped(text: string): string {
  return text.trim().includes(" ") ? text : text.replace(/\s/g, "");
}

/** As in the element, the latest of `scenario`, `link` and `src` wins. The last needs `file`, the text of its file. */
function withSource(given: Attributes, file?: string): Pasted {
  const isSource = ([name]: [string, string]) => ["scenario", "link", "src"].includes(name);
  const all = Object.entries(renamed(given, "data-poster", "poster"));
  const [name, value = FIRST_SCENARIO] = all.findLast((it) => isSource(it) && it[1] !== "") ?? [];
  const source = name === "src" ? file : value;
  if (source === undefined) {
    throw new Error(say(words.needs_file, { file: shortAddress(value) }));
  }
  return {
    source: name === "link" ? `#${source.slice(source.indexOf("#") + 1)}` : source,
    attributes: Object.fromEntries(all.filter((it) => !isSource(it))),
  };
}

function attributesOf(element: Element): Attributes {
  return Object.fromEntries([...element.attributes].map(({ name, value }) => [name, value]));
}

/** A parser's document has no window, so it runs no script and fetches nothing. */
function parsed(markup: string, selector: string): Element[] {
  return [...new DOMParser().parseFromString(markup, "text/html").querySelectorAll(selector)];
}
