import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type CronRunOptions, createCron, type Run } from "../../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { goTo, useCalendar } from "./billing.ts";

// Checks random histories of a daily job against a model that knows each day's run. Days are numbers, and the zones have
// fixed offsets, so the model shares no calendar code with Holdfast.

const FIRST_DAY = Date.UTC(2031, 0, 1) / DAY_MS;
const ZONES = { 0: "UTC", 3: "Etc/GMT-3", [-5]: "Etc/GMT+5" };

interface Trigger {
  readonly hour: number;
  readonly offset: keyof typeof ZONES;
}

const dueOn = (day: number, { hour, offset }: Trigger) => day * DAY_MS + (hour - offset) * HOUR_MS;
const dayAt = (time: number, { offset }: Trigger) => Math.floor((time + offset * HOUR_MS) / DAY_MS);
const latestDueDay = (time: number, trigger: Trigger) => Math.floor((time - dueOn(0, trigger)) / DAY_MS);
const iso = (time: number) => new Date(time).toISOString();
const scheduleOf = ({ hour, offset }: Trigger) => ({ schedule: `0 ${hour} * * *`, timeZone: ZONES[offset] });

interface ModelRun {
  readonly time: number;
  /** Known if an attempt had `oncePer`, or the run's schedule is still the stored one. */
  ownDay: number | undefined;
  hadOncePer: boolean;
  isDone: boolean;
}

/** Returns the run's day, or the two days that it may belong to. */
function daysOf({ time, ownDay }: ModelRun, trigger: Trigger): number[] {
  const day = dayAt(time, trigger);
  if (day === ownDay || dueOn(day, trigger) === time) return [day];
  const nearestDueDay = Math.round((time - dueOn(0, trigger)) / DAY_MS);
  if (ownDay === undefined) return [...new Set([day, nearestDueDay])];
  return nearestDueDay === ownDay ? [ownDay] : [ownDay, day];
}

const hours = fc.constantFrom(0, 2, 5, 21, 23);
const eventsWith = (offsets: fc.Arbitrary<Trigger["offset"]>) =>
  fc.array(
    fc.record({
      kind: fc.constantFrom(
        "main",
        "main",
        "recovery",
        "message",
        "move",
        "manual",
        "stray",
        "extra",
        "backfill",
      ),
      trigger: fc.record({ hour: hours, offset: offsets }),
      /** Ten days outlast a record. */
      afterHours: fc.constantFrom(0, 1, 3, 9, 20, 30, 240),
      daysAgo: fc.nat(12),
      fails: fc.boolean(),
      force: fc.boolean(),
    }),
    { minLength: 5, maxLength: 20 },
  );
type Events = ReturnType<typeof eventsWith> extends fc.Arbitrary<infer T> ? T : never;

async function checkHistory(events: Events): Promise<void> {
  const cron = createCron({ store: memoryStore() });
  const runs: ModelRun[] = [];
  let trigger: Trigger = { hour: 2, offset: 0 };
  /** The trigger of the latest run with `oncePer`. */
  let stored = trigger;
  let now = dueOn(FIRST_DAY, trigger);
  const clearRunsOn = (day: number, by: Trigger) => runs.filter((run) => `${daysOf(run, by)}` === `${day}`);
  const runsOn = (day: number, by: Trigger) => runs.filter((run) => daysOf(run, by).includes(day));

  async function deliver(options: Partial<CronRunOptions>, time: number, fails: boolean): Promise<void> {
    const by = options.oncePer ? trigger : stored;
    const ownRun = runs.find((run) => iso(run.time) === options.occurrence);
    const day = ownRun ? (daysOf(ownRun, by)[0] as number) : latestDueDay(time, by);
    const [dayRuns, clearRuns] = [runsOn(day, by), clearRunsOn(day, by)];
    let started: Run | undefined;
    goTo(now);
    const outcome = await cron
      .run({ job: "billing", throwOnFailure: false, ...options }, (run) => {
        started = run;
        if (fails) throw new Error("the provider is down");
      })
      .catch((error: Error & { code: string }) => error);

    if (outcome instanceof Error) {
      expect([outcome.code, started]).toEqual(["refused", undefined]);
      const isAllowed = options.oncePer
        ? clearRuns.length === 1 || dayRuns.length === 0
        : ownRun || (dayRuns.length === 0 && options.occurrence === iso(dueOn(day, by)));
      const hasLaterRun = runs.some((run) => Math.max(...daysOf(run, by)) > day);
      if (isAllowed) expect(!ownRun && dayRuns.length === 0 && hasLaterRun, outcome.message).toBe(true);
    } else if (!started) {
      expect(
        [...clearRuns, ownRun].some((run) => run?.isDone),
        "a day was skipped silently",
      ).toBe(true);
    } else {
      let run = runs.find((each) => iso(each.time) === started?.occurrence);
      if (run) expect(dayRuns, "another day's run was resumed").toContain(run);
      else expect([dayRuns, started.occurrence], "a day got a second run").toEqual([[], iso(dueOn(day, by))]);
      if (!options.force) expect(run?.isDone, "a success ran again").not.toBe(true);
      run ??= { time: dueOn(day, by), ownDay: day, hadOncePer: false, isDone: false };
      if (!runs.includes(run)) runs.push(run);
      if (options.oncePer && !run.hadOncePer) Object.assign(run, { ownDay: day, hadOncePer: true });
      run.isDone = !fails;
      if (dueOn(0, by) !== dueOn(0, stored) || by.offset !== stored.offset)
        for (const each of runs) if (!each.hadOncePer) each.ownDay = undefined;
      stored = by;
    }
  }

  const withOncePer = () => ({ ...scheduleOf(trigger), oncePer: "day" }) as const;
  const listMissed = () =>
    cron.missed("billing", { ...scheduleOf(trigger), since: new Date(FIRST_DAY * DAY_MS), graceMs: 0 });
  await deliver(withOncePer(), now, false);
  for (const [i, event] of events.entries()) {
    const { kind, fails } = event;
    now += event.afterHours * HOUR_MS + 60_000;
    if (kind === "move") trigger = event.trigger;
    if (kind === "main") now = dueOn(latestDueDay(now, trigger) + 1, trigger);
    if (kind === "main" || kind === "recovery") await deliver(withOncePer(), now, fails);
    if (kind === "message") await deliver({ ...withOncePer(), occurrence: `msg_${i}` }, now, fails);
    if (kind === "extra") await cron.run({ job: "billing", occurrence: `extra run: ${i}` }, () => {});
    const run = runs[event.daysAgo % runs.length] as ModelRun;
    // A forced failure would leave a day with both a success and unfinished work.
    if (kind === "manual")
      await deliver({ occurrence: iso(run.time), force: event.force }, run.time, fails && !event.force);
    const strayTime = dueOn(latestDueDay(now, event.trigger) - event.daysAgo, event.trigger);
    if (kind === "stray")
      await deliver({ ...scheduleOf(event.trigger), occurrence: iso(strayTime) }, strayTime, fails);
    goTo(now);
    const [missed] = kind === "backfill" ? await listMissed() : [];
    if (missed)
      await deliver({ ...withOncePer(), occurrence: missed.occurrence }, +missed.scheduledAt, fails);
  }

  const missedRuns = await listMissed();
  for (let day = FIRST_DAY + 1; day <= latestDueDay(now, trigger); day++) {
    const missed = missedRuns.find(({ scheduledAt }) => +scheduledAt === dueOn(day, trigger));
    const [dayRuns, clearRuns] = [runsOn(day, trigger), clearRunsOn(day, trigger)];
    const candidates = clearRuns.length > 0 ? clearRuns : dayRuns;
    const unfinished = candidates.length > 0 ? candidates.map(({ time }) => time) : [dueOn(day, trigger)];
    const expected = candidates.some(({ isDone }) => isDone) ? [undefined] : unfinished.map(iso);
    expect(expected, `cron.missed for ${iso(day * DAY_MS)}`).toContain(missed?.occurrence);
  }
}

useCalendar();

it.each([
  ["in one time zone", fc.constant(0)],
  ["across time zones", fc.constantFrom(0, 3, -5)],
] as const)(
  "no day runs twice or is skipped silently %s",
  async (_, offsets) => {
    await fc.assert(fc.asyncProperty(eventsWith(offsets), checkHistory), { numRuns: 100 });
  },
  60_000,
);
