import { describe, expect, it } from "vitest";
import { HoldfastError, type Locks, restStore } from "../../../packages/sdk/core/index.ts";
import { cronClient } from "../../cron/client-helpers.ts";
import { onEveryEngine } from "../../support/fixture.ts";

const ALWAYS = Number.POSITIVE_INFINITY;
const QUOTA = "ERR max requests limit exceeded. Limit: 500000, Usage: 500000.";

/** Each entry does its setup and returns the call to test. */
const calls: Record<string, (locks: Locks, name: string) => Promise<() => Promise<unknown>>> = {
  acquire: async (locks, name) => () => locks.acquire(name),
  tryAcquire: async (locks, name) => () => locks.tryAcquire(name),
  request: async (locks, name) => () => locks.request(name, () => {}),
  acquireAll: async (locks, name) => () => locks.acquireAll([name, `${name}-too`]),
  inspect: async (locks, name) => () => locks.inspect(name),
  forceRelease: async (locks, name) => () => locks.forceRelease(name),
  "read.acquire": async (locks, name) => () => locks.readWrite(name).read.acquire(),
  resize: async (locks, name) => () => locks.semaphore(name, { permits: 2 }).resize(3),
  countDown: async (locks, name) => () => locks.latch(name, { count: 2, keepMs: 3_600_000 }).countDown(),
  async extend(locks, name) {
    const lease = await locks.acquire(name);
    return () => lease.extend();
  },
  async release(locks, name) {
    const lease = await locks.acquire(name);
    return () => lease.release();
  },
};

const failure = (call: Promise<unknown>) =>
  call.then(
    () => expect.unreachable("the call succeeded"),
    (error: HoldfastError) => error,
  );

onEveryEngine("errors from database failures", (fixture) => {
  describe.each([
    ["HTTP 503", { action: "status", times: ALWAYS }],
    ["a wrong token", { action: "status", status: 401, times: ALWAYS }],
  ] as const)("after %s", (_, fault) => {
    it.each(Object.entries(calls))("the error from %s includes the lock name", async (_, prepare) => {
      const { locks, network } = fixture.client();
      const name = fixture.name();
      const call = await prepare(locks, name);
      network.fail(fault);
      const error = await failure(call());
      network.clear();
      expect(error.lock).toBe(name);
      expect(error.message).toContain(JSON.stringify(name));
      expect(error.stack).toContain(error.message);
    });
  });

  it.each([503, 401])(
    "after HTTP %i, errors from cron jobs and once() include the lock name",
    async (status) => {
      const { cron, once, network } = cronClient(fixture);
      await cron.run({ job: fixture.name(), occurrence: "1" }, () => {});
      network.fail({ action: "status", status, times: ALWAYS });
      const names = Array.from({ length: 40 }, fixture.name);
      const errors = await Promise.all([
        ...names.map((job, i) => failure(cron.run({ job, occurrence: "1", force: i % 2 === 0 }, () => {}))),
        ...names.map((key) => failure(once(key, () => {}))),
        failure(once.forget("order")),
      ]);
      network.clear();
      const locks = [
        ...names.map((job) => `cron:${job}`),
        ...names.map((key) => `once:${key}`),
        "once:order",
      ];
      expect(errors.map(({ lock }) => lock)).toEqual(locks);
      expect(errors[0]?.message).toContain(JSON.stringify(locks[0]));
    },
  );

  it("an error thrown by a job's callback is rethrown unchanged", async () => {
    const own = new HoldfastError("unavailable", "another store did not answer.");
    const call = cronClient(fixture).cron.run({ job: fixture.name(), occurrence: "1" }, () =>
      Promise.reject(own),
    );
    expect(await failure(call)).toBe(own);
    expect([own.lock, own.message]).toEqual([undefined, "another store did not answer."]);
  });

  it("calls batched into one failed request each report their own lock name", async () => {
    const { locks, network } = await fixture.warmClient();
    network.fail({ action: "status", status: 401, times: ALWAYS });
    const names = Array.from({ length: 40 }, fixture.name);
    const errors = await Promise.all(names.map((name) => failure(locks.tryAcquire(name))));
    expect(network.requests.length).toBeLessThan(40);
    expect(errors.map(({ lock }) => lock)).toEqual(names);
  });

  it.each([400, 403, 429])(
    "an exceeded quota with HTTP %i rejects with the reason quota, without a retry",
    async (status) => {
      const { locks, network } = await fixture.warmClient();
      network.fail({ action: "status", status, error: QUOTA });
      expect(await failure(locks.tryAcquire(fixture.name()))).toMatchObject({
        code: "refused",
        reason: "quota",
      });
      expect(network.requests).toHaveLength(1);
    },
  );

  it.each([
    [413, "Payload Too Large", "too-large"],
    [400, "ERR unknown command 'EVALSHA'", undefined],
  ])(
    "an invalid request (HTTP %i) rejects with refused, but not with the reason quota",
    async (status, error, reason) => {
      const { locks, network } = await fixture.warmClient();
      network.fail({ action: "status", status, error });
      const refusal = await failure(locks.tryAcquire(fixture.name()));
      expect([refusal.code, refusal.reason]).toEqual(["refused", reason]);
    },
  );

  it("tryAcquire tries twice and rejects within 5.5 seconds if the database doesn't respond", async () => {
    const { locks, network } = await fixture.warmClient({ timeoutMs: 5000 });
    network.fail({ action: "hang", times: 2 });
    const started = performance.now();
    expect((await failure(locks.tryAcquire(fixture.name()))).message).toContain("(2 tries)");
    expect(performance.now() - started).toBeLessThan(5500);
  });

  it("an unknown server error keeps its text, but echoed tokens and arguments are redacted", async () => {
    const token = "the-rest-token";
    const quoting: typeof fetch = async (_, init) => {
      const error = `ERR tenant is suspended (${token}): ${JSON.parse(String(init?.body)).slice(1).join(" ")}`;
      return Response.json({ error }, { status: 400 });
    };
    const store = restStore({ url: fixture.gateway.url, token, fetch: quoting });
    const { locks } = fixture.client({ store });
    const name = fixture.name();
    const options = { attemptId: "secret-attempt", metadata: { card: "4242" }, ttlMs: 500 };
    const { code, message } = await failure(locks.tryAcquire(name, options));
    expect(code).toBe("unavailable");
    expect(message).toContain('"ERR tenant is suspended (…): …');
    expect(message).not.toMatch(/secret-attempt|4242|holdfast:|rest-token|[\w-]{22}/);
  });
});
