// Makes wasm-bindgen's declarations compile in a user's project, whatever its option `lib` is.

/** TypeScript has a library for this symbol only since 5.2, and no default setting includes it. */
const DISPOSE = `
declare global {
  interface SymbolConstructor {
    readonly dispose: unique symbol;
  }
}
`;
/** The lines that name a browser's types, all of which concern loading the module. */
const NEEDS_BROWSER = /^(export type \w*InitInput =| +readonly \w+: WebAssembly\.)/gm;

/** @param {string} generated */
export function portableDeclarations(generated) {
  const excuse = "// @ts-ignore: A project for Node.js may lack these types.";
  return generated.replace(NEEDS_BROWSER, `${excuse}\n$&`) + DISPOSE;
}
