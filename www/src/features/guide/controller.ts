import type { Controller } from "../../model/controller.js";
import { Guide } from "./guide.js";

/** The controller of an element, with its guide. */
export interface GuidedController extends Controller {
  guide: Guide;
}

/** Gives a controller a guide, unless it has one. The guide is added here so that `core` need not import it. */
export function withGuide(controller: Controller): GuidedController {
  controller.guide ??= new Guide(controller);
  return controller as GuidedController;
}
