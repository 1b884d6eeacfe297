/** The callbacks for one signal, and the listener that calls them. */
interface SharedListener {
  readonly callbacks: Set<() => void>;
  readonly callAll: () => void;
}

const sharedListeners = new WeakMap<AbortSignal, SharedListener>();

/**
 * Calls `callback` once when the signal aborts, unless the returned function was called before. Does nothing for a
 * signal that is already aborted.
 *
 * All callbacks for a signal share one listener: Node 20 warns of a leak from the eleventh on, and many waits may use
 * one signal.
 */
export function onAbort(signal: AbortSignal | undefined, callback: () => void): () => void {
  if (!signal) return () => {};
  const shared = sharedListeners.get(signal) ?? listen(signal);
  const { callbacks, callAll } = shared;
  // A new function for each call, since the same callback may be registered twice.
  const entry = () => callback();
  callbacks.add(entry);
  return () => {
    callbacks.delete(entry);
    if (callbacks.size > 0 || sharedListeners.get(signal) !== shared) return;
    sharedListeners.delete(signal);
    signal.removeEventListener("abort", callAll);
  };
}

/** A signal that aborts with the first of these, until it is stopped. Older platforms have no `AbortSignal.any`. */
export function abortedBy(...signals: readonly (AbortSignal | undefined)[]): {
  readonly signal: AbortSignal;
  stop(): void;
} {
  const controller = new AbortController();
  const stops = signals.map((signal) => {
    const abort = () => abortWith(controller, signal?.reason);
    if (signal?.aborted) abort();
    return onAbort(signal, abort);
  });
  return {
    signal: completeSignal(controller.signal),
    stop() {
      for (const stop of stops) stop();
    },
  };
}

function listen(signal: AbortSignal): SharedListener {
  const callbacks = new Set<() => void>();
  const callAll = () => {
    sharedListeners.delete(signal);
    signal.removeEventListener("abort", callAll);
    // An earlier callback may have removed a later one.
    for (const callback of [...callbacks]) if (callbacks.has(callback)) callback();
  };
  const shared = { callbacks, callAll };
  sharedListeners.set(signal, shared);
  signal.addEventListener("abort", callAll);
  return shared;
}

/** The reasons of signals whose platform ignores them. */
const reasons = new WeakMap<AbortSignal, unknown>();

/** Adds `reason` and `throwIfAborted` to the signals of older platforms, such as React Native. */
export function completeSignal(signal: AbortSignal): AbortSignal {
  if (typeof signal.throwIfAborted === "function") return signal;
  const readReason = () => {
    if (signal.aborted && !reasons.has(signal))
      reasons.set(signal, Object.assign(new Error("This operation was aborted."), { name: "AbortError" }));
    return reasons.get(signal);
  };
  return Object.defineProperties(signal, {
    reason: { configurable: true, get: readReason },
    throwIfAborted: {
      configurable: true,
      writable: true,
      value() {
        if (signal.aborted) throw readReason();
      },
    },
  });
}

/** Aborts with a reason, also on platforms that ignore it. */
export function abortWith(controller: AbortController, reason: unknown): void {
  if (completeSignal(controller.signal).aborted) return;
  reasons.set(controller.signal, reason);
  controller.abort(reason);
}

/**
 * Calls `check` before each read of the signal's state, so that `check` can abort the signal first. No timer fires
 * during a long computation: without this, `signal.aborted` would still be false after the lease has expired.
 */
export function guardSignal(signal: AbortSignal, check: () => void): AbortSignal {
  const { throwIfAborted } = completeSignal(signal);
  const checked = (read: () => unknown) => () => {
    check();
    return read.call(signal);
  };
  const members: PropertyDescriptorMap = {
    throwIfAborted: { configurable: true, writable: true, value: checked(throwIfAborted) },
  };
  for (const name of ["aborted", "reason"] as const) {
    const own = Object.getOwnPropertyDescriptor(signal, name);
    // Before compatibility date 2022-01-31, a Worker's signal holds its state in plain properties, which can't be
    // wrapped. Nothing is lost there, because a deployed Worker's clock doesn't advance during a computation.
    if (own && !own.get) continue;
    // Older workerd versions throw if the prototype's descriptor is read.
    const inherited = () => Reflect.get(Object.getPrototypeOf(signal), name, signal);
    members[name] = { configurable: true, get: checked(own?.get ?? inherited) };
  }
  return Object.defineProperties(signal, members);
}
