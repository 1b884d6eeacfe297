// Helpers for reading a response's status. `detect-failure.ts` has the rule for `once` and jobs.

/** `refused`: nothing was done. `failed`: an unknown amount of work was done. */
export type ResponseOutcome = "done" | "refused" | "failed";

/** Statuses after which a retry could succeed, for example later or with different permissions. */
const REJECTION_STATUSES = [401, 403, 408, 409, 421, 423, 425, 429, 503];

export function classifyResponse({
  status,
  headers,
}: {
  status: number;
  headers?: Pick<Headers, "has">;
}): ResponseOutcome {
  if (status < 400) return "done";
  if (REJECTION_STATUSES.includes(status) || headers?.has("retry-after")) return "refused";
  return status < 500 ? "done" : "failed";
}

export type ShouldStoreResponse = (response: Response) => boolean;

/** Whether `remember` declines to store this response, which lets the next call with the same key run. */
export function shouldReleaseKey(
  { status, headers }: Pick<Response, "status" | "headers">,
  { remember }: { readonly remember: ShouldStoreResponse },
): boolean {
  if (status < 400) return false;
  try {
    // Omit the body, which belongs to the caller.
    const shouldStore: unknown = remember(new Response(null, { status, headers: new Headers(headers) }));
    if (typeof Object(shouldStore).then === "function") warnAboutPromise(shouldStore, status);
    return !shouldStore;
  } catch {
    // Keep the key if `remember` throws, because the work may be done.
    return false;
  }
}

/**
 * This doesn't throw, because an error would mark completed work as failed, and a retry would then repeat that work.
 */
function warnAboutPromise(shouldStore: unknown, status: number): void {
  // An unhandled rejection would crash the process.
  Promise.resolve(shouldStore).catch(() => {});
  console.error(
    `holdfast: remember returned a promise, so the response with status ${status} will be stored. ` +
      "Return true or false from a non-async function.",
  );
}

/** Whether this status could come from a timeout while the handler keeps running. */
export function mayBeTimeout(status: number): boolean {
  return status === 408 || status >= 500;
}

/** Whether a status asks the client to retry with a different body or URL. */
export function isCorrectableStatus(status: number): boolean {
  return [307, 308, 400, 422].includes(status);
}

/** Also recognizes native responses when a server has replaced the global `Response` class. */
export function isResponse(value: unknown): value is Response {
  return value instanceof Response || Object.prototype.toString.call(value) === "[object Response]";
}
