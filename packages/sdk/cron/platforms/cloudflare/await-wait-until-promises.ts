/** The part of a Worker's `ctx` that a job needs. */
export interface CloudflareContext {
  /** Keeps the Worker alive until the promise settles. */
  waitUntil(work: Promise<unknown>): void;
}

/**
 * Calls a `scheduled` handler and waits for its result and everything passed to `ctx.waitUntil`, including nested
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
  const trackedCtx = replaceWaitUntil(ctx, (backgroundPromise) => {
    if (hasRunEnded) return ctx.waitUntil(backgroundPromise);
    // Give Cloudflare a promise that never rejects. Otherwise, Cloudflare would report the trigger as failed, even
    // though another attempt may succeed.
    const settledPromise = captureError(backgroundPromise);
    pendingPromises.push(settledPromise);
    ctx.waitUntil(settledPromise);
  });
  const result = await captureError((async () => handler(trackedCtx))());
  while (pendingPromises.length > 0) await Promise.all(pendingPromises.splice(0));
  hasRunEnded = true;
  if (errors.length > 0) throw errors[0];
  return result;
}

/**
 * Returns a proxy because `ctx` can't be modified (multiple jobs may share it) or copied (its native methods require
 * the original as `this`).
 */
function replaceWaitUntil<Context extends CloudflareContext>(
  ctx: Context,
  waitUntil: CloudflareContext["waitUntil"],
): Context {
  // Instrumentation overwrites `waitUntil` with a wrapper. That write must not reach the original `ctx`.
  const overrides = { waitUntil };
  return new Proxy(ctx, {
    defineProperty: (target, key, descriptor) =>
      Reflect.defineProperty(key === "waitUntil" ? overrides : target, key, descriptor),
    get(target, key) {
      if (key === "waitUntil") return overrides.waitUntil;
      const value: unknown = Reflect.get(target, key);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}
