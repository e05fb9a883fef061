/** Shows a client's message of a graded run in the JSON of the networks course. */
import { css, html, nothing } from "lit";
import words from "../../../../src/text/en/score.json" with { type: "json" };
import type { ClientMessage, GradedRun, MessageDetail } from "../../../pkg/raftarium.js";
import { say } from "../../base/text/say.js";
import { payloadOf } from "../../base/wasm/match.js";
import { countBefore } from "../../model/world/sorted.js";

export const courseJsonStyle = css`
  .json {
    grid-column: -2;
    min-width: 0;
    font-size: 0.75rem;
  }
  .json summary {
    min-height: 1.5rem;
    color: var(--_accent);
    cursor: pointer;
  }
  .json code {
    overflow-wrap: break-word;
  }
`;

/** Returns the message that a client sent or acted on in an event. */
export function messageAt(graded: GradedRun | undefined, event: number): ClientMessage | undefined {
  const messages = graded?.messages ?? [];
  const message =
    messages[countBefore(messages.length, (at) => (messages[at]?.event ?? 0) < event)];
  return message?.event === event ? message : undefined;
}

/** Returns the course's form of a message that is in flight. */
export function messageLike(graded: GradedRun | undefined, { view, body }: MessageDetail) {
  const fields = payloadOf(body);
  const isRequest = "client" in view.from;
  const end = isRequest ? view.from : view.to;
  if (!("client" in end) || typeof fields !== "object") {
    return undefined;
  }
  const numbered = "command" in fields ? fields.command : fields;
  const attempt = graded?.messages.filter(
    ({ sender, sequence }) =>
      sender === end.client && "sequence" in numbered && sequence === numbered.sequence,
  );
  return attempt?.[isRequest ? 0 : 1];
}

export function courseJson(message: ClientMessage | undefined, { isOpen = false } = {}) {
  return message
    ? html`<details class="json" ?open=${isOpen}>
        <summary>${say(words.json_of, { type: message.kind })}</summary>
        <code>${message.json.split(/(?<=,)/).map((field) => html`${field}<wbr />`)}</code>
        <p class="muted">${words.ids}</p>
      </details>`
    : nothing;
}
