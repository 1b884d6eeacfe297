import type { StoreResult } from "../run/attempt.ts";
import type { AttemptEnding } from "../run/plan.ts";
import { decodeResult, encodeResult } from "../run/result.ts";
import { recreateThrow, type StoredThrow, ThrownSuccess } from "../run/thrown-success.ts";
import type { OnceOutcome, OncePlan } from "./options.ts";
import type { Succeeded } from "./requests.ts";

/** In the place of a result's types: the result describes a redirect or 404 that the function has thrown. */
const THROWN = '"thrown"';

export function resultStorer<T>(plan: OncePlan<T>): StoreResult<T> {
  return (result) => {
    if (result instanceof ThrownSuccess) return { json: JSON.stringify(result.stored), types: THROWN };
    return { ...encodeResult(result, plan.maxResultLength), keepForMs: plan.keepResultForMs(result) };
  };
}

/** The outcome for the call that ran the function. It gets the stored result too, so that all calls get the same. */
export function outcomeOfRun<T>(ending: AttemptEnding<T | ThrownSuccess>): OnceOutcome<T> {
  if (ending.state === "failed") throw ending.error;
  const { result, stored, fence, recorded } = ending;
  if (result instanceof ThrownSuccess) throw result.thrown;
  if (stored.refusal !== undefined)
    return { outcome: "ran", result, fence, recorded, resultDropped: stored.refusal };
  return { outcome: "ran", result: decodeResult(stored.json, stored.types) as T, fence, recorded };
}

export function outcomeOfRepetition<T>(plan: OncePlan<T>, stored: Succeeded): OnceOutcome<T> {
  if (!stored.remembered)
    return { outcome: "remembered", result: undefined as T, resultDropped: "it was too long, or not data" };
  if (stored.resultTypes !== THROWN)
    return { outcome: "remembered", result: decodeResult(stored.result, stored.resultTypes) as T };
  const thrown = decodeResult(stored.result) as StoredThrow;
  const { status, location } = thrown;
  plan.rethrow?.({ status, ...(location !== undefined && { location }) });
  throw recreateThrow(thrown);
}

/** Returns an error with the name and message of one that is stored as "name: message". */
export function sharedFailure(text: string): Error {
  const [, name = "Error", message = text] = /^(\w+): (.*)$/s.exec(text) ?? [];
  return Object.assign(new Error(message), { name });
}
