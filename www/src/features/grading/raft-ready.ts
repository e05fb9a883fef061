/** The exercises that are ready to set. `tests/commands_and_files/grading/ready.rs` solves them. */

import { html, LitElement, nothing } from "lit";
import exerciseWords from "../../../../src/text/en/exercise.json" with { type: "json" };
import words from "../../../../src/text/en/teachers.json" with { type: "json" };
import { say } from "../../base/text/say.js";
import { loadCore } from "../../base/wasm/load.js";
import { anyLanguage } from "../../cluster/ui/any-language.js";
import { copyText } from "../../cluster/ui/clipboard.js";
import { download } from "../../cluster/ui/files/download.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import { fragmentOf } from "../guide/exercise/exercise.js";
import badDisk from "./ready/bad-disk.json" with { type: "json" };
import figure8 from "./ready/figure-8.json" with { type: "json" };
import lostEntry from "./ready/lost-entry.json" with { type: "json" };
import snapshotRelay from "./ready/snapshot-relay.json" with { type: "json" };
import staleRead from "./ready/stale-read.json" with { type: "json" };
import threeAtATime from "./ready/three-at-a-time.json" with { type: "json" };
import threeLeaders from "./ready/three-leaders.json" with { type: "json" };
import twoLinks from "./ready/two-links.json" with { type: "json" };
import twoOfFive from "./ready/two-of-five.json" with { type: "json" };
import { ready, room } from "./teachers.css.js";

/** Each exercise follows the lesson with the number `lesson`. The minutes are estimates. */
const READY = [
  { exercise: twoLinks, tests: words.tests_two_links, lesson: 2, minutes: 5 },
  { exercise: threeLeaders, tests: words.tests_three_leaders, lesson: 2, minutes: 10 },
  { exercise: lostEntry, tests: words.tests_lost_entry, lesson: 3, minutes: 15 },
  { exercise: threeAtATime, tests: words.tests_three_at_a_time, lesson: 4, minutes: 15 },
  { exercise: figure8, tests: words.tests_figure_8, lesson: 4, minutes: 10 },
  { exercise: badDisk, tests: words.tests_bad_disk, lesson: 6, minutes: 20 },
  { exercise: staleRead, tests: words.tests_stale_read, lesson: 8, minutes: 10 },
  { exercise: twoOfFive, tests: words.tests_two_of_five, lesson: 9, minutes: 10 },
  { exercise: snapshotRelay, tests: words.tests_snapshot_relay, lesson: 10, minutes: 20 },
];

/** `<raft-ready>` lists the exercises, and sends `raft-grade` with the file of one that the teacher wants to grade. */
export class RaftReady extends anyLanguage(LitElement) {
  static override properties = { fragments: { state: true }, copied: { state: true } };
  /** The fragment of each exercise's link, once the core has loaded. */
  declare private fragments: (string | undefined)[] | undefined;
  declare private copied: { link: string; said: string } | undefined;

  static override styles = [shared, room, ready];

  override async firstUpdated(): Promise<void> {
    await loadCore();
    this.fragments = READY.map(({ exercise }) => fragmentOf(JSON.stringify(exercise)));
  }

  override render() {
    return html`<p class="about">${words.ready_about} ${isServed() ? nothing : words.ready_no_site}</p>
      <ol class="cards">${READY.map((ready, index) => this.#card(ready, index))}</ol>`;
  }

  #card({ exercise, tests, lesson, minutes }: (typeof READY)[number], index: number) {
    const { title, steps } = exercise;
    const text = `${JSON.stringify(exercise, undefined, 2)}\n`;
    const name = `${title.toLowerCase().replaceAll(" ", "-")}.json`;
    const fragment = this.fragments?.[index];
    const link = fragment && `${location.href.split(/[?#]/)[0]}#${fragment}`;
    const grade = () =>
      this.dispatchEvent(new CustomEvent("raft-grade", { detail: new File([text], name) }));
    const select = ({ target }: Event) => (target as HTMLInputElement).select();
    return html`<li class="card">
      <h3><span class="step">${index + 1}</span> ${title}</h3>
      <p class="muted">${say(words.ready_when, { minutes, lesson })}</p>
      <p>${tests}</p>
      <blockquote>${steps[0]?.say}</blockquote>
      <div class="row" role="group" aria-label=${title}>
        ${link && isServed() ? html`<button class="primary" @click=${() => this.#copy(link)}>${exerciseWords.copy_link}</button>` : nothing}
        <button @click=${() => download(name, "application/json", text)}>${exerciseWords.save}</button>
        <button @click=${grade}>${words.ready_grade}</button>
        ${link ? html`<a href=${link} target="_blank">${exerciseWords.try}</a>` : nothing}
      </div>
      ${
        link && this.copied?.link === link
          ? html`<label class="field"><span role="alert">${this.copied.said}</span> <input readonly .value=${link} @focus=${select} /></label>`
          : nothing
      }
    </li>`;
  }

  async #copy(link: string): Promise<void> {
    const said = (await copyText(link)) ? exerciseWords.copied : exerciseWords.copy_by_hand;
    this.copied = { link, said };
  }
}

/** True if students can open a link to this page. */
function isServed(): boolean {
  return location.protocol.startsWith("http");
}
