/** The keys that work anywhere in the workbench, also in the editor. */
import { isComposing, shortcutKey } from "../../../cluster/ui/keys.js";
import type { Player } from "./run/player.js";

export function shortcuts(player: Player, run: () => void, save: () => void) {
  return (event: KeyboardEvent) => {
    const actions: Record<string, () => void> =
      event.ctrlKey || event.metaKey
        ? { Enter: run, s: save }
        : { F8: () => player.stepBy(event.shiftKey ? -1 : 1) };
    const action = actions[shortcutKey(event)];
    if (action && !isComposing(event)) {
      event.preventDefault();
      action();
    }
  };
}
