/** What a service that is left on is billed in 30 days. */
export interface Month {
  readonly what: string;
  readonly billed: number;
  /** The most requests to the database that one request to the service has caused. */
  readonly maxRequests: number;
}

export const MONTH_MS = 30 * 86_400_000;

/** Rounded to thousands. */
export function perMonth(commands: number, elapsedMs: number): number {
  return Math.round((commands * MONTH_MS) / elapsedMs / 1000) * 1000;
}
