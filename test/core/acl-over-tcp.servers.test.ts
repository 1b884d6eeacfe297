import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type RedisServer, realRedis, startRedisServer } from "../../packages/dev/testing/node/index.ts";
import { createLocks } from "../../packages/sdk/core/index.ts";
import { createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { ioredisStore, nodeRedisStore } from "../../packages/sdk/stores/redis/index.ts";
import { setupCli, WAIT_OPTIONS } from "../cli/cli.ts";
import { testClients } from "../stores/redis/client-factories.ts";

// Tests TCP clients and the commands in docs/guides/on-call.md with exactly the documented permissions.

function rulesIn(pattern: RegExp): string[] {
  const text = readFileSync(new URL("../../docs/reference/settings.md", import.meta.url), "utf8");
  return pattern.exec(text)?.[1]?.split(" ") ?? expect.fail(`settings.md doesn't match ${pattern}`);
}
const ofLocks = rulesIn(/^ACL SETUSER locks on >TOKEN (.+)$/m);
const ofTcp = rulesIn(/^\| TCP client \| `(.+?)`/m);
const ofListing = rulesIn(/^\| `locks\.list\(\)`.* \| `(.+?)`/m);
const ofJobs = rulesIn(/^\| Cron jobs \| `(.+?)`/m);

describe.skipIf(!realRedis())("a TCP user with the documented Redis ACL permissions", () => {
  let server: RedisServer;
  beforeAll(async () => {
    server = await startRedisServer();
  });
  afterAll(() => server?.stop());
  const clients = testClients();
  const cli = setupCli();

  async function createUser(...extraRules: string[]) {
    const login = { username: crypto.randomUUID(), password: "password" };
    const admin = clients.ioredis(server);
    await admin.flushall();
    await admin.call(
      "ACL",
      "SETUSER",
      login.username,
      "on",
      ">password",
      ...ofLocks,
      ...ofTcp,
      ...extraRules,
    );
    const env = { HOLDFAST_REDIS_URL: server.url.replace("//", `//${login.username}:password@`) };
    async function holdfast(command: string) {
      const { code, out, err } = await cli.run(command.split(" "), { env });
      expect(code, `${command}: ${err}`).toBe(0);
      return out;
    }
    return { admin, login, holdfast, store: ioredisStore(clients.ioredis(server, login)) };
  }

  it("can inspect and clear a once key", async () => {
    const { store, holdfast } = await createUser();
    const once = createOnce({ store });
    await once("payments:evt_1", () => ({ credits: 0 }));
    expect(await holdfast("inspect payments:evt_1 --result")).toContain('{"credits":0}');
    await holdfast("break --forget payments:evt_1 --reason test --yes");
    expect(await once("payments:evt_1", () => 1)).toMatchObject({ outcome: "ran" });
  });

  it("can inspect and force release a lock", async () => {
    const { store, holdfast } = await createUser();
    await using locks = createLocks({ store });
    await locks.acquire("report", { metadata: { host: "stuck-host" } });
    expect(await holdfast("inspect report")).toContain("stuck-host");
    await holdfast("break report --reason test --yes");
    expect(await locks.inspect("report")).toMatchObject({ held: false });
  });

  it("can list locks with the additional permissions for listing", async () => {
    const { store, holdfast } = await createUser(...ofListing);
    await using _ = await createLocks({ store }).acquire("report");
    expect(await holdfast("ls")).toContain("report");
  });

  it("can read job history with the additional permissions for jobs", async () => {
    const { store, holdfast } = await createUser(...ofJobs);
    await createCron({ store }).run({ job: "nightly", occurrence: "first-run" }, () => {});
    expect(await holdfast("history")).toContain("nightly");
    expect(await holdfast("history nightly")).toContain("first-run");
  });

  it.each(["ioredis", "node-redis"])("leaves no subscription when a waiter on %s closes", async (library) => {
    const { admin, login, ...user } = await createUser();
    const store = library === "ioredis" ? user.store : nodeRedisStore(await clients.nodeRedis(server, login));
    const namespace = `holdfast:${login.username}`;
    const waitForChannels = (count: number) =>
      vi.waitFor(
        async () => expect(await admin.pubsub("CHANNELS", `${namespace}:*`)).toHaveLength(count),
        WAIT_OPTIONS,
      );
    await using _ = await createLocks({ store, namespace }).acquire("busy", { ttlMs: 60_000 });
    // Without a standby, the store would disconnect, which ends subscriptions even if UNSUBSCRIBE is denied.
    await using standby = createLocks({ store, namespace });
    const waiter = createLocks({ store, namespace });
    for (const locks of [standby, waiter]) locks.acquire("busy", { waitMs: 60_000 }).catch(() => {});
    await waitForChannels(2);
    await waiter.close();
    await waitForChannels(1);
  });
});
