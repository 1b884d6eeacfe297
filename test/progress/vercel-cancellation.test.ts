import { expect, it, onTestFinished, vi } from "vitest";
import type { Store } from "../../packages/sdk/core/index.ts";
import { idempotent } from "../../packages/sdk/http/fetch/idempotent.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { headersForAnn } from "../http/payment-app.ts";
import { CALLS, clientsFor } from "./calls.ts";

// With `supportsCancellation`, Vercel ends a function after a disconnect unless a `waitUntil` promise is pending.

/** Returns a store that records, as each reply arrives, whether the function would have survived a disconnect. */
function runOnVercel(): { store: Store; wasKeptAlive: boolean[] } {
  const pending = new Set<Promise<unknown>>();
  const waitUntil = (work: Promise<unknown>) => {
    pending.add(work);
    void work.finally(() => pending.delete(work));
  };
  vi.stubGlobal(Symbol.for("@vercel/request-context"), { get: () => ({ waitUntil }) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const store = memoryStore();
  const wasKeptAlive: boolean[] = [];
  const run: Store["run"] = (...args) =>
    store.run(...args).finally(() => wasKeptAlive.push(pending.size > 0));
  return { store: { ...store, run }, wasKeptAlive };
}

it.each(["request", "once", "a job"])(
  "%s keeps a Vercel function alive during both of its requests",
  async (call) => {
    const { store, wasKeptAlive } = runOnVercel();
    await CALLS[call]?.send(clientsFor(store), "name", () => {}, new AbortController().signal);
    expect(wasKeptAlive).toEqual([true, true]);
  },
);

it("idempotent uses Vercel's waitUntil in a Next.js edge route, whose request has one that throws", async () => {
  const { store, wasKeptAlive } = runOnVercel();
  const request = Object.assign(new Request("http://app/", { method: "POST", headers: headersForAnn() }), {
    nextUrl: new URL("http://app/"),
    waitUntil() {
      throw new Error("not an event");
    },
  });
  expect((await idempotent(() => new Response("paid"), { store, scope: () => "ann" })(request)).status).toBe(
    200,
  );
  expect(wasKeptAlive).toEqual([true, true]);
});
