// Only for open alerts that earlier builds have stored.

import type { Alert } from "./alert.ts";

/** Those builds stored no beginning for each problem, so the beginning of the alert stands for it. */
export const legacySince = (alert: Alert): Alert["since"] => alert.since;
