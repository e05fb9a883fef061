/** The reader's choice of whether their own requests are shown hop by hop. It applies to every cluster of a site. */
import { stored } from "./storage.js";

const KEY = "raftarium.tours";

/** The choice, if the browser refused to store it. */
let unstored: boolean | undefined;

export function wantsTours(): boolean {
  return unstored ?? stored((storage) => storage.getItem(KEY)) !== "off";
}

export function chooseTours(wanted: boolean): void {
  const isStored = stored((storage) => {
    storage.setItem(KEY, wanted ? "on" : "off");
    return true;
  });
  unstored = isStored ? undefined : wanted;
}
