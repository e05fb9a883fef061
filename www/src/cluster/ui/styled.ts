/**
 * A directive that sets changing positions and sizes through the element's `style` object. Lit's
 * `styleMap` first writes a `style` attribute, which a strict content security policy refuses.
 */
import { type ElementPart, noChange } from "lit";
import { Directive, directive, type PartInfo, PartType } from "lit/directive.js";

class Styled extends Directive {
  #set: readonly string[] = [];

  constructor(part: PartInfo) {
    super(part);
    if (part.type !== PartType.ELEMENT) {
      throw new Error("styled() must be inside a tag, outside its attributes.");
    }
  }

  override render(_properties: Readonly<Record<string, string>>) {
    return noChange;
  }

  override update(part: ElementPart, [properties]: [Readonly<Record<string, string>>]) {
    const { style } = part.element as HTMLElement;
    for (const name of this.#set) {
      if (!(name in properties)) {
        style.removeProperty(name);
      }
    }
    for (const [name, value] of Object.entries(properties)) {
      style.setProperty(name, value);
    }
    this.#set = Object.keys(properties);
    return noChange;
  }
}

/**
 * A directive that sets CSS properties by their CSS names, as in
 * `<div ${styled({ left: "4px" })}></div>`.
 */
export const styled = directive(Styled);
