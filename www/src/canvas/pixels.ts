/** The size of a canvas, and where the pointer is on it. */

/** Device pixels for a CSS pixel. More than `most` cost time and show nothing. */
export function pixelRatio(most = 3): number {
  return Math.min(most, Math.max(1, devicePixelRatio));
}

/** Makes room for a drawing of `w` by `h` units, each `scale` device pixels long. */
export function sizeCanvas(ctx: CanvasRenderingContext2D, w: number, h: number, scale: number) {
  const [width, height] = [Math.round(w * scale), Math.round(h * scale)];
  // Setting a size wipes the canvas, even if the size is the same.
  if (ctx.canvas.width !== width || ctx.canvas.height !== height) {
    Object.assign(ctx.canvas, { width, height });
  }
  ctx.setTransform(scale, 0, 0, scale, 0, 0);
}

/** Where an event is on a canvas, in units of `zoom` CSS pixels. */
export function pointOn(canvas: HTMLElement, event: MouseEvent, zoom = 1) {
  const box = canvas.getBoundingClientRect();
  // A host may show the element scaled, as slides do.
  return {
    x: ((event.clientX - box.left) * canvas.clientWidth) / (box.width || 1) / zoom,
    y: ((event.clientY - box.top) * canvas.clientHeight) / (box.height || 1) / zoom,
  };
}
