import { expect, test } from "vitest";
import { listLocksForWatch } from "../../packages/cli/list-locks.ts";
import { createClient } from "../../packages/sdk/client/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { OPERATOR_KEY, testService } from "../../packages/service/server/test-service.ts";

const service = testService();
const names = Array.from({ length: 150 }, (_, i) => `order:${i}`).sort();

async function start() {
  const options = service.options();
  const direct = createLocks({ store: restStore(options.redis), namespace: options.namespace });
  for (let from = 0; from < names.length; from += 50)
    await direct.acquireAll(names.slice(from, from + 50), { ttlMs: 600_000, renew: false });
  const app = lockService(options);
  const urls: string[] = [];
  const client = createClient({
    url: "https://locks.example",
    token: OPERATOR_KEY,
    fetch: async (input, init) => {
      urls.push(String(input));
      return app.request(String(input), init);
    },
  });
  /** Stores a scan that's `ms` old and isn't due to run again. */
  const setScanAge = (ms: number) => {
    const last = { startedAt: Date.now() - ms, steps: 1000 };
    return service.gateway.command("SET", `${options.namespace}:svc:scan`, JSON.stringify({ last }));
  };
  return { client, urls, setScanAge };
}

test("listLocksForWatch sends one request per page of locks", async () => {
  const { client, urls } = await start();
  const { locks, note } = await listLocksForWatch(client, "order:");
  expect(locks).toMatchObject(names.map((name) => ({ name, held: true })));
  expect([urls.length, note]).toEqual([2, undefined]);
});

test("listLocksForWatch uses the service's cached scan, and notes that newer locks may be missing", async () => {
  const { client, setScanAge } = await start();
  await setScanAge(3_600_000);
  expect(await listLocksForWatch(client, "")).toEqual({
    locks: [],
    note: expect.stringMatching(/directly with the SDK in the last 1h.* may be missing/),
  });
});
