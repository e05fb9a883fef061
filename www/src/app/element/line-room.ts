/** Measures whether a text fits into the narrator's line, because a caption is divided only if it does not. */

/** The width that the button “Skip” and the margins take from the line. */
const BESIDE_EM = 5;

export function fitsLine(root: ParentNode, text: string): boolean {
  const line = root.querySelector<HTMLElement>(".laboratory .line");
  const sentence = line?.querySelector("raft-now");
  if (!line || !sentence || line.clientWidth === 0) {
    return true;
  }
  // The sentence's own box may be hidden, or may have grown over the picture.
  const probe = line.ownerDocument.createElement("div");
  probe.textContent = text;
  Object.assign(probe.style, {
    position: "absolute",
    visibility: "hidden",
    fontSize: getComputedStyle(sentence).fontSize,
    width: `calc(${line.clientWidth}px - ${BESIDE_EM}em)`,
  });
  line.append(probe);
  const fits = probe.offsetHeight <= line.clientHeight + 1;
  probe.remove();
  return fits;
}
