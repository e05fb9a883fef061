/** Shared by the page tests: where things are, and what is written on the stage. */
import type { Locator } from "@playwright/test";

interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export async function boxOf(locator: Locator): Promise<Box> {
  const box = await locator.boundingBox();
  if (!box) {
    throw new Error("it is not on the page");
  }
  return box;
}

export function overlap(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** Returns the texts that the next frame writes on a canvas. */
export function textsOf(cluster: Locator, which: "back" | "front" = "back"): Promise<string[]> {
  return cluster.evaluate(async (element, which) => {
    const { controller } = element as import("../src/app/element/raft-cluster.js").RaftCluster;
    const stage = (element as HTMLElement).shadowRoot?.querySelector("raft-stage");
    const canvas = stage?.shadowRoot?.querySelector<HTMLCanvasElement>(`canvas.${which}`);
    const ctx = canvas?.getContext("2d");
    if (!ctx) {
      throw new Error(`The stage has no ${which} canvas.`);
    }
    const texts: string[] = [];
    const { fillText } = ctx;
    ctx.fillText = (text: string, ...rest: [number, number]) => {
      texts.push(text);
      fillText.call(ctx, text, ...rest);
    };
    controller.refreshTheme();
    controller.redraw();
    for (let frames = 0; frames < 3; frames += 1) {
      await new Promise(requestAnimationFrame);
    }
    ctx.fillText = fillText;
    return texts;
  }, which);
}
