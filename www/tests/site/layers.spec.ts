/** Keeps the page's code in the layers that `docs/src/architecture.md` describes. It needs no browser. */
import { readdirSync, readFileSync } from "node:fs";
import { posix, sep } from "node:path";
import { expect, test } from "@playwright/test";

/** The folders of each layer, from the lowest up. A subfolder is in its parent's layer, unless it is listed. */
const LAYERS = {
  base: ["wasm", "text", "jobs", "loading"],
  picture: ["picture", "canvas", "stage/paint"],
  model: ["core", "stage/scene"],
  cluster: ["ui", "stage", "controls", "menus", "panels", "timeline", "spacetime"],
  features: ["guide", "exercise", "grading", "lab", "logs", "story", "own", "report", "course"],
  app: ["element", "embed", "first-picture", "."],
};

const SOURCES = new URL("../../src/", import.meta.url);
const FILES = readdirSync(SOURCES, { recursive: true, encoding: "utf8" })
  .filter((file) => /\.[jt]s$/.test(file))
  .map((file) => file.replaceAll(sep, "/"));

/** Returns the index of the layer that holds a path, or -1. */
function layerOf(path: string): number {
  const folder = posix.dirname(path);
  const layer = Object.values(LAYERS).findIndex((folders) => folders.includes(folder));
  return layer < 0 && folder.includes("/") ? layerOf(folder) : layer;
}

/** Returns every relative path in a file's strings, so that types, lazy imports and workers count too. */
function importsOf(file: string): string[] {
  const paths = readFileSync(new URL(file, SOURCES), "utf8").match(/(?<=")\.\.?\/[^"\n]+/g) ?? [];
  return paths.map((path) => posix.join(posix.dirname(file), path));
}

test("every folder of the page has a layer", () => {
  expect(FILES.filter((file) => layerOf(file) < 0)).toEqual([]);
});

test("no file imports from a higher layer", () => {
  expect(importsOf("model/core/controller.ts")).toContain("model/core/store.js");
  const upward = FILES.flatMap((file) =>
    importsOf(file)
      .filter((path) => layerOf(path) > layerOf(file))
      .map((path) => `${file} imports ${path}`),
  );
  expect(upward).toEqual([]);
});
