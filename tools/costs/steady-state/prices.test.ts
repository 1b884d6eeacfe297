import { beforeAll, expect, test } from "vitest";
import { expectFigures } from "../check-documented-figures.ts";
import { FREE_COMMANDS } from "../provider-prices.ts";
import { measureEditor } from "./measure-long-workloads.ts";
import { measureServiceTraffic } from "./measure-service-traffic.ts";
import {
  formatRounded,
  measurePrices,
  minFreeIntervalMinutes,
  type Prices,
  priceTable,
} from "./price-table.ts";

// After a price change, update the figures in the docs with:
//   npx vitest run --project tools tools/costs/steady-state --update

let prices: Prices;
beforeAll(async () => {
  prices = await measurePrices();
}, 300_000);

test("the price table in docs/concepts/costs.md matches the measured steady-state costs", async () => {
  await expectFigures("docs/concepts/costs.md", "| `isFirst`, a duplicate", /^\|.*\|/gs, [
    priceTable(prices),
  ]);
});

test("docs/concepts/costs.md states the shortest job intervals that fit in the Upstash free tier", async () => {
  const intervals = [prices.eachMinute.run, prices.threeServers].map(minFreeIntervalMinutes);
  await expectFigures("docs/concepts/costs.md", "exhausts the free tier", /\d+(?=\smin)/g, intervals);
});

test("an editor's lease costs about 2,000 commands an hour, or 2,700 with useLock and alerts, as documented", async () => {
  const lease = await measureEditor(false);
  expect(lease.commands).toBeLessThan(2050);
  expect(prices.editor.commands, "with the watch and alerts").toBeLessThan(2750);
  const figures = [formatRounded(lease.commands), formatRounded(prices.editor.commands)];
  await expectFigures("docs/reference/service.md", "`useLock`", /\d+,\d{3}/g, figures);
}, 120_000);

test("the service's documented costs under steady traffic match the measurements", async () => {
  const page = "docs/reference/service.md";
  const brief = await measureServiceTraffic(240_000, 500);
  const long = await measureServiceTraffic(240_000, 20_000);
  const frequent = await measureServiceTraffic(1000, 500);
  const locksPerMonth = [brief, long].map(({ commands }) => formatRounded(FREE_COMMANDS / commands));
  await expectFigures(page, "brief locks per month", /\d+,\d{3}/g, locksPerMonth);
  const commandsPerLock = [brief, long, frequent].map(({ commands }) => Math.round(commands));
  await expectFigures(page, "| Steady traffic", /\d+(?= \|$)/gm, commandsPerLock);
}, 120_000);
