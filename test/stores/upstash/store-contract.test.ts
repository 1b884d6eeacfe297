import { describe } from "vitest";
import { storeContract } from "../../../packages/dev/testing/contract/index.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";
import { CLIENTS, testGateway } from "./gateway.ts";

const run = testGateway();

const clients = CLIENTS.filter(([name]) => name === "defaults" || name.startsWith("@upstash/redis"));

describe.concurrent.each(clients)("over a client with %s", (client, options) => {
  storeContract({ name: `upstashStore, ${client}`, makeStore: () => upstashStore(run.redis(options)) });
});
