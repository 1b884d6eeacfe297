import { once } from "node:events";
import { Redis } from "ioredis";
import { createClient } from "redis";
import { describe, expect, onTestFinished, test } from "vitest";
import { createLocks, type Store } from "../../../packages/sdk/core/index.ts";
import { ioredisStore, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { captureWarnings, outcomeOf } from "../../core/fail-open/outage-and-outcome-helpers.ts";

captureWarnings();

/** Fails every connection during the host lookup, so nothing reaches the network. */
const failingWith = (error: Error) => ({
  host: "db.invalid",
  lookup: (_host: string, _options: unknown, done: (error: Error, address: string) => void) =>
    void setImmediate(done, error, ""),
});
type Socket = ReturnType<typeof failingWith>;

function ioredis(socket: Socket, options = {}): Redis {
  const client = new Redis({ host: socket.host, tls: socket, ...options }).on("error", () => {});
  onTestFinished(() => client.disconnect());
  return client;
}

const STORES: Record<string, (socket: Socket) => Store | Promise<Store>> = {
  ioredis: (socket) => ioredisStore(ioredis(socket)),
  async "ioredis that failed before the call and has no offline queue"(socket) {
    const client = ioredis(socket, { enableOfflineQueue: false, retryStrategy: () => 60_000 });
    const store = ioredisStore(client);
    await once(client, "error");
    return store;
  },
  "node-redis"(socket) {
    const client = createClient({ socket }).on("error", () => {});
    client.connect().catch(() => {});
    onTestFinished(() => client.destroy());
    return nodeRedisStore(client);
  },
};

describe.each(Object.entries(STORES))("lockedIfPossible over %s", (_, create) => {
  test.each([
    ["ENOTFOUND", "unavailable"],
    ["ERR_TLS_CERT_ALTNAME_INVALID", "unavailable"],
    ["ECONNREFUSED", "unlocked"],
  ])("after %s, the outcome is %s", async (code, outcome) => {
    const store = await create(failingWith(Object.assign(new Error("failed"), { code })));
    expect(await outcomeOf(createLocks({ store }), "a", { answerWithinMs: 500, waitMs: 0 })).toBe(outcome);
  });
});

test("an error's cause is the connection error, not a later client error that contains command arguments", async () => {
  const cause = Object.assign(new Error("failed"), { code: "ENOTFOUND" });
  const client = ioredis(failingWith(cause), { retryStrategy: () => 60_000 });
  const locks = createLocks({ store: ioredisStore(client, { timeoutMs: 50, retry: { retries: 0 } }) });
  await once(client, "error");
  client.emit("error", Object.assign(new Error("ERR"), { code: "ERR", command: { args: ["hunter2"] } }));
  expect(await locks.inspect("a").catch((error) => error.cause)).toBe(cause);
});
