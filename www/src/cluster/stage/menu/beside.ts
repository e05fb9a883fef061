/** Places a box beside a thing on the stage. */
import type { Subject } from "../../../picture/scene/subject.js";
import type { RaftStage } from "../raft-stage.js";
import { EDGE, placeNextTo } from "./placing.js";

/** Moves `box`, which must have the same offset parent as the stage. */
export function placeBeside(
  box: HTMLElement,
  stage: Pick<RaftStage, "placeOf" | "clientWidth" | "clientHeight" | "offsetLeft" | "offsetTop">,
  subject: Subject,
  replicas: readonly number[],
): void {
  const { clientWidth: width, clientHeight: height } = stage;
  box.style.setProperty("--_room", `${width - 2 * EDGE}px`);
  const around = {
    width,
    height,
    subject: stage.placeOf(subject) ?? { x: width / 2, y: height, r: 0 },
    replicas: replicas.flatMap((id) => stage.placeOf({ kind: "replica", id }) ?? []),
  };
  const { x, y } = placeNextTo({ w: box.offsetWidth, h: box.offsetHeight }, around);
  box.style.left = `${stage.offsetLeft + x}px`;
  box.style.top = `${stage.offsetTop + y}px`;
}
