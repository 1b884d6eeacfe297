// Only for open alerts stored by earlier builds.

import type { Alert } from "./create-alert.ts";

/** Earlier builds didn't store per-problem start times, so use the alert's. */
export const legacyProblemStartTime = (alert: Alert): Alert["since"] => alert.since;
