import type { HistoryCheck } from "../check-types-and-reporter.ts";

/** Two clocks may differ by 1.5%, and the holder shortens its lease by another 1.5%. */
const MIN_LEASE_FRACTION = 0.97;

/** A renewing lease survives any outage that ends `recoveryMs` before the lease expires. */
export const outagesCheck: HistoryCheck = ({ operations, faults }, { recoveryMs }, report) => {
  if (recoveryMs === undefined) return;
  for (const opRecord of operations.values()) {
    const { op, invoked, granted, lost } = opRecord;
    const { ttlMs = 0, lastsMs = ttlMs } = invoked;
    if (!granted || !lost || lastsMs <= ttlMs || ttlMs < recoveryMs) continue;
    // Skip a loss that was reported after the holder started releasing, because the release itself may have ended the
    // lease on the server. This can happen during an update, where the client treats the lease as active until the
    // release returns.
    if (opRecord.releasing && opRecord.releasing.at <= lost.at) continue;
    const recoveryStartAt = lost.at - recoveryMs;
    if (recoveryStartAt < granted.at || lost.at >= invoked.at + lastsMs * MIN_LEASE_FRACTION - recoveryMs)
      continue;
    const overlappingFaults = faults
      .during(opRecord, invoked.at, lost.at)
      .filter(({ only }) => only !== "notifications");
    if (overlappingFaults.some(({ only, at, until = at }) => only !== "requests" || until >= recoveryStartAt))
      continue;
    const lastFaultEndedAt = Math.max(granted.at, ...overlappingFaults.map(({ at, until = at }) => until));
    report`${lost.at}: ${{ op }} lost its renewed lease at ${{ at: lost.at }}, though its server had responded to every request since ${{ at: lastFaultEndedAt }}`;
  }
};

/**
 * Checks that a call fails with "server unavailable" only if there was a fault, or if the call allowed too little time
 * for a response. A non-waiting call must report this error within `tryMs`.
 */
export const availabilityCheck: HistoryCheck = ({ operations, faults }, checkOptions, report) => {
  const { promptMs, aftermathMs = 0, toleranceMs, tryMs = Number.POSITIVE_INFINITY } = checkOptions;
  if (promptMs === undefined) return;
  for (const { op, client, invoked, ended, waits, names } of operations.values()) {
    if (!ended?.unavailable) continue;
    const tookMs = Math.round(ended.at - invoked.at);
    if (
      !waits &&
      names.length === 1 &&
      tookMs > tryMs &&
      !faults.delayedResponses(client).overlap(invoked.at, ended.at)
    )
      report`${ended.at}: ${{ op }} was a non-waiting call, but took ${tookMs} ms to report that the server was unavailable`;

    const { ttlMs = promptMs, waitMs = promptMs } = invoked;
    if (Math.min(ttlMs, waitMs) < promptMs) continue;
    // Ignore a pause that ended just as the call started.
    const windowStartAt = invoked.at + toleranceMs;
    if (faults.wasAffected(client, windowStartAt, Math.max(ended.at, windowStartAt), aftermathMs)) continue;
    report`${ended.at}: ${{ op }} was told at ${{ at: ended.at }} that the server was unavailable, though there was no fault`;
  }
};
