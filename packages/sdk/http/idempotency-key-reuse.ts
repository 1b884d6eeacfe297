import { hasCode } from "../core/errors.ts";
import type { Once } from "../once/create-once.ts";
import type { OnceCall, OnceOptions } from "../once/options.ts";
import { isCorrectableStatus } from "../runs/results/classify-response.ts";
import type { StoredResponse } from "./stored-response.ts";

// Handles a key reused with a different request. That's a client error, unless the stored response (such as a 400)
// asked the client to correct its request.

type MaybeStoredResponse = StoredResponse | undefined;

/**
 * Returns the response stored earlier for this same request, if there is one. Otherwise, checks whether the key's
 * current response allows a corrected request, and releases the key if so. Several corrected requests may then race for
 * the key, but `once` runs only one of them.
 *
 * @param fingerprint - The request's canonical fingerprint.
 */
export async function findResponseOrReleaseKey(
  once: OnceCall,
  onceKey: string,
  fingerprint: string,
  options: Pick<OnceOptions, "keepForMs" | "maxResultLength" | "signal">,
): Promise<MaybeStoredResponse> {
  if (!supportsPeekAndForget(once)) return undefined;
  try {
    const currentResponse = await peekResponse(once, onceKey);
    if (currentResponse?.fingerprint === fingerprint) return currentResponse;
    const supersededResponse = await peekResponse(once, `${onceKey}:${fingerprint}`);
    if (supersededResponse || !allowsCorrectedRequest(currentResponse)) return supersededResponse;
    // Before releasing the key, save a copy of the current response under the original request's fingerprint, so that
    // request can still be replayed. For example, a client that retries after a 308 starts at the old URL and needs the
    // redirect again.
    await once(`${onceKey}:${currentResponse.fingerprint}`, () => currentResponse, options);
    // Keep any response a corrected request stored in the meantime.
    const isStillCurrent = (storedResponse: MaybeStoredResponse) =>
      allowsCorrectedRequest(storedResponse) && storedResponse.fingerprint === currentResponse.fingerprint;
    await once.forget(onceKey, { onlyIf: isStillCurrent });
  } catch (error) {
    // The lock service is outdated, or the API key lacks read permission. The key stays used.
    if (!hasCode(error, "refused", "unauthorized")) throw error;
  }
  return undefined;
}

/** The `once` option may return a custom function that lacks `peek` and `forget`. */
function supportsPeekAndForget(once: OnceCall): once is Once {
  return "peek" in once && "forget" in once;
}

async function peekResponse(once: Once, onceKey: string): Promise<MaybeStoredResponse> {
  const keyState = await once.peek<MaybeStoredResponse>(onceKey);
  return keyState.state === "remembered" ? keyState.result : undefined;
}

export function allowsCorrectedRequest(
  storedResponse: MaybeStoredResponse,
): storedResponse is StoredResponse {
  // The fingerprint is left out when work may have been done. It's also missing from formats that don't record
  // whether a redirect was thrown.
  if (storedResponse?.fingerprint === undefined) return false;
  if (storedResponse.thrown && storedResponse.status < 400) return false;
  // The handler may still be writing a stream.
  if ("notKept" in storedResponse && storedResponse.notKept === "streamed") return false;
  return isCorrectableStatus(storedResponse.status);
}
