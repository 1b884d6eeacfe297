import { GITHUB_SCENARIOS } from "./github.ts";
import { JOB_SCENARIOS } from "./jobs.ts";
import { LOCK_SCENARIOS } from "./locks.ts";
import { QUEUE_SCENARIOS } from "./queues.ts";
import { RESULT_SCENARIOS } from "./results.ts";
import { SERVICE_SCENARIOS } from "./service.ts";
import { SHARED_LOCK_SCENARIOS } from "./shared-locks.ts";
import { STEP_AND_SOURCE_SCENARIOS } from "./steps-and-sources.ts";
import { VALUE_SCENARIOS } from "./values.ts";

export const SCENARIOS = {
  ...LOCK_SCENARIOS,
  ...SHARED_LOCK_SCENARIOS,
  ...QUEUE_SCENARIOS,
  ...VALUE_SCENARIOS,
  ...JOB_SCENARIOS,
  ...RESULT_SCENARIOS,
  ...SERVICE_SCENARIOS,
  ...STEP_AND_SOURCE_SCENARIOS,
  ...GITHUB_SCENARIOS,
};
