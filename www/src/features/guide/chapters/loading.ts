/** Loads the lessons and the exam on demand. */
import { Lazy } from "../../../base/loading/lazy.js";

export const ALL_CHAPTERS = new Lazy(async () => (await import("./chapters.js")).CHAPTERS);
