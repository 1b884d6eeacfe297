import * as fc from "fast-check";
import { expect, it } from "vitest";
import type { Cron, CronRunOptions, Outcome } from "../../../packages/sdk/cron/index.ts";
import {
  answerFor,
  fromQStash,
  fromVercel,
  requireDone,
} from "../../../packages/sdk/cron/platforms/index.ts";
import { adjustableClock, onEveryEngine } from "../../support/fixture.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { cronClient } from "../client-helpers.ts";

type Deliver = () => Promise<Outcome<unknown>>;

/** Redelivers until the platform sees a success or gives up. Returns whether it succeeded. */
type Platform = (deliver: Deliver) => Promise<boolean>;

/** QStash retries any non-2xx status three times, honoring `Retry-After`. */
const qstash: Platform = async (deliver) => {
  for (let tries = 0; tries < 4; tries++) {
    const answer = await deliver().then(answerFor, () => new Response(null, { status: 500 }));
    if (answer.ok) return true;
    await sleep(1000 * Number(answer.headers.get("retry-after") ?? 12));
  }
  return false;
};

/** Calls a function, retrying after each delay if it throws. */
const calls =
  (...pausesMs: number[]): Platform =>
  async (deliver) => {
    for (const pauseMs of [...pausesMs, 0]) {
      const isDone = await deliver()
        .then(requireDone)
        .then(
          () => true,
          () => false,
        );
      if (isDone) return true;
      await sleep(pauseMs);
    }
    return false;
  };

const PLATFORMS = {
  QStash: qstash,
  "AWS Lambda": calls(60_000, 120_000),
  "Deno.cron": calls(1000, 5000),
  "Cloudflare, Vercel and node-cron": calls(),
};

onEveryEngine("a scheduler's delivery", (f) => {
  const delivery = fc.record({
    occurrence: fc.constantFrom("10:00", "11:00", "12:00"),
    afterMs: fc.nat(3000),
    takesMs: fc.nat(3000),
    fails: fc.boolean(),
  });
  const scene = fc.record({
    deliveries: fc.array(delivery, { minLength: 2, maxLength: 6 }),
    options: fc.record(
      {
        overlap: fc.constantFrom("skip", "queue", "allow"),
        whenRunning: fc.constantFrom("skip", "wait"),
        waitMs: fc.constantFrom(0, 1000, 10_000),
        lockAtLeastForMs: fc.constantFrom(0, 4000),
        attempts: fc.constantFrom(1, 3),
        throwOnFailure: fc.boolean(),
      },
      { requiredKeys: [] },
    ) as fc.Arbitrary<Partial<CronRunOptions>>,
  });

  it.each(Object.entries(PLATFORMS))(
    "is acknowledged to %s as successful only if its occurrence has succeeded",
    async (_, platform) => {
      await fc.assert(
        fc.property(scene, async ({ deliveries, options }) => {
          const job = f.name();
          const succeeded = new Set<string>();
          let runCount = 0;
          await Promise.all(
            deliveries.map(async ({ occurrence, afterMs, takesMs, fails }) => {
              const { cron } = cronClient(f);
              let failures = fails ? 1 : 0;
              let didSucceed = false;
              await sleep(afterMs);
              const isDone = await platform(() =>
                cron.run({ job, occurrence, lockAtMostForMs: 5000, ...options }, async () => {
                  runCount++;
                  await sleep(takesMs);
                  if (failures-- > 0) throw new Error("down");
                  succeeded.add(occurrence);
                  didSucceed = true;
                }),
              );
              if (isDone) expect(succeeded).toContain(occurrence);
              if (didSucceed) expect(isDone).toBe(true);
            }),
          );
          expect(runCount).toBeGreaterThan(0);
        }),
        { numRuns: 12 },
      );
    },
  );

  /** Sends messages concurrently. Returns how many ran and how many QStash considers done. */
  async function messages(count: number, options: Partial<CronRunOptions> = {}): Promise<number[]> {
    const job = f.name();
    let runs = 0;
    const send = (cron: Cron, i: number) => {
      const headers = new Headers({ "upstash-message-id": `msg_${i}` });
      const work = () => sleep(300).then(() => runs++);
      return qstash(() =>
        cron.run({ ...fromQStash({ headers }, job), lockAtMostForMs: 2000, ...options }, work),
      );
    };
    const answers = await Promise.all(Array.from({ length: count }, (_, i) => send(cronClient(f).cron, i)));
    return [runs, answers.filter(Boolean).length];
  }

  it("succeeds within QStash's three retries if 12 messages arrive concurrently, or 20 with overlap: 'allow'", async () => {
    expect(await messages(12)).toEqual([12, 12]);
    expect(await messages(5, { lockAtLeastForMs: 1500 })).toEqual([5, 5]);
    expect(await messages(20, { overlap: "allow" })).toEqual([20, 20]);
  });

  it("gets a 503 with Retry-After while a later occurrence is running, and runs when retried", async () => {
    const job = f.name();
    const { cron } = cronClient(f);
    const run = (occurrence: string, work: () => Promise<unknown>) =>
      cron.run({ job, occurrence, lockAtMostForMs: 2000, throwOnFailure: false }, work);
    expect(answerFor(await run("10:00", () => Promise.reject(new Error("down")))).status).toBe(500);
    const next = run("11:00", () => sleep(1000));
    await sleep(100);
    const answer = answerFor(await run("10:00", async () => "late"));
    expect([answer.status, answer.headers.get("retry-after")]).toEqual([503, "3"]);
    await next;
    expect(await run("10:00", async () => "late")).toMatchObject({ outcome: "ran", attempt: 2 });
  });
});

const HOUR_MS = 3_600_000;

function clockAt(time: string): ReturnType<typeof adjustableClock> {
  const clock = adjustableClock();
  clock.jumpWall(Date.parse(time) - clock.wall());
  return clock;
}

onEveryEngine("cron.run called at a time that doesn't match the schedule", (f) => {
  const start = async (job: string, schedule: string, time: string) => {
    const { cron } = cronClient(f, { clock: clockAt(time) });
    return cron.run({ job, schedule, timeZone: "Europe/Berlin" }, () => time);
  };

  it("runs a daily job every day across the scheduler's daylight saving changes", async () => {
    const job = f.name();
    // The scheduler runs on London time, which matches UTC in winter.
    for (const time of [
      "03-28T02:00:01+00",
      "03-29T02:00:01+01",
      "03-30T02:00:01+01",
      "10-24T02:00:01+01",
      "10-25T02:00:01+00",
    ]) {
      const { cron } = cronClient(f, { clock: clockAt(`2026-${time}:00`) });
      const outcome = await cron.run({ job, schedule: "0 2 * * *", timeZone: "Europe/London" }, () => {});
      expect(outcome, time).toMatchObject({ outcome: "ran" });
    }
  });

  it.each([
    { schedule: "0 2 * * *", timeZone: "UTC" },
    { schedule: "CRON_TZ=UTC 0 2 * * *" },
    { schedule: "0 2 * * *", dialect: "deno" } as const,
    fromVercel({ headers: new Headers({ "x-vercel-cron-schedule": "0 2 * * *" }) }),
  ])("skips a 01:00 call with a 409 if the options %j determine the time zone", async (options) => {
    const job = f.name();
    const statuses = [];
    for (const time of ["24T02:00:01", "25T01:00:20", "25T02:00:01"]) {
      const { cron } = cronClient(f, { clock: clockAt(`2026-11-${time}Z`) });
      const outcome = await cron.run({ ...options, job }, () => {});
      statuses.push(`${outcome.outcome} ${answerFor(outcome).status}`);
    }
    expect(statuses).toEqual(["ran 200", "skipped 409", "ran 200"]);
  });

  it.each([
    ["0 0 1 * *", "2026-01-01T00:00:01+01:00", "2026-01-30T12:00:00Z"],
    ["0 9 * * MON-FRI", "2026-01-09T09:00:01+01:00", "2026-01-10T09:00:00+01:00"],
    ["0 9-17 * * *", "2026-01-09T17:00:01+01:00", "2026-01-09T20:23:00+01:00"],
  ])(
    "skips the run and responds with 409 for %s with an explicit timeZone",
    async (schedule, first, later) => {
      const job = f.name();
      await start(job, schedule, first);
      const outcome = await start(job, schedule, later);
      expect(outcome).toMatchObject({
        outcome: "skipped",
        occurrence: new Date(Date.parse(first) - 1000).toISOString(),
      });
      expect(answerFor(outcome).status).toBe(409);
      expect(() => requireDone(outcome)).toThrow(/doesn't match a scheduled time.* pass "force"/);
    },
  );

  it("skips a call that arrives hours after the daily run and reports the delay in lateMs", async () => {
    const job = f.name();
    await start(job, "0 2 * * *", "2026-11-24T01:00:01Z");
    const soon = await start(job, "0 2 * * *", "2026-11-24T01:10:00Z");
    expect(soon).toMatchObject({ outcome: "skipped", why: "succeeded" });
    expect(soon).not.toHaveProperty("lateMs");
    const late = await start(job, "0 2 * * *", "2026-11-24T14:00:00Z");
    expect(late).toMatchObject({ why: "succeeded", lateMs: expect.closeTo(13 * HOUR_MS, -4) });
  });
});
