/** The short reference beside the editor. */
import { html } from "lit";
import words from "../../../../../../src/text/en/own.json" with { type: "json" };

type Rows = readonly (readonly [code: string, about: string])[];

const WRITTEN: Rows = [
  ["onInit(id, ids, { logMax })", words.on_init],
  ["onMessage(from, body)", words.on_message],
  ["onShow()", words.on_show],
];

export const GIVEN: Rows = [
  ["send(to, body)", words.send],
  ["reply(to, request, body)", words.reply],
  ["setTimer(ms, call)", words.set_timer],
  ["clearTimer(timer)", words.clear_timer],
  ["disk.save(state)", words.disk_save],
  ["disk.load()", words.disk_load],
  ["console.log(…)", words.console_log],
  ["Math.random()", words.random],
  ["Date.now()", words.now],
];

const REQUESTS: Rows = [
  ['{ type: "read", key }\n→ { type: "read_ok", value }', words.read],
  ['{ type: "write", key, value }\n→ { type: "write_ok" }', words.write_request],
  ['{ type: "cas", key, from, to }\n→ { type: "cas_ok" }', words.cas],
  ['→ { type: "error", code }', words.error],
];

const part = (title: string, rows: Rows) => html`<details open>
  <summary>${title}</summary>
  <dl>${rows.map(([code, about]) => html`<dt><code>${code}</code></dt><dd>${about}</dd>`)}</dl>
</details>`;

export const reference = [
  part(words.you_write, WRITTEN),
  part(words.you_call, GIVEN),
  part(words.clients_ask, REQUESTS),
];
