import { setImmediate as nextTurn } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { summarize } from "../adapters/express-and-fastify-helpers.ts";
import { type Adapter, Attempt, type Fate } from "./attempt.ts";
import { expressAdapter, fastifyAdapter } from "./express-and-fastify-apps.ts";
import { fetchAdapter, honoAdapter } from "./hono-and-fetch-apps.ts";
import { describeStack, generateStacks, isTimeout, type Stack, splitAtWrapper } from "./stacks.ts";

// Sends a request and its retries through every combination of timeouts, transactions, and mounted apps.

const ADAPTERS = { fetch: fetchAdapter, Hono: honoAdapter, Express: expressAdapter, Fastify: fastifyAdapter };

/** Sends a request, a retry while a slow handler is still working, and more until the key has settled. */
async function play(adapter: Adapter, stack: Stack, fate: Fate) {
  await using resources = new AsyncDisposableStack();
  const store = memoryStore();
  const [original, retries] = [new Attempt(store, fate), new Attempt(store, "succeeds")];
  // There's no body, because Fastify cancels `handlerTimeout` once it has read one from a socket.
  const init = { method: "POST", headers: { "idempotency-key": crypto.randomUUID() } };
  const [send, resend] = [
    await adapter.start(stack, original, resources),
    await adapter.start(stack, retries, resources),
  ];
  const first = await summarize(await send(init));
  const early = await summarize(await resend(init));
  original.mayFinish.open();
  await nextTurn();
  const last = await vi.waitFor(
    async () => {
      const seen = await summarize(await resend(init));
      expect(seen).not.toContain("in-progress");
      return seen;
    },
    { timeout: 10_000, interval: 5 },
  );
  const isRolledBack = original.runs > 0 && original.isRolledBack;
  return { first, retries: [early, last], runs: original.runs + retries.runs, isRolledBack };
}

/** A wrapper can't see a transaction around it that rolls back after the wrapper got a success from its handler. */
function isRollbackHidden(name: string, stack: Stack, fate: Fate): boolean {
  const [before] = splitAtWrapper(stack);
  // Fastify's responses are stored after its hooks.
  if (!before.includes("transaction") || name === "Fastify") return false;
  if (fate === "fails to commit") return true;
  // The fetch wrapper replays a result that arrives after a timeout in or around the wrapper.
  return name === "fetch" && fate === "is slow" && (stack.hasTimeoutMs || before.some(isTimeout));
}

function failuresOf({ layers, hasTimeoutMs, hasTransactionInHandler }: Stack): Fate[] {
  const fates: Fate[] = ["throws"];
  if (hasTimeoutMs || layers.some(isTimeout)) fates.push("is slow");
  if (hasTransactionInHandler || layers.includes("transaction")) fates.push("fails to commit");
  return fates;
}

describe.each(Object.entries(ADAPTERS))("%s", (name, adapter) => {
  const stacks = generateStacks(adapter).map((stack) => [describeStack(stack), stack] as const);

  it.concurrent.each(stacks)(
    "runs once, and replays only a success that was committed: %s",
    async (_, stack) => {
      expect(await play(adapter, stack, "succeeds")).toEqual({
        first: "201 paid",
        retries: ["201 paid replayed", "201 paid replayed"],
        runs: 1,
        isRolledBack: false,
      });
      for (const fate of failuresOf(stack)) {
        const { first, retries, runs, isRolledBack } = await play(adapter, stack, fate);
        expect(first, `the first response if the request ${fate}`).toMatch(/^50[034] /);
        expect(runs, `runs if the request ${fate}`).toBe(1);
        if (isRolledBack && !isRollbackHidden(name, stack, fate))
          expect(retries, `retries if the request ${fate}`).not.toContainEqual(expect.stringMatching(/^2/));
      }
    },
  );
});
