/** The script of the laboratory's workers. */
import { serve } from "../jobs/serve.js";
import { JOBS } from "./jobs.js";

serve(JOBS);
