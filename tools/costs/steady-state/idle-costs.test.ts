import { expect, test } from "vitest";
import { markdownTable } from "../../support/markdown.ts";
import { expectFigures } from "../check-documented-figures.ts";
import { FREE_COMMANDS, upstashPrice } from "../provider-prices.ts";
import { IDLE_SCENARIOS, measureIdleCost } from "./measure-idle-costs.ts";

// After a cost changes, update the table in the docs with:
//   HOLDFAST_ALL_TESTS=1 npm test -- idle-costs --update

const HEADINGS = ["Per 30 days", "Most database requests per call", "Billed commands", "Upstash"];

test("the monthly costs of an always-on service in docs/reference/service.md match the measurements", {
  tags: "nightly",
  timeout: 300_000,
}, async () => {
  const rows: string[][] = [];
  for (const scenario of IDLE_SCENARIOS) {
    const { label } = scenario;
    const { billed, maxRequests } = await measureIdleCost(scenario);
    expect(maxRequests, label).toBeLessThan(50);
    if (/\b(tab|page)\b/.test(label))
      expect.soft(billed, `${label} fits into the free tier`).toBeLessThan(FREE_COMMANDS);
    rows.push([
      label,
      String(maxRequests),
      billed.toLocaleString("en"),
      `$${upstashPrice(billed).toFixed(2)}`,
    ]);
  }
  await expectFigures("docs/reference/service.md", "| Per 30 days", /^\|.*\|/gs, [
    markdownTable(HEADINGS, rows),
  ]);
});
