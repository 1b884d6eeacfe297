import type { Clock } from "../core/index.ts";
import type { Subscribe } from "../core/store/store.ts";
import { createSubscribe } from "../core/store/subscribe.ts";
import type { AttemptTracker } from "./open-attempt-tracker.ts";
import type { SharedStream } from "./shared-event-stream.ts";

export function createWakeUpSubscriber(
  stream: SharedStream,
  attemptTracker: AttemptTracker,
  clock: Clock,
  timeoutMs: number,
): Subscribe {
  return createSubscribe(clock, timeoutMs, (channel, { ready, heard }, signal) =>
    stream.listen(
      channel,
      { ready, heard: (message) => heard(filterReleasedGrant(attemptTracker, message)) },
      signal,
    ),
  );
}

/**
 * Passes a wake-up message through, unless it grants a lease to an attempt that the page already released. In that
 * case, returns the "ask" message, which means poll again.
 */
function filterReleasedGrant(attemptTracker: AttemptTracker, message: string): string {
  const [type, nonce = "", fence] = message.split(" ");
  return type !== "granted" || attemptTracker.recordWakeUpGrant(nonce, Number(fence)) ? message : "ask";
}
