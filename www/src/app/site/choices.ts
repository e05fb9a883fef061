/** The choices “Colours” and “Pace” in the site's menu, which the browser remembers. */
import { stored } from "../../cluster/ui/storage.js";

const keyOf = (name: string) => `raftarium.${name}`;

export function storedChoice(name: string): string | undefined {
  return stored((storage) => storage.getItem(keyOf(name))) ?? undefined;
}

/** Calls `apply` with the remembered value of the radio buttons with this name, and with each new one. */
export function followChoice(name: string, apply: (value: string) => void): void {
  const fields = [...document.querySelectorAll<HTMLInputElement>(`input[name=${name}]`)];
  const choose = (field: HTMLInputElement) => {
    field.checked = true;
    stored((storage) => storage.setItem(keyOf(name), field.value));
    apply(field.value);
  };
  for (const field of fields) {
    field.addEventListener("change", () => choose(field));
  }
  // The menu works before this script has arrived.
  const first =
    fields.find((field) => field.checked && !field.defaultChecked) ??
    fields.find((field) => field.value === storedChoice(name));
  if (first) {
    choose(first);
  }
}
