/** Says where to look while the run plays. */
import words from "../../../../src/text/en/guide.json" with { type: "json" };
import { replicaName } from "../../base/text/names.js";
import { joined, say, translated } from "../../base/text/say.js";
import { stepName } from "./chapters/course.js";
import type { School } from "./chapters/school.js";
import type { GuideState } from "./guide-state.js";

/** Returns the lesson's own sentence. In a teacher's lesson, names the replicas that the step is `about`. */
export function watchText({ chapters }: School, { lesson, at, place, phase }: GuideState): string {
  const field = phase === "moving" ? "watch" : "watch_task";
  const own = place && chapters[place.chapter]?.[field]?.[stepName(place.part, at)];
  if (own) {
    return translated(own);
  }
  const names = (lesson.steps[at]?.about ?? []).flatMap((subject) =>
    subject === "client" || "message" in subject
      ? []
      : replicaName(("cell" in subject ? subject.cell : subject).replica),
  );
  const replicas = joined("and", [...new Set(names)]);
  return replicas ? say(words.watch_replicas, { replicas }) : words.watch;
}
