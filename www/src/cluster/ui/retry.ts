/** The message and the button for a download that has failed. */
import { html } from "lit";
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { isOutdated } from "../../base/loading/entry.js";
import { retryDownloads } from "../../base/loading/lazy.js";
import { say } from "../../base/text/say.js";
import { errorText } from "../../base/wasm/errors.js";
import { styled } from "./styled.js";

export function notLoadedText(error: unknown): string {
  return say(words.part_not_loaded, { reason: errorText(error) });
}

export function retryButton(retry: () => Promise<void> = retryDownloads) {
  if (isOutdated()) {
    // The page is the host's, and may hold unsaved work, so the reader decides.
    return html`<button class="retry" @click=${() => location.reload()}>${words.reload}</button>`;
  }
  const click = async ({ currentTarget }: Event) => {
    // A button with `disabled` would lose the focus.
    const button = currentTarget as HTMLButtonElement;
    button.ariaDisabled = "true";
    await retry();
    button.ariaDisabled = null;
  };
  return html`<button class="retry" @click=${click}>${words.retry}</button>`;
}

/** Gives the style sheets below an element the text of a part that is still on its way. */
export function placeholderText(): unknown {
  return styled({ "--_not-loaded": JSON.stringify(words.not_loaded_yet) });
}
