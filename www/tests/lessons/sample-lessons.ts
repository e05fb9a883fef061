/** A lesson and an exercise, for tests that must not depend on the real lessons. */

export const SHOW = ["logs", "terms"];
export const putAt = (at_us: number, value: string) => ({
  at_us,
  do: { request: { operation: { put: { key: "x", value } } } },
});

/** R1 leads three replicas. Each message takes 10 ms, and the learner saves x = 7 at 200 ms. */
export function lessonWith(step: object, actions: object[] = []) {
  const network = { latency: { fixed: { us: 10_000 } } };
  const scenario = {
    seed: 1,
    replicas: 3,
    network,
    client_network: network,
    timing: {
      heartbeat_ticks: 30,
      election_timeout_ticks_min: 200,
      election_timeout_ticks_max: 300,
    },
    workload: { clients: 0 },
    actions: [{ at_us: 10_000, do: { time_out: { replica: 1 } } }, putAt(200_000, "7"), ...actions],
  };
  return {
    title: "A test",
    recording: { format: 1, behaviour: 4, seed: 1, scenario, interventions: [] },
    steps: [{ say: "A step.", ...step }],
  };
}

/** An exercise with two tasks, in which each student has a seed. */
export const SHEET = JSON.stringify({
  title: "Homework",
  own_seed: true,
  recording: { scenario: { replicas: 5 }, seed: 1, behaviour: 4 },
  steps: [
    {
      at_us: 600_000,
      say: "Two leaders.",
      may: ["links"],
      task: { goal: { leaders: 2 }, until_us: 5_000_000, actions: 4, hints: ["Cut."] },
    },
    {
      at_us: 1_000_000,
      say: "Two crashes.",
      may: ["crash"],
      task: { goal: { running: 3 }, until_us: 9_000_000, hints: ["One.", "Two."] },
    },
  ],
});
