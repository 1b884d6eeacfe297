import { expect, it, onTestFinished } from "vitest";
import { findDatabaseWarning } from "../../packages/cli/commands/database-warning.ts";
import { SITE, startServer } from "../../packages/cli/serve/index.ts";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { TOKEN } from "../support/fixture.ts";

// serve.test.ts checks the warnings. Their absence is checked here, where a test can wait for the check to finish.

async function startDatabase(): Promise<{ url: string; token: string }> {
  const gateway = await startGateway({ port: 0, tokens: TOKEN });
  onTestFinished(() => gateway.close());
  return { url: gateway.url, token: TOKEN };
}

it.each([
  ["one database", 0],
  ["a quorum", 3],
])("holdfast serve has no warning for %s", async (_, nodeCount) => {
  const nodes = await Promise.all(Array.from({ length: nodeCount }, startDatabase));
  const variables = {
    UPSTASH_REDIS_REST_URL: (await startDatabase()).url,
    UPSTASH_REDIS_REST_TOKEN: TOKEN,
    HOLDFAST_API_KEY: "operator-key-for-tests",
    HOLDFAST_LOGS: "off",
    ...(nodeCount > 0 && { HOLDFAST_NODES: JSON.stringify(nodes) }),
  };
  const server = await startServer({ host: "127.0.0.1", port: 0, variables, site: SITE });
  onTestFinished(() => server.stop());
  expect(await findDatabaseWarning(server, variables)).toBeUndefined();
});
