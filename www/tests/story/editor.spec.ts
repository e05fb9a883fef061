/** The drafts of the page “Write a story”, and the texts that it offers for copying, without a browser. */
import { marked } from "marked";
import { Drafts } from "../../src/features/authoring/story/editor/drafts.js";
import {
  fencedBlock,
  storyTag,
  withAnswers,
} from "../../src/features/authoring/story/editor/take-away.js";
import { expect, test } from "../cluster.js";

test("a block and a tag carry any text through Markdown", () => {
  const text = "\nA wins\n\n \n````\n> </raft-story> &amp; *x* {{y}} $1";
  expect(marked.lexer(fencedBlock("raft-story", text))[0]).toMatchObject({ type: "code", text });
  const tag = storyTag(text);
  expect(marked.lexer(tag)[0]).toMatchObject({ type: "html", text: tag });
  const inside = /^<raft-story>\n<pre>\n([^<>{*]*)\n<\/pre>\n<\/raft-story>$/.exec(tag)?.[1];
  expect(inside?.replaceAll(/&#(\d+);/g, (_, code) => String.fromCodePoint(code))).toBe(text);
});

test("“With answers” changes only the options that decide about answers", () => {
  for (const [top, hidden, shown] of [
    ["", "", "# answers\n"],
    ["# Two answers\n", "# Two answers\n", "# answers\n# Two answers\n"],
    ["# answers\n# Title\n", "# Title\n", "# answers\n# Title\n"],
    ["# answers\n# answers\n", "", "# answers\n# answers\n"],
    ["\n#answers, hide=legend,store\n", "# hide=legend,store\n", "\n#answers, hide=legend,store\n"],
    ["# quiz id=a\n", "# quiz id=a\n", "# id=a answers\n"],
    ["# quiz answers\n", "# quiz\n", "# answers\n"],
  ]) {
    expect(withAnswers(`${top}a: 1`, false)).toBe(`${hidden}a: 1`);
    expect(withAnswers(`${top}a: 1`, true)).toBe(`${shown}a: 1`);
  }
});

test("an edit changes only its own draft", () => {
  const drafts = new Drafts();
  drafts.change("an example", "a");
  drafts.change("a link", "a");
  drafts.change("a", "ab");
  expect(drafts.all).toEqual(["ab", "a"]);
  drafts.change("a", "");
  expect(drafts.all).toEqual(["ab"]);
});
