import type { Attempt } from "../runs/attempt/plan.ts";
import type { ThrownAnswer } from "../runs/results/thrown-success.ts";

/** The argument of the function that `once` runs. */
export type OnceRun = Attempt;

/** How a call of `once` has ended: it ran the function, or got the result of another call. */
export type OnceOutcome<T> = {
  /**
   * The same for every call: a copy of what the function returned. It can contain JSON's types, `undefined`, `Date`,
   * `BigInt`, `Map`, `Set`, `URL`, `ArrayBuffer`, typed arrays and `Buffer`. An instance of another class becomes its
   * `toJSON()` or its fields.
   *
   * The whole result can also be a `Response`. Its body is read before the call resolves, and each call gets a response
   * of its own. Only the call that ran the function gets its `Set-Cookie`. A `text/event-stream` is not stored.
   */
  readonly result: T;
  /**
   * Set if the result could not be stored: why not. The function does not run again. Only the call that ran it has the
   * result; for the others, `result` is `undefined`.
   */
  readonly resultDropped?: string;
} & (
  | /** This call ran the function. `recorded: false`: the store does not know, so a later call may run it again. */ {
      readonly outcome: "ran";
      readonly fence: number;
      readonly recorded: boolean;
    }
  | /** Another call ran it. */ { readonly outcome: "remembered" }
);

/** A call with `whenRunning: "skip"` has met another call that is running. That one may still fail. */
export interface OnceSkipped {
  readonly outcome: "skipped";
  readonly result?: undefined;
  /** The milliseconds until the other call's lease ends, unless it is renewed. A crash is over by then. */
  readonly retryAfterMs: number;
}

/** What `once.peek` knows of a key. */
export type OnceState<T = unknown> =
  | /** A call has succeeded. The fields are those that a repetition would get. */ {
      readonly state: "remembered";
      readonly result: T;
      readonly resultDropped?: string;
      /** Set in the place of a result if the function ended with a framework's redirect or 404. */
      readonly thrown?: ThrownAnswer;
    }
  | /** The latest call has failed, with an error or a response. The next one runs again. */ {
      readonly state: "failed";
      readonly error: Error | Response;
    }
  | /**
   * `running`: a call is running. `interrupted`: the latest call was cut off, as by a crash, and the next one runs
   * again. `free`: the key is new, has expired or was forgotten.
   */ { readonly state: "running" | "interrupted" | "free" };
