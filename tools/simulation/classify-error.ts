/** The abort reason that callers use. */
export const ABORT_REASON = "given up";

/** Matches errors from calls in flight when their client closed or their lease was released. */
const CLOSED_OR_RELEASED_ERROR = /\bclosed\b|\bwas released\b/;

/** Classifies a call's error. Rethrows errors that no injected fault explains. */
export function classifyError(error: unknown): "failed" | "unknown" {
  const { code, message = "" } = error as { code?: string; message?: string };
  if (code === "timeout") return "failed";
  // A server rejects writes (`refused`) when it's out of memory.
  if (code === "unavailable" || code === "lost" || code === "refused" || code === "unknown-outcome")
    return "unknown";
  if (message === ABORT_REASON || CLOSED_OR_RELEASED_ERROR.test(message)) return "unknown";
  throw error;
}

/** Resolves to `undefined` if an injected fault explains the call's error. */
export function ignoreFaultErrors<T>(call: Promise<T>): Promise<T | undefined> {
  return call.catch((error) => void classifyError(error));
}
