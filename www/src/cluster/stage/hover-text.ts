/** The tooltip for the subject under the pointer on the stage. */

import { entryLine, holdersText } from "../../base/text/entries.js";
import { clientText, replicaLabel } from "../../base/text/labels.js";
import { carriedText } from "../../base/text/message-words.js";
import { messageText } from "../../base/text/messages.js";
import { labelled, replicaName } from "../../base/text/names.js";
import { joined } from "../../base/text/say.js";
import { findMessage } from "../../base/wasm/in-flight.js";
import type { Frame } from "../../model/world/frame.js";
import type { RunningWorld } from "../../model/world/running-world.js";
import type { Client } from "../../picture/scene/scene.js";
import type { Subject } from "../../picture/scene/subject.js";

/** Returns the tooltip text, or `undefined` if the subject no longer exists. */
export function hoverText(
  subject: Subject,
  { view, messages }: Frame,
  run: RunningWorld,
  drawn: readonly Client[],
) {
  switch (subject.kind) {
    case "replica": {
      const replica = view.replicas.find(({ id }) => id === subject.id);
      return replica && replicaLabel(replica, view);
    }
    case "message": {
      const message = findMessage(messages, subject.id);
      const detail = message && run.details.message(subject.id);
      const carried = detail && carriedText(detail);
      return message && (carried ? labelled(messageText(message), carried) : messageText(message));
    }
    case "entry": {
      const { replica, index } = subject;
      const entry = run.look((world) => world.entry(replica, index));
      const cells = [...run.details.logWindow(view, index, 1)];
      return (
        entry &&
        joined("sentences", [
          entryLine(entry),
          holdersText(index, entry.term, view.replicas, cells),
        ])
      );
    }
    case "link":
      return `${replicaName(subject.from)} – ${replicaName(subject.to)}`;
    case "client": {
      const client = view.clients.find(({ id }) => id === subject.id);
      return client && clientText(client, drawn.find(({ id }) => id === client.id)?.state?.text);
    }
  }
}
