/** Follows a host's request through the model. */
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";

test("a put is at most five calls from the form to Rust", ({ lab }) => {
  const depth = () => new Error().stack?.split("\n").length ?? 0;
  const bindings = Object.getPrototypeOf(lab.simulation);
  const { request } = bindings;
  const { stackTraceLimit } = Error;
  let bindingDepth = Number.NaN;
  try {
    Error.stackTraceLimit = 100;
    // The generated binding, whose own call into Rust is the last one.
    bindings.request = () => {
      bindingDepth = depth();
    };
    void lab.controller.ask({ put: { key: "x", value: "1" } });
    const calls = bindingDepth - depth() + 1;
    expect(calls).toBeGreaterThan(1);
    expect(calls).toBeLessThanOrEqual(5);
  } finally {
    bindings.request = request;
    Error.stackTraceLimit = stackTraceLimit;
  }
});

test("a value can't turn the sentence that it is in", ({ lab }) => {
  lab.controller.pause();
  for (const value of ["\u202edesrever", "שלום"]) {
    void lab.controller.ask({ put: { key: "k", value } }, undefined, "host");
  }
  lab.drawFrame();
  const linesWith = (text: string) => lab.journal.split("\n").filter((line) => line.includes(text));
  expect(linesWith("⟨U+202E⟩desrever")).toHaveLength(1);
  expect(linesWith("\u2068שלום\u2069")).toHaveLength(1);
});
