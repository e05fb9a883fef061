/** Gives each page its own title, in the language of its content. */
import lessons from "../../../../src/text/en/lessons.json" with { type: "json" };
import words from "../../../../src/text/en/titles.json" with { type: "json" };
import { inLanguageOf, watchLanguage } from "../../base/languages/languages.js";
import { say, translated } from "../../base/text/say.js";
import { EXAM } from "../../features/guide/chapters/course.js";
import type { GuidedController } from "../../features/guide/controller.js";
import type { RaftCluster } from "../element/raft-cluster.js";

/** The pages without the cluster, by their fragments. The first match counts. */
const PAGES: readonly [RegExp, keyof typeof words][] = [
  [/^#own\.(write|code|stage|ring)/, "workbench"],
  [/^#own\.(report|run)/, "report"],
  [/^#own/, "own"],
  [/^#course/, "course"],
  [/^#story/i, "story"],
  [/^#teachers\.ready/, "ready"],
  [/^#teachers\.exercise/, "exercise"],
  [/^#teachers\.exam/, "results"],
  [/^#teachers/, "grade"],
];

export function keepTitle(cluster: RaftCluster): void {
  const update = () => {
    const names = inLanguageOf(cluster, () => namesOf(cluster.controller));
    document.title = [...names, "Raftarium"].filter(Boolean).join(" · ");
  };
  watchLanguage(cluster, update);
  window.addEventListener("hashchange", update);
  new MutationObserver(update).observe(document.body, { attributeFilter: ["data-section"] });
  cluster.controller.observe({
    stateChanged: (before, { run, coursePage, guide }) => {
      if (
        before.run !== run ||
        before.coursePage !== coursePage ||
        before.guide?.lesson !== guide?.lesson
      ) {
        update();
      }
    },
  });
}

function namesOf({
  state: { run, guide, coursePage },
  guide: lessonsGuide,
}: GuidedController): string[] {
  const { section } = document.body.dataset;
  if (section === "laboratory") {
    return [words.laboratory, translated(run?.scenario.title ?? "")];
  }
  if (section !== "learn") {
    const page = PAGES.find(([pattern]) => pattern.test(location.hash));
    return page ? [words[page[1]]] : [];
  }
  if (coursePage && !("chapter" in coursePage)) {
    return [words[coursePage.kind]];
  }
  const chapter = (coursePage ?? guide?.place)?.chapter;
  if (chapter === undefined) {
    return [translated(guide?.lesson.title ?? "")];
  }
  return chapter === EXAM
    ? [words.exam]
    : [
        say(lessons.lesson, { number: chapter + 1 }),
        translated(lessonsGuide.school.chapters[chapter]?.title ?? ""),
      ];
}
