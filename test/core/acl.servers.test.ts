import { globSync, readFileSync } from "node:fs";
import { Redis } from "@upstash/redis";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { Gateway } from "../../packages/dev/gateway/index.ts";
import { listLocks, storeConnection } from "../../packages/sdk/core/commands/index.ts";
import {
  createGuard,
  createLocks,
  type Locks,
  restStore,
  type Store,
} from "../../packages/sdk/core/index.ts";
import { isFirst } from "../../packages/sdk/first/index.ts";
import { upstashStore } from "../../packages/sdk/stores/upstash/index.ts";
import { cronClient } from "../cron/client-helpers.ts";
import { deliverSteps, range } from "../cron/steps/resume-helpers.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";

// Tests a token with exactly the permissions in docs/reference/settings.md, applied to the gateway's Redis user.

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const documented =
  /^ACL SETUSER locks on >TOKEN (.+)$/m.exec(read("docs/reference/settings.md"))?.[1]?.split(" ") ?? [];
/** Additional permissions for jobs. */
const ofJobs = /^\| Cron jobs \| `(.+?)`/m.exec(read("docs/reference/settings.md"))?.[1]?.split(" ") ?? [];
/** Commands that only the gateway and this test need. */
const OWN = ["+acl", "+command", "+info"];
const EVERYTHING = ["allkeys", "allchannels", "+@all"];

const stores: Record<string, (gateway: Gateway) => Store> = {
  restStore: ({ url }) => restStore({ url, token: TOKEN }),
  upstashStore: ({ url }) => upstashStore(new Redis({ url, token: TOKEN, enableTelemetry: false })),
};

/** Exercises every lock type and script, adding contention where it triggers other commands. */
const uses: Record<string, (locks: Locks, name: string) => Promise<unknown>> = {
  mutex: async (locks, name) => {
    const lease = await locks.acquire(name, { lockDelayMs: 10 });
    await lease.extend();
    const waiting = locks.acquire(name);
    await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(1), 5000);
    await lease.release();
    await (await waiting).release();
    await locks.forceRelease(name);
  },
  "a wait that is given up": async (locks, name) => {
    await using _ = await locks.acquire(name);
    await expect(locks.acquire(name, { waitMs: 600 })).rejects.toMatchObject({ code: "timeout" });
  },
  "read/write lock": async (locks, name) => {
    const { read, write } = locks.readWrite(name);
    const readers = [await read.acquire(), await read.acquire()];
    const writing = write.acquire({ metadata: 1 });
    await Promise.all(readers.map((lease) => lease.release()));
    const writer = await writing;
    await locks.readWrite(name).downgrade(writer);
    await locks.readWrite(name).upgrade(writer);
    await writer.release();
  },
  semaphore: async (locks, name) => {
    const semaphore = locks.semaphore(name, { permits: 3 });
    const lease = await semaphore.acquire({ weight: 2, ttlMs: 5000 });
    const waiting = semaphore.acquire({ weight: 2 });
    await lease.release();
    await (await waiting).release();
  },
  "several names": async (locks, name) => {
    const lease = await locks.acquireAll([name, `${name}-2`]);
    await lease.extend();
    await lease.release();
  },
  latch: async (locks, name) => {
    const latch = locks.latch(name, { count: 1, keepMs: 3_600_000 });
    const waiting = latch.wait();
    await latch.countDown();
    await waiting;
  },
};

onRealEngine("a token with the documented Redis ACL permissions", (f) => {
  const restrict = (...rules: string[]) => f.gateway.command("ACL", "SETUSER", "default", ...rules, ...OWN);
  const without = (rule: string) => restrict(...documented.filter((other) => other !== rule));
  afterEach(() => restrict(...EVERYTHING));

  describe.each(Object.entries(stores))("%s", (_, storeOf) => {
    it("every kind of lock works with the documented permissions", async () => {
      await restrict(...documented);
      for (const [kind, use] of Object.entries(uses)) {
        // Use a new client each time, so it has to redetect server capabilities.
        const used = use(createLocks({ store: storeOf(f.gateway) }), f.name());
        await used.catch((error) => expect.fail(`${kind}: ${error.stack}`));
      }
      const { subscribe } = storeOf(f.gateway);
      await subscribe?.("holdfast:wake:x", () => {}, AbortSignal.timeout(1000));
    });

    it("isFirst needs only the EVAL, EVALSHA, GET, and SET commands", async () => {
      const rights = ["+eval", "+evalsha", "+get", "+set"];
      expect(documented).toEqual(expect.arrayContaining(rights));
      await restrict(...documented.filter((rule) => !rule.startsWith("+") || rights.includes(rule)));
      const [key, options] = [f.name(), { forMs: 600_000, store: storeOf(f.gateway) }];
      expect([await isFirst(key, options), await isFirst(key, options)]).toEqual([true, false]);
    });

    it.each(["+eval", "+evalsha", "+time", "+set", "~holdfast:*"])(
      "without %s, acquire rejects with unauthorized, and the error contains no secrets",
      async (rule) => {
        const locks = createLocks({ store: storeOf(f.gateway) });
        await f.gateway.command("SCRIPT", "FLUSH");
        await without(rule);
        const error = await locks.acquire(f.name(), { attemptId: "attempt-secret" }).catch((error) => error);
        expect(error).toMatchObject({
          code: "unauthorized",
          message: expect.stringMatching(/NOPERM.*ACL/),
        });
        expect(error.stack).not.toMatch(/attempt-secret|user_script|executing/i);
      },
    );

    it.each(["&holdfast:*", "+subscribe"])("without %s, a waiter still acquires the lock", async (rule) => {
      await without(rule);
      const locks = createLocks({ store: storeOf(f.gateway) });
      const name = f.name();
      const lease = await locks.acquire(name, { ttlMs: 5000 });
      const waiting = locks.acquire(name);
      await vi.waitFor(async () => expect((await locks.inspect(name)).waiting).toBe(1), 5000);
      expect(await lease.release()).toBe("released");
      await (await waiting).release();
    });
  });

  it("lists locks with read-only access to the keys", async () => {
    const store = restStore({ url: f.gateway.url, token: TOKEN });
    const name = f.name();
    await f.gateway.command("FLUSHALL");
    await createLocks({ store }).acquire(name);
    await restrict("resetkeys", "%R~holdfast:*");
    expect((await listLocks(store, "holdfast")).locks).toMatchObject([{ name }]);
    const { commands } = storeConnection({ run: store.run }, "holdfast");
    expect((await commands.list({ prefix: "", cursor: "0", limit: 100 }, {})).names).toEqual([name]);
  });

  it("list() and guards work with their additional documented permissions", async () => {
    const store = restStore({ url: f.gateway.url, token: TOKEN });
    const locks = createLocks({ store });
    const guard = createGuard({ store });
    await restrict(...documented);
    await expect(locks.list()).rejects.toMatchObject({ code: "unauthorized" });
    await restrict("+scan", "+strlen", "~invoice:7", "~{invoice:7}:fence");
    await locks.list();
    expect(await guard.set("invoice:7", "paid", { fence: 1 })).toMatchObject({ outcome: "written" });
  });

  it("cron jobs and once need exactly their additional documented permissions", async () => {
    const { cron, once } = cronClient(f);
    const use = async () => {
      const job = f.name();
      const run = (occurrence: string) =>
        cron.run({ job, occurrence, lockAtLeastForMs: 1000, overlap: "queue" }, () => 1);
      await run("a");
      await run("a");
      await cron.look(job, "a");
      await cron.history(job);
      await cron.status();
      await once(job, () => 1);
      // Fill the history so the oldest runs get trimmed.
      const full = Array.from({ length: 200 }, (_, i) => ["1", `old-${i}`]).flat();
      await f.gateway.command("ZADD", `holdfast:{cron:${job}}:order`, ...full);
      await run("a");
    };
    await restrict(...documented, ...ofJobs);
    await use();
    for (const rule of ofJobs) {
      await restrict(...documented, ...ofJobs.filter((other) => other !== rule));
      await expect(use(), `without ${rule}`).rejects.toMatchObject({ code: "unauthorized" });
    }
  });

  it("a resumed job reads its steps in pages with the documented permissions", async () => {
    const [{ cron, network }, task] = [cronClient(f), { job: f.name(), occurrence: "1" }];
    await restrict(...documented, ...ofJobs);
    await deliverSteps(cron, task, range(30));
    network.clear();
    expect((await deliverSteps(cron, task, range(30))).ran).toEqual([]);
    expect(network.requests.length).toBeLessThan(10);
  });
});

it("the documented ACL permissions match the commands that the Lua scripts call", () => {
  const scripts = globSync("packages/sdk/{core,first}/lua/**/*.lua", {
    cwd: new URL("../..", import.meta.url),
  });
  const calls = scripts.flatMap((script) => read(script).match(/redis\.p?call\([^,)]+/g) ?? []);
  // Transaction commands are supplied by the caller.
  const called = calls.filter((call) => call !== "redis.pcall(unpack(words");
  const commands = called.map((call) => /'([A-Z]+)'$/.exec(call)?.[1]?.toLowerCase() ?? call);
  const listed = [...documented.join(" ").matchAll(/\+(\w+)/g)].map(([, command]) => command);
  // Inspecting a `once` key uses PTTL.
  expect([...new Set([...commands, "eval", "evalsha", "subscribe", "pttl"])].sort()).toEqual(
    [...listed, "info", "scan", "strlen"].sort(),
  );
});
