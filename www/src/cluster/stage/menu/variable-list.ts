/** The page “Variables” of a replica's or a message's menu. */
import { html, nothing } from "lit";
import counts from "../../../../../src/text/en/counts.json" with { type: "json" };
import words from "../../../../../src/text/en/stage-menus.json" with { type: "json" };
import { bodyFields, noEntries } from "../../../base/text/bodies.js";
import { counted, say } from "../../../base/text/say.js";
import { type Variable, variablesOf } from "../../../base/text/variables.js";
import type { State } from "../../../model/state/state.js";
import { TRACKED_MAX } from "../../../model/world/detail-cache.js";
import type { Subject } from "../../../picture/scene/subject.js";

/** Returns a replica's variables or a message's arguments. Other subjects have none. */
export function menuVariables(subject: Subject, { run, frame, beforeStep }: State): Variable[] {
  if (subject.kind === "replica") {
    const replica = run?.look((world) => world.replica(subject.id, 0));
    const all = replica ? variablesOf(replica, beforeStep?.[subject.id - 1]) : [];
    // The menu has no room for all followers of a large cluster.
    const isLarge = (frame?.view.replicas.length ?? 0) > TRACKED_MAX;
    return all.filter(({ follower, old }) => !isLarge || !follower || old !== undefined);
  }
  const message = subject.kind === "message" && run?.look((world) => world.message(subject.id));
  if (!message) {
    return [];
  }
  const { view, entries } = message;
  const fields = [
    ...(view.term > 0 ? [["term", view.term] as const] : []),
    ...bodyFields(message),
    ...(noEntries(message)
      ? [["entries[]", counted(counts.entries, entries.length)] as const]
      : []),
  ];
  return fields.map(([name, value]) => ({ name, value: String(value) }));
}

/** Renders the variables. A leader's arrays come last, each on a line of its own. */
export function variableList(variables: readonly Variable[]) {
  const own = variables.filter(({ follower }) => !follower);
  const arrays = new Set(variables.flatMap(({ name, follower }) => (follower ? [name] : [])));
  const array = (name: string) => {
    const values = variables.filter((it) => it.name === name).map((it) => html`${valueIn(it)} `);
    return html`<div class="array"><dt>${name}[]</dt> <dd>${values}</dd></div> `;
  };
  return html`<dl>
      ${own.map((it) => html`<div><dt>${it.name}</dt> <dd>${valueIn(it)}</dd></div> `)}
      ${[...arrays].map(array)}
    </dl>
    ${arrays.size > 0 ? html`<p>${words.next_index_shortcuts}</p>` : nothing}`;
}

function valueIn({ follower, old, value }: Variable) {
  const label = follower ? `${follower}:` : "";
  return old === undefined
    ? html`<span>${label}${value}</span>`
    : html`<mark>${label}${say(words.old_and_new, { old, value })}</mark>`;
}
