import { expect, it } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { createTestLockApp, OPERATOR_KEY } from "../../packages/service/server/test-service.ts";
import { startSingleAddressCluster } from "../support/single-address-cluster.ts";

it("the history records several grants together without an error on a cluster", async () => {
  await using redis = await startSingleAddressCluster();
  await using stack = new AsyncDisposableStack();
  const gateway = stack.adopt(await startGateway({ port: 0, redisUrl: redis.url }), (it) => it.close());
  const eventTypes: string[] = [];
  const app = createTestLockApp({
    redis: { url: gateway.url, token: "local-token" },
    operatorKey: OPERATOR_KEY,
    onEvent: ({ type }) => void eventTypes.push(type),
  });
  await app.record(["a", "b"].map((name) => ({ type: "acquired", name, attempt: "the-attempt" })));
  expect(eventTypes).toEqual(["lock", "lock"]);
});
