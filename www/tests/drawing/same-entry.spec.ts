/** An entry has the same words in every log. */
import { entryReader } from "../../src/model/describe/simulated-replicas.js";
import { expect } from "../cluster.js";
import { test } from "../laboratory/model.js";

test("a new learner's entry looks the same in a log whose earlier entries are in a snapshot", ({
  lab,
}) => {
  lab.open({ replicas: 3, spares: 1, snapshots: { retain_entries: 0 } });
  const leader = lab.elect();
  lab.submit({ put: { key: "x", value: "1" } });
  lab.goTo(1_000_000);
  lab.apply({ take_snapshot: { replica: leader } });
  lab.goTo(1_100_000);
  const index = (lab.view.replicas[leader - 1]?.log.last_index ?? 0) + 1;
  lab.apply({ change_membership: { voters: [1, 2, 3, 4], learners: [] } });
  lab.goTo(3_000_000);
  const read = entryReader(lab.view, lab.controller.session.world().details);
  const entries = [4, 3, 2, 1].map((id) => read(id, index, 1, true)[0]);
  expect(entries).toEqual(Array(4).fill(expect.objectContaining({ learners: "R4" })));
});
