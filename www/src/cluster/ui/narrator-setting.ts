/** The reader's choice of whether time waits for the narrator. It applies to every cluster of a page. */
import { stored } from "./storage.js";

const KEY = "raftarium.tours";

let isWanted = true;
let keepsInBrowser = false;

/** Reads the choice from `localStorage`, and keeps it there from now on. Only our own site may do so. */
export function keepToursInBrowser(): void {
  keepsInBrowser = true;
  isWanted = stored((storage) => storage.getItem(KEY)) !== "off";
}

export function wantsTours(): boolean {
  return isWanted;
}

export function chooseNarrator(wanted: boolean): void {
  isWanted = wanted;
  if (keepsInBrowser) {
    stored((storage) => storage.setItem(KEY, wanted ? "on" : "off"));
  }
}
