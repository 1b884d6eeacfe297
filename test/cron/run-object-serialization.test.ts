import { expect, it } from "vitest";
import { createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { vercelCron } from "../../packages/sdk/cron/platforms/index.ts";
import type { Attempt } from "../../packages/sdk/runs/attempt/task-plan.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";

type Work = (run: Attempt) => void;

function deliverOnVercel(work: Work): Promise<Response> {
  const route = vercelCron("job", work, { store: memoryStore(), env: { CRON_SECRET: "secret" } });
  return route(
    new Request("https://app.example/cron", {
      headers: { authorization: "Bearer secret", "x-vercel-cron-schedule": "0 3 * * *" },
    }),
  );
}

it.each<[string, (work: Work) => Promise<unknown>]>([
  ["cron.run", (work) => createCron({ store: memoryStore() }).run({ job: "job", occurrence: "1" }, work)],
  ["vercelCron", deliverOnVercel],
  ["once", (work) => createOnce({ store: memoryStore() })("key", work)],
])(
  "the run object that %s passes to its callback serializes to JSON without the owner token",
  async (_, start) => {
    let [line, owner] = ["", ""];
    await start((run) => {
      line = JSON.stringify({ ...run, message: "began" });
      owner = run.lease.owner;
    });
    expect(JSON.parse(line)).toMatchObject({ message: "began", attempt: 1 });
    expect(line).not.toContain(owner);
  },
);
