import { setImmediate as nextTurn } from "node:timers/promises";
import { inspect } from "node:util";
import * as fc from "fast-check";
import { expect } from "vitest";
import { HoldfastError } from "../../packages/sdk/core/index.ts";
import type { RecordingClock } from "./invalid-delay-detecting-clock.ts";

export type Outcome = { readonly value: unknown } | { readonly error: unknown };

const MAX_TURNS = 20;

/**
 * Calls a function that may throw or reject, and returns the outcome. Throws if it's still pending after a few event
 * loop turns and `seconds` of clock time.
 */
export async function captureOutcome(
  call: () => unknown,
  clock?: RecordingClock,
  seconds = 60,
): Promise<Outcome> {
  let outcome: Outcome | undefined;
  void (async () => call())().then(
    (value) => {
      outcome = { value };
    },
    (error) => {
      outcome = { error };
    },
  );
  for (let turn = 0; turn < MAX_TURNS && !outcome; turn++) await nextTurn();
  for (let second = 0; clock && second < seconds && !outcome; second++) await clock.advance(1000);
  if (!outcome) throw new Error("the call hangs");
  return outcome;
}

/** Returns the outcome of a call while advancing its clock. */
export function settleWithClock(
  clock: RecordingClock,
  promise: Promise<unknown>,
  seconds?: number,
): Promise<Outcome> {
  return captureOutcome(() => promise, clock, seconds);
}

/** Everything an error exposes except the stack, which repeats the message and takes a millisecond to build. */
export function errorText(error: unknown): string {
  const { name, message, cause } = error as Error;
  return inspect([name, message, cause, { ...(error as Error) }], { depth: 9 });
}

const DOCUMENTED_CODES = [
  "unavailable",
  "unauthorized",
  "refused",
  "kind-mismatch",
  "attempt-ended",
  "timeout",
  "lost",
];

/** Checks that the error has a documented code and contains no secret. */
export function expectDocumentedError(error: unknown): HoldfastError {
  expect(error).toBeInstanceOf(HoldfastError);
  expect(DOCUMENTED_CODES).toContain((error as HoldfastError).code);
  expect(errorText(error)).not.toContain("sEcret");
  return error as HoldfastError;
}

/** What happens after the last chunk of a body. */
export type StreamEnd = "ends" | "breaks" | "stays open";

export function streamOf(
  chunks: readonly Uint8Array[],
  streamEnd: StreamEnd = "ends",
): ReadableStream<Uint8Array> {
  return new ReadableStream({
    start(controller) {
      for (const chunk of chunks) controller.enqueue(chunk);
      if (streamEnd === "ends") controller.close();
      if (streamEnd === "breaks") controller.error(new Error("ECONNRESET"));
    },
  });
}

/** Splits bytes into chunks, even in the middle of a line or character. */
export function splitBytes(bytes: Uint8Array, positions: readonly number[]): Uint8Array[] {
  const ends = [...positions.map((position) => position % (bytes.length + 1)), bytes.length].sort(
    (a, b) => a - b,
  );
  return ends.map((end, i) => bytes.slice(ends[i - 1] ?? 0, end));
}

/** Split positions for `splitBytes`. */
export const splitPositions: fc.Arbitrary<number[]> = fc.array(fc.nat({ max: 5000 }), { maxLength: 30 });
