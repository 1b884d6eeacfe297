import { createClient as createClient5 } from "redis";
import { createClient as createClient6 } from "redis-6";
import { describe, expect, test, vi } from "vitest";
import { realRedis, startRedisServer } from "../../../packages/dev/testing/node/index.ts";
import { type NodeRedisStoreOptions, nodeRedisStore } from "../../../packages/sdk/stores/redis/index.ts";
import { testClients } from "./client-factories.ts";

const SCRIPT = {
  name: "one",
  source: "return 1",
  digest: "e0e1f9fabfc9d4800c877a703b823ac0578ff8db",
  keyLockingDigest: "",
  acknowledged: () => true,
};
const clients = testClients();

describe.each([
  { version: 5, createClient: createClient5, sendsLateWithAcks: true },
  { version: 6, createClient: createClient6 as unknown as typeof createClient5, sendsLateWithAcks: false },
])("node-redis $version", ({ createClient, sendsLateWithAcks }) => {
  if (!realRedis()) return;

  test.each<NodeRedisStoreOptions>([{}, { acks: { replicas: 1, timeoutMs: 10, onTooFew: "warn" } }])(
    "answers the app's next command after two scripts time out during a restart (%j)",
    async (options) => {
      await using server = await startRedisServer();
      const client = clients.keep(createClient({ url: server.url }));
      await client.connect();
      const store = nodeRedisStore(client, { ...options, retry: { retries: 0 } });
      await store.run(SCRIPT, [], []);
      await server.kill();
      await vi.waitUntil(() => !client.isReady, 5000);
      const timeOut = () =>
        expect(store.run(SCRIPT, [], [], { budgetMs: 100 })).rejects.toMatchObject({ code: "unavailable" });
      await Promise.all([timeOut(), timeOut()]);

      const onReply = vi.fn();
      client.ping().then(onReply, onReply);
      await server.restart();
      await vi.waitFor(() => expect(onReply).toHaveBeenCalledWith("PONG"), 10_000);
      expect(/cmdstat_(eval|wait)/.test(await client.info("commandstats"))).toBe(
        sendsLateWithAcks && "acks" in options,
      );
    },
  );
});
