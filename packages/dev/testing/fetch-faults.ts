import type { Clock } from "@holdfast/sdk";
import { type FaultTransport, runWithFaults } from "../gateway/execution/inject-fault.ts";

/** Which requests a fault affects. */
export interface FaultTarget {
  /** Number of requests to affect. Default: 1. Can be `Infinity`. */
  times?: number;
  /**
   * Selects the requests to affect. Default: all.
   *
   * @param commands The request's commands, as in `RecordedRequest`.
   * @param index The request's zero-based index since creation or the last `clear()`.
   */
  when?: (commands: readonly (readonly string[])[], index: number) => boolean;
  /** Keep the caller waiting after its signal aborts, like a `fetch` without abort support. Default false. */
  ignoreAbort?: boolean;
}

/** A simulated network fault. Aborting doesn't undo a request that already ran. */
export type FetchFault = FaultTarget &
  (
    | {
        /** Drops the connection before (`drop-request`) or after (`drop-reply`) the request runs. */
        action: "drop-request" | "drop-reply";
      }
    | {
        /** Never responds. */
        action: "hang";
        /** Run the request first. Default false. */
        afterExecuting?: boolean;
      }
    | {
        /** `delay-request` waits, then runs the request even if the caller aborted. `delay-reply` runs it first. */
        action: "delay-request" | "delay-reply";
        /** In milliseconds, 0 or more. */
        delayMs: number;
      }
    | {
        /** Runs the request twice, sequentially. */
        action: "duplicate";
        /** Which response the caller gets. Default: `second`, as if a proxy had retried. */
        answer?: "first" | "second";
      }
    | {
        /** Responds with an error status and `{"error": …}`. */
        action: "status";
        /** The HTTP status. Default: 503. */
        status?: number;
        /** Response headers, such as `{ "retry-after": "1" }` with status 429. */
        headers?: Record<string, string>;
        /** The error message. Default: a message containing the status. */
        error?: string;
        /** Runs the request first, as if a proxy had timed out. Default: false. */
        afterExecuting?: boolean;
      }
    | {
        /** Runs the request and corrupts the response body. */
        action: "garbage";
        body: Garbage;
      }
  );

/** What a fault does to a request. */
export type FaultAction = FetchFault["action"];

export type SendRequest = () => Promise<Response>;

export function applyFault(
  fault: FetchFault,
  sendRequest: SendRequest,
  clock: Pick<Clock, "setTimeout">,
): SendRequest {
  const error = fault.action === "status" ? `HTTP ${fault.status ?? 503} from an injected fault` : "";
  return () => {
    const responses: Response[] = [];
    const execute = async () => {
      const response = await sendRequest();
      // Buffer the response so a delay affects only the reply. Don't buffer it for `delay-request`, because that's the
      // only fault that can delay an event stream, and a stream can't be buffered.
      responses.push(fault.action === "delay-request" ? response : await bufferResponse(response));
    };
    return runWithFaults([{ error, ...fault }], fetchFaultTransport(clock), execute, () => {
      const useFirstResponse = fault.action !== "duplicate" || fault.answer === "first";
      const response = responses[useFirstResponse ? 0 : 1] as Response;
      return fault.action === "garbage" ? corruptResponse(response, fault.body) : response;
    });
  };
}

export function fetchFaultTransport(clock: Pick<Clock, "setTimeout">): FaultTransport<Response> {
  return {
    async flushScripts() {},
    async pause(ms) {
      if (ms > 0) await new Promise<void>((resolve) => void clock.setTimeout(resolve, ms));
    },
    cut() {
      // Matches the error from Node's `fetch`.
      const cause = Object.assign(new Error("read ECONNRESET"), { code: "ECONNRESET" });
      throw new TypeError("fetch failed", { cause });
    },
    hang: () => new Promise(() => {}),
    fail: (status, error, headers) =>
      new Response(JSON.stringify({ error }), {
        status,
        headers: { "content-type": "application/json", ...headers },
      }),
  };
}

async function bufferResponse(response: Response): Promise<Response> {
  const body = await response.arrayBuffer();
  const { status, statusText, headers } = response;
  // These statuses don't allow a body, even an empty one.
  const isBodyless = [204, 205, 304].includes(status);
  return new Response(isBodyless ? null : body, { status, statusText, headers });
}

/**
 * How to corrupt a response body:
 * - `truncated`: the first half only.
 * - `html`: a proxy's error page.
 * - `empty`: no body.
 * - `error`: `{"error": …}` with status 200.
 * - `huge-numbers`: every number becomes 1e300, which isn't a safe integer.
 * - `wrong-types`: numbers become words, strings become numbers, and nulls become objects. The structure is preserved.
 * - a function: maps the original body to a new one.
 */
export type Garbage =
  "truncated" | "html" | "empty" | "error" | "huge-numbers" | "wrong-types" | ((body: string) => string);

const HTML_ERROR_PAGE =
  "<!doctype html><html><head><title>Bad gateway</title></head><body>Bad gateway</body></html>";

async function corruptResponse(response: Response, corruptionKind: Garbage): Promise<Response> {
  const body = corruptBody(await response.text(), corruptionKind);
  const contentType = corruptionKind === "html" ? "text/html" : "application/json";
  return new Response(body, { headers: { "content-type": contentType } });
}

function corruptBody(body: string, corruptionKind: Garbage): string {
  if (typeof corruptionKind === "function") return corruptionKind(body);
  switch (corruptionKind) {
    case "truncated":
      return body.slice(0, Math.floor(body.length / 2));
    case "html":
      return HTML_ERROR_PAGE;
    case "empty":
      return "";
    case "error":
      return JSON.stringify({ error: "ERR internal error" });
    case "huge-numbers":
      return mapJsonValues(body, (value) => (typeof value === "number" ? 1e300 : value));
    case "wrong-types":
      return mapJsonValues(body, toWrongType);
  }
}

function toWrongType(value: unknown): unknown {
  if (typeof value === "number") return "many";
  if (typeof value === "string") return 0;
  return value === null ? {} : value;
}

/** Invalid JSON is returned unchanged. */
function mapJsonValues(json: string, replace: (value: unknown) => unknown): string {
  try {
    return JSON.stringify(JSON.parse(json, (_key, value: unknown) => replace(value)));
  } catch {
    return json;
  }
}
