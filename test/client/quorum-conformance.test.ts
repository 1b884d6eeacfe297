import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import type { ContractClients } from "../../packages/dev/testing/contract/client-fixtures.ts";
import { multipleLocksContract } from "../../packages/dev/testing/contract/lock-kinds.ts";
import { mutexContract } from "../../packages/dev/testing/contract/mutex.ts";
import { checkExpiredHolder } from "../../packages/dev/testing/contract/safety-checks.ts";
import { ownershipContract } from "../../packages/dev/testing/contract/store-contract.ts";
import { foundQuorum, restStore } from "../../packages/sdk/core/index.ts";
import { contentionContract, serviceClients, WAIT_OPTIONS } from "./service-contract.ts";
import { REDIS_TOKEN, type RunningService, startService } from "./start-lock-service.ts";

let gateways: Gateway[] = [];
let service: RunningService;
beforeAll(async () => {
  gateways = await Promise.all([1, 2, 3].map(() => startGateway({ port: 0, tokens: REDIS_TOKEN })));
  const nodes = gateways.map(({ url }) => ({ url, token: REDIS_TOKEN }));
  // The contract extends leases for longer than a quorum allows by default.
  const quorum = { maxTtlMs: 3_600_000, nodeTimeoutMs: 2000 };
  await foundQuorum(nodes.map((node) => restStore(node)));
  service = await startService({ nodes, quorum });
});
afterAll(async () => {
  await service?.[Symbol.asyncDispose]();
  await Promise.all(gateways.map((gateway) => gateway.close()));
});

const busyResponses: string[] = [];
const clients: ContractClients = {
  ...serviceClients(
    () => service,
    async (url, init) => {
      const response = await fetch(url, init);
      if (response.status === 409) busyResponses.push((await response.clone().json()).detail);
      return response;
    },
  ),
  // A quorum has no queue to join or leave. A caller is waiting once it has found the lock busy.
  async untilWaiting(name, count) {
    const countRejections = () => busyResponses.filter((detail) => detail.includes(`"${name}"`)).length;
    await vi.waitFor(() => expect(countRejections()).toBeGreaterThanOrEqual(count), WAIT_OPTIONS);
  },
};

describe("mutexes through a quorum service", () => {
  mutexContract(clients);
  ownershipContract(clients, "mutex");
  it("P1 an expired holder can't extend or release its successor's lease", () => checkExpiredHolder(clients));
});

describe("multiple locks through a quorum service", () => {
  multipleLocksContract(clients);
  ownershipContract(clients, "set of names");
  contentionContract(clients);
});
