// `cargo xtask translations` runs this script. It lists the sentences that readers of a language get in English.
//
//     node packaging/languages/command.mjs [--update] [CODE]

import { basename } from "node:path";
import { parseArgs } from "node:util";
import { catalogueFile, declaredPlurals, languageCodes, readCatalogue } from "./catalogue.mjs";
import { messages } from "./sources.mjs";
import { pluralForms, problems, updated, writeCatalogue } from "./update.mjs";

try {
  const { values, positionals } = parseArgs({
    options: { update: { type: "boolean" } },
    allowPositionals: true,
  });
  for (const code of positionals.length > 0 ? positionals.map(codeOf) : languageCodes()) {
    const exists = languageCodes().includes(code);
    if (values.update) {
      const before = exists ? readCatalogue(code) : undefined;
      writeCatalogue(catalogueFile(code), updated(code, before, messages()));
    } else if (!exists) {
      throw new Error(`there is no src/text/${code}.po; add --update to create it`);
    }
    report(code, !values.update);
  }
} catch (error) {
  console.error(`error: ${/** @type {Error} */ (error).message}`);
  process.exitCode = 1;
}

function codeOf(/** @type {string} */ name) {
  const isTag = /^[a-z]{2,3}([-_][a-z\d]{2,8})*$/i.test(name);
  const [code] = isTag ? Intl.PluralRules.supportedLocalesOf(name.replaceAll("_", "-")) : [];
  if (!code || code === "en") {
    throw new Error(`${name} is not the code of a translation, such as de or zh-Hans`);
  }
  return code;
}

function report(/** @type {string} */ code, /** @type {boolean} */ listsEach) {
  const catalogue = readCatalogue(code);
  if (!declaredPlurals(code, catalogue)) {
    console.log(`Plural-Forms is missing or malformed, so this applies: ${pluralForms(code)}`);
  }
  const found = problems(code, catalogue, messages());
  const counts = new Map([
    ["missing", 0],
    ["outdated", 0],
  ]);
  for (const { problem = "", key, file, english } of found) {
    counts.set(problem, (counts.get(problem) ?? 0) + 1);
    if (listsEach) console.log(`${problem}: ${key || file}: ${english.split("\n")[0]}`);
  }
  console.log(
    `src/text/${basename(catalogueFile(code))}: ${[...counts].map(([name, count]) => `${count} ${name}`).join(", ")}`,
  );
}
