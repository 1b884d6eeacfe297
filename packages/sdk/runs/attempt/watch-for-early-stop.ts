import { onAbortSeen } from "../../core/abort-signals.ts";

// A function that stops for its signal often returns as if it had finished. Whether it saw the abort tells the two
// apart.

const seenAborts = /* @__PURE__ */ new WeakSet<AbortSignal>();
const signalsWithSkippedWork = /* @__PURE__ */ new WeakSet<AbortSignal>();

/** Whether a function saw that its run had aborted. Takes the run's signal or its lease's. */
export function hasSeenAbort(signal: AbortSignal): boolean {
  return seenAborts.has(signal);
}

/** Notes that an abort kept part of a run from finishing, so the run counts as interrupted. */
export function noteSkippedWork(runSignal: AbortSignal): void {
  signalsWithSkippedWork.add(runSignal);
}

export function hasSkippedWork(runSignal: AbortSignal): boolean {
  return signalsWithSkippedWork.has(runSignal);
}

/** Whether a function stopped for its run's signal, and then returned nothing. */
export function hasStoppedEarly(result: unknown, runSignal: AbortSignal): boolean {
  return result === undefined && (hasSeenAbort(runSignal) || hasSkippedWork(runSignal));
}

/** Notes when a check of either signal finds it aborted. Both must come from `guardSignal`. */
export function watchForEarlyStop(runSignal: AbortSignal, leaseSignal: AbortSignal): void {
  for (const signal of [runSignal, leaseSignal])
    onAbortSeen(signal, () => seenAborts.add(runSignal).add(leaseSignal));
}
