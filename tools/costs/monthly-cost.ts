/** The cost of running a service for 30 days. */
export interface MonthlyCost {
  readonly label: string;
  readonly billed: number;
  /** The most database requests caused by a single service request. */
  readonly maxRequests: number;
}

export const MONTH_MS = 30 * 86_400_000;

/** Rounded to thousands. */
export function perMonth(commands: number, elapsedMs: number): number {
  return Math.round((commands * MONTH_MS) / elapsedMs / 1000) * 1000;
}
