import { afterEach, expect, it, vi } from "vitest";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import {
  type CronRunOptions,
  createCron,
  createCronOver,
  createOnce,
  type Run,
  step,
  storeCommands,
} from "../../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { cronClient } from "../client-helpers.ts";
import { decline, type Job, pass } from "./step-helpers.ts";

const TASK = { job: "billing", occurrence: "1" };

afterEach(() => void vi.restoreAllMocks());

/** A job that charges and then always fails. */
function startBilling(stepOptions = {}) {
  const [store, charge] = [memoryStore(), vi.fn()];
  const job: Job = (run) => step(run, "charge", charge, stepOptions).then(decline);
  return {
    charge,
    peek: async (name: string) => (await createOnce({ store }).peek(`billing:1:${name}`)).state,
    deliver: (options: Partial<CronRunOptions> = {}) =>
      createCron({ store }).run({ ...TASK, ...options }, job),
  };
}

onEveryEngine("an occurrence's deadline", () => {
  it.each([
    { keepForMs: MINUTE_MS, days: 8 },
    { keepForMs: 30 * DAY_MS, days: 31 },
    { keepForMs: 366 * DAY_MS, days: 365 },
  ])(
    "is after $days days if the job's keepForMs is $keepForMs, and its steps last a day longer",
    async ({ keepForMs, days }) => {
      const { deliver, charge, peek } = startBilling();
      await expect(deliver({ keepForMs })).rejects.toThrow("declined");
      await pass(days * DAY_MS - HOUR_MS);
      await expect(deliver({ keepForMs })).rejects.toThrow("declined");
      await pass(2 * HOUR_MS);
      await expect(deliver({ keepForMs })).rejects.toMatchObject({ code: "refused" });
      await pass(22 * HOUR_MS);
      expect(await peek("charge")).toBe("remembered");
      await pass(2 * HOUR_MS);
      expect(await peek("charge")).toBe("free");
      expect(charge).toHaveBeenCalledOnce();
    },
  );

  it.each([{}, { force: true }, { keepForMs: 366 * DAY_MS }])(
    "isn't moved by failures with %j",
    async (options) => {
      const { deliver, charge } = startBilling();
      await expect(deliver()).rejects.toThrow("declined");
      for (const days of [5, 5, 5]) {
        await pass(days * DAY_MS);
        await deliver(options).catch(() => {});
      }
      await pass(340 * DAY_MS);
      await expect(deliver()).rejects.toThrow("could only be resumed until");
      expect(charge).toHaveBeenCalledOnce();
    },
  );

  it("counts from the first step, not from the occurrence's time", async () => {
    const { deliver } = startBilling();
    await expect(deliver({ occurrence: "2020-01-01T00:00:00Z" })).rejects.toThrow("declined");
  });

  it("is forgotten after the step's keepForMs", async () => {
    const { deliver, peek } = startBilling({ keepForMs: 14 * DAY_MS });
    await expect(deliver()).rejects.toThrow("declined");
    await pass(14 * DAY_MS - HOUR_MS);
    expect(await peek("holdfastSource")).toBe("remembered");
    await pass(2 * HOUR_MS);
    expect(await peek("holdfastSource")).toBe("free");
  });

  it("lasts as long as the occurrence's record if the step's keepForMs is shorter", async () => {
    const { deliver, peek } = startBilling({ keepForMs: MINUTE_MS });
    await expect(deliver()).rejects.toThrow("declined");
    await pass(6 * DAY_MS);
    expect(await peek("holdfastSource")).toBe("remembered");
  });

  it("doesn't let a step repeat because the first step had a shorter keepForMs", async () => {
    const [cron, charge] = [createCron({ store: memoryStore() }), vi.fn()];
    async function job(run: Run) {
      await step(run, "log in", () => {}, { keepForMs: MINUTE_MS });
      await step(run, "charge", charge);
    }
    await cron.run(TASK, job);
    await pass(100 * DAY_MS);
    expect(await cron.run(TASK, job)).toMatchObject({ outcome: "ran" });
    expect(charge).toHaveBeenCalledOnce();
  });

  it("can't be replaced by a step with the record's name", async () => {
    const job: Job = (run) => step(run, "holdfastSource", () => {});
    await expect(createCron({ store: memoryStore() }).run(TASK, job)).rejects.toThrow("reserved");
  });
});

it("gives a step its own attempt number", async () => {
  const [cron, attempts] = [createCron({ store: memoryStore() }), [] as number[]];
  const job: Job = async (run) => {
    await step(run, "first", ({ attempt }) => (attempts.push(attempt) < 3 ? decline() : undefined));
    await step(run, "second", ({ attempt }) => attempts.push(attempt));
  };
  for (let i = 0; i < 3; i++) await cron.run(TASK, job).catch(() => {});
  expect(attempts).toEqual([1, 2, 3, 1]);
});

onEveryEngine("steps in the database", (f) => {
  it.each([
    ["job", ":eu", "42", "export", () => "first"],
    ["job, even if the first one's step failed", ":eu", "42", "export", decline],
    ["occurrence", "", "eu", "42:export", () => "first"],
  ])(
    "aren't shared if colons give the same key to another %s",
    async (_, suffix, occurrence, name, first) => {
      const [{ cron }, job, second] = [cronClient(f), f.name(), vi.fn()];
      await cron.run({ job, occurrence: "eu:42" }, (run) => step(run, "export", first)).catch(() => {});
      await expect(
        cron.run({ job: job + suffix, occurrence }, (run) => step(run, name, second)),
      ).rejects.toMatchObject({ code: "kind-mismatch", message: expect.stringContaining("Rename the job") });
      expect(second).not.toHaveBeenCalled();
    },
  );

  it("can be retried after an outage kept the first one from starting", async () => {
    const { cron } = cronClient(f);
    const liveFetch = fetch;
    const job: Job = async (run) => {
      const fetchSpy = vi
        .spyOn(globalThis, "fetch")
        .mockImplementation((url, init) =>
          String(init?.body).includes("holdfastSource")
            ? Promise.reject(new TypeError("fetch failed"))
            : liveFetch(url, init),
        );
      await expect(step(run, "charge", () => {})).rejects.toMatchObject({ code: "unavailable" });
      fetchSpy.mockRestore();
      await step(run, "charge", () => {});
    };
    expect(await cron.run({ job: f.name(), occurrence: "1" }, job)).toMatchObject({ outcome: "ran" });
  });

  it("share their renewal requests", async () => {
    const { cron } = cronClient(f);
    const fetchSpy = vi.spyOn(globalThis, "fetch");
    let requestCount = 0;
    const job: Job = async (run) => {
      const steps = Array.from({ length: 50 }, (_, i) => step(run, `tenant:${i}`, () => pass(MINUTE_MS)));
      await pass(5000);
      fetchSpy.mockClear();
      await pass(50_000);
      requestCount = fetchSpy.mock.calls.length;
      await Promise.all(steps);
    };
    await cron.run({ job: f.name(), occurrence: "1" }, job);
    // Five rounds, each with one request for the job and one for its steps.
    expect(requestCount).toBeGreaterThanOrEqual(5);
    expect(requestCount).toBeLessThanOrEqual(15);
  });
});

it.each([
  [2000, () => createCron({ store: memoryStore() })],
  [
    500,
    (store = memoryStore()) =>
      createCronOver({
        commands: storeCommands(store, "app"),
        locks: createLocks({ store, namespace: "app" }),
      }),
  ],
])("rejects a step while %i are in progress, but not once one has ended", async (limit, createClient) => {
  const [overLimit, options] = [vi.fn(), { namespace: "app" }];
  const job: Job = async (run) => {
    const steps = Array.from({ length: limit }, (_, i) => step(run, `tenant:${i}`, () => {}, options));
    await expect(step(run, "extra", overLimit, options)).rejects.toThrow(`at most ${limit} steps`);
    await steps[0];
    await step(run, "extra", overLimit, options);
  };
  expect(await createClient().run(TASK, job)).toMatchObject({ outcome: "ran" });
  expect(overLimit).toHaveBeenCalledOnce();
});
