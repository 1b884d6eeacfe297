import { globSync } from "node:fs";
import { beforeAll, expect, test } from "vitest";
import { expectFigures, ROOT, read } from "../figures.ts";
import { measureEditor } from "./running.ts";
import { freeEveryMinutes, measurePrices, type Prices, priceTable, rounded } from "./table.ts";

// After a change of a price, this writes the new figures into the pages:
//   npx vitest run --project tools tools/costs/steady --update

let prices: Prices;
beforeAll(async () => {
  prices = await measurePrices();
}, 300_000);

test("the table of docs/concepts/costs.md has the costs in the steady state", async () => {
  const table = /^(\| +\| +requests \| +billed commands \|.*(?:\n\|.*)+)/;
  await expectFigures("docs/concepts/costs.md", table, priceTable(prices));
});

const CRON_GUIDES = ["docs/guides/cron.md", ...globSync("docs/guides/cron/*.md", { cwd: ROOT })];

test.each(CRON_GUIDES)("%s says from which frequency a job leaves the free tier", async (page) => {
  await expectFigures(
    page,
    /more often than every (\d+) minutes/,
    String(freeEveryMinutes(prices.eachMinute.run)),
  );
});

test.each(["cron.md", "cron/node.md", "cron/command-line.md"])(
  "docs/guides/%s also says it for three servers",
  async (page) => {
    await expectFigures(
      `docs/guides/${page}`,
      /three (?:servers|machines)\D+(\d+) minutes/,
      String(freeEveryMinutes(prices.threeServers)),
    );
  },
);

test("the README has the sizes and the prices of docs/concepts/costs.md", async () => {
  const costs = read("docs/concepts/costs.md");
  const sizeOf = (name: string) =>
    new RegExp(`^\\| \`${name}\` \\|.* (\\d+) kB`, "m").exec(costs)?.[1] ?? "?";
  await expectFigures(
    "README.md",
    /`isFirst` adds (\d+) kB .*? costs (\d+) .*? a lock (\d+) kB and (\d+), and a run of a cron job (\d+) kB and (\d+)\./,
    ...[sizeOf("isFirst"), rounded(prices.first.fresh.commands)],
    ...[sizeOf("createLocks"), rounded(prices.lock.fresh.commands)],
    ...[sizeOf("cloudflareCron"), rounded(prices.eachMinute.run.commands)],
  );
});

test("an editor's lease costs about 3,800 commands an hour, as docs/guides/service/costs.md says", async () => {
  const lease = await measureEditor(false);
  expect(lease.commands).toBeLessThan(3850);
  expect(prices.editor.commands, "with the watch and alerts").toBeLessThan(4650);
  await expectFigures(
    "docs/guides/service/costs.md",
    /which is about ([\d,]+) commands an hour, .*? .*? it is about ([\d,]+)\./,
    rounded(lease.commands),
    rounded(prices.editor.commands),
  );
}, 120_000);
