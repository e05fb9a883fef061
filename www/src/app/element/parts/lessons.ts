/** The parts that lessons use after their first step. */

import { RaftWhy } from "../../../cluster/panels/inspector/raft-why.js";
import { RaftLogs } from "../../../features/authoring/logs/raft-logs.js";
import { RaftClockTrial } from "../../../features/guide/clock-trial/raft-clock-trial.js";
import { RaftEndings } from "../../../features/guide/endings/raft-endings.js";
import { RaftLessons } from "../../../features/guide/pages/raft-lessons.js";
import { RaftLessonWhy } from "../../../features/guide/panel/raft-lesson-why.js";

export const PARTS = {
  "raft-clock-trial": RaftClockTrial,
  "raft-endings": RaftEndings,
  "raft-lesson-why": RaftLessonWhy,
  "raft-lessons": RaftLessons,
  "raft-logs": RaftLogs,
  "raft-why": RaftWhy,
};
