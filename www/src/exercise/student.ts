/** What the guide has for whoever does an exercise: the question for their number, and the code to hand in. */
import { html, nothing } from "lit";
import words from "../../../src/text/en/exercise.json" with { type: "json" };
import guideWords from "../../../src/text/en/guide.json" with { type: "json" };
import type { GuideState } from "../core/guide-state.js";
import type { GuidedController } from "../guide/controller.js";
import { restartIcon } from "../ui/icons.js";

export function numberForm(controller: GuidedController) {
  const start = (event: SubmitEvent) => {
    event.preventDefault();
    const text = String(new FormData(event.target as HTMLFormElement).get("number"));
    // Some numbers have letters, dots or spaces in them.
    controller.open(controller.guide.exerciseOf(Number(text.replaceAll(/\D/g, ""))));
  };
  return html`<form class="number" @submit=${start}>
    <label>
      <b>${words.your_number}</b>
      <input name="number" inputmode="numeric" autocomplete="off" required pattern=".*\\d.*" maxlength="20" />
    </label>
    <p class="muted">${words.your_number_about}</p>
    <button class="big">${words.start}</button>
  </form>`;
}

/** Hints, and the way back to the beginning: nobody is shown the solution, and nothing comes after it. */
export function exerciseButtons({ guide }: GuidedController, state: GuideState) {
  const { hints, solved, lesson, at, ended, moves } = state;
  const more = !solved && hints < (lesson.steps[at]?.task?.hints.length ?? 0);
  const again = () => guide.resume();
  if (!more && !solved && !ended && moves === 0) {
    // Nothing was done yet.
    return nothing;
  }
  return more
    ? html`<button class="big line" @click=${() => guide.hint()}>${guideWords.hint}</button>
        <div class="row">
          <button class="plain" @click=${again}>${restartIcon} <span>${guideWords.start_again}</span></button>
        </div>`
    : html`<button class="big line" @click=${again}>${restartIcon} ${guideWords.start_again}</button>`;
}

/** Once it is solved. */
export function codeField(code: string | undefined) {
  const copy = async (event: Event) => {
    const button = event.currentTarget as HTMLElement;
    const field = button.parentElement?.querySelector("input");
    field?.select();
    try {
      await navigator.clipboard.writeText(code ?? "");
      button.textContent = words.copied;
    } catch {
      button.textContent = words.copy_by_hand;
    }
  };
  return code === undefined
    ? html`<p>${words.no_code}</p>`
    : html`<div class="code">
        <label>${words.code} <input readonly .value=${code} /></label>
        <button .textContent=${words.copy} @click=${copy}></button>
      </div>`;
}
