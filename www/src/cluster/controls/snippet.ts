/**
 * Shows the code that embeds a run or an exercise in another page, for each publishing system.
 */
import { css, html, nothing } from "lit";
import { live } from "lit/directives/live.js";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import embed from "../../../../src/text/en/embed.json" with { type: "json" };
import { CODES } from "../../base/languages/language-files.js";
import { matching } from "../../base/languages/translations.js";
import { currentLanguage } from "../../base/text/language.js";
import { shown } from "../../base/text/say.js";
import {
  configuresScript,
  type Embedding,
  filesFor,
  LIGHT_ARCHIVE,
  SYSTEMS,
  type System,
  snippet,
  takesPicture,
} from "../../base/text/snippets.js";
import { copyText } from "../ui/clipboard.js";
import { choicesIn } from "../ui/embed-choices.js";
import { choicesOf, select } from "../ui/fields.js";
import { download } from "../ui/files/download.js";
import { saveIcon } from "../ui/icons.js";
import { Part } from "../ui/part.js";
import { shared } from "../ui/styles/shared.css.js";

/** nginx and Apache refuse a request for an address of more than about this many characters. */
const ADDRESS_MAX = 8000;

export class RaftSnippet extends Part {
  static override properties = {
    embedding: { attribute: false },
    savedPicture: { attribute: false },
    pictureToggled: { attribute: false },
    say: { attribute: false },
  };
  declare embedding: Embedding;
  /** The SVG that “Picture (SVG)” saves, if the code may hold a picture of another moment. */
  declare savedPicture: string | undefined;
  /** Called when the author ticks or unticks the picture's box. */
  declare pictureToggled: (() => void) | undefined;
  /** Shows the outcome of a button, in place of the status line. */
  declare say: ((text: string) => void) | undefined;

  static override styles = [
    shared,
    css`
      .buttons {
        display: flex;
        flex-wrap: wrap;
        gap: 0.5rem;
        align-items: center;
        justify-content: space-between;
        margin-block-end: 0.5rem;
      }
      label,
      select {
        min-width: 0;
        max-width: 100%;
        white-space: nowrap;
      }
      textarea {
        box-sizing: border-box;
        width: 100%;
        height: 12rem;
        border: 1px solid var(--_edge);
        border-radius: 6px;
        background: var(--_ground);
        color: inherit;
        font-family: var(--_mono);
        font-size: 0.8125rem;
      }
    `,
  ];

  override render() {
    const { embedding } = this;
    const choices = choicesIn(this.controller);
    const { system, pictured } = choices;
    const language = translationFor(embedding);
    const { linkBase: base } = this.controller.state;
    const site = base?.startsWith("http") ? base : undefined;
    const picture = pictured ? embedding.picture : undefined;
    const code = snippet(system, { ...embedding, site, picture, language });
    // A frame has a lesson in its query, which goes to the server.
    const isFrame = ["iframe", "sandbox", "jupyter"].includes(system);
    const isTooLong = isFrame && embedding.lesson && code.length > ADDRESS_MAX;
    return html`<div class="buttons">
        <label>
          ${words.for}
          ${select(system, choicesOf(SYSTEMS), (system) => {
            choices.system = system;
            this.requestUpdate();
          })}
        </label>
        <button @click=${this.#copy}>${words.copy}</button>
        <label title=${words.embed_picture_about}>
          <input
            type="checkbox"
            .checked=${live(pictured)}
            ?disabled=${!takesPicture(system)}
            @change=${this.#choosePicture}
          />
          ${words.embed_picture}
        </label>
        <button @click=${this.#save}>${saveIcon} ${words.picture_svg}</button>
      </div>
      <textarea
        readonly
        spellcheck="false"
        aria-label=${words.code}
        .value=${code}
        @focus=${(event: Event) => (event.target as HTMLTextAreaElement).select()}
      ></textarea>
      ${isTooLong ? html`<p role="alert">${embed.long_address}</p>` : nothing}
      ${system === "jupyter" && language ? html`<p role="alert">${embed.english_in_jupyter}</p>` : nothing}
      <p class="muted">
        ${advice(system, site, language)} ${system === "hugo" ? words.embed_hugo : nothing}
      </p>`;
  }

  #report(text: string): void {
    if (this.say) {
      this.say(text);
    } else {
      this.controller.say(text);
    }
  }

  readonly #choosePicture = (event: Event) => {
    choicesIn(this.controller).pictured = (event.target as HTMLInputElement).checked;
    this.pictureToggled?.();
    this.requestUpdate();
  };

  readonly #copy = async () => {
    const area = this.renderRoot.querySelector("textarea");
    const isCopied = await copyText(area?.value ?? "", area);
    this.#report(isCopied ? words.on_the_clipboard : words.copy_from_the_field);
  };

  readonly #save = () => {
    const picture = this.savedPicture ?? this.embedding.picture ?? "";
    this.#report(download("moment.svg", "image/svg+xml", picture));
  };
}

/** Returns the code of the figure's language, unless that is English. A revised tag keeps its own. */
function translationFor({ attributes }: Embedding): string | undefined {
  return matching(attributes?.lang ?? currentLanguage().code, CODES);
}

/** Says which files the author needs, with a link if our own site serves them. */
function advice(system: System, site: string | undefined, language: string | undefined) {
  const files = filesFor(system, site !== undefined, language);
  const [file] = files;
  if (file === undefined) {
    return nothing;
  }
  const placing = configuresScript(system) ? words.embed_site_script : words.embed_script;
  const text =
    file === LIGHT_ARCHIVE
      ? words.embed_light
      : shown(placing, { files: html`<code>${files.join(", ")}</code>` });
  const links = files.map(
    (file) =>
      site &&
      html` <a href=${new URL(file, site).href} download>${shown(words.embed_load, { file: html`<code>${file}</code>` })}</a>`,
  );
  return html`${text}${links}`;
}
