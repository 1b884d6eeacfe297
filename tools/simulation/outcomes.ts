/** The abort reason that callers use. */
export const GIVEN_UP = "given up";

/** Matches errors from calls in flight when their client closed or their lease was released. */
const ENDED = /\bclosed\b|\bwas released\b/;

/** Classifies a call's error. Rethrows errors that no injected fault explains. */
export function outcomeOf(error: unknown): "failed" | "unknown" {
  const { code, message = "" } = error as { code?: string; message?: string };
  if (code === "timeout") return "failed";
  // A server rejects writes (`refused`) when it's out of memory.
  if (code === "unavailable" || code === "lost" || code === "refused" || code === "unknown-outcome")
    return "unknown";
  if (message === GIVEN_UP || ENDED.test(message)) return "unknown";
  throw error;
}

/** Resolves to `undefined` if an injected fault explains the call's error. */
export function unlessFaulty<T>(call: Promise<T>): Promise<T | undefined> {
  return call.catch((error) => void outcomeOf(error));
}
