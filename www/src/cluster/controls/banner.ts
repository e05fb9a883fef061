/**
 * The banner above the stage that reports a failure. It can offer a button to save the run so far.
 */
import { html, nothing } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import lab from "../../../../src/text/en/instruments.json" with { type: "json" };
import type { Recording } from "../../../pkg/raftarium.js";
import { isAlarming } from "../../base/text/events/notices.js";
import type { Controller } from "../../model/controller.js";
import type { Instruments } from "../../model/state/state.js";
import { closeIcon } from "../ui/icons.js";
import { retryButton } from "../ui/retry.js";

/**
 * Renders the banner. `givenUp` is the recording of a run that the failure has cut short, which the
 * user can then save.
 */
export function banner(
  failure: string,
  givenUp: Recording | undefined,
  controller: Controller,
  search: Instruments["search"] | undefined,
) {
  const { frame } = controller;
  const asks = search && controller.offers("search") && frame?.recent.some(isAlarming);
  const { harm = failure } = controller.state;
  return html`<div class=${frame?.view.violation ? "banner ended" : "banner"} role="alert">
    <p>${harm}<span>${failure.slice(harm.length)}</span></p>
    ${asks ? html`<button class="since primary" aria-label=${lab.since_when_certain} @click=${() => search("certainty")}>${lab.since_when}</button>` : nothing}
    ${
      givenUp === undefined
        ? nothing
        : html`<button
            title=${words.save_this_run_about}
            @click=${() => controller.sharing.saveRecording(givenUp)}
          >
            ${words.save_this_run}
          </button>`
    }
    ${controller.state.offersRetry ? retryButton() : nothing}
    <button class="plain" aria-label=${words.close_this_message} @click=${() => controller.closeFailure()}>${closeIcon}</button>
  </div>`;
}
