import type { Outcome } from "@holdfast/sdk/cron";
import { expect, it } from "vitest";
import { chooseExitCode } from "../commands/run-exit-code.ts";
import { outcomeMessages } from "./job-outcome-messages.ts";

const RUN = { job: "report", occurrence: "2026-11-21T02:00:00.000Z" };
const SKIPPED = {
  ...RUN,
  outcome: "skipped",
  why: "succeeded",
  result: undefined,
  remembered: true,
  attempt: 1,
  endedAt: new Date(RUN.occurrence),
} as const;
const OPTIONS = { startedMs: 0, verbose: true, quiet: false };

it("advises --force for a skipped run, unless it's set", () => {
  expect(outcomeMessages(SKIPPED, OPTIONS).join()).toContain("add --force");
  expect(outcomeMessages(SKIPPED, { ...OPTIONS, force: true }).join()).not.toContain("--force");
});

it("advises --time-zone for a run that's off schedule, or names the zone if it's set", () => {
  const late = { ...SKIPPED, lateMs: 7_200_000 };
  expect(outcomeMessages(late, OPTIONS).at(-1)).toMatch(/Pass that zone with --time-zone\.$/);
  expect(outcomeMessages(late, { ...OPTIONS, timeZone: "UTC" }).at(-1)).toMatch(/time zone than UTC\.$/);
});

it("names an exhausted run and advises --force, unless it's set", () => {
  const exhausted: Outcome<void> = { ...RUN, outcome: "gave-up", attempts: 2, error: undefined };
  expect(() => chooseExitCode(exhausted, {})).toThrow(/^report 2026-11-21T02:00:00.000Z: .* use --force/);
  expect(() => chooseExitCode(exhausted, { force: true })).toThrow(/to try again, repeat this command\.$/);
});
