import { expect, it } from "vitest";
import { MAX_TIME_SCALE } from "../../packages/dev/testing/contract/client-fixtures.ts";
import { scaledStoreContract } from "../../packages/dev/testing/contract/store-contract.ts";
import { restStore } from "../../packages/sdk/core/index.ts";
import { measureTimeScale } from "../../tools/verify/probe-database.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";

const ROUND_TRIP_MS = 300;
const TIME_SCALE = 7;

/** Simulates HTTPS: a new connection costs two more round trips, and aborting a request closes its connection. */
function distantFetch(roundTripMs: number): typeof fetch {
  let idleConnections = 0;
  return async (url, init) => {
    if (idleConnections > 0) idleConnections--;
    else await sleep(2 * roundTripMs);
    await sleep(roundTripMs / 2);
    const response = await fetch(url, init);
    await sleep(roundTripMs / 2);
    if (!init?.signal?.aborted && !String(url).includes("/subscribe/")) idleConnections++;
    return response;
  };
}

onEveryEngine("npm run verify on a distant database", (fixture) => {
  const makeStore = (roundTripMs = ROUND_TRIP_MS) =>
    restStore({
      url: fixture.gateway.url,
      token: TOKEN,
      retry: { retries: 1 },
      fetch: distantFetch(roundTripMs),
    });

  it.each([
    [1, 0],
    [1, 40],
    [TIME_SCALE, ROUND_TRIP_MS],
    [MAX_TIME_SCALE, 600],
  ])("multiplies short leases by %i if a round trip takes %i ms", async (timeScale, roundTripMs) => {
    expect(await measureTimeScale(makeStore(roundTripMs))).toBe(timeScale);
  });

  // The tests that send custom Lua have no short leases.
  scaledStoreContract({ name: "restStore", makeStore, runsLua: false }, TIME_SCALE);
});
