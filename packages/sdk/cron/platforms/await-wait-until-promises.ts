import { overrideMethods } from "./override-methods.ts";

/** The part of a Worker's `ctx` that a job needs. */
export interface CloudflareContext {
  /** Keeps the Worker alive until the promise settles. */
  waitUntil(work: Promise<unknown>): void;
}

/**
 * Calls a Worker's handler and waits for its result and everything passed to `ctx.waitUntil`, including nested
 * calls. Rejects with the first error only after all work settles, so the lock isn't released while work is still
 * running.
 */
export async function runAndAwaitBackgroundWork<Context extends CloudflareContext>(
  ctx: Context,
  handler: (ctx: Context) => unknown,
): Promise<unknown> {
  const pendingPromises: Promise<unknown>[] = [];
  const errors: unknown[] = [];
  let hasRunEnded = false;
  const captureError = (backgroundPromise: unknown) =>
    Promise.resolve(backgroundPromise).catch((error) => void errors.push(error));
  const waitUntil: CloudflareContext["waitUntil"] = (backgroundPromise) => {
    if (hasRunEnded) return ctx.waitUntil(backgroundPromise);
    // Give Cloudflare a promise that never rejects. Otherwise, Cloudflare would report the trigger as failed, even
    // though another attempt may succeed.
    const settledPromise = captureError(backgroundPromise);
    pendingPromises.push(settledPromise);
    ctx.waitUntil(settledPromise);
  };
  const trackedCtx = overrideMethods(ctx, { waitUntil });
  const result = await captureError((async () => handler(trackedCtx))());
  while (pendingPromises.length > 0) await Promise.all(pendingPromises.splice(0));
  hasRunEnded = true;
  if (errors.length > 0) throw errors[0];
  return result;
}
