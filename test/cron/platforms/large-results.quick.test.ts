import { expect, it } from "vitest";
import { createCron } from "../../../packages/sdk/cron/index.ts";
import { answerFor } from "../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";

async function responseBodyFor(result: unknown): Promise<object> {
  const cron = createCron({ store: memoryStore() });
  return answerFor(await cron.run({ job: "report", occurrence: "1" }, () => result)).json();
}

it("includes a job's result in the response if it has 10,000 wide rows", async () => {
  const rows = Array.from({ length: 10_000 }, (_, id) => ({ id, description: "x".repeat(250) }));
  expect(await responseBodyFor(rows)).toHaveProperty("result", rows);
});

it("says that it omitted a job's result if it has 6 MB of text", async () => {
  const body = await responseBodyFor("x".repeat(6_000_000));
  expect(body).toMatchObject({ outcome: "ran", detail: expect.stringContaining("too large") });
  expect(body).not.toHaveProperty("result");
});
