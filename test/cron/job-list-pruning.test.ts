import { expect, it } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { jobKeys } from "../../packages/sdk/runs/commands/redis-key-names.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";

onEveryEngine("the stored index of cron jobs", (fixture) => {
  it("drops expired jobs as new jobs run, even if status() is never called", async () => {
    const { gateway } = fixture;
    const namespace = fixture.name();
    const cron = createCron({ store: restStore({ url: gateway.url, token: TOKEN }), namespace });
    const list = `${namespace}:jobs:{all}:names`;
    const run = (i: number) => cron.run({ job: `new-${i}`, occurrence: "first" }, () => {});
    await run(0);
    await gateway.command(
      "ZADD",
      list,
      ...Array.from({ length: 500 }, (_, i) => [0, `=expired-${i}`]).flat(),
    );
    for (let i = 1; i < 40; i++) await run(i);
    const names = (await gateway.command("ZRANGE", list, 0, -1)) as string[];
    expect(names.filter((name) => name.startsWith("=new-"))).toHaveLength(40);
    expect(names.length).toBeLessThan(250);
  });

  it("stays under 1.5 times the number of live jobs if one job expires for each new one", async () => {
    const { gateway } = fixture;
    const namespace = fixture.name();
    const cron = createCron({ store: restStore({ url: gateway.url, token: TOKEN }), namespace });
    const alive = 20;
    for (let i = 0; i < 4 * alive; i++) {
      await cron.run({ job: `export-${i}`, occurrence: "first" }, () => {});
      if (i >= alive) await gateway.command("DEL", ...jobKeys(namespace, `export-${i - alive}`));
    }
    expect(await gateway.command("ZCARD", `${namespace}:jobs:{all}:names`)).toBeLessThan(1.5 * alive);
  });
});
