import { afterEach, expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sourcesAt } from "./fault-injection/code-samples.ts";

// Runs the stores guide's TCP samples with mock clients, because virtual time doesn't wait for sockets.

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

onEveryEngine("the TCP samples", (f) => {
  afterEach(() => f.gateway.faults.clear());

  it.each(["stores-ioredis-store", "stores-node-redis-store"])(
    "%s logs the error and closes its client if Redis goes down before the release",
    async (id) => {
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
        Redis: createClient,
        ioredisStore: store,
        nodeRedisStore: store,
        process: { env: { HOLDFAST_NAMESPACE: id } },
        console: { log: startOutage, error: vi.fn() },
      };
      const code = sourcesAt(id)[0]?.code.replace(/^import .*/gm, "") ?? "";
      await new AsyncFunction(...Object.keys(scope), code)(...Object.values(scope));
      expect(scope.console.error).toHaveBeenCalledWith(expect.objectContaining({ code: "unavailable" }));
      expect(drop).toHaveBeenCalledOnce();
    },
  );
});
