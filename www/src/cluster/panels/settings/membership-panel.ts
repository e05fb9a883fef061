/**
 * The panel for changing the membership. The user composes the new membership, which is sent to the
 * leader in one request (§6).
 */
import { css, html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../../src/text/en/settings.json" with { type: "json" };
import { membershipText, replicaName, sentence } from "../../../base/text/names.js";
import { say, worded } from "../../../base/text/say.js";
import {
  configurationOf,
  type Place,
  placed,
  placeIn,
  standingIn,
  type TargetMembers,
  targetMembersOf,
} from "../../../base/wasm/membership.js";
import type { State } from "../../../model/state/state.js";
import { Part } from "../../ui/part.js";
import { panel } from "../../ui/styles/panel.css.js";
import { shared } from "../../ui/styles/shared.css.js";

const placeNames = (): Record<Place, string> => ({
  voter: words.voter,
  learner: words.learner,
  outsider: words.out,
});

export class RaftMembershipPanel extends Part {
  static override properties = { draft: { state: true } };
  static override readonly draws = ["frame"] as const;
  /** The membership that the user has chosen but not yet requested. */
  declare private draft: TargetMembers | undefined;

  static override styles = [
    shared,
    panel,
    css`
      td,
      thead th + th {
        width: 25%;
        text-align: center;
      }
      tbody th {
        vertical-align: middle;
      }
      td label {
        justify-content: center;
        min-height: 1.5rem;
        width: 100%;
      }
      @media (pointer: coarse) {
        td label {
          min-height: 2.5rem;
        }
      }
      p + p,
      table + p {
        margin-block-start: 0.5rem;
      }
    `,
  ];

  override stateChanged(before: State, after: State): void {
    super.stateChanged(before, after);
    if (before.run !== after.run) {
      this.#forget();
    }
  }

  override render() {
    const { run, frame } = this.controller.state;
    const view = frame?.view;
    const membership = view && configurationOf(view);
    if (!view || !membership) {
      return nothing;
    }
    const draft = this.draft ?? targetMembersOf(membership);
    const refusal = this.draft && run?.look((world) => world.refusal({ change_membership: draft }));
    const hasOutsider = view.replicas.some(({ id }) => standingIn(membership, id) === "outsider");
    const wayToMore = say(words.for_a_further_replica, {
      field: words.extra_replicas_not_members,
      button: words.restart,
    });
    return html`
      <h2 id="heading">${words.membership}</h2>
      <p class="muted">${say(words.now, { membership: membershipText(membership) })}</p>
      <table aria-labelledby="heading">
        <thead>
          <tr>
            <th>${words.replica}</th>
            ${Object.values(placeNames()).map((name) => html`<th>${name}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${view.replicas.map(({ id }) => this.#row(id, draft))}
        </tbody>
      </table>
      <p>
        <button class="primary" ?disabled=${this.draft === undefined || refusal !== undefined} @click=${() => this.#change(draft)}>
          ${words.change}
        </button>
        <button ?disabled=${this.draft === undefined} @click=${() => this.#forget()}>${words.reset}</button>
      </p>
      <p class="warning" aria-live="polite" .textContent=${refusal ? sentence(worded(refusal)) : ""}></p>
      ${hasOutsider ? nothing : html`<p class="muted">${wayToMore}</p>`}
    `;
  }

  #row(id: number, draft: TargetMembers) {
    const now = placeIn(draft, id);
    const choose = (place: Place) => {
      this.draft = placed(draft, id, place);
    };
    return html`<tr>
      <th scope="row">${replicaName(id)}</th>
      ${(Object.keys(placeNames()) as Place[]).map(
        (place) => html`<td>
          <label>
            <input
              type="radio"
              name=${`place-${id}`}
              aria-label=${`${replicaName(id)} ${placeNames()[place]}`}
              .checked=${live(place === now)}
              @change=${() => choose(place)}
            />
          </label>
        </td>`,
      )}
    </tr>`;
  }

  /** Requests the membership change. A refused draft is kept, so that the user can try again. */
  #change(draft: TargetMembers) {
    if (this.controller.attempt({ change_membership: draft })) {
      this.#forget();
    }
  }

  #forget() {
    this.draft = undefined;
  }
}
