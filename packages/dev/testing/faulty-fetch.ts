import type { Clock } from "@holdfast/sdk";
import { readRequest } from "./buffer-fetch-request.ts";
import { applyFault, type FaultAction, type FetchFault, type SendRequest } from "./fetch-faults.ts";

/** A request that was passed to {@link FaultyFetch.fetch}. */
export interface RecordedRequest {
  readonly url: string;
  /** The uppercase HTTP method. */
  readonly method: string;
  /** The request body, or an empty string. */
  readonly body: string;
  /** The request's Upstash REST commands, if any, with arguments as strings. */
  readonly commands: readonly (readonly string[])[];
  /** When the request was sent, in milliseconds from the clock's `now()`. */
  readonly startedAt: number;
  /** The faults applied, in the order they were added. */
  readonly faults: readonly FaultAction[];
}

/** A `fetch` that fails as configured and records its requests. */
export interface FaultyFetch {
  /** Pass this to the client under test. */
  readonly fetch: typeof globalThis.fetch;
  /** All requests so far, oldest first. Headers are omitted because they contain the token. */
  readonly requests: readonly RecordedRequest[];
  /**
   * Adds a fault for the next `times` matching requests. If multiple faults match a request, the one added first is
   * applied last, closest to the client.
   *
   * @throws TypeError if the fault is invalid.
   */
  fail(fault: FetchFault): void;
  /** Removes all faults and recorded requests. In-flight requests keep their faults. */
  clear(): void;
}

/** Options for {@link faultyFetch}. */
export interface FaultyFetchOptions {
  /** Clock for request timestamps and delays. Default: the platform's clock. */
  clock?: Pick<Clock, "now" | "setTimeout">;
}

const platformClock: Pick<Clock, "now" | "setTimeout"> = {
  now: () => performance.now(),
  setTimeout: (fn, ms) => setTimeout(fn, ms),
};

/**
 * Wraps `fetch` to drop, delay, duplicate, or corrupt requests and responses. Failures are simulated in process,
 * without a socket.
 *
 * @param fetch The underlying implementation. Default: the platform's `fetch`.
 * @example
 * ```ts
 * const network = faultyFetch();
 * const store = restStore({ url, token, fetch: network.fetch });
 * network.fail({ action: "drop-reply", when: (commands) => commands[0]?.[0] === "EVALSHA" });
 * ```
 */
export function faultyFetch(
  fetch: typeof globalThis.fetch = (input, init) => globalThis.fetch(input, init),
  { clock = platformClock }: FaultyFetchOptions = {},
): FaultyFetch {
  const requests: RecordedRequest[] = [];
  let activeFaults: { fault: FetchFault; left: number }[] = [];

  function consumeFaults(commands: RecordedRequest["commands"], requestIndex: number): FetchFault[] {
    const matchedFaults = activeFaults.filter(({ fault }) => fault.when?.(commands, requestIndex) ?? true);
    for (const activeFault of matchedFaults) activeFault.left--;
    activeFaults = activeFaults.filter(({ left }) => left > 0);
    return matchedFaults.map(({ fault }) => fault);
  }

  async function fetchWithFaults(input: RequestInfo | URL, init?: RequestInit): Promise<Response> {
    const startedAt = clock.now();
    const bufferedRequest = readRequest(input, init);
    // Await only if necessary, so the request is recorded synchronously.
    const { url, method, body, commands, resend, signal } =
      bufferedRequest instanceof Promise ? await bufferedRequest : bufferedRequest;
    const faults = consumeFaults(commands, requests.length);
    requests.push({ url, method, body, commands, startedAt, faults: faults.map(({ action }) => action) });
    if (faults.length === 0) return fetch(url, { ...resend, signal });

    const activeSignal = faults.some((fault) => fault.ignoreAbort) ? null : signal;
    activeSignal?.throwIfAborted();
    // Omit the signal, because callers can't abort a request that's already on the network.
    const send: SendRequest = () => fetch(url, resend);
    const response = faults.reduceRight<SendRequest>((next, fault) => applyFault(fault, next, clock), send)();
    return activeSignal ? raceWithAbort(response, activeSignal) : response;
  }

  return {
    fetch: fetchWithFaults,
    requests,
    fail(fault) {
      const left = fault.times ?? 1;
      if (!(left > 0)) throw new TypeError("times: must be greater than 0");
      if ("delayMs" in fault && !(fault.delayMs >= 0 && fault.delayMs < 2 ** 31))
        throw new TypeError("delayMs: must be at least 0 ms and less than 24 days");
      activeFaults.push({ fault, left });
    },
    clear() {
      activeFaults = [];
      requests.length = 0;
    },
  };
}

function raceWithAbort(response: Promise<Response>, signal: AbortSignal): Promise<Response> {
  return new Promise((resolve, reject) => {
    const abort = () => reject(signal.reason);
    signal.addEventListener("abort", abort, { once: true });
    response.then(resolve, reject).finally(() => signal.removeEventListener("abort", abort));
  });
}
