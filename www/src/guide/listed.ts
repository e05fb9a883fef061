import { currentLanguage, ENGLISH } from "../text/language.js";
import { joined } from "../text/say.js";

/** Makes a list for the guide's instructions. In English these have a comma before the last item, unlike the core's. */
export function listed(join: "and" | "or", items: readonly string[]): string {
  const type = join === "and" ? "conjunction" : "disjunction";
  return currentLanguage() === ENGLISH
    ? new Intl.ListFormat("en", { type }).format(items)
    : joined(join, items);
}
