import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { createLocks, HoldfastError, type Store, systemClock } from "../../packages/sdk/core/index.ts";
import { startVirtualTime } from "../support/virtual-time/fake-timers.ts";

/**
 * Runs timers in the `AsyncLocalStorage` context that set them, as real platforms do. Virtual time would otherwise use
 * the test's context.
 */
const clock = {
  ...systemClock,
  setTimeout: (fn: () => void, ms: number) => setTimeout(AsyncResource.bind(fn), ms),
};

let stopTime: () => void;
beforeAll(() => {
  stopTime = startVirtualTime();
});
afterAll(() => stopTime());

interface Tenant {
  readonly name: string;
}

/** Locks shared by multiple tenants. Records each request's and event's context. */
function shop() {
  const current = new AsyncLocalStorage<Tenant>();
  const tenant = () => current.getStore()?.name ?? "nobody";
  const requests: string[] = [];
  const events: string[] = [];
  const lost = { replies: 0 };
  let fence = 0;
  const store: Store = {
    async run({ name }, keys, args) {
      requests.push(`${name} by ${tenant()}`);
      if (name === "extend" && lost.replies-- > 0) throw new HoldfastError("unavailable", "no answer");
      if (name === "acquire") return ["granted", ++fence, 60_000, "owner", Date.now()];
      return keys.filter((key) => key.endsWith("}")).map(() => (name === "extend" ? Number(args[2]) : 1));
    },
  };
  const locks = createLocks({
    store,
    clock,
    onEvent: ({ type }) => void events.push(`${type} by ${tenant()}`),
  });
  return {
    locks,
    tenant,
    as: <T>(who: Tenant | string, work: () => T) =>
      current.run(typeof who === "string" ? { name: who } : who, work),
    lost,
    /** The distinct callers of a request or event. */
    of: (what: string) => [
      ...new Set([...requests, ...events].filter((entry) => entry.startsWith(`${what} by`))),
    ],
    count: (type: string) => events.filter((entry) => entry.startsWith(type)).length,
  };
}

describe("the AsyncLocalStorage context of background work", () => {
  it("abort listeners and lost events run in the context that acquired the lease", async () => {
    const { locks, as, of, tenant } = shop();
    const loss = (ttlMs: number) => async () => {
      const { signal } = await locks.acquire(tenant(), { ttlMs });
      return new Promise((resolve) => signal.addEventListener("abort", () => resolve(tenant())));
    };
    const losses = [as("bakery", loss(60)), as("cinema", loss(90))];
    expect(await Promise.all(losses)).toEqual(["bakery", "cinema"]);
    expect(of("lost")).toEqual(["lost by bakery", "lost by cinema"]);
  });

  it("a single lease's renewals and retries run in the context that acquired it", async () => {
    const { locks, as, of, count, lost } = shop();
    const lease = await as("bakery", () => locks.acquire("bread", { ttlMs: 900, renew: true }));
    const other = await as("cinema", () => locks.acquire("film"));
    lost.replies = 1;
    await vi.waitFor(() => expect(count("extended")).toBeGreaterThan(1), 5000);
    expect([...of("extend"), ...of("unknown"), ...of("extended")]).toEqual([
      "extend by bakery",
      "unknown by bakery",
      "extended by bakery",
    ]);
    await as("cinema", () => Promise.all([lease.release(), other.release()]));
  });

  it("a batched renewal runs in no caller's context, but each event runs in its lease's context", async () => {
    const { locks, as, of, count } = shop();
    const take = (name: string) => as(name, () => locks.acquire(name, { ttlMs: 900, renew: true }));
    const leases = await Promise.all([take("bakery"), take("cinema")]);
    await vi.waitFor(() => expect(count("extended")).toBeGreaterThan(3), 5000);
    expect(of("extend")).toEqual(["extend by nobody"]);
    expect(of("extended")).toEqual(["extended by bakery", "extended by cinema"]);
    await Promise.all(leases.map((lease) => lease.release()));
  });
});

it("the contexts of finished calls are garbage collected while the client holds other leases", async () => {
  setFlagsFromString("--expose-gc");
  const collectGarbage = runInNewContext("gc") as () => void;
  const { locks, as } = shop();
  const long = await as("long", () => locks.acquire("long", { ttlMs: 3000, renew: true }));
  const work = () => new Promise((resolve) => setTimeout(resolve, 150));
  const ended = await Promise.all(
    ["a", "b", "c"].map(async (name) => {
      const tenant = { name };
      await as(tenant, () => locks.request(name, { ttlMs: 300 }, work));
      return new WeakRef(tenant);
    }),
  );
  await vi.waitFor(() => {
    collectGarbage();
    expect(ended.filter((tenant) => tenant.deref()).length).toBe(0);
  }, 3000);
  expect(long.signal.aborted).toBe(false);
  await long.release();
});
