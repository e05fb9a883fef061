/** A table of logs, and the core's answers about it. `TABLES` must be loaded. */
import words from "../../../../../src/text/en/logs.json" with { type: "json" };
import type { FigureCell, FigureError, FigureTable, Text } from "../../../../pkg/raftarium.js";
import { say, worded } from "../../../base/text/say.js";
import { enterTables, type Tables } from "../../../base/wasm/tables.js";

/** The most columns that the core reads. */
export const COLUMNS_MAX = 60;

/** A mistake in a table's text. Its message follows the language, because it stays on the screen. */
export class TableError extends Error {
  readonly line: number;
  readonly #reason: Text;

  constructor({ line, text }: FigureError) {
    super();
    this.line = line;
    this.#reason = text;
  }

  override get message(): string {
    return say(words.mistake, { line: this.line, reason: worded(this.#reason) });
  }
}

export class Given {
  readonly table: FigureTable;
  /** The table in its canonical form. */
  readonly text: string;
  /** A sentence for each place where the source has a second reading. */
  readonly doubts: readonly Text[];
  #solution: ReturnType<Tables["answerFigure"]> | undefined;

  /** Reads a table. Throws an error that names the line of a mistake. */
  constructor(source: string | FigureTable) {
    const text = typeof source === "string" ? source : write(source);
    const { table, doubts, error } = enterTables(({ readFigure }) => readFigure(text));
    if (error) {
      throw new TableError(error);
    }
    this.table = table;
    this.doubts = doubts;
    this.text = write(table);
  }

  get answers() {
    return this.#solved().answers;
  }

  get sentences() {
    return this.#solved().sentences;
  }

  /** The highest index in any log. */
  get last(): number {
    const { rows, first_index: first } = this.table;
    return first - 1 + Math.max(...rows.map(({ log }) => log?.length ?? 0));
  }

  name(row: number): string {
    return this.table.rows[row]?.name ?? "";
  }

  entry({ row, index }: FigureCell) {
    return this.table.rows[row]?.log?.[index - this.table.first_index];
  }

  fate({ row, index }: FigureCell) {
    return this.answers.fates[row]?.[index - this.table.first_index];
  }

  /** Returns the command that any row gives for an entry. */
  command(index: number, term: number | undefined): string | undefined {
    const entries = this.table.rows.map((_, row) => this.entry({ row, index }));
    return entries.find((entry) => entry?.command && entry.term === term)?.command;
  }

  /** Returns the table with another term in one cell, or with that cell empty. */
  withTerm(cell: FigureCell, term: number | undefined): Given {
    const { rows, first_index: first } = this.table;
    const log = [...(rows[cell.row]?.log ?? [])];
    // The same index and term mean the same entry, so it takes the command of its copies.
    const command = this.command(cell.index, term) ?? this.entry(cell)?.command;
    log[cell.index - first] = term === undefined ? undefined : { term, command };
    return new Given({
      ...this.table,
      rows: rows.map((row, at) => (at === cell.row ? { ...row, log } : row)),
    });
  }

  /** Returns the table with the further replicas that let its logs occur. */
  withFurtherReplicas(): Given {
    return new Given(
      this.text + this.answers.further_replicas.map((name) => `${name}: ?\n`).join(""),
    );
  }

  /** Returns the HTML that shows this table with these options. Markdown and MDX leave character references alone. */
  tag(options: ReadonlyMap<string, string>): string {
    const escaped = (text: string, signs: RegExp) =>
      text.replaceAll(signs, (sign) => `&#${sign.codePointAt(0)};`);
    const attributes = [...options].map(([name, value]) =>
      value ? ` ${name}="${escaped(value, /["&<>{}]/g)}"` : ` ${name}`,
    );
    const text = escaped(this.text, /[&<>{}*`\\]/g);
    return `<raft-logs${attributes.join("")}>\n<pre>\n${text}</pre>\n</raft-logs>`;
  }

  /** Searches at most once, and never for a table that is only drawn. */
  #solved() {
    this.#solution ??= enterTables(({ answerFigure }) => answerFigure(this.text));
    return this.#solution;
  }
}

function write(table: FigureTable): string {
  return enterTables(({ writeFigure }) => writeFigure(table));
}
