/**
 * Describes an action on a cluster and its outcome as plain data, for a host that grades or keeps a
 * log. Each activity also comes as a statement of the Experience API (IEEE 9274.1.1). The statement
 * has no actor, because only the host knows the user.
 */
import type { Action, Answer, Operation } from "../../../pkg/raftarium.js";
import { tagOf } from "../../base/wasm/match.js";
import type { RunningWorld } from "../world/running-world.js";

/** The origin of an action: the user of the element, or a call from the host page. */
export type By = "person" | "host";

export type Did =
  | { readonly opened: { readonly title: string } }
  | { readonly acted: { readonly action: Action } }
  | { readonly asked: { readonly operation: Operation } }
  | { readonly watched: Record<string, never> };

export type CameOfIt =
  | { readonly done: Record<string, never> }
  | { readonly refused: { readonly reason: string } }
  | { readonly answered: { readonly answer: Answer } }
  | { readonly unanswered: { readonly reason: string } }
  | { readonly stopped: { readonly message: string } };

export interface Activity {
  readonly by: By;
  readonly did: Did;
  readonly cameOfIt: CameOfIt;
  /** The position in the run: the number of events so far, and the virtual time in microseconds. */
  readonly events: number;
  readonly at_us: number;
  readonly scenario: string;
  readonly seed: number | undefined;
  readonly statement: Statement;
}

/** A statement of the Experience API without its actor. */
export interface Statement {
  readonly verb: { readonly id: string; readonly display: { readonly en: string } };
  readonly object: {
    readonly objectType: "Activity";
    readonly id: string;
    readonly definition: {
      readonly type: string;
      readonly name: { readonly en: string };
    };
  };
  readonly result: {
    readonly success: boolean;
    readonly response: string;
    readonly extensions: Readonly<Record<string, unknown>>;
  };
  readonly timestamp: string;
}

const VERBS = {
  opened: ["http://adlnet.gov/expapi/verbs/launched", "launched"],
  acted: ["http://adlnet.gov/expapi/verbs/interacted", "interacted"],
  asked: ["http://adlnet.gov/expapi/verbs/asked", "asked"],
  watched: ["http://adlnet.gov/expapi/verbs/experienced", "experienced"],
} as const;
const SIMULATION = "http://adlnet.gov/expapi/activities/simulation";
/**
 * The prefix of identifiers. They are URNs instead of URLs, so the project needs no server for
 * them.
 */
const NAMES = "urn:raftarium:";

/** Returns the record of an action and its outcome, at the current moment of the run. */
export function activityIn(
  run: RunningWorld | undefined,
  { by, did, cameOfIt }: Pick<Activity, "by" | "did" | "cameOfIt">,
): Activity {
  const { events, at_us } = run?.look(() => run.now) ?? { events: 0, at_us: 0 };
  const [scenario, seed] = [run?.scenario.title ?? "", run?.seed];
  const fields = { by, did, cameOfIt, events, at_us, scenario, seed };
  const [id, display] = VERBS[tagOf(did)];
  return {
    ...fields,
    statement: {
      verb: { id, display: { en: display } },
      object: {
        objectType: "Activity",
        id: `${NAMES}scenario:${encodeURIComponent(scenario)}`,
        definition: { type: SIMULATION, name: { en: scenario } },
      },
      result: {
        success: "done" in cameOfIt || "answered" in cameOfIt,
        response: JSON.stringify(cameOfIt),
        extensions: {
          [`${NAMES}did`]: did,
          [`${NAMES}run`]: { by, events, at_us, seed },
        },
      },
      timestamp: new Date().toISOString(),
    },
  };
}
