/** The reason with which callers abort their calls. */
export const GIVEN_UP = "given up";

/** The errors of a call that was on its way when its client was closed, or its lease released. */
const ENDED = /\bclosed\b|\bwas released\b/;

/** How a call has ended. Throws the errors that no fault explains. */
export function outcomeOf(error: unknown): "failed" | "unknown" {
  const { code, message = "" } = error as { code?: string; message?: string };
  if (code === "timeout") return "failed";
  // A server refuses writes while its memory is full.
  if (code === "unavailable" || code === "lost" || code === "refused" || code === "unknown-outcome")
    return "unknown";
  if (message === GIVEN_UP || ENDED.test(message)) return "unknown";
  throw error;
}

/** The result of a call, or `undefined` after an error that a fault explains. */
export function unlessFaulty<T>(call: Promise<T>): Promise<T | undefined> {
  return call.catch((error) => void outcomeOf(error));
}
