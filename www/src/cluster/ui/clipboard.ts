import { currentLanguage, useLanguage } from "../../base/text/language.js";

/**
 * Puts a text on the clipboard, and returns false if the browser refuses. The text is then selected in the element
 * `shownIn`, so that the user can copy it with the keyboard.
 */
export async function copyText(text: string, shownIn?: Element | null): Promise<boolean> {
  const language = currentLanguage();
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    if (shownIn?.matches("input, textarea")) {
      (shownIn as HTMLInputElement).select();
    } else if (shownIn) {
      getSelection()?.selectAllChildren(shownIn);
    }
    return false;
  } finally {
    // A figure in another language may have run during the wait.
    useLanguage(language);
  }
}
