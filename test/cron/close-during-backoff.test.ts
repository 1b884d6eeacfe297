import { setTimeout as sleep } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { restOptions } from "../core/waiting/waiter-and-queue-helpers.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { cronClient } from "./client-helpers.ts";

const MOMENTS = ["during its attempt", "during its backoff", "while its retry is being recorded"] as const;
const CASES = (["cron", "locks"] as const).flatMap((client) => MOMENTS.map((moment) => ({ client, moment })));

onEveryEngine("a failing job with a backoff", (f) => {
  it.each(CASES)("isn't retried if $client closes $moment", async ({ client, moment }) => {
    const task = { job: f.name(), occurrence: "1", attempts: 3 };
    let closed: Promise<number> | undefined;
    let isRetryDue = false;
    const store = restStore({
      ...restOptions(f),
      fetch(url, init) {
        if (isRetryDue && moment === "while its retry is being recorded") close();
        return fetch(url, init);
      },
    });
    const locks = createLocks({ store });
    const clients = { locks, cron: createCron({ store, locks }) };

    function close(): void {
      const startedAt = performance.now();
      closed ??= clients[client].close().then(() => performance.now() - startedAt);
    }

    const job = vi.fn(() => {
      if (moment === "during its attempt") close();
      void sleep(1000).then(() => {
        isRetryDue = true;
        if (moment === "during its backoff") close();
      });
      throw new Error("the provider is down");
    });
    const run = clients.cron.run({ ...task, backoff: { firstMs: 6000 } }, job);
    await expect(run).rejects.toThrow("the provider is down");
    expect(job).toHaveBeenCalledOnce();
    expect(await closed).toBeLessThan(3000);
    expect(await cronClient(f).cron.run(task, ({ interrupted }) => interrupted)).toMatchObject({
      attempt: 2,
      result: false,
    });
  });
});
