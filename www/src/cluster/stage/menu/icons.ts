/** The line drawings beside the main verbs of an action menu. */
import { html, nothing, svg } from "lit";

const BARS = "M9 6v12M15 6v12";
const TRIANGLE = "M8 5v14l11-7z";
const BROKEN_LINE = "M2 12h4M18 12h4M11 6l-2 12M15 6l-2 12";
const JOINED_LINE = "M3 12h18M7 8l-4 4 4 4M17 8l4 4-4 4";

/** The paths, by the name of an action or of another line of the menu. */
const PATHS: Record<string, string> = {
  crash: "M13 3 5 14h6l-1 7 9-11h-6z",
  restart: "M12 3v8M7 6.5a7.5 7.5 0 1 0 10 0",
  reboot: "M19 12a7 7 0 1 1-2.5-5.4M17 2.5V7h-4.5",
  time_out: "M12 4a8 8 0 1 0 .01 0M12 8v4l3 2",
  request: "M12 5v14M5 12h14",
  pause: BARS,
  hold: BARS,
  hold_next: BARS,
  resume: TRIANGLE,
  release: TRIANGLE,
  unclog: TRIANGLE,
  isolate: BROKEN_LINE,
  partition: BROKEN_LINE,
  cut: BROKEN_LINE,
  leave: BROKEN_LINE,
  rejoin: JOINED_LINE,
  heal: JOINED_LINE,
  return: JOINED_LINE,
  clog: "M6 4h12M6 20h12M7 4c0 7 10 9 10 16M17 4c0 7-10 9-10 16",
  drop: "M6 6l12 12M18 6 6 18",
  duplicate: "M9 9h11v11H9zM5 15V5h10",
  deliver: "M3 12h13M11 7l5 5-5 5M20 5v14",
  store: "M4 5h16v14H4zM4 12h16M10 5v14",
  why: "M8 8.5a4 4 0 1 1 6 3.5c-1.5.8-2 1.5-2 3M12 19v.5",
  more: "M5 12h.5M12 12h.5M19 12h.5",
  back: "M14 6l-6 6 6 6",
};

export function iconOf(name: string) {
  const path = PATHS[name];
  return path
    ? html`<svg viewBox="0 0 24 24" aria-hidden="true">${svg`<path d=${path} />`}</svg>`
    : nothing;
}
