// Makes the tests of layout independent of the fonts that a machine has.

import { env } from "node:process";
import { fileURLToPath } from "node:url";

/**
 * The environment for a browser that has only the fonts of `fonts.conf`. This works on Linux; browsers
 * on macOS and Windows don't use fontconfig, and keep the system's fonts.
 */
export const PINNED_FONTS = {
  ...env,
  FONTCONFIG_FILE: fileURLToPath(new URL("fonts.conf", import.meta.url)),
};
