import { hasCode } from "../core/errors.ts";
import type { Once } from "../once/create-once.ts";
import type { OnceCall, OnceOptions } from "../once/options.ts";
import { asksForCorrection } from "../runs/results/response-rule.ts";
import type { StoredResponse } from "./stored-response.ts";

// A key comes back with another request than the one that it remembers. That is a mistake of the client, unless the
// remembered response has asked for a correction. Only such requests pay for the steps in this file.

type Stored = StoredResponse | undefined;

/**
 * Returns the response that this request has got before. If there is none, it frees the key if that may be corrected.
 * Freeing does not grant the key: of several corrected requests, `once` still lets only one run.
 *
 * @param fingerprint - The canonical one of the request.
 */
export async function recallOrFree(
  once: OnceCall,
  name: string,
  fingerprint: string,
  options: Pick<OnceOptions, "keepForMs" | "maxResultLength" | "signal">,
): Promise<Stored> {
  if (!hasRecords(once)) return undefined;
  try {
    const current = await remembered(once, name);
    if (current?.fingerprint === fingerprint) return current;
    const superseded = await remembered(once, `${name}:${fingerprint}`);
    if (superseded || !isCorrectable(current)) return superseded;
    // A client that retries after a 308 begins at the old address, and needs that redirect again.
    await once(`${name}:${current.fingerprint}`, () => current, options);
    // A response that a corrected request has stored meanwhile stays.
    const isStillCurrent = (stored: Stored) =>
      isCorrectable(stored) && stored.fingerprint === current.fingerprint;
    await once.forget(name, { onlyIf: isStillCurrent });
  } catch (error) {
    // An old lock service, or an API key without the right to read. The key stays used.
    if (!hasCode(error, "refused", "unauthorized")) throw error;
  }
  return undefined;
}

/** The option `once` may return a function of the app's own. */
function hasRecords(once: OnceCall): once is Once {
  return "peek" in once && "forget" in once;
}

async function remembered(once: Once, name: string): Promise<Stored> {
  const known = await once.peek<Stored>(name);
  return known.state === "remembered" ? known.result : undefined;
}

/** Whether a corrected request may use the key of this response. */
export function isCorrectable(stored: Stored): stored is StoredResponse {
  // Work may have been done. Legacy builds stored no fingerprint either, nor whether a redirect was thrown.
  if (stored?.fingerprint === undefined) return false;
  if (stored.thrown && stored.status < 400) return false;
  // The handler may still be writing a stream.
  if ("notKept" in stored && stored.notKept === "streamed") return false;
  return asksForCorrection(stored.status);
}
