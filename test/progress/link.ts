import type { Store } from "../../packages/sdk/core/index.ts";
import { sleep } from "../support/virtual-time/sleep.ts";

/**
 * One caller's network. Requests can overtake each other, as on separate connections, and a request that was sent still
 * arrives if its caller aborts.
 */
export class Link {
  requestCount = 0;
  inFlightCount = 0;
  /** Called with each request's number, from 1. Returns how much longer that request takes to arrive. */
  onSend: (requestNumber: number) => number = () => 0;
  /** Called after a request has executed, before its reply arrives. */
  onExecuted: (requestNumber: number) => void = () => {};
  readonly #pickLatencyMs: () => number;

  /** @param pickLatencyMs - Chooses the one-way latency to each server. */
  constructor(pickLatencyMs: () => number) {
    this.#pickLatencyMs = pickLatencyMs;
  }

  /** Connects to an HTTP server. Event streams aren't counted or delayed. */
  wrapFetch(send: typeof fetch = fetch, latencyMs: number = this.#pickLatencyMs()): typeof fetch {
    return (url, init) =>
      /\/(subscribe|wake-ups)/.test(String(url))
        ? send(url, init)
        : this.#send(latencyMs, init?.signal, () => send(url, { ...init, signal: null }));
  }

  /** Connects through a store that doesn't use `fetch`. */
  wrapStore(store: Store): Store {
    const latencyMs = this.#pickLatencyMs();
    const run: Store["run"] = async (script, keys, args, { signal, onSend, ...options } = {}) => {
      signal?.throwIfAborted();
      onSend?.();
      return this.#send(latencyMs, signal, () => store.run(script, keys, args, options));
    };
    return { ...store, run };
  }

  #send<T>(latencyMs: number, signal: AbortSignal | null | undefined, execute: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      signal?.addEventListener("abort", () => reject(signal.reason), { once: true });
      this.#deliver(latencyMs, execute).then(resolve, reject);
    });
  }

  async #deliver<T>(latencyMs: number, execute: () => Promise<T>): Promise<T> {
    const requestNumber = ++this.requestCount;
    this.inFlightCount++;
    try {
      await sleep(latencyMs);
      await sleep(this.onSend(requestNumber));
      const reply = await execute();
      this.onExecuted(requestNumber);
      await sleep(latencyMs);
      return reply;
    } finally {
      this.inFlightCount--;
    }
  }
}
