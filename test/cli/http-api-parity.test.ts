import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { KEY, type RunningService, startService } from "../client/start-lock-service.ts";
import { setupCli } from "./cli.ts";

// CLI output must match the API, whether the CLI queries the service or the database.

let service: RunningService;
const cli = setupCli();

async function api(path: string, body?: object) {
  const headers = { authorization: `Bearer ${KEY}`, "content-type": "application/json" };
  const init = body ? { method: "POST", headers, body: JSON.stringify(body) } : { headers };
  return JSON.parse(await (await fetch(`${service.url}/v1/${path}`, init)).text());
}

beforeAll(async () => {
  service = await startService();
  const forLong = { ttlMs: 600_000, renew: false };
  await service.directLocks.acquire("view:never", forLong);
  // Renew immediately with a different TTL, so only the database can know about the renewal.
  await (await service.directLocks.acquire("view:renewed", forLong)).extend(3_600_000);
  for (const [i, forMs] of [1, 1, 600_000].entries()) {
    const inQueue = { channel: `wake:${String(i).repeat(22)}`, nonce: `nonce-of-${i}`, forMs };
    await api("locks/view:never/acquire", { inQueue, attemptId: `attempt-${i}`, owner: `owner-of-${i}` });
  }
  // Waiters without a stream are considered gone after five seconds.
  await sleep(5100);
});
afterAll(() => service[Symbol.asyncDispose]());

it("the HTTP API reports which leases were renewed and which waiters have disconnected", async () => {
  const [never, renewed] = (await api("locks?sort=name&prefix=view:")).locks;
  expect(never).toMatchObject({ gone: never.waiting, holder: { renewedAt: never.holder.since } });
  expect(never.waiting).toBeGreaterThan(0);
  expect(renewed.holder.renewedAt).toBeGreaterThan(renewed.holder.since);
  expect((await api("locks/view:never")).waiters.map(({ gone }: { gone: boolean }) => gone)).not.toContain(
    false,
  );
});

describe.each(["the service", "the database"])("the CLI connected to %s", (way) => {
  const env = () =>
    way === "the service"
      ? { HOLDFAST_URL: service.url, HOLDFAST_API_KEY: KEY }
      : { UPSTASH_REDIS_REST_URL: service.gateway.url, UPSTASH_REDIS_REST_TOKEN: "redis-token" };

  it("ls shows the same renewals and disconnected waiters as the HTTP API", async () => {
    const { waiting } = await api("locks/view:never");
    const { out } = await cli.run(["ls", "--prefix", "view:", "--json"], { env: env() });
    expect(JSON.parse(out).locks).toMatchObject([
      { holders: [{ renewedAt: null }], waiters: Array.from({ length: waiting }, () => ({ gone: true })) },
      { holders: [{ renewedAt: expect.any(String) }] },
    ]);
    expect((await cli.run(["ls", "--prefix", "view:"], { env: env() })).out).toContain(
      `0 (+${waiting} gone)`,
    );
  });
});

it("listing 1,000 locks takes one request to the service per page", async () => {
  for (let from = 0; from < 1000; from += 50) {
    const names = Array.from({ length: 50 }, (_, i) => `many:${from + i}`);
    await service.directLocks.acquireAll(names, { ttlMs: 600_000, renew: false });
  }
  const { client, network } = service.client();
  const found = new Set<string>();
  let pages = 0;
  let cursor: string | undefined;
  do {
    const page = await client.list({ prefix: "many:", limit: 1000, ...(cursor && { cursor }) });
    for (const { name, holders } of page.locks) if (holders.length === 1) found.add(name);
    cursor = page.cursor;
    pages++;
  } while (cursor !== undefined);
  expect(found.size).toBe(1000);
  expect(network.requests).toHaveLength(pages);
  expect(pages).toBeLessThanOrEqual(11);
});
