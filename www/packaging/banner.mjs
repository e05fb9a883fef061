// The licence notice with which each published script and page begins. `xtask/src/package.rs` writes the file that it names.

/** @param {string} folder The folder of the licences, as seen from the script or page. */
function notice(folder) {
  const licences = `${folder}THIRD-PARTY-LICENCES.txt`;
  return `Raftarium, (c) The Raftarium contributors, MIT OR Apache-2.0. For all licences, including those of bundled libraries, see ${licences}`;
}

/** Returns a script's first line. Minifiers keep a comment that begins with `!`. */
export function banner(folder = "") {
  return `/*! ${notice(folder)} */\n`;
}

/** Returns the page with the notice after its doctype. @param {string} html */
export function withBanner(html, folder = "") {
  return html.replace(/^<!doctype html>/i, `$&\n<!-- ${notice(folder)} -->`);
}

/** Returns a plugin that adds the notice to each page of a build. @returns {import("vite").Plugin} */
export function pageBanner(folder = "") {
  return { name: "raftarium:page-banner", transformIndexHtml: (html) => withBanner(html, folder) };
}
