/** The dialog “Embed” reads a figure that is no tag, and writes its code. Tags need the parser of a browser. */
import { expect, test } from "@playwright/test";
import { filesFor, SYSTEMS, type System, snippet } from "../../src/base/text/snippets.js";
import { holdsEmbedding } from "../../src/cluster/controls/embedding-code.js";
import { choicesIn } from "../../src/cluster/ui/embed-choices.js";
import { Author, measureWithoutCanvas } from "./reviser.js";

const LESSON = { title: "Mine", recording: { scenario: {}, seed: 7 }, steps: [{ say: "First." }] };

measureWithoutCanvas();

const linkOfRun = () => new Author({ scenario: "failover" }).embeddings.fromStart().link;

test("a lesson is found in what its author copies from a page's source", () => {
  const lesson = JSON.stringify({ ...LESSON, steps: [{ say: "It&#39;s Q&amp;A." }] });
  for (const [text, expected] of [
    [lesson, /"say":"It&#39;s Q&#38;A\."/],
    [`\`\`\`json\n${lesson}\n\`\`\``, /Q&#38;amp;A\."/],
    [`Take ${lesson}\n\`\`\`\nmake\n\`\`\``, /Q&#38;A\."/],
    [`Let {a} be.\n\n\`\`\`json\n${JSON.stringify(LESSON)}\n\`\`\`\n\nSo {b}.`, /"say":"First/],
  ] as const) {
    const { work, embedding } = new Author(text);
    expect.soft(work.kind, text).toBe("captions");
    expect.soft(snippet("html", embedding), text).toMatch(expected);
  }
});

test("a frame's address is found in what its author copies from a page's source", () => {
  for (const [text, expected] of [
    ["Use `player.html?scenario=quorum`.", /src="player.html\?scenario=quorum"/],
    ["player.html?level=steps&amp;scenario=failover", /level=steps&amp;scenario=failover"/],
    [
      `See [this](player.html?lang=zh-Hans&paused${linkOfRun()}).`,
      /"player.html\?lang=zh-Hans&amp;paused/,
    ],
  ] as const) {
    const { controller, embeddings } = new Author(text);
    const code = snippet(choicesIn(controller).system, embeddings.fromStart());
    expect.soft(code, text).toMatch(expected);
  }
});

test("a changed view reaches the code of a pasted figure", () => {
  const steps = [{ say: "First." }, { say: "Second.", layout: "disk" }];
  const plain = { scenario: "failover" };
  const inRows = { ...plain, layout: "rows" };
  for (const [figure, pasted, view, changed] of [
    [plain, [], "rows", ["rows"]],
    [plain, [], "disk", ["disk"]],
    [inRows, ["rows"], "ring", []],
    [JSON.stringify({ ...LESSON, steps }), ["disk"], "rows", ["rows", "rows"]],
    [inRows, ["rows"], "both", []],
  ] as const) {
    const author = new Author(figure);
    const isLesson = typeof figure === "string";
    const code = () => snippet("html", isLesson ? author.embedding : author.embeddings.fromStart());
    const layouts = () => code().match(/(?<=layout(="|":"))\w+/g) ?? [];
    expect(layouts(), JSON.stringify(figure)).toEqual(pasted);
    author.controller.showAs(view);
    expect(layouts(), view).toEqual(changed);
    // No attribute names a diagram.
    expect(code().includes(' link="#run'), view).toBe(view === "both");
  }
});

test("a retitled lesson of behaviour 4 keeps that version's default in its link", () => {
  const recording = { scenario: { replicas: 3 }, seed: 7, behaviour: 4 };
  const author = new Author({ parts: "ring", scenario: JSON.stringify({ ...LESSON, recording }) });
  author.draft.title = "Another title";
  expect(snippet("html", author.embedding)).toMatch(/Another title.*#run|#run.*Another title/s);
  expect(new Author(author.code).simulation.scenario().candidates_catch_up).toBe(true);
});

test("a chapter may hold a frame or a fenced lesson, but a mere link may be in any file", () => {
  const link = linkOfRun();
  const fenced = `\`\`\`json\n${JSON.stringify(LESSON, null, 2)}\n\`\`\``;
  const holds = (text: string) => holdsEmbedding(`# Elections\n\n${text}\n`, undefined);
  expect([`<iframe src="frame.html${link}">`, fenced, link].map(holds)).toEqual([
    true,
    true,
    false,
  ]);
});

test("the code of a Chinese figure names its language, and loads or names its translation", () => {
  const file = "raftarium.zh-Hans.js";
  for (const system of Object.keys(SYSTEMS) as System[]) {
    const code = snippet(system, { link: "#run.1.AA", language: "zh-Hans" });
    const files = filesFor(system, false, "zh-Hans");
    expect(code, system).toMatch(/lang(="|=|", ")zh-Hans/);
    expect(code.includes(file), system).toBe(/raftarium\.js|import "/.test(code));
    expect(files.includes(file), system).toBe(files.some((name) => !name.endsWith(".zip")));
  }
});
