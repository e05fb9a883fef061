/** The core's pictures of a story for paper and for files, in the current language. Call these within `enterCore`. */
import { storyPanels, storySvg, type Text } from "../../../../pkg/raftarium.js";
import { currentLanguage, ENGLISH } from "../../../base/text/language.js";
import { translated, worded } from "../../../base/text/say.js";

export function panelsOf(text: string, isMended: boolean): string[] {
  return storyPanels(text, isMended, translate);
}

export function svgFileOf(text: string, isMended: boolean): string {
  const file = storySvg(text, isMended, translate);
  const { code } = currentLanguage();
  // Without a language, a viewer may draw Chinese with Japanese glyphs.
  return code === ENGLISH.code
    ? file
    : file.replace("<svg", `<svg xml:lang="${code}" lang="${code}"`);
}

/** The file's title is also that of a recording, and so is translated by its English. */
function translate(text: Text): string {
  return translated(worded(text));
}
