import type { RunSource } from "./run-source.ts";

/** How many of the free plan's 50 subrequests a Cron Trigger's delivery can spend waiting for another run. */
export const MAX_CLOUDFLARE_WAIT_REQUESTS = 9;

/** Delivery details from a platform handler or the CLI, beyond the `cron.run` options. */
export interface DeliveryOrigin {
  /** Distinguishes triggers that fire simultaneously with the same expression, such as two paths of one route. */
  readonly trigger?: string;
  /** Takes precedence over a source in the options. */
  readonly source?: RunSource | undefined;
  /** Set if this delivery is known to come from the scheduler and may be arbitrarily late. */
  readonly mayBeLate?: boolean;
  /** Set to stop waiting at the next scheduled time, if that comes before `waitMs` elapses. */
  readonly waitsUntilNextTime?: boolean;
  /** How long a run is expected to take if `lockAtMostForMs` isn't set. Default: an hour. */
  readonly usualRunMs?: number;
  /** Maximum requests to spend waiting, on platforms that limit them. Overridden by `maxRequests`. */
  readonly maxWaitRequests?: number;
}
