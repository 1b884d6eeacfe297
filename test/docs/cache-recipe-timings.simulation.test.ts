import { expect, it, vi } from "vitest";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { compileSample, useNewNamespace } from "./recipe-helpers.ts";

const [CALLERS, ROUND_TRIP_MS, HTML] = [20, 50, "<p>home</p>"];
/** A free Worker's limit for one invocation. */
const MAX_REQUESTS = 50;

/** Applies the guide's rule for a slower render. */
const scaledBy = (factor: number) =>
  compileSample("without-the-lock", {
    "ttlMs: 5000": `ttlMs: 5000 * ${factor}`,
    "maxHoldMs: 10_000": `maxHoldMs: 10_000 * ${factor}`,
    "tries * 100": `tries * 100 * ${factor}`,
  });
type Start = Awaited<ReturnType<typeof scaledBy>>;
const CASES: [renderMs: number, factor: number, Start][] = [];
for (const [renderMs, factor] of [
  [10, 1],
  [3000, 1],
  [3001, 2],
  [7000, 3],
  [9000, 3],
  [60_000, 20],
] as const)
  CASES.push([renderMs, factor, await scaledBy(factor)]);
const startWithShortHold = await compileSample("without-the-lock", {
  "maxHoldMs: 10_000": "maxHoldMs: 5000",
});

onEveryEngine("the cache stampede sample's timings", (f) => {
  useNewNamespace(f);

  /** Requests one page from many processes at once. */
  async function burst(start: Start, render: () => Promise<string>) {
    const [pages, toDatabase] = [new Map<string, string>(), fetch];
    const [requests, results] = [Array<number>(CALLERS).fill(0), Array<string>(CALLERS).fill("pending")];
    const send = <T>(caller: number, run: () => T) => {
      requests[caller] = (requests[caller] ?? 0) + 1;
      return sleep(ROUND_TRIP_MS).then(run);
    };
    // Each caller requests the database with its own token, which identifies its requests.
    vi.stubGlobal("fetch", (url: string, init: RequestInit) => {
      const headers = new Headers(init.headers);
      const caller = Number(headers.get("authorization")?.split("-").at(-1));
      headers.set("authorization", `Bearer ${TOKEN}`);
      return send(caller, () => toDatabase(url, { ...init, headers }));
    });
    const apps = [];
    for (let caller = 0; caller < CALLERS; caller++) {
      // The client reads its token on its first call.
      vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", `caller-${caller}`);
      const app = await start();
      await app.locks.inspect("warm-up");
      apps.push(app);
    }
    requests.fill(0);
    for (const [caller, { getPage }] of apps.entries()) {
      const cache = {
        get: (key: string) => send(caller, () => pages.get(key)),
        set: (key: string, html: string) => send(caller, () => pages.set(key, html)),
      };
      void getPage("/", cache, render)
        .catch(({ code }: { code: string }) => code)
        .then((result: string) => (results[caller] = result));
    }
    await sleep(600_000);
    return {
      served: results.filter((result) => result === HTML).length,
      mostRequests: Math.max(...requests),
    };
  }

  it.each(CASES)(
    "renders once and serves everyone if a render takes %i ms and the factor is %i",
    async (renderMs, _, start) => {
      const render = vi.fn(() => sleep(renderMs).then(() => HTML));
      expect((await burst(start, render)).served).toBe(CALLERS);
      expect(render).toHaveBeenCalledOnce();
    },
  );

  it.each(CASES)(
    "serves everyone else after a hang if a render takes %i ms and the factor is %i",
    async (renderMs, _, start) => {
      const render = vi.fn(() => sleep(renderMs).then(() => HTML));
      render.mockImplementationOnce(() => new Promise(() => {}));
      const { served, mostRequests } = await burst(start, render);
      expect([served, render.mock.calls.length]).toEqual([CALLERS - 1, 2]);
      expect(mostRequests).toBeLessThanOrEqual(MAX_REQUESTS);
    },
  );

  it("renders twice if maxHoldMs is lowered to 5 seconds for a 7-second render", async () => {
    const render = vi.fn(() => sleep(7000).then(() => HTML));
    await burst(startWithShortHold, render);
    expect(render).toHaveBeenCalledTimes(2);
  });
});
