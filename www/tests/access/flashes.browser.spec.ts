/**
 * Nothing flashes more than three times a second over a large area (WCAG 2.3.1): of any 341 × 256
 * pixels at most a quarter. A flash is a pair of opposite changes of the relative luminance by a tenth or
 * more, the darker side of which is below 0.8.
 */
import { call, expect, goTo, openPage, speedUp, test } from "../cluster.js";
import { EVERY_CASE } from "../wide.js";

test.use({ everyFrame: true });

const AREA_MAX = (341 * 256) / 4;
/** Only one pixel in each square of this side length is sampled. */
const STEP = 4;
const FRAMES = 72;

test("however fast time runs, nothing on the stage flashes", { tag: "@wide" }, async ({ page }) => {
  const busy = {
    replicas: 5,
    seed: 3,
    workload: { clients: 8, operations_per_second: 500, reads: 0, keys: 20 },
  };
  // Sixty frames a second, however busy this machine is.
  await page.clock.install();
  const cluster = await openPage(page, `?scenario=${encodeURIComponent(JSON.stringify(busy))}`);
  await goTo(cluster, 1_000_000);
  // Pause far enough ahead that even a busy machine has not reached that time.
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 30_000);
  await call(cluster, (element) => {
    const root = element.shadowRoot?.querySelector("raft-stage")?.shadowRoot;
    Object.assign(window, { canvases: [...(root?.querySelectorAll("canvas") ?? [])] });
    element.play();
  });
  const nowUs = () => call(cluster, ({ simulation }) => simulation?.nowUs ?? 0);
  for (const speed of EVERY_CASE ? [1, 10, 100] : [10]) {
    await speedUp(cluster, speed);
    await page.evaluate(() => Object.assign(window, { looks: [] }));
    const beganUs = await nowUs();
    for (let frame = 0; frame < FRAMES; frame += 1) {
      await page.clock.runFor(1000 / 60);
      await page.evaluate(look, STEP);
    }
    expect((await nowUs()) - beganUs).toBeGreaterThan(speed * 1_000_000);
    expect(await page.evaluate(flashingArea, STEP), `${speed}×`).toBeLessThan(AREA_MAX);
  }

  // Check that the detector finds real flashing: five black frames, then five white frames.
  await page.evaluate(() => {
    for (const [frame, { data }] of (window as never as Looks).looks.entries()) {
      data.fill(frame % 10 < 5 ? 0 : 255);
    }
  });
  expect(await page.evaluate(flashingArea, STEP)).toBeGreaterThan(AREA_MAX);
});

interface Looks {
  canvases: HTMLCanvasElement[];
  looks: ImageData[];
}

function look(step: number): void {
  const { canvases, looks } = window as never as Looks;
  const width = Math.floor((canvases[0]?.clientWidth ?? 0) / step);
  const height = Math.floor((canvases[0]?.clientHeight ?? 0) / step);
  const ctx = new OffscreenCanvas(width, height).getContext("2d");
  for (const canvas of canvases) {
    ctx?.drawImage(canvas, 0, 0, width, height);
  }
  looks.push(ctx?.getImageData(0, 0, width, height) as ImageData);
}

/** Returns the largest number of pixels that flash too often in any 341 × 256 area of the stage. */
function flashingArea(step: number): number {
  const { looks } = window as never as Looks;
  const { width = 0, height = 0 } = looks[0] ?? {};
  const linear = Array.from({ length: 256 }, (_, value) => (value / 255) ** 2.2);
  const colours = looks.map(({ data }) => new Uint32Array(data.buffer));
  const changes = (at: number) => colours.some((frame) => frame[at] !== colours[0]?.[at]);
  const flashes = (at: number) => {
    const turns: number[] = [];
    let [extreme, way] = [-1, 0];
    for (const [frame, { data }] of looks.entries()) {
      const light = (channel: number) => linear[data[4 * at + channel] ?? 0] ?? 0;
      const now = 0.2126 * light(0) + 0.7152 * light(1) + 0.0722 * light(2);
      const goes = Math.sign(now - extreme);
      if (extreme < 0 || goes === way) {
        extreme = now;
      } else if (Math.abs(now - extreme) >= 0.1 && Math.min(now, extreme) < 0.8) {
        [extreme, way] = [now, goes];
        turns.push(frame);
      }
    }
    // More than three pairs within a second.
    return turns.some((frame, at) => (turns[at + 6] ?? Number.POSITIVE_INFINITY) - frame <= 60);
  };
  // Most pixels never change, which is much cheaper to find out.
  const flashing = Array.from({ length: width * height }, (_, at) => changes(at) && flashes(at));
  const [wide, high] = [Math.round(341 / step), Math.round(256 / step)];
  let most = 0;
  for (let top = 0; top === 0 || top + high <= height; top += 8) {
    for (let left = 0; left === 0 || left + wide <= width; left += 8) {
      let within = 0;
      for (let y = top; y < top + high; y += 1) {
        const row = flashing.slice(y * width, (y + 1) * width);
        within += row.slice(left, left + wide).filter(Boolean).length;
      }
      most = Math.max(most, within);
    }
  }
  return most * step * step;
}
