import { expect, it, onTestFinished } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { read } from "./fault-injection/code-samples.ts";
import { blocksOf } from "./markdown-code-blocks.ts";
import { createProject, startWranglerDev } from "./wrangler-project.ts";

const PAGE = "docs/start/platforms/cloudflare-worker.md";

it("the Cloudflare Workers guide's files run under wrangler dev in a new folder", {
  timeout: 120_000,
}, async () => {
  const gateway = await startGateway({ port: 0, tokens: "test-token" });
  onTestFinished(() => gateway.close());
  const files = blocksOf("app", PAGE, read(PAGE)).map(({ note, code }) => [note.replace("first/", ""), code]);
  const project = await createProject({
    ...Object.fromEntries(files),
    ".dev.vars": `UPSTASH_REDIS_REST_URL=${gateway.url}\nUPSTASH_REDIS_REST_TOKEN=test-token`,
  });
  const { host } = await startWranglerDev(project);
  expect(await (await fetch(`http://${host}`)).text()).toMatch(/^fencing token \d+$/);
});
