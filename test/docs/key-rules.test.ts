import { expect, it, vi } from "vitest";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { isFirst } from "../../packages/sdk/first/index.ts";
import { idempotent } from "../../packages/sdk/http/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { passTime, useNewNamespace } from "./recipe-helpers.ts";

// Runs the claims in docs/concepts/keys.md.

const [MINUTE_MS, DAY_MS] = [60_000, 86_400_000];
const MAX_MS = 366 * DAY_MS;

type Call = (key: string, work: () => void, keep: { keepForMs?: number }) => Promise<unknown>;

const callOnce: Call = (key, work, keep) => createOnce()(key, work, keep);
const callJob: Call = (job, work, keep) => createCron().run({ job, occurrence: "1", ...keep }, work);
const callIsFirst: Call = async (key, work, { keepForMs }) =>
  (await isFirst(key, { forMs: keepForMs as number })) && work();
const callIdempotent: Call = async (key, work, keep) => {
  const headers = { "idempotency-key": key };
  const POST = idempotent(async (_: Request) => Response.json({ result: work() }), {
    ...keep,
    scope: () => "ann",
  });
  return POST(new Request("https://shop.test/orders", { method: "POST", headers }));
};
const APIS = Object.entries({
  once: callOnce,
  idempotent: callIdempotent,
  "cron.run": callJob,
  isFirst: callIsFirst,
});

onEveryEngine("the rules for keys", (f) => {
  useNewNamespace(f);

  /** Calls at the start, halfway, just before the end, and just after it. Returns the total runs after each call. */
  async function runCountsOver(keptMs: number, call: (work: () => void) => Promise<unknown>) {
    const [work, counts] = [vi.fn(), [] as number[]];
    for (const delayMs of [0, keptMs / 2, keptMs / 2 - MINUTE_MS, 2 * MINUTE_MS]) {
      await passTime(delayMs);
      await call(work);
      counts.push(work.mock.calls.length);
    }
    return counts;
  }

  it.each([
    ["once", 1, callOnce],
    ["idempotent", 1, callIdempotent],
    ["a job without a schedule", 7, callJob],
  ])("%s keeps a key for %i days by default, even if duplicates arrive", async (_, days, call) => {
    expect(await runCountsOver(days * DAY_MS, (work) => call("key", work, {}))).toEqual([1, 1, 1, 2]);
  });

  it.each([
    [7, "0 0 * * *"],
    [35, "0 0 * * 1"],
    [366, "0 0 1 1 *"],
  ])("a job keeps an occurrence for %i days by default if its schedule is %s", async (days, schedule) => {
    // Start on a New Year's Day that's a Monday, which matches all three schedules.
    let year = new Date().getUTCFullYear() + 1;
    while (new Date(Date.UTC(year, 0)).getUTCDay() !== 1) year++;
    const scheduledAt = new Date(Date.UTC(year, 0));
    await passTime(scheduledAt.getTime() - Date.now());
    const fire = (work: () => void) =>
      createCron().run({ job: "report", schedule, occurrence: scheduledAt }, work);
    expect(await runCountsOver(days * DAY_MS, fire)).toEqual([1, 1, 1, 2]);
  });

  it.each(APIS)("%s keeps a key for 366 days if asked, even if duplicates arrive", async (_, call) => {
    expect(await runCountsOver(MAX_MS, (work) => call("key", work, { keepForMs: MAX_MS }))).toEqual([
      1, 1, 1, 2,
    ]);
  });

  it.each(APIS)("%s rejects a period longer than 366 days", async (_, call) => {
    await expect(call("key", () => {}, { keepForMs: MAX_MS + 1 })).rejects.toMatchObject({
      code: "invalid-argument",
    });
  });

  it("isFirst rejects a call without forMs", async () => {
    await expect(callIsFirst("key", () => {}, {})).rejects.toMatchObject({ code: "invalid-argument" });
  });

  it.each(APIS)("%s runs the work for each spelling of an ID", async (_, call) => {
    const work = vi.fn();
    for (const key of ["a-42", "a-042", "A-42", "a-42"]) await call(key, work, { keepForMs: DAY_MS });
    expect(work).toHaveBeenCalledTimes(3);
  });

  it("once counts the period from the end of the work if the work is slow", async () => {
    const work = vi.fn(() => passTime(30 * MINUTE_MS));
    await callOnce("key", work, {});
    await passTime(DAY_MS - MINUTE_MS);
    await callOnce("key", work, {});
    expect(work).toHaveBeenCalledOnce();
  });
});
