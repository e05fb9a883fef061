/** Measures the room that texts take in the narrator's line. */

/** The width that the button “Skip” and the margins take from the line. */
const BESIDE_EM = 5;

/** True if a text fits into the line. A caption is divided only if it does not. */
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

/**
 * Gives the stage the height that a poster's long caption has added to the line, so that the buttons stay in place
 * when the poster leaves. It must be called before the change of the poster is rendered.
 */
export function passOnPosterRoom(root: ParentNode | undefined): void {
  const line = root?.querySelector(".steps .line:has(> [previews])");
  const added = line ? line.clientHeight - Number.parseFloat(getComputedStyle(line).minHeight) : 0;
  root
    ?.querySelector<HTMLElement>(".laboratory")
    ?.style.setProperty("--_poster-room", `${added >= 1 ? added : 0}px`);
}
