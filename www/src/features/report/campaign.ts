/**
 * The overview of a campaign's runs: a stroke for each run, which is long and red if the run
 * failed.
 */
import { css, html } from "lit";
import words from "../../../../src/text/en/report.json" with { type: "json" };
import { count, say } from "../../base/text/say.js";
import { shared } from "../../cluster/ui/styles/shared.css.js";
import { canvasStyle, Drawn, type Sheet } from "./drawn.js";
import { pick } from "./model/things.js";

const PITCH_MAX = 24;
/** The pointer snaps to a failed run within this many pixels. */
const REACH = 8;

export class ReportCampaign extends Drawn {
  static override properties = { pointed: { state: true } };
  static override styles = [
    shared,
    canvasStyle,
    css`
      h3 {
        display: inline;
        margin-inline-end: 0.75rem;
        color: inherit;
        font-size: 0.9375rem;
        font-weight: 700;
      }
      canvas {
        height: 46px;
        cursor: pointer;
      }
    `,
  ];
  declare pointed: number | undefined;

  get #current(): number {
    const { campaign, seed } = this.lanes.run;
    return (
      this.pointed ??
      Math.max(
        0,
        campaign.findIndex((it) => it.seed === seed),
      )
    );
  }

  get #pitch(): number {
    return Math.min(PITCH_MAX, this.clientWidth / this.lanes.run.campaign.length);
  }

  get #text(): string {
    const { run } = this.lanes;
    const { seed = 0, failure = words.no_failure } = run.campaign[this.#current] ?? {};
    return seed === run.seed
      ? say(words.this_run, { seed })
      : `${say(words.seed, { seed })}: ${failure}`;
  }

  protected override render() {
    const { campaign } = this.lanes.run;
    const failed = count(campaign.filter(({ failure }) => failure).length);
    return html`<h3 id="title">${say(words.campaign, { count: campaign.length, failed })}</h3>
      <span class="muted">${words.campaign_about}</span>
      <canvas tabindex="0" role="slider" aria-labelledby="title" aria-description=${words.campaign_keys}
        aria-valuemin="1" aria-valuemax=${campaign.length} aria-valuenow=${this.#current + 1}
        aria-valuetext=${this.#text} @keydown=${this.#key} @pointermove=${this.#point}
        @pointerleave=${this.#leave} @blur=${this.#leave} @click=${this.#point}></canvas>`;
  }

  protected draw({ brush, width }: Sheet): void {
    const { ctx, theme } = brush;
    const pitch = this.#pitch;
    for (const isFailed of [false, true]) {
      const w = Math.max(isFailed ? 3 : 0, Math.min(8, pitch * 0.55));
      ctx.fillStyle = isFailed ? theme.danger.edge : theme.rim;
      for (const [at, { failure }] of this.lanes.run.campaign.entries()) {
        if (Boolean(failure) === isFailed) {
          ctx.fillRect((at + 0.5) * pitch - w / 2, isFailed ? 3 : 9, w, isFailed ? 26 : 14);
        }
      }
    }
    const x = (this.#current + 0.5) * pitch;
    brush.shape("M0 0l6 9h-12z", x, 33).fill(theme.ink);
    brush.font(x < width / 2 ? "left" : "right", 400, 13);
    const room = Math.max(x, width - x) - 12;
    brush.text(this.#text, x < width / 2 ? x + 12 : x - 12, 38, theme.ink, room);
  }

  #point({ offsetX, type }: MouseEvent): void {
    const pitch = this.#pitch;
    let least = Number.POSITIVE_INFINITY;
    for (const [at, { failure }] of this.lanes.run.campaign.entries()) {
      const gap = Math.abs((at + 0.5) * pitch - offsetX) - (failure ? REACH : 0);
      if (gap < least) {
        [least, this.pointed] = [gap, at];
      }
    }
    if (type === "click" && least < PITCH_MAX) {
      this.#open();
    }
  }

  #leave(): void {
    this.pointed = undefined;
  }

  #key(event: KeyboardEvent): void {
    const { campaign } = this.lanes.run;
    const now = this.#current;
    const next = {
      ArrowLeft: now - 1,
      ArrowDown: now - 1,
      ArrowRight: now + 1,
      ArrowUp: now + 1,
      PageUp: campaign.findLastIndex(({ failure }, at) => failure && at < now),
      PageDown: campaign.findIndex(({ failure }, at) => failure && at > now),
      Home: 0,
      End: campaign.length - 1,
      Enter: now,
    }[event.key];
    if (next !== undefined && !event.altKey) {
      event.preventDefault();
      event.stopPropagation();
      this.pointed = campaign[next] ? next : now;
      if (event.key === "Enter") {
        this.#open();
      }
    }
  }

  /**
   * Dispatches `raft-seed` for the run that the pointer or the keyboard has chosen. A page that can
   * run the seed cancels the event. If no listener cancels it, as in a saved report, shows the
   * command that repeats the run.
   */
  #open(): void {
    const at = this.#current;
    const detail = this.lanes.run.campaign[at]?.seed;
    if (
      this.dispatchEvent(
        new CustomEvent("raft-seed", { detail, bubbles: true, composed: true, cancelable: true }),
      )
    ) {
      this.lookAt({
        picked: pick(this.lanes, { kind: "seed", at }, this.look.cursorUs),
        span: this.look.span,
      });
    }
  }
}
