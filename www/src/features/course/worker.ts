/** The script of the worker that runs test files. It has its own instance of the core. */
import init from "../../../pkg/raftarium.js";
import { serve } from "../../base/jobs/serve.js";
import { tableJobs } from "./jobs.js";

const { jobs } = tableJobs({
  sliceMs: 50,
  load: (core) => init({ module_or_path: core }),
  enter: (call) => call(),
});
serve(jobs);
