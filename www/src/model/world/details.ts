/** Finds the clients that take part in a run, and the outcomes of their requests. */
import type { ClientView, Notice, View } from "../../../pkg/raftarium.js";
import { PERSON } from "../../base/wasm/person.js";

/** Returns the latest notice with which a request of the client ended. */
export function endingIn(notices: readonly Notice[], client: number): Notice | undefined {
  return notices.findLast(
    ({ what }) =>
      ("answered" in what && what.answered.client === client) ||
      ("gave_up" in what && what.gave_up.client === client),
  );
}

/** Returns the client of the user's newest request: the user's own client, or a further one. */
export function lastAsked({ clients }: View): ClientView | undefined {
  return clients
    .filter(({ id, latest }) => id === PERSON || latest?.new_client)
    .toSorted((one, other) => (one.latest?.event ?? 0) - (other.latest?.event ?? 0))
    .at(-1);
}

/** Returns the client whose request the form shows. The user's own answer replaces any earlier request of a further client. */
export function clientInForm(view: View): ClientView | undefined {
  const own = view.clients.find(({ id }) => id === PERSON);
  const last = lastAsked(view);
  return (own?.latest?.ending?.event ?? 0) > (last?.latest?.event ?? 0) ? own : last;
}

/** Omits the clients that have left and are no longer in the workload, such as those that wrote a table's logs. */
export function seatedClients({ clients, workload }: View): ClientView[] {
  return clients.filter(
    ({ id, away, latest }) => !away || latest?.new_client || id <= PERSON + (workload.clients ?? 0),
  );
}
