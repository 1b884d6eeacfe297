import { onAbort } from "../core/abort-signals.ts";

// A stream's producer often stops when the request's signal aborts, and then closes the stream normally. The body looks
// complete, so only the disconnect shows that it may not be.

export interface DisconnectWatcher {
  /** Call it before reading a response's body. Call its result afterward to learn whether the body may be partial. */
  beforeBody(body: ReadableStream | null): () => boolean;
  stop(): void;
}

const noticedSignals = /* @__PURE__ */ new WeakSet<AbortSignal>();

/** Must be called before the handler. */
export function watchDisconnect(signal: AbortSignal): DisconnectWatcher {
  let hasClientLeft = false;
  function markClientLeft(): void {
    hasClientLeft = true;
    // A producer that starts after the disconnect gets no event, so it can only find out by reading this.
    Reflect.defineProperty(signal, "aborted", {
      configurable: true,
      get: () => !!noticedSignals.add(signal),
    });
  }
  if (signal.aborted) markClientLeft();

  return {
    beforeBody(body) {
      if (!body || (hasClientLeft && isFixedBody(body))) return () => false;
      const hadClientLeft = hasClientLeft;
      return () => (hadClientLeft ? noticedSignals.has(signal) : hasClientLeft);
    },
    stop: onAbort(signal, markClientLeft),
  };
}

/** A body made from a string or bytes is a byte stream, unlike one that a handler or middleware writes. */
function isFixedBody(body: ReadableStream): boolean {
  try {
    body.getReader({ mode: "byob" }).releaseLock();
    return true;
  } catch {
    return false;
  }
}
