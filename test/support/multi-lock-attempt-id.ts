import type { AcquireOptions } from "../../packages/sdk/core/index.ts";
import { ATTEMPT_ID_KEY } from "../../packages/sdk/core/kinds/acquire-all.ts";

/**
 * Gives `acquireAll` an attempt ID, which its public options don't allow. On a store, that's how the service waits for
 * its caller. Through `holdfast/client`, it sends the requests of an HTTP caller that chose its own ID.
 */
export function withAttemptId(attemptId: string, options: AcquireOptions = {}): AcquireOptions {
  const internalOptions = { ...options, [ATTEMPT_ID_KEY]: { attemptId, isAttemptShared: true } };
  return internalOptions;
}
