// Helpers for reading a response's status. `detect-failure.ts` has the rule for `once` and jobs.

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

/** Also recognizes native responses when a server has replaced the global `Response` class. */
export function isResponse(value: unknown): value is Response {
  return value instanceof Response || Object.prototype.toString.call(value) === "[object Response]";
}
