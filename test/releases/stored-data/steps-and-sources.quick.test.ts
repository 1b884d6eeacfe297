import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { faultyFetch } from "../../../packages/dev/testing/index.ts";
import { restStore } from "../../../packages/sdk/core/index.ts";
import { createCron, step } from "../../../packages/sdk/cron/index.ts";
import * as platforms from "../../../packages/sdk/cron/platforms/index.ts";
import { acquireAndBeginScript } from "../../../packages/sdk/once/commands/scripts.generated.ts";
import { runsScript } from "../../cron/client-helpers.ts";
import { TOKEN } from "../../support/fixture.ts";
import { CHARGES, createBilling, remainingCalls } from "../billing-job.ts";
import { isAtOrAfter } from "./formats.ts";
import { CRASHED_NAMESPACE, CRASHED_RUN, DAY_MS, DECLINED_RUN, HOUR_MS } from "./inputs.ts";
import { forEachFixture, skipTime } from "./open-fixture.ts";
import { PLATFORMS } from "./run-sources.ts";

const current = { ...platforms, createCron };
const CLAIMED = { code: "kind-mismatch", message: expect.stringContaining("another source") };

beforeEach(() => {
  for (const level of ["info", "warn", "error"] as const)
    vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => void vi.restoreAllMocks());

forEachFixture("steps", "half-done runs", (f) => {
  it("a failed run resumes at its failed step, with the same idempotency key", async () => {
    const { job, calls } = createBilling(step);
    const outcome = await createCron({ store: f.store }).run(DECLINED_RUN, job);
    expect(outcome).toMatchObject({ outcome: "ran", attempt: 2, result: CHARGES });
    expect(calls).toMatchObject(remainingCalls(f.expected.declined));
  });

  it("a crashed run resumes at its interrupted step, with the same idempotency key", async () => {
    skipTime(HOUR_MS);
    const { job, calls } = createBilling(step);
    const outcome = await createCron({ store: f.store, namespace: CRASHED_NAMESPACE }).run(CRASHED_RUN, job);
    expect(outcome).toMatchObject({ outcome: "ran", attempt: 2, result: CHARGES });
    expect(calls).toMatchObject(remainingCalls(f.expected.crashed, true));
  });

  const hasStepList = isAtOrAfter(f.commit, "ce00f20b");

  it(`a resumed run reads its finished steps ${hasStepList ? "from their list" : "one at a time"}`, async () => {
    const network = faultyFetch();
    const store = restStore({ url: f.url, token: TOKEN, fetch: network.fetch });
    const outcome = await createCron({ store }).run(DECLINED_RUN, createBilling(step).job);
    expect(outcome).toMatchObject({ outcome: "ran", result: CHARGES });
    const starts = network.requests.filter(({ commands }) => runsScript(acquireAndBeginScript)(commands, 0));
    const names = f.expected.declined.map(({ name }) => name);
    const requestedNames = names.filter((name) =>
      starts.some(({ commands }) => commands.flat().includes(name)),
    );
    expect(requestedNames).toEqual(hasStepList ? ["charge:bob"] : names);
  });

  const hasDeadline = isAtOrAfter(f.commit, "a95ae31f");

  it(`a failed run still resumes after ${hasDeadline ? "almost 8" : "30"} days`, async () => {
    skipTime(hasDeadline ? 8 * DAY_MS - HOUR_MS : 30 * DAY_MS);
    const { job, calls } = createBilling(step);
    const outcome = await createCron({ store: f.store }).run(DECLINED_RUN, job);
    expect(outcome).toMatchObject({ outcome: "ran", result: CHARGES });
    expect(calls).toMatchObject(remainingCalls(f.expected.declined));
  });

  if (hasDeadline)
    // The steps' own records have expired by the second time.
    it.each([8, 30])(
      "a failed run starts no step after %i days, which is past its deadline",
      async (days) => {
        skipTime(days * DAY_MS);
        const { job, calls } = createBilling(step);
        await expect(createCron({ store: f.store }).run(DECLINED_RUN, job)).rejects.toMatchObject({
          code: "refused",
          message: expect.stringContaining("could only be resumed until 2030-01-09T00:00:00"),
        });
        expect(calls).toEqual([]);
      },
    );

  it("every step gets its recorded idempotency key if the database has lost the run", async () => {
    await f.command("FLUSHALL");
    const { job, calls } = createBilling(step);
    await createCron({ store: f.store }).run(DECLINED_RUN, job);
    expect(calls.slice(0, -1)).toEqual(f.expected.declined);
  });
});

forEachFixture("runSources", "a finished run's source", (f) => {
  describe.each(Object.entries(PLATFORMS))("on %s", (_, { deliver, otherSource }) => {
    it("a delivery from the same source is skipped", async () => {
      const work = vi.fn();
      await deliver(current, f.store, work);
      expect(work).not.toHaveBeenCalled();
    });

    it.each(Object.entries(otherSource))("a delivery with another %s is rejected", async (field, value) => {
      await expect(deliver(current, f.store, vi.fn(), { [field]: value })).rejects.toMatchObject(CLAIMED);
    });
  });
});

forEachFixture("stepSources", "the source of a half-done run's steps", (f) => {
  describe.each(Object.entries(PLATFORMS))("on %s", (name, { deliver, otherSource }) => {
    it("the same source resumes the run", async () => {
      const { job, calls } = createBilling(step);
      await deliver(current, f.store, job);
      expect(calls).toMatchObject(remainingCalls(f.expected[name] ?? []));
    });

    it.each(Object.entries(otherSource))(
      "a delivery with another %s starts no step",
      async (field, value) => {
        const { job, calls } = createBilling(step);
        await expect(deliver(current, f.store, job, { [field]: value })).rejects.toMatchObject(CLAIMED);
        expect(calls).toEqual([]);
      },
    );
  });
});
