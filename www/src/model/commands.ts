/**
 * A command that the user can give, other than an action on an item on the stage. The keyboard
 * shortcuts, buttons, help and screen reader texts are all generated from these records.
 */
import words from "../../../src/text/en/commands.json" with { type: "json" };
import { markNames } from "../base/text/branches.js";
import { labelled } from "../base/text/names.js";
import { joined, say } from "../base/text/say.js";
import { freshSeed } from "../base/wasm/load.js";
import { ZOOM_STEP } from "../picture/canvas/time-scale.js";
import type { Subject } from "../picture/scene/subject.js";
import type { Controller } from "./controller.js";
import { ZOOM_MAX, ZOOM_MIN } from "./input/log-window.js";
import { linkToReopen } from "./state/shared-run.js";
import type { State } from "./state/state.js";
import { nextSpeed } from "./world/speed.js";

export interface Command {
  /**
   * The command's shortcuts while the stage has the focus, as values of `KeyboardEvent.key`. The
   * first key is displayed.
   */
  readonly keys: readonly string[];
  /** Returns the current label of the command's button or menu item. */
  label(state: State, on?: Subject): string;
  /** The description in the list of keyboard shortcuts. */
  help(): string;
  /** True if the command can run now. A command without this method is always enabled. */
  enabled?(state: State, on?: Subject): boolean;
  /** Runs the command. `on` is the item that has the keyboard focus or whose menu is open. */
  run(controller: Controller, on?: Subject): void | Promise<void>;
}

/** Builds the `keys`, `label` and `help` fields of a command whose label never changes. */
function named(name: Named, ...keys: string[]) {
  return { keys, label: () => words[name], help: () => words[`${name}_help`] };
}

/** Builds the `run` field of a command that moves on from the present, which during a seek is that seek's target. */
function afterSeek(run: (controller: Controller) => void) {
  return (controller: Controller) => {
    if (controller.time.finishSeek()) {
      run(controller);
    }
  };
}

/** The keys of the labels that have a help text. */
type Named<Key = keyof typeof words> = Key extends `${infer Name extends keyof typeof words}_help`
  ? Name
  : never;

export const COMMANDS = {
  play: {
    keys: [" "],
    label: ({ playing }) => (playing ? words.pause : words.play),
    help: () => words.play_help,
    run: (controller) => {
      if (!controller.playing && controller.frame?.view.violation) {
        controller.say(words.play_stopped);
        return;
      }
      controller.playing = !controller.playing;
      if (controller.playing) {
        controller.narrator.on("play");
      }
    },
  },
  stepForward: {
    ...named("next_change"),
    run: afterSeek((controller) => controller.steps.next()),
  },
  stepBack: {
    ...named("previous_change"),
    run: afterSeek((controller) => controller.steps.previous()),
  },
  step: {
    ...named("step", "."),
    run: afterSeek((controller) => controller.steps.forwards("event")),
  },
  stepOverTicks: {
    ...named("step_over_ticks", ">"),
    run: afterSeek((controller) => controller.steps.forwards("no_tick")),
  },
  eventBack: {
    ...named("step_back", ","),
    run: afterSeek((controller) => controller.steps.back()),
  },
  previousMark: {
    keys: ["["],
    label: ({ markKind }) => say(words.previous_mark, { mark: markNames()[markKind] }),
    help: () => words.previous_mark_help,
    run: afterSeek((controller) => controller.time.toMark("previous")),
  },
  nextMark: {
    keys: ["]"],
    label: ({ markKind }) => say(words.next_mark, { mark: markNames()[markKind] }),
    help: () => words.next_mark_help,
    run: afterSeek((controller) => controller.time.toMark("next")),
  },
  why: {
    ...named("why", "w"),
    run: (controller, on) => controller.selection.askWhyOf(on),
  },
  cancelSeek: {
    ...named("cancel_seek"),
    run: (controller) => controller.time.cancel(),
  },
  zoomIn: {
    ...named("zoom_in"),
    run: (controller) => controller.time.zoom(ZOOM_STEP),
  },
  zoomOut: {
    ...named("zoom_out"),
    enabled: ({ span }) => span !== undefined,
    run: (controller) => controller.time.zoom(1 / ZOOM_STEP),
  },
  zoomOff: {
    ...named("zoom_off"),
    enabled: ({ span }) => span !== undefined,
    run: (controller) => controller.time.showSpan(undefined),
  },
  showBranch: {
    ...named("show_branch"),
    enabled: ({ branches, picked }) => picked !== undefined && picked !== branches?.shown,
    run: (controller) => {
      const { picked } = controller.state;
      if (picked !== undefined) {
        controller.time.seek({ branch: picked, to: { end: {} } });
      }
    },
  },
  compareBranch: {
    ...named("compare_branch"),
    enabled: ({ branches, picked }) => picked !== undefined && picked !== branches?.shown,
    run: async (controller) => {
      const { picked, branches } = controller.state;
      if (picked !== undefined && branches) {
        await controller.time.compare(branches.shown, picked);
      }
    },
  },
  deleteBranch: {
    ...named("delete_branch"),
    enabled: ({ branches, picked }) => (picked ?? branches?.shown ?? 0) !== 0,
    run: (controller) => {
      const { picked, branches } = controller.state;
      controller.time.remove(picked ?? branches?.shown ?? 0);
    },
  },
  restoreBranch: {
    ...named("restore_branch"),
    enabled: ({ branches }) => (branches?.deleted.length ?? 0) > 0,
    run: (controller) => {
      const [last] = controller.state.branches?.deleted ?? [];
      if (last) {
        controller.time.restore(last.id);
      }
    },
  },
  copyLink: {
    ...named("copy_link", "l"),
    enabled: ({ run }, _) => run !== undefined,
    run: (controller) => controller.sharing.copyLink(),
  },
  spacetime: {
    keys: ["d"],
    label: ({ stageMode }) => (stageMode === "ring" ? words.spacetime : words.ring_alone),
    help: () => words.spacetime_help,
    run: (controller) => controller.showAs(controller.state.stageMode === "ring" ? "both" : "ring"),
  },
  faster: {
    ...named("faster", "+", "="),
    run: (controller) => {
      controller.pace.speed = nextSpeed(controller.speed, 1);
    },
  },
  slower: {
    ...named("slower", "-"),
    run: (controller) => {
      controller.pace.speed = nextSpeed(controller.speed, -1);
    },
  },
  select: {
    keys: ["s"],
    label: ({ selected }, on) =>
      on?.kind === "replica" && selected.includes(on.id) ? words.deselect : words.select,
    help: () => words.select_help,
    enabled: ({ run }, on) => on?.kind === "replica" && run?.offers.links !== false,
    run: (controller, on) => {
      if (on?.kind === "replica") {
        controller.selection.toggle(on.id);
      }
    },
  },
  healAll: {
    ...named("heal_all", "h"),
    enabled: ({ run }) => run?.offers.links !== false,
    run: (controller) => void controller.attempt({ heal_all: {} }),
  },
  olderEntries: {
    ...named("older_entries", "o"),
    run: (controller) => controller.logs.move(-0.5),
  },
  newerEntries: {
    ...named("newer_entries", "n"),
    run: (controller) => controller.logs.move(0.5),
  },
  pinLogs: {
    keys: ["p"],
    label: ({ logs }) => (logs.first === undefined ? words.pin_logs : words.unpin_logs),
    help: () => words.pin_logs_help,
    run: (controller) => {
      const { first } = controller.state.logs;
      controller.logs.pin(first === undefined ? controller.logs.inSight.first : undefined);
    },
  },
  widerEntries: {
    ...named("wider_entries", ")"),
    enabled: ({ logs }) => logs.zoom < ZOOM_MAX,
    run: (controller) => controller.logs.zoom(1.25),
  },
  narrowerEntries: {
    ...named("narrower_entries", "("),
    enabled: ({ logs }) => logs.zoom > ZOOM_MIN,
    run: (controller) => controller.logs.zoom(0.8),
  },
  otherLogs: {
    ...named("other_logs", "r"),
    run: (controller) => {
      const { rows, rowsAway } = controller.logs.inSight;
      if (rowsAway === 0) {
        controller.say(words.all_logs_in_sight);
      } else if (!controller.logs.scroll(Math.max(1, rows - 2))) {
        controller.logs.scroll(-rowsAway);
      }
    },
  },
  undo: {
    ...named("undo"),
    enabled: ({ run, frame }) =>
      run
        ?.interventionsUntil(run.timekeeping.undoneEvents(frame?.view.events ?? 0))
        .some(({ by_test }) => !by_test) ?? false,
    run: (controller) => controller.undo(),
  },
  inspectCluster: {
    ...named("inspect_cluster", "Escape"),
    run: (controller) =>
      controller.state.splitting
        ? controller.selection.split(false)
        : controller.selection.inspect(undefined),
  },
  help: {
    ...named("help", "?"),
    run: (controller) => controller.showHelp(),
  },
  clearSelection: {
    ...named("clear_selection"),
    run: (controller) => controller.selection.select([]),
  },
  restart: {
    ...named("restart"),
    run: (controller) => {
      const { sharedRun } = controller.state;
      controller.open(controller.source, controller.seed);
      controller.set({ sharedRun });
    },
  },
  watchFromStart: {
    ...named("watch_from_start"),
    run: (controller) => {
      const link = linkToReopen(controller.state);
      if (link !== undefined) {
        // The reader keeps the speed and the view.
        controller.sharing.written = { link, speed: true, layout: true };
        controller.open(link);
      }
      controller.time.seek({ to: { events: 0 } }, { atOnce: true });
      controller.set({ hasUnseenStart: false });
      controller.play();
      controller.narrator.on("act");
    },
  },
  newSeed: {
    ...named("new_seed"),
    run: (controller) => {
      controller.openWithSeed(freshSeed());
    },
  },
} as const satisfies Record<string, Command>;

/** The keys that move the focus among the items on the stage. `<raft-stage-a11y>` handles them. */
export const MOVES = [
  {
    keys: ["ArrowLeft", "ArrowRight"],
    help: () => words.move_among,
  },
  {
    keys: ["ArrowUp", "ArrowDown"],
    help: () => words.move_on,
  },
  { keys: ["Enter"], help: () => words.open_menu },
] as const;

/** Returns the command that is bound to a key, if that command is enabled. */
export function commandOf(key: string, state: State, on?: Subject): Command | undefined {
  const commands: readonly Command[] = Object.values(COMMANDS);
  const command = commands.find(({ keys }) => keys.includes(key));
  return command?.enabled?.(state, on) === false ? undefined : command;
}

const keyNames = (): Readonly<Record<string, string>> => ({
  " ": words.space,
  "-": "−",
  ArrowDown: "↓",
  ArrowLeft: "←",
  ArrowRight: "→",
  ArrowUp: "↑",
  Enter: words.enter,
  Escape: words.escape,
});

/** Returns the name of a key as printed on a keyboard. */
export function keyName(key: string): string {
  return keyNames()[key] ?? (key.length === 1 ? key.toUpperCase() : key);
}

/**
 * Returns a short description of the main keys, which screen readers announce when the stage gets
 * the focus.
 */
export function spokenKeys(): string {
  const descriptions = [COMMANDS.play, COMMANDS.why, COMMANDS.help].map(({ keys, help }) => {
    const [key = ""] = keys;
    return labelled(key === "?" ? words.question_mark : keyName(key), help());
  });
  return say(words.keys, { enter: words.open_menu, others: joined("clauses", descriptions) });
}

/** “Start again” below the level `all`. The actions in a link are the figure's content there, so they are kept. */
export const RESTART_FIGURE: Command = {
  ...COMMANDS.restart,
  run: (controller) => {
    const { sharing } = controller;
    const link = sharing.openedLink;
    if (link !== undefined) {
      // The settings of the tag and of its reader still win over those of the link.
      sharing.written = { link, paused: true, speed: true, layout: true };
    }
    controller.open(link ?? controller.source, controller.seed);
    if (controller.playing) {
      controller.narrator.on("play");
    }
  },
};
