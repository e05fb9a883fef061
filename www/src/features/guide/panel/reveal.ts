/** Makes room in the text column for a verdict or a hint. */

/** The height over which the text fades out above the buttons, if more of it follows. */
export const FADE_PX = 36;
/** A task's goal stays in view if it leaves this much room for the advice. “More” leads to the rest. */
const ADVICE_PX_MIN = 56;
const TURN = ".feedback > .turn";

/**
 * Brings `answer` into view. A column that is too short first gets the attribute `tight`, which
 * makes its text smaller and pins its heading, and then scrolls by whole lines. `scrollIntoView`
 * would scroll the host's page too.
 */
export function reveal(column: HTMLElement, answer: HTMLElement): void {
  const all = (selector: string) => [
    ...(column.shadowRoot?.querySelectorAll<HTMLElement>(selector) ?? []),
  ];
  const pinnedHeight = (selector: string) =>
    all(selector)
      .filter((part) => getComputedStyle(part).position === "sticky")
      .reduce((sum, part) => sum + part.offsetHeight, 0);
  const room = () => column.clientHeight - pinnedHeight(".act") - answer.offsetTop;
  const hiddenPx = () => {
    const turn = (all(TURN)[0]?.offsetHeight ?? 0) - pinnedHeight(TURN);
    const own = answer.offsetHeight + turn - room();
    // A note after the answer must either fit too, or take the fade.
    return Math.max(own, Math.min(own + FADE_PX, column.scrollHeight - column.clientHeight));
  };

  relax(column, answer);
  column.scrollTop = 0;
  // During a try on a phone, the goal keeps one size from move to move.
  const hasPinnedTurn = pinnedHeight(TURN) > 0;
  column.toggleAttribute("tight", hasPinnedTurn || hiddenPx() > 0);
  column.style.setProperty("--_where", `${pinnedHeight(".where")}px`);
  const needed = hiddenPx();
  if (needed <= 0 || (hasPinnedTurn && room() >= ADVICE_PX_MIN)) {
    return;
  }
  const covered = pinnedHeight(`.where, h2, ${TURN}`);
  const stops = all(".words > :not(h2, .unseen), .answers button").flatMap(lineTops);
  // A right choice that was missed matters more than the end of the verdict.
  const last = all(".answers [data-missed]").at(-1) ?? answer;
  const top =
    Math.min(last.offsetTop, ...stops.filter((stop) => stop - covered >= needed)) - covered;
  // The next whole line may lie beyond the end of the scrolling range.
  answer.style.marginBlockEnd = `${Math.max(0, top + column.clientHeight - column.scrollHeight)}px`;
  column.scrollTop = top;
}

/** Gives the column its usual look again. */
export function relax(column: HTMLElement, answer: HTMLElement): void {
  column.removeAttribute("tight");
  answer.style.marginBlockEnd = "";
}

/** Returns the upper edge of each line of a paragraph. Any other block counts as one line. */
function lineTops(block: HTMLElement): number[] {
  const { offsetTop, offsetHeight, localName } = block;
  const lineHeight = Number.parseFloat(getComputedStyle(block).lineHeight);
  const length = localName === "p" ? Math.round(offsetHeight / lineHeight) : 1;
  return Array.from({ length }, (_, line) => offsetTop + (line * offsetHeight) / length);
}
