import { Redis } from "@upstash/redis";
import { describe } from "vitest";
import { storeContract } from "../../../packages/dev/testing/contract/index.ts";
import { upstashStore } from "../../../packages/sdk/stores/upstash/index.ts";
import { skipIfNoStreams } from "../../../tools/verify/skip-subscription-tests.ts";
import { useMockRestServer } from "../../support/mock-serverless-redis-http.ts";
import { CLIENT_VARIANTS, testGateway } from "./gateway-fixture.ts";

const run = testGateway();
const srh = useMockRestServer();

const clients = CLIENT_VARIANTS.filter(([name]) => name === "defaults" || name.startsWith("@upstash/redis"));

describe.concurrent.each(clients)("using an Upstash client with %s", (client, options) => {
  storeContract({ name: `upstashStore, ${client}`, makeStore: () => upstashStore(run.redis(options)) });
});

// The tests of `npm run verify` run the contract for `restStore` on this server.
describe.concurrent("on a self-hosted server", () => {
  const makeStore = async () => upstashStore(new Redis({ url: srh().url, token: srh().token }));
  skipIfNoStreams(makeStore);
  storeContract({ name: "upstashStore, SRH", makeStore });
});
