import type { ScheduledRun } from "../handler.ts";
import type { Exchange } from "./request-adapter.ts";

/**
 * Waits for the response to end after the handler returns, because a callback may still be working. The handler may
 * also have forgotten to respond, so this logs a warning once the client disconnects or time runs out.
 */
export async function awaitEnd(
  ended: Promise<void>,
  exchange: Exchange,
  { job, occurrence, signal }: ScheduledRun,
): Promise<void> {
  const aborted = new Promise<void>((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener("abort", () => resolve());
  });
  // `ended` comes first in the race below, so there's no warning if the response has already ended.
  const isLate = Promise.race([exchange.closed(), aborted]).then(() => true);
  if (await Promise.race([ended.then(() => false), isLate]))
    console.warn(
      `holdfast: the handler for ${job} ${occurrence} returned without ending its response. If the response never ` +
        "ends, the run counts as crashed and may be repeated. Always end the response, e.g., with res.end().",
    );
  await ended;
}
