// A function that stops for its signal often returns as if it had finished. Whether it saw the abort tells the two
// apart. Listeners and reads of `reason` don't count, because a `fetch` that finished long ago still has both.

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
  for (const signal of [runSignal, leaseSignal]) {
    const { get: readAborted } = Object.getOwnPropertyDescriptor(signal, "aborted") ?? {};
    // An old Worker keeps `aborted` in a plain property, which can't be watched.
    if (!readAborted) continue;
    const get = (): boolean => {
      const isAborted: boolean = readAborted();
      if (isAborted) seenAborts.add(runSignal).add(leaseSignal);
      return isAborted;
    };
    Object.defineProperty(signal, "aborted", { get });
    signal.throwIfAborted = () => {
      if (get()) throw signal.reason;
    };
  }
}
