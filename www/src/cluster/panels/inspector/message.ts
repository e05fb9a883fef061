/** The inspector's view of a message, field by field. */
import { html, nothing, type TemplateResult } from "lit";
import words from "../../../../../src/text/en/inspector.json" with { type: "json" };
import type { Endpoint, MessageDetail, View } from "../../../../pkg/raftarium.js";
import { bodyFields, differencesFromPaper, noEntries } from "../../../base/text/bodies.js";
import { messageName } from "../../../base/text/messages.js";
import { clientName, entryText, replicaName, seconds } from "../../../base/text/names.js";
import { joined, say } from "../../../base/text/say.js";
import { fact } from "./facts.js";

export function messageFacts(
  message: MessageDetail,
  gone: boolean,
  cluster: View,
  why: TemplateResult,
) {
  const { view } = message;
  const differences = differencesFromPaper(message, cluster);
  const willArrive = !gone && view.held_us === undefined && view.lost_us === undefined;
  return html`
    <h2>${messageName(view.kind)}</h2>
    ${gone ? html`<p class="muted">${words.carried}</p>` : nothing}
    ${why}
    <dl>
      ${fact(words.number, view.duplicate ? say(words.second_copy, { number: view.id }) : view.id)}
      ${fact(words.from, endpointName(view.from))} ${fact(words.to, endpointName(view.to))}
      ${view.term > 0 ? fact(words.term, view.term) : nothing}
      ${bodyFields(message).map(([name, value]) => fact(name, value))}
      ${fact(words.sent_at, seconds(view.sent_us))}
      ${willArrive ? fact(words.arrives_at, seconds(view.arrive_us)) : nothing}
      ${gone || view.held_us === undefined ? nothing : fact(words.held_since, seconds(view.held_us))}
    </dl>
    ${differences.length > 0 ? html`<p class="muted">${joined("sentences", differences)}</p>` : nothing}
    ${entriesOf(message)}
  `;
}

function endpointName(endpoint: Endpoint): string {
  return "replica" in endpoint ? replicaName(endpoint.replica) : clientName(endpoint.client);
}

function entriesOf(message: MessageDetail) {
  const none = noEntries(message);
  if (none === undefined) {
    return nothing;
  }
  if (message.entries.length === 0) {
    return html`<p class="muted">${none}</p>`;
  }
  return html`
    <h3>entries[]</h3>
    <table>
      <thead>
        <tr><th>${words.index}</th><th>${words.term}</th><th>${words.command}</th></tr>
      </thead>
      <tbody>
        ${message.entries.map(
          (entry) => html`<tr>
            <td class="number">${entry.index}</td>
            <td class="number">${entry.term}</td>
            <td>${entryText(entry)}</td>
          </tr>`,
        )}
      </tbody>
    </table>
  `;
}
