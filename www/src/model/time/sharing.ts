/**
 * Shares a run as a link or a file. A link holds the scenario, the seed, the actions on every
 * branch, the displayed moment and the display settings. A file holds the run without a size limit.
 */
import words from "../../../../src/text/en/status.json" with { type: "json" };
import type {
  Address,
  Branches,
  Recording,
  Scenario,
  SharedHappened,
  SharedSubject,
  SharedView,
} from "../../../pkg/raftarium.js";
import { type Sort, sortNames } from "../../base/text/events/sorts.js";
import { joined } from "../../base/text/say.js";
import { isLink, openLink, openTestLink, testLinkOf } from "../../base/wasm/load.js";
import { payloadOf, tagOf } from "../../base/wasm/match.js";
import { withoutTest } from "../../base/wasm/without-test.js";
import { FOLLOWING, type LogWindow } from "../../picture/paint/look.js";
import type { Subject } from "../../picture/scene/subject.js";
import { showsReplay } from "../run/shown.js";
import { type EventFilter, offers, STAGE_MODES, type State, TABS } from "../state/state.js";
import { inCopy, playedTo } from "../world/copies.js";
import type { WorldSource } from "../world/running-world.js";
import { FIRST_SPEED, SPEED_MIN } from "../world/speed.js";
import type { Uses } from "./modules.js";

/** A link, and the settings that the host wrote beside it. The link does not change those. */
export interface Written {
  link?: WorldSource;
  paused?: boolean;
  speed?: boolean;
  layout?: boolean;
}

type Needs = Uses<"store" | "host" | "live" | "status" | "pace" | "time">;

export class Sharing {
  /** The contents of the element's tag, until the first world has opened. */
  written: Written = {};
  /** The link from which the running world was opened, if any. @internal */
  openedLink: WorldSource | undefined;
  readonly #uses: Needs;
  readonly #dockPanel: () => void;

  constructor(uses: Needs, dockPanel: () => void) {
    this.#uses = uses;
    this.#dockPanel = dockPanel;
  }

  /** The display settings, as a link holds them. */
  get view(): SharedView {
    const { store, pace } = this.#uses;
    const isUsual = pace.speed === (store.state.opening?.speed ?? FIRST_SPEED);
    return { ...viewOf(store.state), ...(!isUsual && { speed_ppm: Math.round(pace.speed * 1e6) }) };
  }

  /** The name of the built-in test whose unchanged run is shown, if any. */
  get builtInTest(): string | undefined {
    const { store, live } = this.#uses;
    const name = store.state.opening?.builtInTest;
    const isShown = ({ shown, branches }: Branches) => shown === branches[0]?.id;
    return name && live.run?.look((world) => isShown(world.branches())) ? name : undefined;
  }

  /**
   * Returns the link to the shown run and moment, or `undefined` if there is no world. Every link comes from here.
   * `run` may be a replay's copy of the live run.
   */
  address(run = this.#uses.live.run): Address | undefined {
    const { view, builtInTest: name } = this;
    return run?.look((world) => {
      if (name === undefined) {
        return world.link(view);
      }
      // The link to a built-in test has neither other branches nor names.
      const { branches, now: moment } = world.branches();
      const whole = branches.length === 1 && branches[0]?.name === "";
      const long = whole ? undefined : world.link(view);
      const { compared, ...alone } = view;
      const fragment = testLinkOf({ name, seed: world.seed, shown: { moment, view: alone } });
      return long?.whole
        ? long
        : { fragment, whole, left_out: whole ? "nothing" : "other_branches" };
    });
  }

  /** Returns the source that opens all of the run at its shown moment: its link, or else its recording. */
  source(address = this.address()): WorldSource | undefined {
    return address?.whole ? `#${address.fragment}` : this.#uses.live.run?.look((it) => it.tree());
  }

  /** Says that the run fits into no link. The status line then has a button that saves it. */
  offerFile(): void {
    this.#uses.status.show(words.too_large_for_a_link, "no_link");
  }

  /** If the source is a link, returns the settings of the stage with which it will open. */
  stageAsLinked(source: WorldSource): Pick<State, "stageMode" | "logs"> | undefined {
    const view = linkedBy(source)?.view;
    return view && this.#stageIn(view, this.#writtenBeside(source));
  }

  /** If the source is a link with display settings, applies them and returns true. */
  showAsLinked(source: WorldSource): boolean {
    const { store, status, pace, time } = this.#uses;
    const linked = linkedBy(source);
    const written = this.#writtenBeside(source);
    this.written = {};
    this.openedLink = linked && source;
    if (linked) {
      // Restarting should run the scenario without the link's actions and moment.
      store.set({ source: linked.start });
    }
    const view = linked?.view;
    if (!view) {
      return false;
    }
    if (!written.speed) {
      const { speed_ppm: ppm } = view;
      pace.speed = typeof ppm === "number" ? Math.max(SPEED_MIN, ppm / 1e6) : undefined;
    }
    const { isHeavy } = time;
    const plays = (written.paused ? pace.willPlay : !view.paused) && !isHeavy;
    // A run that will play when a dialog closes must not play before.
    if (!plays || !pace.willPlay) {
      pace.playing = plays;
    }
    if (isHeavy) {
      status.show(words.long_run);
    }
    const tab = tabIn(view);
    store.set({
      tab: TABS.find((it) => it === tab && offers(store.state, it)) ?? store.state.tab,
      ...this.#stageIn(view, written),
      span: view.span ?? undefined,
      inspected: subjectIn(view),
      eventFilter: filterIn(view),
    });
    // Older links always name a tab, which is the narration unless their author chose another. The narration
    // also has a line below the stage, so its panel is not worth making a frame scroll.
    if (tab && (tab !== "story" || this.#uses.host.hasRoomForPanel())) {
      this.#dockPanel();
    }
    time.compareWith(view.compared ?? undefined);
    return true;
  }

  /**
   * Copies a link to the moment in the picture to the clipboard. Displays the link instead if clipboard
   * access is denied.
   */
  async copyLink(): Promise<void> {
    const { state } = this.#uses.store;
    const replayed = showsReplay(state) ? state.shown.run : undefined;
    const address = this.#uses.time.finishSeek() && this.address(replayed);
    if (!address || state.linkBase === undefined) {
      return;
    }
    if (address.fragment === undefined) {
      this.offerFile();
      return;
    }
    const lacks = address.whole
      ? ""
      : joined("sentences", [leftOutTexts()[address.left_out], words.save_all]);
    await this.copy(`${state.linkBase}#${address.fragment}`, lacks);
  }

  /**
   * Copies a link, or displays it if clipboard access is denied. `lacks` describes what the link
   * omits.
   */
  async copy(link: string, lacks = ""): Promise<void> {
    const { store, status } = this.#uses;
    const isCopied = await store.platform.copy(link);
    store.set({ link: isCopied ? undefined : link });
    const said = isCopied ? words.link_copied : words.copy_the_link;
    status.show(joined("sentences", [said, lacks]));
  }

  closeLink(): void {
    this.#uses.store.set({ link: undefined });
  }

  /**
   * Downloads the displayed branch as a scenario, with its settings and its interventions as timed
   * actions. Replays the scenario first. If the digest differs, or the run is too long to check,
   * shows a message and saves nothing.
   */
  saveScenario(): void {
    const { store, live, status, time } = this.#uses;
    if (!time.finishSeek()) {
      return;
    }
    const { run } = live;
    const recording = run?.look((world) => world.recording());
    if (!run || !recording) {
      return;
    }
    const scenario = scenarioOf(withoutTest(recording));
    const goal = run.look((world) => ({ events: world.events, digest: world.digest() }));
    const digest = goal && digestOf(scenario, recording.seed, goal.events);
    const hasTest = recording.scenario.test !== undefined;
    if (digest === undefined || digest !== goal?.digest) {
      status.show(hasTest ? words.no_timed_test : words.no_timed_actions);
      return;
    }
    const message = store.platform.download(
      `raftarium-scenario-${recording.seed}.json`,
      "application/json",
      JSON.stringify(scenario, null, 2),
    );
    status.show(joined("sentences", [message, words.same_digest, hasTest && words.score_stays]));
  }

  /** Downloads a recording as a file that can be opened again. Returns the message for the user. */
  saveRecording(recording: Recording): string {
    const name = `raftarium-seed-${recording.seed}.json`;
    return this.#uses.store.platform.download(
      name,
      "application/json",
      JSON.stringify(recording, null, 2),
    );
  }

  /** Downloads the recording of the world, with all its branches. It opens at the moment in the picture. */
  save(): void {
    const { store, live, status, time } = this.#uses;
    const replayed = showsReplay(store.state) ? store.state.shown.run : undefined;
    const recording = time.finishSeek() && live.run?.look((world) => world.tree());
    if (!recording) {
      return;
    }
    // A replay's copy has only the shown branch, so it supplies nothing but the moment.
    const moment = replayed?.look((world) => world.tree().shown);
    if (moment) {
      recording.shown = { ...moment, branch: recording.shown?.branch ?? 0 };
    }
    status.show(this.saveRecording(recording));
  }

  #writtenBeside(source: WorldSource): Written {
    return this.written.link === source ? this.written : {};
  }

  #stageIn(view: SharedView, written: Written): Pick<State, "stageMode" | "logs"> {
    const { store } = this.#uses;
    const linked = STAGE_MODES.find((it) => it === view.sight && offers(store.state, it)) ?? "ring";
    return { stageMode: written.layout ? store.state.stageMode : linked, logs: logsIn(view) };
  }
}

/**
 * Converts a recording into a scenario with the same settings and seed, and with the interventions
 * as timed actions.
 */
function scenarioOf({ scenario, seed, interventions }: Recording): Scenario {
  const done = (interventions ?? []).map(({ at_us, action }) => ({ at_us, do: action }));
  const actions = [...(scenario.actions ?? []), ...done].sort((a, b) => a.at_us - b.at_us);
  return { ...scenario, seed, actions };
}

/** The maximum number of events that are replayed to check a digest. */
const PLAYED_MAX = 500_000;

/**
 * Returns a scenario's digest after the given number of events, or `undefined` if the scenario is
 * invalid or too long to replay.
 */
function digestOf(scenario: Scenario, seed: number, events: number): string | undefined {
  if (events > PLAYED_MAX) {
    return undefined;
  }
  try {
    return inCopy(scenario, seed, (world) => playedTo(world, events).digest());
  } catch {
    return undefined;
  }
}

const leftOutTexts = (): Record<Address["left_out"], string> => ({
  nothing: "",
  other_branches: words.branches_left_out,
  interventions: words.actions_left_out,
  everything: "",
});

/** Returns a link's view and the source of its start, or `undefined` if the source is not a valid link. */
export function linkedBy(source: WorldSource) {
  if (typeof source !== "string") {
    return undefined;
  }
  try {
    if (isLink(source)) {
      const { view, shipped, recording } = openLink(source);
      return { view, start: shipped ?? recording.scenario };
    }
    const test = openTestLink(source);
    return test && { view: test.shown?.view, start: test.name };
  } catch {
    // The code that opens the link reports the error.
    return undefined;
  }
}

/**
 * Returns the subject that a link selects. A link has `{ replica: { id } }` where the page has
 * `{ kind: "replica", id }`, and likewise for the other kinds.
 */
function subjectIn({ selection }: SharedView): Subject | undefined {
  return selection ? ({ kind: tagOf(selection), ...payloadOf(selection) } as Subject) : undefined;
}

/** Returns the part of the logs that a link shows. */
function logsIn({ logs }: SharedView): LogWindow {
  return logs
    ? { first: logs.first ?? undefined, zoom: logs.zoom_percent / 100, row: logs.row ?? 0 }
    : FOLLOWING;
}

/**
 * Returns the tab that a link opens. If the link would open the narration tab but has an event filter,
 * returns the events tab instead.
 */
function tabIn({ tab, happened }: SharedView): string | undefined {
  return happened && (tab ?? "story") === "story" ? "events" : tab;
}

function filterIn({ happened }: SharedView): EventFilter | undefined {
  if (!happened) {
    return undefined;
  }
  const { at, with: sought = "", sort } = happened;
  const replica = at && "replica" in at ? at.replica.id : undefined;
  const client = at && "client" in at ? -at.client.id : undefined;
  // Ignore a category that only a later version knows.
  const known = (Object.keys(sortNames()) as Sort[]).find((name) => name === sort);
  return { at: replica ?? client, sought, sort: known };
}

function happenedOf({ at, sought, sort }: EventFilter): SharedHappened {
  return {
    ...(at === undefined ? {} : { at: at > 0 ? { replica: { id: at } } : { client: { id: -at } } }),
    ...(sought === "" ? {} : { with: sought }),
    ...(sort === undefined ? {} : { sort }),
  };
}

function viewOf(state: State): SharedView {
  const { playing, tab, inspected, span, comparison, branches, logs, stageMode, eventFilter } =
    state;
  const compared = branches?.branches.findIndex(({ id }) => id === comparison?.b) ?? -1;
  return {
    // A step ends in a pause, so a run that is left during one must not play on when it is opened again.
    // The run also stands still during a replay.
    paused: !playing || Boolean(state.isStepping) || showsReplay(state),
    ...(state.panel === "closed" ? {} : { tab }),
    ...(inspected ? { selection: selectionOf(inspected) } : {}),
    ...(span ? { span: { from_us: span.from_us, to_us: span.to_us } } : {}),
    ...(compared >= 0 ? { compared } : {}),
    ...(stageMode === "ring" ? {} : { sight: stageMode }),
    ...(eventFilter && state.panel !== "closed" ? { happened: happenedOf(eventFilter) } : {}),
    ...(logs === FOLLOWING
      ? {}
      : {
          logs: {
            zoom_percent: Math.round(logs.zoom * 100),
            ...(logs.first === undefined ? {} : { first: logs.first }),
            ...(logs.row === 0 ? {} : { row: logs.row }),
          },
        }),
  };
}

function selectionOf(subject: Subject): SharedSubject {
  switch (subject.kind) {
    case "replica":
      return { replica: { id: subject.id } };
    case "message":
      return { message: { id: subject.id } };
    case "client":
      return { client: { id: subject.id } };
    case "entry":
      return { entry: { replica: subject.replica, index: subject.index } };
    case "link":
      return { link: { from: subject.from, to: subject.to } };
  }
}
