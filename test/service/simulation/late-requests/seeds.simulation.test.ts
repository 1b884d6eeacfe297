import { afterAll, describe, expect, it } from "vitest";
import { PROPERTY_SEED } from "../../../support/property-seed.ts";
import { simulate } from "./simulate.ts";

/** For a longer search, set `HOLDFAST_LATE_SEEDS` to a count and `HOLDFAST_PROPERTY_SEED` to the first seed. */
const { HOLDFAST_LATE_SEEDS } = process.env;
const SEEDS = Array.from({ length: Number(HOLDFAST_LATE_SEEDS || 5) }, (_, i) => PROPERTY_SEED + i);

describe.each([
  { title: "a quorum service", usesService: true, nodeCount: 3 },
  { title: "a single-database service", usesService: true, nodeCount: 0 },
  { title: "a direct quorum", usesService: false, nodeCount: 3 },
  { title: "a direct database", usesService: false, nodeCount: 0 },
])("$title with requests up to ten minutes late", (route) => {
  const totals = { seeds: 0, grants: 0, lateRequests: 0 };

  it.each(SEEDS)("P1 has one holder with seed %i", { timeout: 240_000 }, async (seed) => {
    const { violations, grantCount, lateRequestCount } = await simulate(route, seed);
    totals.seeds++;
    totals.grants += grantCount;
    totals.lateRequests += lateRequestCount;
    expect(violations, violations.join("\n")).toEqual([]);
  });

  afterAll(() => {
    if (HOLDFAST_LATE_SEEDS) process.stderr.write(`${route.title}: ${JSON.stringify(totals)}\n`);
    // One seed can have no grants or no late requests, so a filtered run may be too small to judge.
    if (totals.seeds < 5) return;
    expect(totals.grants).toBeGreaterThan(totals.seeds / 2);
    expect(totals.lateRequests).toBeGreaterThan(totals.seeds);
  });
});

// If you change the simulation, search the commits named below for new seeds.

// These seeds find an old token in 559524b8.
it.each([
  { seed: 128_045, usesService: true, nodeCount: 0, fault: "a duplicate request has the lock" },
  { seed: 500_030, usesService: false, nodeCount: 3, fault: "a cancel has recreated the record" },
])("P2 a paused caller gets a new token if $fault", { timeout: 240_000 }, async ({ seed, ...route }) => {
  const { violations, grantCount } = await simulate(route, seed);
  expect(violations).toEqual([]);
  expect(grantCount).toBeGreaterThan(0);
});

// The first five seeds find a second holder in 7b41acec, and the others in 559524b8.
it.each([
  { seed: 14, fault: "an extend request arrives after a later grant" },
  { seed: 52, fault: "an extend request arrives after a later grant" },
  { seed: 8, fault: "an extend request goes unanswered after a node loses its data" },
  { seed: 9, fault: "a failed request's withdrawals arrive late" },
  { seed: 19, fault: "a failed request's withdrawals arrive late" },
  { seed: 97, fault: "a cancel arrives after an own-ID retry" },
  { seed: 177, fault: "a cancel arrives after an own-ID retry" },
])("P1 has one holder if $fault (seed $seed)", { timeout: 240_000 }, async ({ seed }) => {
  const { violations, grantCount } = await simulate({ usesService: true, nodeCount: 3 }, seed);
  expect(violations).toEqual([]);
  expect(grantCount).toBeGreaterThan(0);
});
