/** Offers a still picture as a download. */
import words from "../../../../src/text/en/controls.json" with { type: "json" };
import { asPng, asSvgText, type Still } from "../../picture/canvas/still.js";
import { download } from "../ui/files/download.js";

export const PICTURE_FORMATS = { SVG: "SVG", PNG: "PNG" };
export type PictureFormat = keyof typeof PICTURE_FORMATS;

/** Downloads the picture as a file. `name` has no extension. Resolves to the message for the user. */
export async function savePicture(
  still: Still,
  name: string,
  format: PictureFormat,
): Promise<string> {
  if (format === "SVG") {
    return download(`${name}.svg`, "image/svg+xml", asSvgText(still));
  }
  const png = await asPng(still);
  return png ? download(`${name}.png`, "image/png", png) : words.no_png;
}
