/** The buttons that go with the diagram, in a report and in the laboratory. */
import { css, html } from "lit";
import words from "../../../../../src/text/en/lanes.json" with { type: "json" };
import { zoomInIcon, zoomOutIcon } from "../../../cluster/ui/icons.js";
import type { Look, LookAt } from "../drawn.js";
import { nearer } from "../model/spans.js";
import type { Run } from "../run.js";
import { hidesClients } from "./rows.js";

export const toolsStyle = css`
  .tools, .tools p {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem;
    align-items: center;
  }
  .tools {
    justify-content: space-between;
  }
  .tools button {
    border-radius: 8px;
    font-size: 0.8125rem;
  }
  .tools button:is([aria-expanded="true"], [aria-pressed="true"]) {
    border-color: var(--_accent);
    background: var(--_tint);
    box-shadow: inset 0 -2px var(--_accent);
  }
  .dot {
    color: var(--_accent);
  }
`;

/** Renders the zoom buttons. `zoom` is called with the zoom factor, or with 0 for the whole run. */
export function zoomButtons(zoom: (by: number) => void) {
  return html`<button class="plain" aria-label=${words.zoom_out} title=${words.zoom_out} @click=${() => zoom(0.5)}>${zoomOutIcon}</button>
    <button class="plain" aria-label=${words.zoom_in} title=${words.zoom_in} @click=${() => zoom(2)}>${zoomInIcon}</button>
    <button class="plain" @click=${() => zoom(0)}>${words.whole_run}</button>`;
}

export function diagramButtons(
  run: Run,
  { span, cursorUs, byKey, hidesOrder, allClients }: Look,
  lookAt: LookAt,
) {
  const hasClients = allClients || byKey || !hidesClients(run);
  return html`${zoomButtons((by) => lookAt({ span: nearer(run, span, cursorUs, by) }))}
    <button class="plain" ?hidden=${run.operations.length === 0 || !hasClients} aria-pressed=${Boolean(byKey)}
      @click=${() => lookAt({ byKey: !byKey })}>${words.by_key}</button>
    <button class="plain" ?hidden=${!run.order || !hasClients} aria-pressed=${!hidesOrder} title=${words.order_about}
      @click=${() => lookAt({ hidesOrder: !hidesOrder })}><span class="dot" aria-hidden="true">●</span>${words.order}</button>`;
}
