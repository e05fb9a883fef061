/** The texts of a step: its title, its messages, and the values of the reported state. */
import harmWords from "../../../../../../src/text/en/harm.json" with { type: "json" };
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { seconds } from "../../../../base/text/names.js";
import { say } from "../../../../base/text/say.js";
import type { Lanes } from "../../../report/model/lanes.js";
import { logAt } from "../../../report/model/log.js";
import { labelOf } from "../../../report/player/scene.js";
import type { Field } from "../../trace/protocol.js";
import type { Recording, Step } from "./recording.js";

const TEXT_LENGTH_MAX = 1500;
/** A longer list shows only its last items. */
const ITEMS_MAX = 4;
const DEPTH_MAX = 8;

/** Formats a time like the judge, which rounds down. */
export function timeText(us: number): string {
  return seconds(us - (us % 1000));
}

/** Returns the message that a step handled, or `undefined` for a start or a timer. */
export function receivedIn({ input }: Step): { src: string; body: { type?: unknown } } | undefined {
  const message = JSON.parse(input);
  return message.src === "c0" ? undefined : message;
}

/** Returns the messages that a step sent, with their bodies as text, and the lines that it printed. */
export function outputOf({ output }: Step) {
  const lines = output.split("\n");
  const sent = lines
    .filter((line) => line.startsWith('>{"src"'))
    .map((line) => parsed(line.slice(1)) as { dest?: string; body?: unknown })
    .flatMap(({ dest, body }) =>
      dest === undefined || dest === "c0" ? [] : [{ dest, text: valueText(body) }],
    );
  const printed = lines.filter((line) => line.startsWith("#") && !line.startsWith('#{"raft"'));
  return { sent, printed: shortened(printed.map((line) => line.slice(1)).join("\n")) };
}

/** Names the most important thing that a step did. */
export function titleOf(recording: Recording, step: Step): string {
  const { lanes } = recording;
  const [node, changes] = [lanes.name(step.node), recording.changesOf(step)];
  const { term = 0, role, vote, commit = 0, log } = lanes.stateAt(step.node, step.us) ?? {};
  const hasNewRole = changes.includes("role") || changes.includes("term");
  if (step.disk !== undefined) {
    return say(words.started, { node });
  }
  if (hasNewRole && (role === "leader" || role === "candidate")) {
    return role === "leader"
      ? say(words.became_leader, { node, term })
      : say(words.campaigned, { node, term });
  }
  if (changes.includes("vote") && vote !== undefined) {
    return say(words.voted, { node, candidate: lanes.name(vote), term });
  }
  if (hasNewRole && role === "follower") {
    return say(words.follows, { node, term });
  }
  if (log && changes.includes("log")) {
    return log.snapshot
      ? say(words.took_snapshot, { node, index: log.from - 1 })
      : say(words.changed_log, { node, index: log.from });
  }
  if (changes.includes("commit")) {
    return say(words.committed, { node, index: commit });
  }
  const message = receivedIn(step);
  const type = message?.body.type;
  return message
    ? say(words.got, {
        node,
        name: labelOf(typeof type === "string" ? type : ""),
        from: message.src,
      })
    : say(words.timer, { node });
}

/** Returns the fields that a replica has reported by a time. */
export function stateTexts(lanes: Lanes, node: number, us: number): Partial<Record<Field, string>> {
  const [state, log] = [lanes.stateAt(node, us), logAt(lanes, node, us)];
  if (!state) {
    return {};
  }
  return {
    term: `${state.term}`,
    role: `"${state.role}"`,
    vote: state.vote === undefined ? "null" : `"${lanes.name(state.vote)}"`,
    ...(state.commit !== undefined && { commit: `${state.commit}` }),
    ...(log && { log: log.last > 0 ? say(words.log_end, { index: log.last }) : "[]" }),
    ...(log && log.first > 1 && { snapshot: `${log.first - 1}` }),
  };
}

/** Returns the first entry that a step has replaced, with its terms or else its commands before and after. */
export function replacedIn(lanes: Lanes, { node, us }: Step) {
  const [before, after] = [logAt(lanes, node, us - 1), logAt(lanes, node, us)];
  for (let index = before?.first ?? 1; index <= (before?.last ?? 0); index++) {
    const [was, is] = [before?.at(index), after?.at(index)];
    if (was && is && (was.term !== is.term || was.command !== is.command)) {
      const texts = [was, is].map(({ term, command }) =>
        was.term === is.term ? labelOf(command ?? "–") : say(harmWords.term, { term }),
      );
      return { name: say(harmWords.entry, { index }), texts };
    }
  }
  return undefined;
}

/** Writes a value as JavaScript does, without quotation marks around plain keys. */
export function valueText(value: unknown, depth = 0): string {
  if (typeof value !== "object" || value === null || depth > DEPTH_MAX) {
    return shortened(`${JSON.stringify(value)}`);
  }
  const inner = (item: unknown) => valueText(item, depth + 1);
  if (Array.isArray(value)) {
    const earlier = value.length > ITEMS_MAX ? [`…${value.length - ITEMS_MAX}…`] : [];
    return `[${[...earlier, ...value.slice(-ITEMS_MAX).map(inner)].join(", ")}]`;
  }
  const fields = Object.entries(value).map(
    ([key, item]) => `${/^\w+$/.test(key) ? key : JSON.stringify(key)}:\u00a0${inner(item)}`,
  );
  return fields.length > 0 ? shortened(`{\u00a0${fields.join(", ")}\u00a0}`) : "{}";
}

/** Writes JSON like `valueText`. If it was cut short, it stays unchanged. */
export function jsonText(json: string): string {
  const value = parsed(json);
  return value === json ? shortened(json) : valueText(value);
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return json;
  }
}

function shortened(text: string): string {
  return text.length > TEXT_LENGTH_MAX ? `${text.slice(0, TEXT_LENGTH_MAX)}…` : text;
}
