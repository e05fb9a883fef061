/** The fields that the state had in earlier versions. Hosts can still use them, but our own code does not. */
import type { StageMode, State, WhyTopic } from "./state.js";
import { statusOf } from "./status.js";

export interface OldFields {
  /** @deprecated Use `stageMode`. */
  readonly sight: StageMode;
  /** @deprecated Use `whyTopic`. */
  readonly wonder: WhyTopic | undefined;
  /** @deprecated The status, if it is only for screen readers. */
  readonly quietStatus?: string | undefined;
  /** @deprecated The direction of the single step that the status describes. */
  readonly stepped?: "forwards" | "back" | undefined;
}

export function withOldFields(state: Omit<State, keyof OldFields>): State {
  const { kind, text } = state.statusLine ?? {};
  return {
    ...state,
    sight: state.stageMode,
    wonder: state.whyTopic,
    quietStatus: kind === "moment" ? text : undefined,
    stepped: kind === "step_forwards" ? "forwards" : kind === "step_back" ? "back" : undefined,
  };
}

/** Adds the present fields to a change that names earlier ones. */
export function fromOldFields(change: Partial<State>): Partial<State> {
  const { sight, wonder, status, stepped } = change;
  return {
    ...(sight && { stageMode: sight }),
    ...("wonder" in change && { whyTopic: wonder }),
    ...(status !== undefined && {
      statusLine: statusOf(status, stepped ? `step_${stepped}` : "message"),
    }),
    ...change,
  };
}
