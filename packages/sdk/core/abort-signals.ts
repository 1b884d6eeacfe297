interface SharedListener {
  readonly callbacks: Set<() => void>;
  readonly callAll: () => void;
}

const sharedListeners = new WeakMap<AbortSignal, SharedListener>();

/**
 * Calls `callback` once when the signal aborts, and returns an unsubscribe function. Does nothing if the signal is
 * already aborted.
 *
 * A signal's callbacks share one listener, because many waits can use the same signal and Node 20 warns of a leak above
 * ten listeners.
 */
export function onAbort(signal: AbortSignal | undefined, callback: () => void): () => void {
  if (!signal) return () => {};
  const sharedListener = sharedListeners.get(signal) ?? addSharedListener(signal);
  const { callbacks, callAll } = sharedListener;
  // Wrap the callback, because the same function may be registered twice.
  const wrappedCallback = () => callback();
  callbacks.add(wrappedCallback);
  return () => {
    callbacks.delete(wrappedCallback);
    if (callbacks.size > 0 || sharedListeners.get(signal) !== sharedListener) return;
    sharedListeners.delete(signal);
    signal.removeEventListener("abort", callAll);
  };
}

/** Combines signals like `AbortSignal.any`, which older platforms lack. `stop` detaches the listeners. */
export function combineSignals(...signals: readonly (AbortSignal | undefined)[]): {
  readonly signal: AbortSignal;
  stop(): void;
} {
  const controller = new AbortController();
  const unsubscribeFns = signals.map((signal) => {
    const abort = () => abortWith(controller, signal?.reason);
    if (signal?.aborted) abort();
    return onAbort(signal, abort);
  });
  return {
    signal: polyfillSignal(controller.signal),
    stop() {
      for (const unsubscribe of unsubscribeFns) unsubscribe();
    },
  };
}

function addSharedListener(signal: AbortSignal): SharedListener {
  const callbacks = new Set<() => void>();
  const callAll = () => {
    sharedListeners.delete(signal);
    signal.removeEventListener("abort", callAll);
    // An earlier callback may have removed a later one.
    for (const callback of [...callbacks]) if (callbacks.has(callback)) callback();
  };
  const sharedListener = { callbacks, callAll };
  sharedListeners.set(signal, sharedListener);
  signal.addEventListener("abort", callAll);
  return sharedListener;
}

/** Abort reasons, for platforms that discard them. */
const abortReasons = new WeakMap<AbortSignal, unknown>();

/** Adds `reason` and `throwIfAborted` to the signals of older platforms, such as React Native. */
export function polyfillSignal(signal: AbortSignal): AbortSignal {
  if (typeof signal.throwIfAborted === "function") return signal;
  const readReason = () => {
    if (signal.aborted && !abortReasons.has(signal))
      abortReasons.set(
        signal,
        Object.assign(new Error("This operation was aborted."), { name: "AbortError" }),
      );
    return abortReasons.get(signal);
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

/** Aborts with a reason, even on platforms that ignore it. */
export function abortWith(controller: AbortController, reason: unknown): void {
  if (polyfillSignal(controller.signal).aborted) return;
  abortReasons.set(controller.signal, reason);
  controller.abort(reason);
}

/**
 * Calls `check` before each read of the signal's state, so `check` can abort it first. Timers can't fire during a long
 * computation, so `signal.aborted` would otherwise stay false after the lease expired.
 */
export function guardSignal(signal: AbortSignal, check: () => void): AbortSignal {
  const { throwIfAborted } = polyfillSignal(signal);
  const withCheck = (read: () => unknown) => () => {
    check();
    return read.call(signal);
  };
  const guardedProperties: PropertyDescriptorMap = {
    throwIfAborted: { configurable: true, writable: true, value: withCheck(throwIfAborted) },
  };
  for (const name of ["aborted", "reason"] as const) {
    const ownDescriptor = Object.getOwnPropertyDescriptor(signal, name);
    // With a compatibility date before 2022-01-31, a Worker's signal keeps its state in plain properties, which can't
    // be wrapped. It's safe to skip them. A deployed Worker's clock doesn't advance during a computation, so `check`
    // wouldn't see an expiration anyway.
    if (ownDescriptor && !ownDescriptor.get) continue;
    // Use `Reflect.get`, because older workerd versions throw if the prototype's descriptor is read.
    const readInherited = () => Reflect.get(Object.getPrototypeOf(signal), name, signal);
    guardedProperties[name] = { configurable: true, get: withCheck(ownDescriptor?.get ?? readInherited) };
  }
  return Object.defineProperties(signal, guardedProperties);
}
