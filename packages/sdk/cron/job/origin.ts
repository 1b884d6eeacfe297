/** What a platform's handler or the command line knows about a delivery, besides the options of `cron.run`. */
export interface Origin {
  /** Tells apart what fires at the same time with the same expression, such as two paths of one route. */
  readonly trigger?: string;
  /** Set if `timeZone` is the machine's zone, and not one that the user has named. */
  readonly isZoneAssumed?: boolean;
  /** Set if the scheduler is known to have started this delivery, and may be late by any time. */
  readonly mayBeLate?: boolean;
  /** Set if a wait ends at the next time of the schedule, in case that comes before the end of `waitMs`. */
  readonly waitsUntilNextTime?: boolean;
  /** The most requests for waiting, on a platform that limits requests. The option `maxRequests` replaces it. */
  readonly maxWaitRequests?: number;
}
