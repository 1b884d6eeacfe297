import { setTimeout as sleep } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { openDatabase } from "../../packages/cli/serve/index.ts";
import { type RunningServer, startServer } from "../../packages/cli/serve/lock-service-server.ts";
import { freePort } from "../../packages/dev/testing/node/free-port.ts";
import { startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { type Client, createClient } from "../../packages/sdk/client/index.ts";
import { startChromium } from "../support/chromium.ts";
import { onAttemptFailure } from "../support/isolate-failed-test-attempts.ts";

// First the database fails, then the service, while a hundred clients hold and wait for locks and a dashboard is open.
// The clients and the service share one event loop. If it's starved of CPU, requests time out and their retries keep it
// overloaded, so this file runs alone.

const KEY = "operator-key-of-the-outage-test";
const CLIENTS = 100;
const SHARED = 10;
const AWAY_MS = 2000;
const SITE = new URL("../../dist/site/", import.meta.url);

test("leases, waiting clients, and an open dashboard survive a database outage and a service restart", async () => {
  await using redis = await startRedisServer({ args: ["--appendonly", "yes", "--appendfsync", "always"] });
  const database = await openDatabase(redis.url);
  const port = await freePort();
  const variables = { ...database.variables, HOLDFAST_API_KEY: KEY, HOLDFAST_LOGS: "off" };
  const serve = () => startServer({ host: "127.0.0.1", port, variables, site: SITE, graceMs: 100 });
  let server: RunningServer = await serve();
  const clients = Array.from({ length: CLIENTS }, () => createClient({ url: server.url, token: KEY }));
  const closeClients = () => Promise.allSettled(clients.map((client) => client.close()));
  // A test that times out keeps running, and its clients would overload the retry.
  onAttemptFailure(() => void closeClients());
  const browser = await startChromium();
  try {
    const page = await browser.newPage();
    await page.goto(server.url);
    await page.getByLabel("API key").fill(KEY);
    await page.getByRole("button", { name: "Sign in" }).click();
    await page.getByText("Live", { exact: true }).waitFor();
    await page.evaluate(() => Object.assign(globalThis, { neverReloaded: true }));

    const held = await Promise.all(
      clients.map((client, i) => client.acquire(`own:${i}`, { ttlMs: 30_000, waitMs: 60_000, renew: true })),
    );
    const work = clients.map((client, i) => takeTurns(client, `shared:${i % SHARED}`));

    await redis.kill();
    await sleep(AWAY_MS);
    await redis.restart();
    await vi.waitFor(async () => expect((await fetch(`${server.url}/healthz`)).status).toBe(200), SOON);
    await server.stop();
    await sleep(AWAY_MS);
    server = await serve();

    const turns = (await Promise.all(work)).flat();
    expect(turns).toHaveLength(2 * CLIENTS);
    for (let shared = 0; shared < SHARED; shared++) {
      const own = turns.filter(({ name }) => name === `shared:${shared}`).sort((a, b) => a.from - b.from);
      for (const [i, turn] of own.entries()) {
        const before = own[i - 1];
        if (before) expect(turn.from, turn.name).toBeGreaterThanOrEqual(before.to);
        if (before) expect(turn.fence, turn.name).toBeGreaterThan(before.fence);
      }
    }
    expect(held.filter((lease) => lease.signal.aborted)).toEqual([]);
    await Promise.all(held.map((lease) => lease.extend()));

    await clients[0]?.acquire("after the outage");
    await page.getByRole("link", { name: "after the outage" }).first().waitFor({ timeout: 30_000 });
    expect(await page.evaluate(() => "neverReloaded" in globalThis)).toBe(true);
  } finally {
    await browser.close();
    await closeClients();
    await server.stop();
    await database.close();
  }
}, 120_000);

const SOON = { timeout: 30_000, interval: 100 };

interface Turn {
  readonly name: string;
  readonly fence: number;
  readonly from: number;
  readonly to: number;
}

/** Acquires the lock twice, retrying as needed. Failures must surface as errors, never as duplicate grants. */
async function takeTurns(client: Client, name: string): Promise<Turn[]> {
  const turns: Turn[] = [];
  while (turns.length < 2) {
    try {
      await using lease = await client.acquire(name, { ttlMs: 10_000, waitMs: 60_000 });
      const from = performance.now();
      await sleep(20);
      lease.signal.throwIfAborted();
      turns.push({ name, fence: lease.fence, from, to: performance.now() });
    } catch (error) {
      if ((error as { code?: string }).code !== "unavailable") throw error;
      await sleep(100);
    }
  }
  return turns;
}
