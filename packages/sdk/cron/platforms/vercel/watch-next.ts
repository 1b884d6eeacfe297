import type { Exchange } from "./exchange.ts";

/**
 * Express never ends a response that has begun if its handler then calls `next(error)`. It closes the connection, which
 * looks like a caller that leaves. Returns the arguments for the handler, and a promise that rejects at such a call.
 */
export function watchNext<Args extends unknown[]>(
  given: Args,
  exchange: Exchange,
): { readonly args: Args; readonly cutOff: Promise<never> } {
  const args = [...given] as Args;
  const next = given[2];
  const cutOff = new Promise<never>((_, reject) => {
    if (typeof next !== "function") return;
    args[2] = (...passed: unknown[]) => {
      if (passed[0] instanceof Error && exchange.hasAnswered()) reject(passed[0]);
      return next(...passed);
    };
  });
  // Nobody waits for it if the handler throws.
  cutOff.catch(() => {});
  return { args, cutOff };
}
