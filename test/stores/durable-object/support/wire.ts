// What travels between the tests and their Worker, as JSON.

/** A request for an object, or a call of a method of `WatchedObject` or of `in-worker.ts`. */
export interface Call {
  /** The name of the object. Without it, the method is one of `in-worker.ts`. */
  readonly object?: string;
  readonly method: string;
  readonly args: readonly unknown[];
  /** Stops the clock of the Worker and its objects at this time. Without it, the clock is real. */
  readonly now?: number | undefined;
  /** Afterwards removes the object from memory as hibernation does, which keeps its sockets. */
  readonly evicts?: boolean | undefined;
}

/** The result of the method `fetch`. */
export interface Fetched {
  readonly status: number;
  readonly headers: [string, string][];
  readonly text: string;
}

/** `error` has the properties by which Cloudflare says whether to try again. */
export type Answer = { readonly result?: unknown } | { readonly error: { readonly message: string } };

/** Where an object takes the calls of its methods. */
export const WATCH_URL = "https://watch.invalid/";

/** What `WatchedObject.mark` sends. No store ever sees it. */
export const MARK = "the test's mark";
