/**
 * Chooses the site's language, runs its switch, and translates the texts of the HTML, whose keys are in `data-say`.
 * The custom elements follow `<html lang>` by themselves.
 */
import { CODES, DEFAULT_CODE, FILES } from "../../../base/languages/language-files.js";
import {
  fetchTranslations,
  matching,
  runLanguageFile,
} from "../../../base/languages/translations.js";
import { forHistory } from "../../../base/loading/address.js";
import type { Translations } from "../../../base/text/language.js";
import { markLanguage } from "../../route.js";

const LANGUAGE_KEY = "raftarium.language";
/** Holds the code of the language whose note the reader has closed. */
const NOTE_KEY = "raftarium.language-note";
/** The English texts stay hidden for at most this long. */
const HIDDEN_MS = 1000;

const root = document.documentElement;
const choice = document.querySelector(".language select") as HTMLSelectElement;
const note = document.querySelector(".translation-note") as HTMLElement;
const originals = new Map<Element, Element>();
let shown: Translations | undefined;

export function startLanguage(): void {
  const asked = new URLSearchParams(location.search).get("lang");
  // The single file can't know whether a language file lies beside it.
  const isSite = Object.keys(FILES).length > 0;
  const tags = isSite
    ? [asked, stored(LANGUAGE_KEY), DEFAULT_CODE, ...navigator.languages]
    : [asked];
  const code = tags.map((tag) => tag && matching(tag, ["en", ...CODES])).find(Boolean) || "en";
  choice.parentElement?.toggleAttribute("hidden", !isSite && !asked);
  choice.addEventListener("change", () => choose(choice.value));
  note.querySelector("button")?.addEventListener("click", () => {
    store(NOTE_KEY, root.lang);
    note.hidden = true;
    document.querySelector<HTMLElement>("header summary")?.focus();
  });
  if (code !== "en") {
    const reveal = () => root.classList.remove("translating");
    root.classList.add("translating");
    setTimeout(reveal, HIDDEN_MS);
    void show(code).then(reveal);
    preload(FILES[code]?.all);
    // The translation may arrive before the rest of the HTML.
    document.addEventListener("readystatechange", translatePage, { once: true });
  }
}

function choose(code: string): void {
  store(LANGUAGE_KEY, code);
  const url = new URL(location.href);
  if (url.searchParams.has("lang")) {
    // Otherwise a reload would undo the choice.
    url.searchParams.set("lang", code);
    history.replaceState(history.state, "", forHistory(url));
  }
  void show(code);
}

async function show(code: string): Promise<void> {
  mark(code);
  const address = FILES[code]?.page;
  const found =
    code === "en"
      ? undefined
      : await (address ? fetchTranslations(address) : runLanguageFile(code));
  // The reader may have chosen again meanwhile.
  if (root.lang === code) {
    shown = found;
    mark(found ? code : "en");
    translatePage();
  }
}

function mark(code: string): void {
  root.lang = code;
  choice.value = code;
  markLanguage();
}

/** The cluster would ask for its sentences only when the main script has run. */
function preload(href: string | undefined): void {
  if (href && !document.querySelector("main[lang]")) {
    const link = { rel: "preload", as: "fetch", crossOrigin: "", href };
    document.head.append(Object.assign(document.createElement("link"), link));
  }
}

function translatePage(): void {
  markLanguage();
  for (const element of document.querySelectorAll<HTMLElement>("[data-say]")) {
    const english = originals.get(element) ?? (element.cloneNode(true) as Element);
    originals.set(element, english);
    const { say: key = "", into } = element.dataset;
    const found = element.closest("raft-own[lang]") ? undefined : shown;
    const text = (found?.sentences[key] ?? found?.content[key]) as string | undefined;
    if (into) {
      for (const name of into.split(" ")) {
        element.setAttribute(name, text ?? english.getAttribute(name) ?? "");
      }
    } else {
      element.replaceChildren(
        ...(text ? filled(text, english) : english.cloneNode(true).childNodes),
      );
    }
  }
  note.hidden = !shown?.sentences["page.translation_note"] || stored(NOTE_KEY) === root.lang;
}

/** Fills a sentence's placeholders with the elements that fill them in the English. */
function filled(sentence: string, english: Element): (Node | string)[] {
  const value = (name: string) => english.querySelector(`[data-value=${name}]`)?.cloneNode(true);
  return sentence.split(/\{(\w+)\}/).map((part, at) => (at % 2 === 1 ? (value(part) ?? "") : part));
}

function stored(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    // The browser denies storage.
    return null;
  }
}

function store(key: string, value: string): void {
  try {
    localStorage.setItem(key, value);
  } catch {
    // The browser denies storage.
  }
}
