/** Saves or copies an SVG file as a PNG. Both resolve to the message for the author. */
import words from "../../../../../../src/text/en/editor.json" with { type: "json" };
import { download } from "../../../../cluster/ui/files/download.js";
import { newContext, PNG_SCALE } from "../../../../picture/canvas/still.js";

export async function savePng(name: string, svg: string): Promise<string> {
  const png = await pngOf(svg).catch(() => undefined);
  return png ? download(`${name}.png`, png.type, png) : words.no_png;
}

export async function copyPng(svg: string): Promise<string> {
  const png = pngOf(svg);
  const refusal = png.then(
    () => words.png_not_copied,
    () => words.no_png,
  );
  try {
    // Safari allows this only during the click, so the picture follows as a promise.
    await navigator.clipboard.write([new ClipboardItem({ "image/png": png })]);
    return words.png_copied;
  } catch {
    return refusal;
  }
}

/** Rejects beyond the limits of a canvas, which differ between browsers. */
async function pngOf(svg: string): Promise<Blob> {
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const ctx = newContext();
  const { canvas } = ctx;
  canvas.width = image.width * PNG_SCALE;
  canvas.height = image.height * PNG_SCALE;
  ctx.drawImage(image, 0, 0, canvas.width, canvas.height);
  return new Promise((resolve, reject) =>
    canvas.toBlob((png) =>
      png ? resolve(png) : reject(new RangeError("The canvas is too large.")),
    ),
  );
}
