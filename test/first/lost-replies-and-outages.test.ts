import { expect, it, vi } from "vitest";
import { type FetchFault, faultyFetch } from "../../packages/dev/testing/index.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { isFirst } from "../../packages/sdk/first/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

const forMs = 600_000;

const LOSSES: readonly FetchFault[] = [
  { action: "drop-reply" },
  { action: "drop-request" },
  { action: "duplicate" },
  { action: "hang", afterExecuting: true },
  { action: "status", afterExecuting: true },
  { action: "garbage", body: "truncated" },
];

const OUTAGES: readonly [string, FetchFault, object][] = [
  ["the connection fails", { action: "drop-request" }, { code: "unavailable" }],
  ["the store never replies", { action: "hang" }, { code: "unavailable" }],
  ["the store returns HTTP 503", { action: "status" }, { code: "unavailable" }],
  [
    "the reply has an unexpected type",
    { action: "garbage", body: () => '{"result":null}' },
    { code: "unavailable" },
  ],
  [
    "the request quota is exhausted",
    { action: "status", status: 400, error: "ERR max requests limit exceeded. Limit: 500000" },
    { code: "refused", reason: "quota" },
  ],
];

onEveryEngine("isFirst with network and store faults", (f) => {
  /** Creates a store and preloads the script, so an injected fault hits the request that runs it. */
  async function connect(fetch?: typeof globalThis.fetch) {
    const network = faultyFetch(fetch);
    const store = restStore({ url: f.gateway.url, token: TOKEN, fetch: network.fetch });
    await isFirst(f.name(), { forMs, store });
    network.clear();
    return { network, store };
  }

  it.each(LOSSES)(
    "P3 returns true for the first call and false for a duplicate despite the fault $action",
    async (fault) => {
      const { network, store } = await connect();
      const key = f.name();
      for (const answer of [true, false]) {
        network.fail(fault);
        expect(await isFirst(key, { forMs, store })).toBe(answer);
      }
    },
  );

  /** Drops the reply to a call with a short `forMs`. The retry arrives after the key expires and `meanwhile` runs. */
  async function repeatLate(key: string, meanwhile: () => Promise<unknown>): Promise<boolean> {
    let tries = 0;
    const { store } = await connect(async (url, init) => {
      if (!String(init?.body).includes(`{${key}}`) || ++tries > 1) return fetch(url, init);
      await (await fetch(url, init)).text();
      await vi.waitFor(async () =>
        expect(await f.gateway.command("EXISTS", `holdfast:{${key}}:first`)).toBe(0),
      );
      await meanwhile();
      throw new TypeError("fetch failed");
    });
    return isFirst(key, { forMs: 20, store });
  }

  it("P3 returns true if a retry arrives after the key expired and no other call has claimed the key", async () => {
    expect(await repeatLate(f.name(), async () => {})).toBe(true);
  });

  it("P3 returns false and keeps the key's TTL if another call claims the expired key before a retry arrives", async () => {
    const { store } = await connect();
    const key = f.name();
    const other = vi.fn(() => isFirst(key, { forMs, store }));
    expect(await repeatLate(key, other)).toBe(false);
    expect(other).toHaveResolvedWith(true);
    expect(await f.gateway.command("PTTL", `holdfast:{${key}}:first`)).toBeGreaterThan(forMs / 2);
  });

  it.each(OUTAGES)("rejects within 5 seconds if %s", async (_, fault, error) => {
    const { network, store } = await connect();
    network.fail({ ...fault, times: Number.POSITIVE_INFINITY });
    const startedAt = performance.now();
    await expect(isFirst(f.name(), { forMs, store })).rejects.toMatchObject(error);
    expect(performance.now() - startedAt).toBeLessThan(5100);
  });

  it("rejects with the signal's abort reason, and sends no request if the signal is already aborted", async () => {
    const { network, store } = await connect();
    const [controller, reason] = [new AbortController(), new Error("no longer needed")];
    const call = () => isFirst(f.name(), { forMs, store, signal: controller.signal });
    network.fail({ action: "hang" });
    const waiting = call();
    await vi.waitFor(() => expect(network.requests).toHaveLength(1));
    controller.abort(reason);
    await expect(waiting).rejects.toBe(reason);
    await expect(call()).rejects.toBe(reason);
    expect(network.requests).toHaveLength(1);
  });
});
