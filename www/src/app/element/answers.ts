/** The answers that each kind of request can get. */
import type { Answer } from "../../../pkg/raftarium.js";

/** The answers to a request that exceeds a limit of the store, or whose session is over. */
type Refusal = Extract<
  Answer,
  "forgotten" | "expired" | "too_many_sessions" | { too_large: unknown }
>;

/** A refusal lacks the answer's field, so reading that field distinguishes the two. */
type AnswerWith<Field extends string> =
  Extract<Answer, Record<Field, unknown>> | (Refusal & Partial<Record<Field, undefined>>);

export type PutAnswer = Extract<Answer, "written" | "store_full"> | Refusal;
export type GetAnswer = AnswerWith<"value">;
export type DeleteAnswer = AnswerWith<"deleted">;
