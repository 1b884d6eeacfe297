import type { ScheduledRun } from "../handler.ts";
import type { Exchange } from "./exchange.ts";

/**
 * Waits for the response of a handler that has returned. A callback may still be at work, so the run cannot end without
 * it. But the handler may also have forgotten its response, so that is logged once the caller or the time is gone.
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
  // If the response has ended too, that comes first.
  const isLate = Promise.race([exchange.closed(), aborted]).then(() => true);
  if (await Promise.race([ended.then(() => false), isLate]))
    console.warn(
      `holdfast: the handler of ${job} ${occurrence} has returned without ending its response. Unless it still does, ` +
        "the run counts as crashed, and its work may be repeated. End the response on every path, as with res.end().",
    );
  await ended;
}
