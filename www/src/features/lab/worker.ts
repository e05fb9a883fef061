/** The script of the laboratory's workers. */
import { serve } from "../../base/jobs/serve.js";
import { JOBS } from "./jobs.js";

serve(JOBS);
