/** Measures the texts of the core's SVG with a real font. The core itself has only a table of widths. */
import { DEJAVU } from "../geometry/ruler.js";

const ENTITIES: Record<string, string> = { "&lt;": "<", "&gt;": ">", "&quot;": '"', "&amp;": "&" };
const OUTERMOST = { x: 0, y: 0, size: 0, weight: 400, anchor: "", isShown: true, isText: false };
const SHARE_BEFORE: Record<string, number> = { middle: 0.5, end: 1 };
/** The ink above and below the baseline, in em. Chinese reaches highest, and Latin lowest. */
const INK = { above: 0.85, below: 0.2 };

/** Returns the boxes of the visible texts in one `svg` element. */
export function textsIn(svg: string) {
  const open = [OUTERMOST];
  const texts = [];
  let line = { text: "", width: 0 };
  for (const [tag, name, content] of svg.matchAll(/<\/?(\w+)[^>]*>|([^<]+)/g)) {
    const outer = open.at(-1) ?? OUTERMOST;
    const value = (attribute: string) => new RegExp(` ${attribute}="(.*?)"`).exec(tag)?.[1];
    if (content) {
      const text = outer.isText
        ? content.replaceAll(/&\w+;/g, (entity) => ENTITIES[entity] ?? entity)
        : "";
      DEJAVU.font = `${outer.weight} ${outer.size}px`;
      line = { text: line.text + text, width: line.width + DEJAVU.measureText(text).width };
    } else if (tag.startsWith("</")) {
      open.pop();
      if (name === "text") {
        const { x, y, size, anchor, isShown } = outer;
        const left = x - line.width * (SHARE_BEFORE[anchor] ?? 0);
        const box = {
          left,
          right: left + line.width,
          top: y - INK.above * size,
          bottom: y + INK.below * size,
        };
        texts.push({ ...box, text: line.text, isShown });
        line = { text: "", width: 0 };
      }
    } else if (!tag.endsWith("/>")) {
      const [, x = value("x") ?? 0, y = value("y") ?? 0] =
        /translate\((\S+) (\S+?)\)/.exec(tag) ?? [];
      open.push({
        x: outer.x + Number(x),
        y: outer.y + Number(y),
        size: Number(value("font-size") ?? outer.size),
        weight: Number(value("font-weight") ?? outer.weight),
        anchor: value("text-anchor") ?? outer.anchor,
        isShown: outer.isShown && value("display") !== "none",
        isText: name === "text" || name === "tspan",
      });
    }
  }
  return texts.filter(({ isShown }) => isShown);
}

/** Describes the texts that overlap, or that leave their picture. */
export function illegibleIn(markup: string): string[] {
  const pictures = [...markup.matchAll(/<svg[^>]* viewBox="0 0 (\d+) (\d+)".*?<\/svg>/g)];
  return pictures.flatMap(([svg, width, height]) =>
    textsIn(svg).flatMap(({ text, left, right, top, bottom }, at, all) => {
      const isClipped = left < 0 || top < 0 || right > Number(width) || bottom > Number(height);
      const covered = all
        .slice(0, at)
        .filter(
          (other) =>
            left < other.right && other.left < right && top < other.bottom && other.top < bottom,
        );
      return [
        ...(isClipped ? [`${text} is clipped`] : []),
        ...covered.map((other) => `${text} covers ${other.text}`),
      ];
    }),
  );
}
