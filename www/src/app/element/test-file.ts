/** A test file of the networks course, as `src/runs/test_file/file` reads it. Times are in seconds. */
export interface TestFile {
  lifetime: number;
  replicas: number;
  requests: number;
  mix?: number;
  drops?: number;
  start_wait?: number;
  end_wait?: number;
  max_packets?: number;
  seed?: number | string | null;
  events?: readonly {
    type: "kill_leader" | "kill_non_leader" | "part_easy" | "part_hard" | "part_end";
    time: number;
  }[];
  tests?: {
    /** Three ascending thresholds for each figure. */
    benchmarks?: Partial<
      Record<"total_msgs" | "failures" | "duplicates" | "median_latency", readonly number[]>
    >;
    maximum_get_fail_fraction?: number;
    maximum_put_fail_fraction?: number;
    maximum_get_generation_fail_fraction?: number;
    maximum_appends_batched_fraction?: number;
  };
  /** Some of the course's files have this field here, where it is ignored. */
  maximum_get_generation_fail_fraction?: number;
}
