/** The script of the grading worker. */
import { serve } from "../../base/jobs/serve.js";
import { JOBS } from "./jobs.js";

serve(JOBS);
