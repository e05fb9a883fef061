/**
 * Everything a person can do beside acting on what is on the stage: one record for each
 * command, from which the keys, the buttons, the help and the screen reader's words are made.
 */
import words from "../../../src/text/en/commands.json" with { type: "json" };
import { MARK_KINDS } from "../text/branches.js";
import { say } from "../text/say.js";
import type { Controller } from "./controller.js";
import { ZOOM_MAX, ZOOM_MIN } from "./log-window.js";
import { nextSpeed } from "./speed.js";
import type { State } from "./state.js";
import type { Subject } from "./subject.js";
import { ZOOM_STEP } from "./time/scale.js";
import { freshSeed } from "./world/load.js";

export interface Command {
  /** As in `KeyboardEvent.key`, when the stage has the focus; the first is the one shown. */
  readonly keys: readonly string[];
  /** The name of its button or menu line, as of now. */
  label(state: State, on?: Subject): string;
  /** For the list of keys. */
  readonly help: string;
  /** Always unless given. */
  enabled?(state: State, on?: Subject): boolean;
  /** Does it; `on` is what the keyboard or the menu is on. */
  run(controller: Controller, on?: Subject): void | Promise<void>;
}

const always = (text: string) => () => text;

export const COMMANDS = {
  play: {
    keys: [" "],
    label: ({ playing }) => (playing ? words.pause : words.play),
    help: words.play_help,
    run: (controller) => {
      if (!controller.playing && controller.frame?.view.violation) {
        controller.say(words.play_stopped);
        return;
      }
      controller.playing = !controller.playing;
    },
  },
  step: {
    keys: ["."],
    label: always(words.step),
    help: words.step_help,
    run: (controller) => controller.step(),
  },
  stepOverTicks: {
    keys: [">"],
    label: always(words.step_over_ticks),
    help: words.step_over_ticks_help,
    run: (controller) => controller.stepOverTicks(),
  },
  stepBack: {
    keys: [","],
    label: always(words.step_back),
    help: words.step_back_help,
    run: (controller) => controller.goTo(Math.max((controller.frame?.view.events ?? 0) - 1, 0)),
  },
  previousMark: {
    keys: ["["],
    label: ({ markKind }) => say(words.previous_mark, { mark: MARK_KINDS[markKind] }),
    help: words.previous_mark_help,
    run: (controller) => controller.time.toMark("previous"),
  },
  nextMark: {
    keys: ["]"],
    label: ({ markKind }) => say(words.next_mark, { mark: MARK_KINDS[markKind] }),
    help: words.next_mark_help,
    run: (controller) => controller.time.toMark("next"),
  },
  why: {
    keys: ["w"],
    label: always(words.why),
    help: words.why_help,
    run: (controller, on) => controller.askWhyOf(on),
  },
  cancelSeek: {
    keys: [],
    label: always(words.cancel_seek),
    help: words.cancel_seek_help,
    run: (controller) => controller.time.cancel(),
  },
  zoomIn: {
    keys: [],
    label: always(words.zoom_in),
    help: words.zoom_in_help,
    run: (controller) => controller.time.zoom(ZOOM_STEP),
  },
  zoomOut: {
    keys: [],
    label: always(words.zoom_out),
    help: words.zoom_out_help,
    enabled: ({ span }) => span !== undefined,
    run: (controller) => controller.time.zoom(1 / ZOOM_STEP),
  },
  zoomOff: {
    keys: [],
    label: always(words.zoom_off),
    help: words.zoom_off_help,
    enabled: ({ span }) => span !== undefined,
    run: (controller) => controller.time.showSpan(undefined),
  },
  showBranch: {
    keys: [],
    label: always(words.show_branch),
    help: words.show_branch_help,
    enabled: ({ branches, picked }) => picked !== undefined && picked !== branches?.shown,
    run: (controller) => {
      const { picked } = controller.state;
      if (picked !== undefined) {
        controller.time.seek({ branch: picked, to: { end: {} } });
      }
    },
  },
  compareBranch: {
    keys: [],
    label: always(words.compare_branch),
    help: words.compare_branch_help,
    enabled: ({ branches, picked }) => picked !== undefined && picked !== branches?.shown,
    run: async (controller) => {
      const { picked, branches } = controller.state;
      if (picked !== undefined && branches) {
        await controller.time.compare(branches.shown, picked);
      }
    },
  },
  deleteBranch: {
    keys: [],
    label: always(words.delete_branch),
    help: words.delete_branch_help,
    enabled: ({ branches, picked }) => (picked ?? branches?.shown ?? 0) !== 0,
    run: (controller) => {
      const { picked, branches } = controller.state;
      controller.time.remove(picked ?? branches?.shown ?? 0);
    },
  },
  restoreBranch: {
    keys: [],
    label: always(words.restore_branch),
    help: words.restore_branch_help,
    enabled: ({ branches }) => (branches?.deleted.length ?? 0) > 0,
    run: (controller) => {
      const [last] = controller.state.branches?.deleted ?? [];
      if (last) {
        controller.time.restore(last.id);
      }
    },
  },
  copyLink: {
    keys: ["l"],
    label: always(words.copy_link),
    help: words.copy_link_help,
    enabled: ({ run }, _) => run !== undefined,
    run: (controller) => controller.sharing.copyLink(),
  },
  save: {
    keys: [],
    label: always(words.save),
    help: words.save_help,
    enabled: ({ run }) => run !== undefined,
    run: (controller) => controller.sharing.save(),
  },
  spacetime: {
    keys: ["d"],
    label: ({ sight }) => (sight === "ring" ? words.spacetime : words.ring_alone),
    help: words.spacetime_help,
    run: (controller) => controller.showAs(controller.state.sight === "ring" ? "both" : "ring"),
  },
  faster: {
    keys: ["+", "="],
    label: always(words.faster),
    help: words.faster_help,
    run: (controller) => {
      controller.speed = nextSpeed(controller.speed, 1);
    },
  },
  slower: {
    keys: ["-"],
    label: always(words.slower),
    help: words.slower_help,
    run: (controller) => {
      controller.speed = nextSpeed(controller.speed, -1);
    },
  },
  select: {
    keys: ["s"],
    label: ({ selected }, on) =>
      on?.kind === "replica" && selected.includes(on.id) ? words.deselect : words.select,
    help: words.select_help,
    enabled: (_, on) => on?.kind === "replica",
    run: (controller, on) => {
      if (on?.kind === "replica") {
        controller.toggle(on.id);
      }
    },
  },
  healAll: {
    keys: ["h"],
    label: always(words.heal_all),
    help: words.heal_all_help,
    run: (controller) => {
      controller.attempt({ heal_all: {} });
    },
  },
  olderEntries: {
    keys: ["o"],
    label: always(words.older_entries),
    help: words.older_entries_help,
    run: (controller) => controller.logs.move(-0.5),
  },
  newerEntries: {
    keys: ["n"],
    label: always(words.newer_entries),
    help: words.newer_entries_help,
    run: (controller) => controller.logs.move(0.5),
  },
  pinLogs: {
    keys: ["p"],
    label: ({ logs }) => (logs.first === undefined ? words.pin_logs : words.unpin_logs),
    help: words.pin_logs_help,
    run: (controller) => {
      const { first } = controller.state.logs;
      controller.logs.pin(first === undefined ? controller.logs.inSight.first : undefined);
    },
  },
  widerEntries: {
    keys: [")"],
    label: always(words.wider_entries),
    help: words.wider_entries_help,
    enabled: ({ logs }) => logs.zoom < ZOOM_MAX,
    run: (controller) => controller.logs.zoom(1.25),
  },
  narrowerEntries: {
    keys: ["("],
    label: always(words.narrower_entries),
    help: words.narrower_entries_help,
    enabled: ({ logs }) => logs.zoom > ZOOM_MIN,
    run: (controller) => controller.logs.zoom(0.8),
  },
  otherLogs: {
    keys: ["r"],
    label: always(words.other_logs),
    help: words.other_logs_help,
    run: (controller) => {
      const { rows, rowsAway } = controller.logs.inSight;
      if (rowsAway === 0) {
        controller.say(words.all_logs_in_sight);
      } else if (!controller.logs.scroll(Math.max(1, rows - 2))) {
        controller.logs.scroll(-rowsAway);
      }
    },
  },
  undoSetting: {
    keys: ["u"],
    label: always(words.undo_setting),
    help: words.undo_setting_help,
    enabled: ({ undoable }) => undoable.length > 0,
    run: (controller) => controller.undoSetting(),
  },
  saveScenario: {
    keys: [],
    label: always(words.save_scenario),
    help: words.save_scenario_help,
    enabled: ({ run }) => run !== undefined,
    run: (controller) => controller.sharing.saveScenario(),
  },
  inspectCluster: {
    keys: ["Escape"],
    label: always(words.inspect_cluster),
    help: words.inspect_cluster_help,
    run: (controller) =>
      controller.state.splitting ? controller.split(false) : controller.inspect(undefined),
  },
  help: {
    keys: ["?"],
    label: always(words.help),
    help: words.help_help,
    run: (controller) => controller.showHelp(),
  },
  clearSelection: {
    keys: [],
    label: always(words.clear_selection),
    help: words.clear_selection_help,
    run: (controller) => controller.select([]),
  },
  restart: {
    keys: [],
    label: always(words.restart),
    help: words.restart_help,
    run: (controller) => {
      controller.open(controller.source, controller.seed);
    },
  },
  newSeed: {
    keys: [],
    label: always(words.new_seed),
    help: words.new_seed_help,
    run: (controller) => {
      controller.open(controller.source, freshSeed());
    },
  },
} as const satisfies Record<string, Command>;

/** Moves of the keyboard among what is on the stage; the stage's accessible twin does them. */
export const MOVES = [
  {
    keys: ["ArrowLeft", "ArrowRight"],
    help: words.move_among,
  },
  {
    keys: ["ArrowUp", "ArrowDown"],
    help: words.move_on,
  },
  { keys: ["Enter"], help: words.open_menu },
] as const;

/** The command of a key, if it can be run now. */
export function commandOf(key: string, state: State, on?: Subject): Command | undefined {
  const commands: readonly Command[] = Object.values(COMMANDS);
  const command = commands.find(({ keys }) => keys.includes(key));
  return command?.enabled?.(state, on) === false ? undefined : command;
}

const KEY_NAMES: Readonly<Record<string, string>> = {
  " ": words.space,
  "-": "−",
  ArrowDown: "↓",
  ArrowLeft: "←",
  ArrowRight: "→",
  ArrowUp: "↑",
  Enter: words.enter,
  Escape: words.escape,
};

/** The name of a key, as printed on a keyboard. */
export function keyName(key: string): string {
  return KEY_NAMES[key] ?? (key.length === 1 ? key.toUpperCase() : key);
}

/** Names for keys that a screen reader would not read out. */
const SPOKEN: Readonly<Record<string, string>> = { "?": words.question_mark };

/** The keys in a sentence or two, to be read out when the stage gets the focus. */
export function spokenKeys(): string {
  const told = [COMMANDS.play, COMMANDS.why, COMMANDS.help].map(({ keys, help }) => {
    const [key = ""] = keys;
    return `${SPOKEN[key] ?? keyName(key)}: ${help}`;
  });
  return say(words.keys, { enter: words.open_menu, others: told.join("; ") });
}
