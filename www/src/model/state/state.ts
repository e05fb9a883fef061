/**
 * The state that all parts of the element render. This module does not depend on elements or on
 * Lit.
 */

import type {
  Intervention,
  Recording,
  ReplicaDetail,
  ShippedTitle,
} from "../../../pkg/raftarium.js";
import type { JournalLine } from "../../base/text/events/journal.js";
import type { Sort } from "../../base/text/events/sorts.js";
import { FOLLOWING, type LogWindow } from "../../picture/paint/look.js";
import type { Pointing, Subject } from "../../picture/scene/subject.js";
import type { Frame, Shown } from "../world/frame.js";
import type { RunningWorld, WorldSource } from "../world/running-world.js";
import type { Opening } from "./opening.js";
import type { SharedRun } from "./shared-run.js";
import type { Status } from "./status.js";
import { NO_TIME, type TimeState } from "./time-state.js";

/** The scenario that runs by default. */
export const FIRST_SCENARIO = "first-election";
/** The scenario for labs that were written for RaftScope. Students count on its puts never being retried. */
export const RAFTSCOPE = "raftscope";

/** The arrangements of the stage. */
export const LAYOUTS = ["ring", "rows", "disk", "regions"] as const;

/**
 * The names of the tabs and views that show the laboratory's instruments. See `features/lab/parts.ts`. The
 * `flaws` tab is the second half of the `rules` tab.
 */
const LAB_TABS = ["search", "rules", "flaws"] as const;
const LAB_STAGE_MODES = ["clients", "plots", "comparison"] as const;
export type Instrument = (typeof LAB_TABS | typeof LAB_STAGE_MODES)[number];

export function isInstrument(name: string): name is Instrument {
  return [...LAB_TABS, ...LAB_STAGE_MODES].includes(name as Instrument);
}

/** The entry point to the laboratory's instruments. It first fetches the code that it needs. */
export interface Instruments {
  /** Opens the “Search” tab, with the displayed moment as the starting point. */
  search(mode: SearchMode): void;
}

export type SearchMode = "break" | "goal" | "certainty";

/** The instruments that let time run. */
const TIMED: readonly string[] = ["search", "comparison"] satisfies Instrument[];

/** True unless the tab or view with this name needs a feature that the run lacks. */
export function suits(run: RunningWorld | undefined, name: string): boolean {
  return run?.offers.clocks !== false || !TIMED.includes(name);
}

/** True unless the name is an instrument's tab or view, and the element has no instruments or the run does not suit it. */
export function offers({ instruments, run }: State, name: string): boolean {
  return (instruments !== undefined && suits(run, name)) || !isInstrument(name);
}

/** Links store these names, so the tab of the narration stays `story`. */
export const TABS = [
  "story",
  "inspect",
  "events",
  "table",
  "settings",
  "legend",
  ...LAB_TABS,
] as const;
export type Tab = (typeof TABS)[number];

/**
 * The state of the side panel. If there is no room beside the stage, a panel that the user has
 * `opened` may lie over the logs. A panel that a host or a link has `docked` never covers anything.
 */
export type PanelState = "closed" | "opened" | "docked";

/** The subject of a “Why?” question: a log entry, or the latest event. */
export type WhyTopic = { readonly replica: number; readonly index: number } | "moment";

/**
 * The views of the world: the ring with the logs, the space-time diagram, both together, or an
 * instrument.
 */
export const STAGE_MODES = [...LAYOUTS, "both", "spacetime", ...LAB_STAGE_MODES] as const;
export type StageMode = (typeof STAGE_MODES)[number];

/** A filter for the list of all events. */
export interface EventFilter {
  /**
   * Keeps only the events that involve the replica with this ID, including messages to or from it.
   * A negative number selects a client, and `undefined` keeps all events.
   */
  readonly at: number | undefined;
  /** Keeps only the events whose sentence contains this text, such as a key. */
  readonly sought: string;
  /** Keeps only the events of this category. `undefined` keeps all. */
  readonly sort: Sort | undefined;
}

/**
 * All the state that the element displays. Each change replaces it with a new object. The narrator and
 * the features declare further optional fields beside their types.
 */
export interface State extends TimeState {
  /** The replicas' names in the story that this cluster continues. Only the canvas shows them. @internal */
  readonly aliases?: readonly string[];
  /** The moment that the panels describe. It is updated a few times per second. @internal */
  readonly shown: Shown;
  /** The live run, on which the controls act. */
  readonly run: RunningWorld | undefined;
  /** The live run's frame, which is updated together with `shown`. */
  readonly frame: Frame | undefined;
  /** The live run's latest events, each described in a sentence. */
  readonly journal: readonly JournalLine[];
  /** True once the user has sent a request with the form or a menu, in any run. @internal */
  readonly hasRequested?: boolean;
  /** True while a figure that has ended is paused by itself, and not by its reader. @internal */
  readonly hasEnded?: boolean;
  /** True from a step until the user or the host plays or pauses. @internal */
  readonly isStepping?: boolean;
  /** The replicas before the latest step forward, until the run plays, moves elsewhere or gets an action. @internal */
  readonly beforeStep?: readonly ReplicaDetail[] | undefined;
  /** True if the run has actions and was opened after its start, until the reader watches it from there or acts. @internal */
  readonly hasUnseenStart?: boolean;
  /** The link with actions that our own site has opened. It outlasts “Start again”. @internal */
  readonly sharedRun?: SharedRun | undefined;
  /** The opening of the live run, or of the sleeping one. @internal */
  readonly opening?: Opening | undefined;
  /** True on our own site, where the element fills the window. @internal */
  readonly fillsWindow: boolean;
  /** True if the element keeps its panels and branches under the button “Explain”. @internal */
  readonly hasExplain?: boolean;
  /** The URL of the page that shared links point to, or `undefined` if this element offers no links. @internal */
  readonly linkBase?: string | undefined;
  /** The actions of the figure that the dialog “Embed” is revising. @internal */
  readonly revisedActions?: readonly Intervention[];
  /** True while `shown` is the poster's moment, and the live run waits at its start. @internal */
  readonly showsPoster?: boolean;
  /** The text of the live region. @internal */
  readonly spoken?: string | undefined;
  /** True if a host's speed or the help has turned this element's narrator off, until the reader uses the switch. @internal */
  readonly isNarratorOff?: boolean;
  readonly playing: boolean;
  /** The ratio of virtual time to wall time. */
  readonly speed: number;
  /** True if the computer is too slow for the requested speed. */
  readonly slipping: boolean;
  /** The shipped scenarios. The list is empty until the core is loaded. */
  readonly shipped: readonly ShippedTitle[];
  /** The requested scenario or recording, from which the running world is created. */
  readonly source: WorldSource;
  /** The seed that the tag or its script has chosen for every reader. @internal */
  readonly hostSeed?: number | undefined;
  /** The seed in use, or the one asked for. */
  readonly seed: number | undefined;
  /** The subject in the inspector. */
  readonly inspected: Subject | undefined;
  /** The entry or event that the user has asked “Why?” about, if any. */
  readonly whyTopic: WhyTopic | undefined;
  /** The selected event of the trace. */
  readonly happening: number | undefined;
  /** The IDs of the selected replicas, in ascending order. */
  readonly selected: readonly number[];
  /** True while the user is choosing a partition. A click on a replica then selects it. */
  readonly splitting: boolean;
  /** The part of the logs that is displayed. */
  readonly logs: LogWindow;
  /**
   * The filter for the list of all events. With `undefined`, only the important events are listed.
   */
  readonly eventFilter: EventFilter | undefined;
  /**
   * The replicas, terms, entries or values that the user's pointer is on, in a step's text or on
   * the stage.
   */
  readonly pointing: Pointing | undefined;
  /** The ID of the message whose row in the list has the focus or the pointer. @internal */
  readonly pointedMessage?: number | undefined;
  /** The subject whose action menu is open. */
  readonly opened: Subject | undefined;
  /** True if that menu begins at its page “Variables”. @internal */
  readonly opensAtVariables?: boolean;
  /** The laboratory's instruments, if the element has them. */
  readonly instruments?: Instruments | undefined;
  readonly panel: PanelState;
  readonly tab: Tab;
  readonly stageMode: StageMode;
  /** The topic with which the help begins, while it is open. */
  readonly helpShown: "keys" | "how" | false;
  /** @internal */
  readonly statusLine: Status | undefined;
  /** The sentence in the status line, for hosts. */
  readonly status: string;
  /** A link that is shown for the user to copy, because the clipboard is unavailable. */
  readonly link: string | undefined;
  /** The message about a failure, until it is closed. */
  readonly failure: string | undefined;
  /** True if the last failure is that a link, a file or a name could not be opened. */
  readonly unopened: boolean;
  /** The reason, in English, why the first source can't be opened. No cluster runs until there is another source. */
  readonly refusal: string | undefined;
  /** True if the last failure is that of a download. */
  readonly offersRetry: boolean;
  /**
   * The first sentences of `failure`, which describe the damage, if the world has halted at a
   * violation or an alarm.
   */
  readonly harm: string | undefined;
  /**
   * The reason why the WebAssembly core could not be loaded, or `undefined` if it is loaded or
   * still loading.
   */
  readonly unavailable: string | undefined;
  /** The recording of the run, if the core failed or the world could not be fully restored. */
  readonly givenUp: Recording | undefined;
  /** A counter that increases whenever the colours may have changed. */
  readonly colours: number;
  /** True while the element is scrolled out of view, or has not been in view yet. */
  readonly offScreen: boolean;
}

/** The values to which the state is reset whenever a new world starts. */
export const OF_NEW_WORLD = {
  ...NO_TIME,
  beforeStep: undefined,
  inspected: undefined,
  pointing: undefined,
  pointedMessage: undefined,
  whyTopic: undefined,
  happening: undefined,
  selected: [],
  splitting: false,
  logs: FOLLOWING,
  statusLine: undefined,
  status: "",
} as const;

/** Returns the state of an element that has no world yet. */
export function stateAtFirst(playing: boolean, speed: number): State {
  return {
    ...OF_NEW_WORLD,
    shown: { run: undefined, frame: undefined, isCopy: false },
    run: undefined,
    frame: undefined,
    journal: [],
    playing,
    speed,
    slipping: false,
    shipped: [],
    source: FIRST_SCENARIO,
    seed: undefined,
    eventFilter: undefined,
    opened: undefined,
    panel: "closed",
    tab: "story",
    stageMode: "ring",
    helpShown: false,
    link: undefined,
    failure: undefined,
    unopened: false,
    refusal: undefined,
    offersRetry: false,
    harm: undefined,
    unavailable: undefined,
    givenUp: undefined,
    colours: 0,
    offScreen: true,
    fillsWindow: false,
  };
}
