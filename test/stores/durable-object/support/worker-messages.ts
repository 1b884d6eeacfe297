// JSON messages between the tests and their Worker.

/** A request to an object, or a call to a `WatchedObject` or `in-worker-lock-operations.ts` method. */
export interface Call {
  /** The object's name. Omit it to call an `in-worker-lock-operations.ts` method. */
  readonly object?: string;
  readonly method: string;
  readonly args: readonly unknown[];
  /** Freezes the clock for the Worker and its objects. Default: real time. */
  readonly now?: number | undefined;
  /** Evicts the object after the call but keeps its sockets open, like hibernation. */
  readonly evicts?: boolean | undefined;
}

/** The result of a `fetch` call. */
export interface SerializedResponse {
  readonly status: number;
  readonly headers: [string, string][];
  readonly text: string;
}

/** `error` includes Cloudflare's properties that indicate whether to retry. */
export type CallOutcome = { readonly result?: unknown } | { readonly error: { readonly message: string } };

/** The URL for `WatchedObject` method calls. */
export const WATCH_URL = "https://watch.invalid/";

/** Sent by `WatchedObject.mark` and never delivered to a store. */
export const SOCKET_MARKER = "the test's mark";
