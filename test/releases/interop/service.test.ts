import type { Hono } from "hono";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { Client } from "../../../packages/sdk/client/index.ts";
import { inspectKey } from "../../../packages/sdk/once/admin-inspect-and-forget.ts";
import type { LockServiceOptions } from "../../../packages/service/server/index.ts";
import { eventually } from "../../core/waiting/waiter-and-queue-helpers.ts";
import { onRealEngine, TOKEN } from "../../support/fixture.ts";
import { currentVersion, type PackageVersion, release, versionPairs } from "../../support/mixed-versions.ts";

const OPERATOR = "operator-key-for-tests";
const PATIENCE = { timeout: 10_000, interval: 20 };

interface Caller {
  call(method: string, path: string, body?: object, token?: string): Promise<{ status: number; json: never }>;
}

function callerOf(app: Hono): Caller {
  return {
    async call(method, path, body, token = OPERATOR) {
      const response = await app.request(path, {
        method,
        headers: { authorization: `Bearer ${token}`, "content-type": "application/json" },
        ...(body && { body: JSON.stringify(body) }),
      });
      const text = await response.text();
      return { status: response.status, json: (text.startsWith("{") ? JSON.parse(text) : text) as never };
    },
  };
}

onRealEngine("the lock service with data written by another Holdfast version", (f) => {
  const serviceOf = ({ hono }: PackageVersion, options: Partial<LockServiceOptions> = {}) =>
    callerOf(
      hono.lockService({
        redis: { url: f.gateway.url, token: TOKEN },
        operatorKey: OPERATOR,
        keyCacheMs: 0,
        ...options,
      }),
    );

  describe.each(versionPairs)("%s", (_, { first, second }) => {
    it("accepts, lists, and revokes an API key that the other version created", async () => {
      const [before, after] = [serviceOf(first), serviceOf(second)];
      const wanted = {
        label: "deploys",
        tenant: "acme",
        scopes: ["locks:acquire", "locks:read"],
        prefixes: ["deploy:"],
        maxTtlMs: 60_000,
        rateLimit: { requests: 1000, windowMs: 60_000 },
      };
      const made = await before.call("POST", "/v1/keys", wanted);
      const { key, ...info } = made.json as { key: string; id: string };
      // Later versions return more fields.
      expect((await after.call("GET", "/v1/me", undefined, key)).json).toMatchObject({
        id: info.id,
        via: "key",
        ...Object.fromEntries(Object.entries(wanted).filter(([name]) => name !== "label")),
      });
      const { keys } = (await after.call("GET", "/v1/keys")).json as { keys: unknown[] };
      expect(keys).toContainEqual(expect.objectContaining(info));
      const other = await after.call("POST", "/v1/locks/other/acquire", {}, key);
      expect(other.status).toBe(403);

      expect((await after.call("DELETE", `/v1/keys/${info.id}`)).status).toBe(204);
      expect((await before.call("GET", "/v1/me", undefined, key)).status).toBe(401);
    });

    it("shows the same lock history and audit log in both versions", async () => {
      const name = f.name();
      const [before, after] = [serviceOf(first), serviceOf(second)];
      const { json } = await before.call("POST", `/v1/locks/${name}/acquire`, { ttlMs: 60_000 });
      const { lease } = json as { lease: { owner: string; fence: number } };
      expect((await after.call("DELETE", `/v1/locks/${name}`, { reason: "stuck" })).status).toBe(200);
      await vi.waitFor(async () => {
        for (const service of [before, after]) {
          const history = (await service.call("GET", `/v1/history?name=${name}`)).json;
          expect(history).toMatchObject({
            events: [
              { type: "acquired", name, fence: lease.fence, actor: "operator" },
              { type: "broken", name, reason: "stuck" },
            ],
          });
          const audit = (await service.call("GET", "/v1/audit")).json as { entries: unknown[] };
          expect(audit.entries).toContainEqual(
            expect.objectContaining({ action: "lock-broken", target: name, reason: "stuck" }),
          );
        }
      }, PATIENCE);
    });

    it("adds to the Prometheus counters that the other version started", async () => {
      const namespace = `metrics-${first.name}-${second.name}`;
      const [before, after] = [serviceOf(first, { namespace }), serviceOf(second, { namespace })];
      const grants = async (service: Caller) => {
        const text = (await service.call("GET", "/metrics")).json as string;
        return Number(/^holdfast_lock_events_total\{.*type="acquired".*\} (\d+)$/m.exec(text)?.[1] ?? 0);
      };
      await before.call("POST", "/v1/locks/a/acquire", {});
      await eventually(() => grants(after), 1);
      await after.call("POST", "/v1/locks/b/acquire", {});
      await eventually(() => grants(before), 2);
    });
  });
});

/** Servers are updated first. A service can also be older than its client, for example after a rollback. */
const pairs = [
  { client: release, service: currentVersion },
  { client: currentVersion, service: release },
];

onRealEngine("a client and a lock service with different versions", (f) => {
  const made: Client[] = [];
  afterEach(async () => {
    for (const client of made.splice(0)) await client[Symbol.asyncDispose]();
  });

  const clientOf = ({ client }: PackageVersion, { hono }: PackageVersion): Client => {
    const redis = { url: f.gateway.url, token: TOKEN };
    const app = hono.lockService({ redis, operatorKey: OPERATOR });
    const one = client.createClient({
      url: "https://locks.example",
      token: OPERATOR,
      timeoutMs: 10_000,
      fetch: async (input, init) => app.fetch(new Request(input, init)),
    });
    made.push(one);
    return one;
  };

  it("inspectKey returns the state of a `once` key through the release's service", async () => {
    const key = f.name();
    const store = release.core.restStore({ url: f.gateway.url, token: TOKEN });
    await release.cron.createOnce({ store })(key, () => 1);
    const commands = currentVersion.client.cronCommands(clientOf(currentVersion, release));
    expect(await inspectKey(commands, key)).toMatchObject({ state: "remembered", attempts: 1 });
  });

  it("the release's service allows a page to send the header with a renewal's tokens", async () => {
    const origin = "https://app.example";
    const redis = { url: f.gateway.url, token: TOKEN };
    const app = release.hono.lockService({ redis, operatorKey: OPERATOR, allowedOrigins: [origin] });
    const { headers } = await app.request("/v1/leases/extend", {
      method: "OPTIONS",
      headers: {
        origin,
        "access-control-request-method": "POST",
        "access-control-request-headers": "holdfast-fences",
      },
    });
    expect(headers.get("access-control-allow-headers")).toBe("holdfast-fences");
  });

  describe("a job with oncePer", () => {
    const cronOf = (client: PackageVersion, service: PackageVersion) => {
      const locks = clientOf(client, service);
      return client.cron.createCronOver({ commands: client.client.cronCommands(locks), locks });
    };
    const deliveryAt = (job: string, day: number, hour: number) => ({
      job,
      schedule: `0 ${hour} * * *`,
      timeZone: "UTC",
      occurrence: new Date(Date.UTC(2026, 0, day, hour)),
    });

    it.each([release, currentVersion])(
      "runs each day once if both versions' clients use different schedules, service $name",
      async (service) => {
        const [job, work] = [f.name(), vi.fn()];
        const [older, newer] = [cronOf(release, service), cronOf(currentVersion, service)];
        for (const [day, first, second] of [
          [1, older, newer],
          [2, newer, older],
          [3, older, newer],
        ] as const) {
          await first.run({ ...deliveryAt(job, day, first === older ? 2 : 6), oncePer: "day" }, work);
          await second.run({ ...deliveryAt(job, day, second === older ? 2 : 6), oncePer: "day" }, work);
          expect(work).toHaveBeenCalledTimes(day);
        }
        for (const cron of [older, newer])
          await expect(cron.run({ job, occurrence: "manual" }, work)).rejects.toThrow("it has oncePer");
        expect(work).toHaveBeenCalledTimes(3);
      },
    );
  });

  describe.each(pairs)("client $client.name, service $service.name", ({ client, service }) => {
    it("the client can acquire, wait for, extend, downgrade, and release locks", async () => {
      const [locks, others] = [clientOf(client, service), clientOf(client, client)];
      const name = f.name();
      const lease = await locks.acquire(name, { ttlMs: 60_000, metadata: { job: "a" } });
      expect(await others.tryAcquire(name)).toBeNull();
      const waiting = locks.acquire(name, { waitMs: 15_000 });
      await eventually(async () => (await locks.inspect(name)).waiting, 1);
      expect(await lease.extend()).toBeGreaterThan(0);
      expect(await lease.release()).toBe("released");
      const next = await waiting;
      expect(next.fence).toBeGreaterThan(lease.fence);
      expect(await next.release()).toBe("released");

      const shared = locks.readWrite(f.name());
      const writer = await shared.write.acquire();
      await shared.downgrade(writer);
      expect(writer.mode).toBe("shared");
      expect(await writer.release()).toBe("released");
      const several = await locks.acquireAll([f.name(), f.name()]);
      expect(await several.release()).toBe("released");
      const semaphore = locks.semaphore(f.name(), { permits: 2 });
      await semaphore.resize(1);
      const permit = await semaphore.acquire();
      expect(await semaphore.tryAcquire()).toBeNull();
      expect(await permit.release()).toBe("released");
    });

    it("the client renews leases with different tokens in one batch, including a converted one", async () => {
      const [locks, others] = [clientOf(client, service), clientOf(client, client)];
      const options = { ttlMs: 3000, renew: true };
      const [mutex, several] = [
        await locks.acquire(f.name(), options),
        await locks.acquireAll([f.name(), f.name()], options),
      ];
      const shared = locks.readWrite(f.name());
      const reader = await shared.downgrade(await shared.write.acquire(options));
      const leases = [mutex, several, reader];
      const renewedBy = reader.expiresAt + options.ttlMs;
      await eventually(async () => leases.every(({ expiresAt }) => expiresAt > renewedBy), true);
      expect(await others.tryAcquire(mutex.name)).toBeNull();
      for (const lease of leases) expect(await lease.release()).toBe("released");
    });

    it("the client can merge the grants of an acquireAll that waited", async () => {
      const locks = clientOf(client, service);
      const [free, busy] = [f.name(), f.name()];
      const holder = await locks.acquire(busy);
      const waiting = locks.acquireAll([free, busy], { waitMs: 15_000 });
      await eventually(async () => (await locks.inspect(busy)).waiting, 1);
      await holder.release();
      expect(await (await waiting).release()).toBe("released");
    });

    it("the client can count down a latch, list locks, and force-release a lock", async () => {
      const locks = clientOf(client, service);
      const name = f.name();
      const latch = locks.latch(name, { count: 2, keepMs: 3_600_000 });
      const opened = latch.wait({ waitMs: 15_000 });
      expect(await latch.countDown()).toBe(1);
      expect(await latch.remaining()).toBe(1);
      expect(await latch.countDown()).toBe(0);
      await opened;
      const held = await locks.acquire(`${name}:held`);
      const { locks: listed } = await locks.list({ prefix: `${name}:` });
      expect(listed).toMatchObject([{ name: `${name}:held` }]);
      expect(await locks.forceRelease(`${name}:held`)).toBe(true);
      await expect(held.extend()).rejects.toMatchObject({ code: "lost" });
    });

    it("the client runs a job occurrence once and skips a duplicate delivery", async () => {
      const locks = clientOf(client, service);
      const commands = client.client.cronCommands(locks);
      const cron = client.cron.createCronOver({ commands, locks });
      const job = f.name();
      const work = vi.fn(() => 42);
      expect(await cron.run({ job, occurrence: "a" }, work)).toMatchObject({
        outcome: "ran",
        recorded: true,
      });
      expect(await cron.run({ job, occurrence: "a" }, work)).toMatchObject({ why: "succeeded", result: 42 });
      expect(work).toHaveBeenCalledOnce();
      expect(await cron.history(job)).toMatchObject([{ state: "skipped" }, { state: "succeeded" }]);
    });
  });
});
