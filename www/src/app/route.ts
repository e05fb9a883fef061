/**
 * Decides which main section of the page an address selects. The early start-up script uses
 * this file before anything is drawn, so the file imports no code.
 */

export type Section = "learn" | "laboratory" | "own" | "story" | "teachers";

/** The first scenario of lesson 1. It is also the cluster behind pages that show none. */
export const FIRST_LESSON = "agreement";
/** The key of the learner's progress in `localStorage`. */
export const PROGRESS_KEY = "raftarium.progress";

/** Returns the section of the page that an address selects. */
export function sectionOf({ hash, search }: Location): Section {
  if (/^#(?:own|course(?!\.[\w-]))\b/.test(hash)) {
    return "own";
  }
  if (/^#story\b/i.test(hash)) {
    return "story";
  }
  if (/^#teachers\b/.test(hash)) {
    return "teachers";
  }
  const isLesson = hash === "" ? hasProgress() : /^#(?:learn|exercise\.)/.test(hash);
  return isLesson && !namesRun(search) ? "learn" : "laboratory";
}

/** True for a bare address, unless the visitor has begun the lessons. */
export function isFirstVisit({ hash, search }: Location): boolean {
  return hash === "" && !namesRun(search) && !hasProgress();
}

function namesRun(search: string): boolean {
  const wanted = new URLSearchParams(search);
  return wanted.has("scenario") || wanted.has("seed");
}

/** Returns a fragment without the punctuation that a mail or a chat has put after it. */
export function withoutPunctuation(fragment: string): string {
  // Browsers escape quotation marks, angle brackets and all characters beyond ASCII.
  const [, text] =
    /^(#[\w.-]*[\w-])(?:[.,;:!?*'")\]}>]|%[\dA-F]{2}|\P{ASCII})+$/u.exec(fragment) ?? [];
  return text ?? fragment;
}

/**
 * True for the sections of the page that hide the cluster and manage the address themselves: “Your
 * own Raft”, “Write a story” and “For teachers”.
 */
export function hidesCluster(section: string | undefined): boolean {
  return section === "own" || section === "story" || section === "teachers";
}

/** True if an address shows the opening of lesson 1. `#learn` does so only before the lessons are begun. */
export function opensFirstStep(address: Location): boolean {
  const explicit = ["#learn.lesson-1"];
  const fragments = hasProgress() ? explicit : ["#learn", ...explicit];
  return sectionOf(address) === "learn" && fragments.includes(address.hash);
}

function hasProgress(): boolean {
  try {
    return localStorage.getItem(PROGRESS_KEY) !== null;
  } catch {
    // The browser denies storage.
    return false;
  }
}

/**
 * Marks a section of the page as the current one: sets `data-section` on the body for the style sheet,
 * and highlights the section's link in the header.
 */
export function markSection(section: Section): void {
  document.body.dataset.section = section;
  if (section === "learn") {
    document.body.classList.remove("first-visit");
  }
  markLanguage();
  // The editor is one of the tools under “For teachers”.
  const current = section === "story" ? "#teachers" : `#${section}`;
  for (const link of document.querySelectorAll<HTMLAnchorElement>("nav a")) {
    if (link.hash === current) {
      link.setAttribute("aria-current", "page");
    } else {
      link.removeAttribute("aria-current");
    }
  }
}

/**
 * Marks the sections that the chosen language leaves in English, which its option lists. While such a section is
 * shown, all of `<main>` is English, because the section shares sentences with the cluster.
 */
export function markLanguage(): void {
  const option = document.querySelector<HTMLElement>(".language :checked");
  const english = option?.dataset.english?.split(" ") ?? [];
  const sections = {
    main: document.body.dataset.section,
    "raft-own": "own",
    "raft-teachers": "teachers",
  };
  for (const [tag, section = ""] of Object.entries(sections)) {
    if (english.includes(section)) {
      document.querySelector(tag)?.setAttribute("lang", "en");
    } else {
      document.querySelector(tag)?.removeAttribute("lang");
    }
  }
}
