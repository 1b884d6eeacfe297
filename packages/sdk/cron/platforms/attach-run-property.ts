import type { ScheduledRun } from "./create-invocation-handler.ts";

/** A handler's argument, with the current run added. */
export type WithRun<T> = T & { readonly run: ScheduledRun };

/**
 * Adds the run to an argument, so the handler keeps its platform's signature. The property isn't enumerable, because
 * handlers log these arguments and the run holds the lease's secret owner token.
 */
export function attachRunProperty<T extends object>(handlerArgument: T, run: ScheduledRun): WithRun<T> {
  return Object.defineProperty(handlerArgument, "run", { value: run, configurable: true }) as WithRun<T>;
}
