/** `<raft-workbench-cluster>`: the user's replicas on the stage, with their actions and the client's form. */
import { html, nothing } from "lit";
import { keyed } from "lit/directives/keyed.js";
import stageWords from "../../../../../../src/text/en/stage.json" with { type: "json" };
import words from "../../../../../../src/text/en/workbench.json" with { type: "json" };
import { say } from "../../../../base/text/say.js";
import type { Surroundings } from "../../../../cluster/stage/menu/placing.js";
import type { Menu, MenuItem } from "../../../../cluster/stage/menu-items.js";
import type { RaftStageA11y } from "../../../../cluster/stage/raft-stage-a11y.js";
import { restartIcon } from "../../../../cluster/ui/icons.js";
import { shared } from "../../../../cluster/ui/styles/shared.css.js";
import { pointOn } from "../../../../picture/canvas/pixels.js";
import { harmText } from "../../../../picture/scene/harm.js";
import type { Scene } from "../../../../picture/scene/scene.js";
import { type Subject, sameSubject } from "../../../../picture/scene/subject.js";
import { spotlightAt } from "../../../report/player/scene.js";
import { canvases, Screen, screenStyle } from "../../../report/player/screen.js";
import type { Action } from "../../judge/plan.js";
import { NODES } from "../code/link.js";
import { unfoldIcon } from "../icons.js";
import { WorkbenchPart, workbenchStyle } from "../part.js";
import { type Offer, offersIn, VERBS } from "./offers.js";
import { workbenchSceneAt } from "./picture.js";
import type { Mode } from "./player.js";
import { emptyRecording } from "./recording.js";
import { clusterStyle } from "./run.css.js";

const KEYS = [0, 1, 2, 3, 4];

export class WorkbenchCluster extends WorkbenchPart {
  static override properties = {
    opened: { state: true },
    pointed: { state: true },
    key: { state: true },
    showsCas: { state: true },
  };
  static override styles = [shared, workbenchStyle, screenStyle, clusterStyle];

  /** The subject whose actions are shown. */
  declare private opened: Subject | undefined;
  /** The subject under the pointer or the keyboard's focus. */
  declare private pointed: Subject | undefined;
  /** The key that the user has chosen. */
  declare private key: number | undefined;
  declare private showsCas: boolean | undefined;

  // With commands, this narrow stage has room for only about four entries.
  readonly #screen = new Screen(this, { commands: false });
  #scene: Scene | undefined;
  #offers: Offer[] = [];
  /** The replica that the user chose last. Without one, requests go to the newest leader. */
  #target: number | undefined;

  override willUpdate(): void {
    const { recording, cursorUs, isPlaying, isOpening, step, clusterSize } = this.player;
    const shown = recording ?? emptyRecording(clusterSize);
    this.#target = isOpening ? undefined : this.#target;
    this.key = isOpening ? undefined : this.key;
    this.#scene = workbenchSceneAt(shown, cursorUs, isPlaying);
    this.#offers = recording && !isOpening ? offersIn(recording, this.#scene, this.player) : [];
    this.opened = this.#offerOf(this.opened) && this.opened;
    this.#screen.show(shown.lanes, this.#scene, {
      playing: isPlaying,
      selected: step && !isPlaying ? [step.node + 1] : [],
      focus: this.opened ?? this.pointed,
      spotlight: isPlaying ? undefined : spotlightAt(shown.playback, cursorUs),
    });
  }

  override render() {
    const { recording, isLoading, isPlaying } = this.player;
    const harm = this.#scene?.harm;
    const card = this.#scene?.clients[0];
    const isSpoken = card?.state && (!isPlaying || card.name === stageWords.card_you);
    const point = (subject: Subject | undefined) => {
      this.pointed = sameSubject(subject, this.pointed) ? this.pointed : subject;
    };
    return html`${this.#bar()}
      <div class="stage" part="stage">
        <div class="screen ${this.pointed ? "pointing" : ""}"
          @pointermove=${(event: PointerEvent) => point(this.#at(event))}
          @pointerleave=${() => point(undefined)}
          @pointerdown=${this.#press}
          @click=${(event: MouseEvent) => this.#open(this.#at(event))}>${canvases}</div>
        <raft-stage-a11y ?hidden=${!recording}
          .listed=${{ items: this.#offers, keys: words.stage_keys }}
          .place=${this.#place}
          .open=${(subject: Subject) => this.#open(subject)}
          .moved=${point}></raft-stage-a11y>
        ${harm ? nothing : this.#screen.commandsBox()}
        ${this.#actions()}
        ${isLoading ? html`<p class="loading">${words.loading}</p>` : nothing}
      </div>
      <p class="unseen harm" aria-live="polite">${harm && harmText(harm, (id) => `n${id}`)}</p>
      <p class="unseen card" aria-live="polite">${isSpoken ? `${card.name}: ${card.state?.text}` : nothing}</p>
      ${recording ? this.#form() : html`<p class="client muted">${words.no_run}</p>`}`;
  }

  #bar() {
    const { player } = this;
    const size = player.recording?.run.nodes.length ?? player.clusterSize;
    const sizes = player.settings?.stage === "store" ? [1] : [...new Set([...NODES, size])].sort();
    const start = (nodes: number) => player.startCluster(nodes);
    const segment = (mode: Mode) =>
      html`<button aria-pressed=${player.mode === mode} ?disabled=${mode === "test" && !player.choices.test}
        @click=${() => player.turnTo(mode)}>${words[mode]}</button>`;
    return html`<div class="bar">
      ${
        player.mode === "play"
          ? html`<select aria-label=${words.cluster_size} @change=${({ target }: Event) => start(Number((target as HTMLSelectElement).value))}>
                ${sizes.map((count) => html`<option value=${count} .selected=${count === size}>${say(words.cluster_of, { count })}</option>`)}
              </select>
              <button class="plain" aria-label=${words.new_cluster} title=${words.new_cluster} @click=${() => start(size)}>${restartIcon}</button>`
          : html`<h2>${player.choice?.row?.title ?? words.your_cluster}</h2>`
      }
      <div class="segments" role="group" aria-label=${words.mode}>${segment("test")}${segment("play")}</div>
    </div>`;
  }

  #actions() {
    const offer = this.#offerOf(this.opened);
    const [subject, canvas] = [offer && this.#place(offer.subject), this.#find(".front")];
    if (!offer || !subject || !canvas) {
      return nothing;
    }
    const close = () => {
      this.opened = undefined;
      // After a click, the focus would leave a ring around the subject.
      if (this.#find("raft-action-menu")?.shadowRoot?.querySelector(":focus-visible")) {
        (this.#find("raft-stage-a11y") as RaftStageA11y).focusOn(offer.subject);
      }
    };
    const act = (action: Action) => {
      close();
      // A request to a replica that was just cut off is worth trying. Otherwise the leader gets it.
      this.#target = action.kind === "cut" ? this.#target : undefined;
      void this.player.act(action);
    };
    const leave = ({ currentTarget, relatedTarget }: FocusEvent) => {
      if (relatedTarget instanceof Node && !(currentTarget as Node).contains(relatedTarget)) {
        this.opened = undefined;
      }
    };
    const items = offer.actions.map(([name, action, refused]) => {
      const [label, what] = VERBS[name];
      return { name, label, what, refused, group: "", command: { run: () => act(action) } };
    });
    const menu: Menu = {
      title: offer.subject.kind === "replica" ? `n${offer.subject.id}` : offer.label,
      note: offer.note ?? "",
      items,
      first: items.map(({ name }) => name),
    };
    // The ring fills this stage, so a menu that spared the other replicas would be far from its own.
    const around: Surroundings = {
      width: canvas.clientWidth,
      height: canvas.clientHeight,
      subject,
      replicas: [subject],
    };
    return keyed(
      this.opened,
      html`<raft-action-menu .menu=${menu} .variables=${[]} .openers=${[]} .around=${around} .dismiss=${close}
        .choose=${(chosen: MenuItem) => items.find(({ label }) => label === chosen.label)?.command.run()}
        @focusout=${leave} @mousedown=${(event: Event) => event.preventDefault()}
        @keydown=${({ key }: KeyboardEvent) => key === "Escape" && close()}></raft-action-menu>`,
    );
  }

  #form() {
    const { player } = this;
    const replicas = this.#scene?.replicas ?? [];
    const running = replicas.filter(({ status }) => status === "running");
    const [leader] = running
      .filter(({ role }) => role === "leader")
      .sort((one, other) => (other.term ?? 0) - (one.term ?? 0));
    const id = (replicas[this.#target ?? -1] ?? leader ?? running[0])?.id ?? 1;
    const [node, name] = [id - 1, `n${id}`];
    // Go on with the key that the test's clients have used last.
    const key =
      this.key ??
      Number(
        player.recording?.run.operations.findLast(({ called_us }) => called_us <= player.actionUs)
          ?.key ?? 0,
      );
    const field = (name: string) => this.#find(`[name=${name}]`) as HTMLInputElement;
    const submit = (actionOf: (value: number) => Action) => (event: SubmitEvent) => {
      event.preventDefault();
      if (field("value").reportValidity()) {
        void player.act(actionOf(field("value").valueAsNumber));
        // A read shows which write it has seen only if the values differ.
        field("value").stepUp();
      }
    };
    return html`<div class="client">
      <form @submit=${submit((value) => ({ kind: "write", node, key, value }))}>
        <select name="key" aria-label=${words.key} @change=${() => Object.assign(this, { key: Number(field("key").value) })}>
          ${[...new Set([...KEYS, key])].map((one) => html`<option value=${one} .selected=${one === key}>k${one}</option>`)}
        </select>
        =
        <input name="value" type="number" required min="0" max="999999" value="7" aria-label=${words.value} />
        <button>${say(words.write_to, { node: name })}</button>
        <button type="button" aria-label=${say(words.read_from, { node: name })} @click=${() => player.act({ kind: "read", node, key })}>${words.read}</button>
        <button type="button" title=${words.cas_about} aria-expanded=${Boolean(this.showsCas)}
          @click=${() => Object.assign(this, { showsCas: !this.showsCas })}>${words.cas}${unfoldIcon}</button>
      </form>
      <form ?hidden=${!this.showsCas} @submit=${submit((to) => ({ kind: "cas", node, key, from: field("from").valueAsNumber, to }))}>
        <label>${say(words.cas_from, { key })} <input name="from" type="number" required min="0" max="999999999" value="7" /></label>
        <button>${say(words.cas_to, { node: name })}</button>
      </form>
    </div>`;
  }

  /** Stops time when a message is pressed, so that it is still there for the click. */
  #press(event: PointerEvent): void {
    if (this.#at(event)?.kind === "message") {
      this.player.pause();
    }
  }

  #open(subject: Subject | undefined): void {
    this.opened = subject;
    this.#target = subject?.kind === "replica" ? subject.id - 1 : subject && this.#target;
    this.requestUpdate();
  }

  #at(event: MouseEvent): Subject | undefined {
    const { x, y } = pointOn(event.target as HTMLElement, event);
    const subject = this.#screen.stage?.at(x, y);
    return this.#offerOf(subject) || (subject?.kind === "message" && this.player.isPlaying)
      ? subject
      : undefined;
  }

  #offerOf(subject: Subject | undefined): Offer | undefined {
    return this.#offers.find((offer) => sameSubject(offer.subject, subject));
  }

  readonly #place = (subject: Subject) => this.#screen.stage?.place(subject);

  #find(selector: string): HTMLElement | null {
    return this.renderRoot.querySelector(selector);
  }
}
