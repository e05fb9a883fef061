// Connects the page's controls to the driver and the drawing.

import { draw } from "./drawing.js";
import * as driver from "./driver.js";
import { lockDisks } from "./lock.js";

const { IDS, nodes, cutOff } = driver;
const LAST_KEY = "raftarium-example-key"; // It is in sessionStorage, to outlast a reload.

/** @param {string} selector */
const $ = (selector) => /** @type {HTMLInputElement} */ (document.querySelector(selector));

/** Changes a text only if it differs, so that screen readers don't repeat it. */
function show(/** @type {string} */ selector, /** @type {string} */ text) {
  if ($(selector).textContent !== text) $(selector).textContent = text;
}

/** @param {boolean} isBusy */
function setBusy(isBusy) {
  for (const button of ["#put", "#get"]) $(button).ariaDisabled = `${isBusy}`;
}

/** Performs a request, and returns its result in words. @param {"put" | "get"} type */
async function request(type) {
  const key = $("[name=key]").value;
  const value = $("[name=value]").value;
  const name = type === "put" ? `put ${key} = ${value}` : `get ${key}`;
  sessionStorage.setItem(LAST_KEY, key);

  /** The leaders that have taken the request. @type {number[]} */
  const leaders = [];
  const reply = await driver.perform(
    type === "put" ? { type, key, value } : { type, key },
    (id) => {
      if (nodes.get(id)?.leader === id) {
        leaders.push(id);
        show("output", `R${id} has taken “${name}”, and waits for a second node to confirm it.`);
      } else {
        show("output", "Looking for a leader. That needs two running nodes that reach each other.");
      }
    },
  );

  if (reply.status !== "ok") return `“${name}” failed: ${reply.status}.`;
  const found = reply.value === null ? "has no value" : `= ${reply.value}`;
  const result = type === "put" ? `has committed ${key} = ${value}` : `answers: ${key} ${found}`;
  const retry = `R${leaders[0]} could not finish the ${type}, so the client repeated it. `;
  return `${leaders.length > 1 ? retry : ""}R${reply.id} ${result}.`;
}

function showFrame() {
  draw(sessionStorage.getItem(LAST_KEY));
  show("#carried", driver.carriedBytes ? `${driver.carriedBytes} bytes` : "none yet");
  for (const id of IDS) {
    show(`#power-${id}`, `${nodes.has(id) ? "Crash" : "Restart"} R${id}`);
    show(`#link-${id}`, `${cutOff.has(id) ? "Connect" : "Cut off"} R${id}`);
  }
  requestAnimationFrame(showFrame);
}

const canLock = "locks" in navigator;
if (canLock) {
  const notice = "Another tab is using these nodes' disks. Close that tab to go on here.";
  const timer = setTimeout(show, 500, "output", notice);
  await lockDisks().finally(() => clearTimeout(timer));
} else {
  $("#in-memory").hidden = false;
  $("#reload").hidden = true;
}
await driver.startCluster(canLock);

for (const id of IDS) {
  $(`#power-${id}`).onclick = () => {
    if (nodes.has(id)) return driver.crash(id);
    show("#error", "");
    return driver.start(id);
  };
  $(`#link-${id}`).onclick = () => (cutOff.has(id) ? cutOff.delete(id) : cutOff.add(id));
}
$("#afresh").onclick = async () => {
  await driver.eraseDisks();
  sessionStorage.removeItem(LAST_KEY);
  location.reload(); // No disk or message outlives this, so the cluster can keep its name.
};
$("form").onsubmit = async (event) => {
  event.preventDefault();
  if ($("#put").ariaDisabled === "true") return; // A client sends one request at a time.
  setBusy(true);
  show("output", await request(event.submitter?.id === "get" ? "get" : "put").catch(String));
  setBusy(false);
};
$("fieldset").disabled = false;
setBusy(false);
show("output", "Put a value, or get one.");
showFrame();
