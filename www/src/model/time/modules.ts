/** `Controller` creates the modules of one element, and gives each only those that it names with `Uses`. */

import type { Actions } from "../run/actions.js";
import type { Host } from "../run/host.js";
import type { Basics } from "../run/live.js";
import type { Pace } from "../run/pace.js";
import type { Session } from "../run/session.js";
import type { Display } from "../run/shown.js";
import type { WantedRun } from "../run/wanted-run.js";
import type { TimeTravel } from "./travel.js";

export type Uses<Name extends keyof Modules> = Readonly<Pick<Modules, Name>>;

/** Each module uses only those before it. */
interface Modules extends Basics {
  host: Host;
  display: Display;
  pace: Pace;
  session: Session;
  wanted: WantedRun;
  actions: Actions;
  time: TimeTravel;
}
