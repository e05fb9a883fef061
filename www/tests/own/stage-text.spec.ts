/** The Markdown of a stage, as the build turns it into HTML. */
import { stageText } from "../../packaging/languages/stages.mjs";
import { expect, test } from "../cluster.js";

test("a stage's text can bring neither HTML nor a link into the page", () => {
  const text = (task: string) => stageText(`${task}\n\n### Regeln\n\n- a\n\n### Tipp\n\nb`, "x.md");
  expect(text("`<b>` & **c**")).toEqual({
    task: expect.stringContaining("<code>&lt;b&gt;</code> &amp; <strong>c</strong>"),
    hint: "<p>b</p>\n",
  });
  expect(() => text("a <b>c</b>")).toThrow(/x\.md: .*html/);
  expect(() => text("- [a](b)")).toThrow(/x\.md: .*link/);
  expect(() => text("### More")).toThrow(/two headings/);
});
