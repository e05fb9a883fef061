/** An author who revises a figure in the dialog “Embed”, without a browser. */
import { expect, test } from "@playwright/test";
import { type Attributes, type Embedding, snippet } from "../../src/base/text/snippets.js";
import { Embeddings } from "../../src/cluster/captions/embeddings.js";
import { revise } from "../../src/cluster/captions/revise.js";
import { Work } from "../../src/cluster/captions/work.js";
import { DEJAVU } from "../geometry/ruler.js";
import { Laboratory } from "../laboratory/model.js";

/** Lets the tests of the calling file draw the dialog's pictures, which need a canvas only to measure their texts. */
export function measureWithoutCanvas(): void {
  test.beforeAll(() => {
    const canvas = { getContext: () => ({ ...DEJAVU, canvas: {} }) };
    Object.assign(globalThis, { document: { createElement: () => canvas } });
  });
  test.afterAll(() => Reflect.deleteProperty(globalThis, "document"));
}

/** An author who has pasted a figure. A tag can't be read without a browser, so attributes go into a frame's address. */
export class Author extends Laboratory {
  readonly work = Work.of(this.controller);

  constructor(figure: Attributes | string) {
    super();
    this.controller.wanted.open({ source: "{}" }, 1);
    const text = typeof figure === "string" ? figure : `player.html?${new URLSearchParams(figure)}`;
    expect(revise(this.controller, text)).toMatchObject({ isOpen: true });
  }

  get draft() {
    return this.work.draftFor(this.controller.session.world());
  }

  get embeddings(): Embeddings {
    return new Embeddings(this.controller, this.controller.session.world(), this.work.current);
  }

  get embedding(): Embedding {
    return this.embeddings.withCaptions(this.draft);
  }

  get code(): string {
    return snippet("jupyter", this.embedding);
  }

  /** The lesson that the new tag holds. */
  get lesson() {
    const { lesson, link } = this.embedding;
    return { recording: link, steps: [], ...lesson };
  }

  write(key: RegExp, text: string): void {
    const { draft } = this;
    const row = draft.rows.find((row) => key.test(row.key) || key.test(row.text));
    expect(row, String(key)).toBeDefined();
    draft.write(row as NonNullable<typeof row>, text);
  }
}
