import { Controller } from "../core/controller.js";
import { Guide } from "./guide.js";

/** The controller of an element, with its guide. The guide is added here so that `core` need not import it. */
export class GuidedController extends Controller {
  /** The guide that leads through the story. */
  readonly guide: Guide = new Guide(this);
}
