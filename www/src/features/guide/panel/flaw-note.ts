/** The note above the buttons that says which rule is broken on purpose. */

import { html, nothing } from "lit";
import words from "../../../../../src/text/en/guide.json" with { type: "json" };
import { flawTitle, ruleText } from "../../../base/text/flaws.js";
import { say } from "../../../base/text/say.js";
import { space } from "../../../base/text/spacing.js";
import { EXAM } from "../chapters/course.js";
import type { GuidedController } from "../controller.js";
import type { GuideState } from "../guide-state.js";

export function flawNote(
  { guide: { school }, run }: GuidedController,
  { lesson, at, place, phase }: GuideState,
) {
  const flaw = run?.scenario.flaw;
  const pair =
    place && school.chapters[place.chapter]?.endings?.find(({ off }) => off === place.part + 1);
  const isSecret = !pair && lesson.steps.slice(at).some(({ task }) => task);
  // The exam and a teacher's exercise may ask whether there is a bug at all.
  if (!flaw || place?.chapter === EXAM || (isSecret && !place) || at + 1 < (pair?.from ?? 1)) {
    return nothing;
  }
  const canSwitch = pair && at === lesson.steps.length - 1 && phase === "waiting";
  return html`<p class="flaw">
    ${
      canSwitch
        ? html`<button class="switch" aria-label=${words.switch_on} title=${words.switch_on} @click=${() => school.openAfter(place)}></button>`
        : nothing
    }
    <span><b>${words.broken_on_purpose}</b>${space()}${isSecret ? words.has_a_bug : say(words.here, { flaw: flawTitle(flaw) })}</span>
  </p>`;
}

/** Names the run's further rules. Like a flaw, a bug stays secret while a task is ahead. */
export function ruleNotes({ run }: GuidedController, { lesson, at }: GuideState) {
  const rules = run?.scenario.rules && run.look((world) => world.view().rules);
  const isSecret = lesson.steps.slice(at).some(({ task }) => task);
  return rules
    ?.filter((rule) => !(rule.is_bug && isSecret))
    .map((rule) => html`<p class=${rule.is_bug ? "flaw" : "muted"}>${ruleText(rule)}</p>`);
}
