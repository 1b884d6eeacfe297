/** The poll aims to arrive this fraction of a turn after the release, since arriving before it wastes the request. */
const MARGIN_FRACTION = 0.1;
/** If turns take more round trips than this, saving one isn't worth a request that may be wasted. */
const MAX_TURN_ROUND_TRIPS = 3;

/**
 * The delay before an early poll, counted from the notification that the holder ahead has confirmed. If that holder's
 * turn is as long as the previous one, the poll arrives just after its release and confirms our reservation, almost a
 * round trip before a response to the `granted` notification could. It's an ordinary poll, so a wrong guess only costs
 * the request.
 *
 * @param turnMs - The time from the previous holder's confirmation to its release, on the store's clock.
 * @returns Infinity if the turn is too long.
 */
export function earlyPollDelayMs(turnMs: number, roundTripMs: number): number {
  if (turnMs > roundTripMs * MAX_TURN_ROUND_TRIPS) return Number.POSITIVE_INFINITY;
  // The notification and the poll together spend one round trip in transit.
  return Math.max(turnMs - roundTripMs, 0) + turnMs * MARGIN_FRACTION;
}
