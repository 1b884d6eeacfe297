import { expect, it } from "vitest";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { durableObjectStore } from "../../../packages/sdk/stores/durable-object/index.ts";
import { captureWarnings, outcomeOf } from "../../core/fail-open/outage-and-outcome-helpers.ts";
import { forwardingBinding } from "./support/node-to-workerd-binding.ts";
import { withRuntime } from "./support/workerd-process.ts";

captureWarnings();

const runtime = withRuntime();

/** Local workerd is never overloaded or out of quota, so these stubs reject the way Cloudflare's do. */
function failingWith(message: string, flags: object) {
  const fetch = () => Promise.reject(Object.assign(new Error(message), flags));
  return createLocks({ store: durableObjectStore({ idFromName: String, get: () => ({ fetch }) }) });
}

it("lockedIfPossible acquires a free lock and times out on a held lock if the Durable Object is healthy", async () => {
  const locks = createLocks({ store: durableObjectStore(forwardingBinding(runtime)) });
  const options = { answerWithinMs: 15_000, waitMs: 0 };
  expect(await outcomeOf(locks, "free", options)).toBe("locked");
  await using _holder = await locks.acquire("held");
  expect(await outcomeOf(locks, "held", options)).toBe("timeout");
});

it.each([
  ["Network connection lost.", { retryable: true }, "unlocked"],
  ["Exceeded allowed rows written in Durable Objects free tier.", {}, "unlocked"],
  ["Exceeded the account's spending cap for Durable Objects.", { overloaded: true }, "unlocked"],
  ["database or disk is full: SQLITE_FULL", {}, "unlocked"],
  ["Durable Object is overloaded.", { overloaded: true, retryable: true }, "unavailable"],
  [
    "Your account is generating too much load on Durable Objects. Please back off and try again later.",
    {},
    "unavailable",
  ],
  ["Too many subrequests.", {}, "unavailable"],
  ["internal error; reference = 7r2kq", {}, "unavailable"],
])(
  "after the error %j with flags %j, the outcome of lockedIfPossible is %s",
  async (message, flags, outcome) => {
    expect(await outcomeOf(failingWith(message, flags), "name", { waitMs: 1000 })).toBe(outcome);
  },
);

it("lockedIfPossible rejects with invalid-argument if the binding is missing", async () => {
  const locks = createLocks({ store: durableObjectStore(undefined as never) });
  expect(await outcomeOf(locks, "name")).toBe("invalid-argument");
});
