import { afterEach, expect, it, vi } from "vitest";
import { Redlock } from "../../packages/sdk/compat/redlock/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sourcesAt } from "./fault-injection/code-samples.ts";

// Runs the guides' TCP samples with mock clients, because virtual time doesn't wait for sockets.

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

onEveryEngine("the TCP samples", (f) => {
  afterEach(() => f.gateway.faults.clear());

  /** Takes Redis down while the sample holds its last lock. */
  async function runIntoOutage(id: string) {
    const drop = vi.fn();
    // A graceful close waits for the queued release, which needs Redis.
    const drain = () => Promise.reject(new Error("Redis is down."));
    const client = { on() {}, connect() {}, quit: drain, close: drain, disconnect: drop, destroy: drop };
    function createClient() {
      return client;
    }
    const store = () => restStore({ url: f.gateway.url, token: TOKEN });
    const startOutage = () =>
      f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
    const scope = {
      createLocks,
      createClient,
      Redlock,
      Redis: createClient,
      ioredisStore: store,
      nodeRedisStore: store,
      process: { env: { HOLDFAST_NAMESPACE: id } },
      // The redis-semaphore sample acquires another lock after "reporting".
      console: { log: (text: string) => text !== "reporting" && startOutage(), error: vi.fn() },
    };
    const code = sourcesAt(id)[0]?.code.replace(/^import .*/gm, "") ?? "";
    await new AsyncFunction(...Object.keys(scope), code)(...Object.values(scope));
    return { drop, logError: scope.console.error };
  }

  it.each(["stores-ioredis-store", "stores-node-redis-store", "migrating-redis-semaphore"])(
    "%s logs the error and closes its client if Redis goes down before the release",
    async (id) => {
      const { drop, logError } = await runIntoOutage(id);
      expect(logError).toHaveBeenCalledWith(expect.objectContaining({ code: "unavailable" }));
      expect(drop).toHaveBeenCalledOnce();
    },
  );

  it("migrating-redlock closes its client if Redis goes down before the release", async () => {
    const { drop } = await runIntoOutage("migrating-redlock");
    expect(drop).toHaveBeenCalledOnce();
  });
});
