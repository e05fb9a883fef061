/**
 * Switches the page to one of its main sections.
 * An address that names a run or a scenario opens the laboratory. “Your own Raft” shows other runs,
 * so the cluster is hidden and paused there.
 */

import controls from "../../../../src/text/en/controls.json" with { type: "json" };
import words from "../../../../src/text/en/status.json" with { type: "json" };
import { loadLanguage } from "../../base/languages/languages.js";
import { say } from "../../base/text/say.js";
import { errorText } from "../../base/wasm/errors.js";
import { loadCore } from "../../base/wasm/load.js";
import { TABLES_MODULE } from "../../base/wasm/modules.js";
import type { RaftEditorPage } from "../../features/authoring/story/editor/raft-editor-page.js";
import { STORY_PLAYER } from "../../features/authoring/story/raft-story.js";
import type { RaftTeachers } from "../../features/grading/raft-teachers.js";
import {
  destinationIn,
  pageIn,
  pageText,
  placeText,
} from "../../features/guide/chapters/course.js";
import { ALL_CHAPTERS } from "../../features/guide/chapters/loading.js";
import { fragmentOf, isExercise } from "../../features/guide/exercise/exercise.js";
import type { RaftOwn } from "../../features/own/raft-own.js";
import type { Controller } from "../../model/controller.js";
import { LABORATORY } from "../element/options.js";
import type { RaftCluster } from "../element/raft-cluster.js";
import { FIRST_LESSON, markSection, type Section } from "../route.js";

export function showSection(section: Section, cluster: RaftCluster | null): void {
  markSection(section);
  if (section === "own") {
    void loadOwn();
  } else if (section === "story") {
    void loadEditor();
  } else if (section === "teachers") {
    void loadTeachers();
  } else if (section === "learn") {
    cluster?.setAttribute("parts", "guide");
  } else if (cluster && "controller" in cluster && isExercise(cluster.controller.source)) {
    // Without a list of parts, the element would show the guide for an exercise.
    cluster.setAttribute("parts", LABORATORY.join(" "));
  } else {
    cluster?.removeAttribute("parts");
  }
}

/**
 * Loads “Your own Raft” when it is first shown. If loading fails, shows the error in its place and
 * returns null.
 */
export async function loadOwn(): Promise<RaftOwn | null> {
  const own = document.querySelector("raft-own");
  try {
    const { RaftOwn } = await import("../../features/own/raft-own.js");
    await (own && loadLanguage(own, "all"));
    RaftOwn.define();
    return own;
  } catch (error) {
    showNotLoaded(own, say(words.own_not_loaded, { reason: errorText(error) }));
    return null;
  }
}

/**
 * Loads “For teachers” when it is first shown. If loading fails, shows the error in its place and
 * returns null.
 */
export async function loadTeachers(): Promise<RaftTeachers | null> {
  const teachers = document.querySelector("raft-teachers");
  try {
    const { RaftTeachers } = await import("../../features/grading/raft-teachers.js");
    await (teachers && loadLanguage(teachers, "all"));
    RaftTeachers.define();
    return teachers;
  } catch (error) {
    showNotLoaded(teachers, say(words.teachers_not_loaded, { reason: errorText(error) }));
    return null;
  }
}

/** Loads “Write a story” when it is first shown. If loading fails, shows the error in its place and returns null. */
export async function loadEditor(): Promise<RaftEditorPage | null> {
  const editor = document.querySelector("raft-editor-page");
  try {
    const [code] = await Promise.all([
      import("../../features/authoring/story/editor/raft-editor-page.js"),
      loadCore(),
      STORY_PLAYER.load(),
      TABLES_MODULE.load(),
    ]);
    await code.TABLES.load();
    code.RaftEditorPage.define();
    return editor;
  } catch (error) {
    const reason = say(words.editor_not_loaded, { reason: errorText(error) });
    showNotLoaded(editor, reason);
    return null;
  }
}

/** Replaces a section with the reason why it is missing. The address names the section, so a reload tries again. */
export function showNotLoaded(section: Element | null, reason: string): void {
  const button = document.createElement("button");
  button.textContent = controls.retry;
  button.addEventListener("click", () => location.reload());
  section?.replaceChildren(reason, " ", button);
}

/** Returns the fragment for the guide's current view, such as `learn.lesson-3.2.4`. */
export function lessonFragment({ state }: Controller): string | undefined {
  const { guide, source, coursePage } = state;
  const at = guide?.at ?? 0;
  if (coursePage) {
    return `learn.${pageText(coursePage)}`;
  }
  if (guide?.exercise) {
    return fragmentOf(guide.exercise.handedOut);
  }
  if (guide?.place) {
    return `learn.${placeText(guide.place, at)}`;
  }
  return typeof source === "string" && /^[\w-]+$/.test(source)
    ? `learn.${source}.${at + 1}`
    : undefined;
}

/** True if a fragment names a lesson that is not loaded yet. */
export function needsDownload(fragment: string, { controller }: RaftCluster): boolean {
  const destination = destinationIn(fragment.replace(/^#learn\./, ""));
  return destination !== undefined && !controller.guide.school.chapters[destination.chapter];
}

/**
 * Opens the lesson, page or exercise that a fragment names. The default is lesson 1, or the list of
 * lessons for a returning learner.
 */
export function openLesson(fragment: string, cluster: RaftCluster): void {
  const { guide } = cluster.controller;
  const { school } = guide;
  school.cancelVisit();
  if (isExercise(fragment)) {
    cluster.controller.set({ coursePage: undefined });
    cluster.scenario = fragment;
    return;
  }
  const wanted = fragment.replace(/^#learn\./, "");
  const destination = destinationIn(wanted);
  const [, scenario, step = "1"] = /^([\w-]+)\.(\d+)$/.exec(wanted) ?? [];
  const hasProgress = wanted.startsWith("progress_") && school.addProgressAt(wanted);
  if (wanted !== fragment && !destination && !scenario && !hasProgress && !pageIn(wanted)) {
    const message = () => say(words.no_such_lesson, { name: wanted.slice(0, 40) });
    cluster.controller.fail({ message, code: "scenario" });
    if (cluster.run) {
      return;
    }
  }
  const isReturn = hasProgress || (!scenario && !school.progress.isEmpty);
  const opens = wanted === "lesson-1" || (wanted === fragment && !isReturn);
  const kind = opens ? "opening" : isReturn ? "lessons" : undefined;
  const page = pageIn(wanted) ?? (kind && ({ kind } as const));
  if (destination && !opens) {
    school.visit(destination).catch((error: unknown) => {
      cluster.say(say(words.lessons_not_loaded, { reason: errorText(error) }));
      const list = { kind: "lessons" } as const;
      school.openPage(list);
      ALL_CHAPTERS.afterRetry(
        () => cluster.controller.state.coursePage === list && school.visit(destination),
      );
    });
  } else if (page) {
    if (!cluster.run) {
      cluster.scenario = FIRST_LESSON;
    }
    school.openPage(page);
  } else {
    // The opening scenario is the first part of lesson 1.
    const name = scenario ?? FIRST_LESSON;
    const isOpening = name === school.chapters[0]?.parts[0] && name === FIRST_LESSON;
    guide.beginAt(Math.max(0, Number(step) - 1), isOpening ? { chapter: 0, part: 0 } : undefined);
    cluster.controller.set({ coursePage: undefined });
    // The captions are true only for the scenario's own seed.
    cluster.seed = undefined;
    cluster.scenario = name;
  }
}
