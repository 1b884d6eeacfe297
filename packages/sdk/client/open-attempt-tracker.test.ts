import { expect, it } from "vitest";
import { mutex, UNQUEUED_TERMS } from "../core/commands/acquire-attempt-fields.ts";
import { cleanupCalls, type OpenAttempt } from "./open-attempt-tracker.ts";

/** Each attempt is cloned, as it is when a worker reports it to the page. */
const reported = (name: string, attempt: string, owner: string, terms = UNQUEUED_TERMS): OpenAttempt =>
  structuredClone({ name, claim: { attempt, owner }, asked: { target: mutex(name), terms } });

it.each([
  ["attempt IDs", "second", "ann"],
  ["owners", "first", "bob"],
])("two calls with equal options but different %s are withdrawn in one request each", (_, attempt, owner) => {
  const calls = cleanupCalls([
    ...["a", "b"].map((name) => reported(name, "first", "ann")),
    ...["c", "d"].map((name) => reported(name, attempt, owner)),
  ]);
  expect(calls).toMatchObject([
    { body: { names: ["a", "b"], attemptId: "first", owner: "ann" } },
    { body: { names: ["c", "d"], attemptId: attempt, owner } },
  ]);
});

it("the lock that a call is waiting for is withdrawn separately, with its queue entry", () => {
  const queued = { ...UNQUEUED_TERMS, channel: "wake:1", nonce: "nonce" };
  const calls = cleanupCalls([
    ...["a", "b"].map((name) => reported(name, "first", "ann")),
    reported("c", "first", "ann", queued),
  ]);
  expect(calls).toMatchObject([
    { body: { names: ["a", "b"] } },
    { path: "v1/locks/c/withdraw", body: { inQueue: { nonce: "nonce" } } },
  ]);
});
