import { afterEach, describe, expect, it, vi } from "vitest";
import { createLocks, restStore } from "../../../packages/sdk/core/index.ts";
import {
  type Cron,
  type CronEvent,
  createCron,
  createCronOver,
  storeCommands,
} from "../../../packages/sdk/cron/index.ts";
import { DAY_MS, HOUR_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { cronClient, startRun } from "../client-helpers.ts";
import { createBilling } from "./billing.ts";

afterEach(() => void vi.restoreAllMocks());

onEveryEngine("oncePer", (f) => {
  const redisStore = () => restStore({ url: f.gateway.url, token: TOKEN });

  /** A delivery for this hour of an earlier day, under a schedule that's due then. */
  function deliveryAt(job: string, hour: number, daysAgo = 1) {
    const occurrence = new Date((Math.floor(Date.now() / DAY_MS) - daysAgo) * DAY_MS + hour * HOUR_MS);
    const waits = { overlap: "queue", whenRunning: "wait" } as const;
    return {
      job,
      occurrence,
      schedule: `0 ${hour} * * *`,
      timeZone: "UTC",
      oncePer: "day",
      ...waits,
    } as const;
  }

  it.each([false, true])("runs once if three schedules race (an earlier run: %s)", async (hasRun) => {
    const [job, billing] = [f.name(), createBilling()];
    if (hasRun) await cronClient(f).cron.run(deliveryAt(job, 2, 2), () => {});
    const outcomes = await Promise.all(
      [2, 4, 6].map((hour) => cronClient(f).cron.run(deliveryAt(job, hour), billing.work)),
    );
    expect(billing.charged()).toBe("abc");
    expect(new Set(outcomes.map(({ occurrence }) => occurrence)).size).toBe(1);
    const history = await cronClient(f).cron.history(job);
    expect(history.filter(({ state }) => state !== "skipped")).toHaveLength(hasRun ? 2 : 1);
  });

  it("runs once if schedules race on custom commands that ignore the option", async () => {
    const [job, work, store] = [f.name(), vi.fn(), redisStore()];
    const commands = storeCommands(store);
    const cron = createCronOver({
      locks: createLocks({ store }),
      commands: {
        ...commands,
        begin: ({ oncePer: _, ...request }, options) => commands.begin(request, options),
      },
    });
    await Promise.all([2, 4, 6].map((hour) => cron.run(deliveryAt(job, hour), work)));
    expect(work).toHaveBeenCalledOnce();
  });

  it("runs once if two schedules both waited for an extra run", async () => {
    const [job, billing, { cron }] = [f.name(), createBilling(), cronClient(f)];
    await cron.run(deliveryAt(job, 2, 2), () => {});
    const extraRun = await startRun(cron, { job, occurrence: "extra run: test" });
    const clients = [4, 2].map((hour) => ({ hour, ...cronClient(f) }));
    const outcomes: Promise<unknown>[] = [];
    for (const { hour, cron, events } of clients) {
      outcomes.push(cron.run(deliveryAt(job, hour), billing.work));
      await vi.waitFor(() => expect(events.map(({ type }) => type)).toContain("contended"));
    }
    extraRun.end();
    await Promise.all([extraRun.outcome, ...outcomes]);
    expect(billing.charged()).toBe("abc");
  });

  describe.each([
    ["Redis", redisStore],
    ["the memory store", () => memoryStore()],
  ])("while an earlier period is running on %s, a delivery", (_, connect) => {
    async function startCatchUp() {
      const [job, cron] = [f.name(), createCron({ store: connect() })];
      const withDefaults = (daysAgo: number) => {
        const { overlap: _overlap, whenRunning: _whenRunning, ...options } = deliveryAt(job, 2, daysAgo);
        return options;
      };
      const [earlier, later] = [withDefaults(2), withDefaults(1)];
      return { cron, earlier, later, catchUp: await startRun(cron, earlier) };
    }

    it("waits for it by default", async () => {
      const { cron, later, catchUp } = await startCatchUp();
      setTimeout(catchUp.end, 500);
      expect(await cron.run(later, () => {})).toMatchObject({ outcome: "ran" });
      await catchUp.outcome;
    });

    it("returns at once if it's a duplicate, or if overlap is skip", async () => {
      const { cron, earlier, later, catchUp } = await startCatchUp();
      const startedMs = Date.now();
      expect(await cron.run(earlier, () => {})).toMatchObject({ why: "running" });
      expect(await cron.run({ ...later, overlap: "skip" }, () => {})).toMatchObject({ why: "overlap" });
      expect(Date.now() - startedMs).toBeLessThan(10_000);
      catchUp.end();
      await catchUp.outcome;
    });
  });

  it("costs a run one more request, even the job's first, and its duplicate two in all", async () => {
    const job = f.name();
    // This loads the scripts.
    await cronClient(f).cron.run(deliveryAt(f.name(), 2), () => {});
    const { cron } = cronClient(f);
    const fetchSpy = vi.spyOn(globalThis, "fetch");
    const countRequests = async (daysAgo: number) => {
      fetchSpy.mockClear();
      await cron.run(deliveryAt(job, 2, daysAgo), () => {});
      return fetchSpy.mock.calls.length;
    };
    // The first run also adds the job to the job list.
    expect([await countRequests(2), await countRequests(1), await countRequests(1)]).toEqual([4, 3, 2]);
  });

  it("runs once if a retry after a withdrawn start races another schedule", async () => {
    const [job, work, { cron }, store] = [f.name(), vi.fn(), cronClient(f), redisStore()];
    const deliver = (afterReply: (count: number) => unknown, signal = new AbortController().signal) => {
      let count = 0;
      const run: typeof store.run = async (...args) => {
        const reply = await store.run(...args);
        await afterReply(++count);
        return reply;
      };
      return createCron({ store: { ...store, run } }).run({ ...deliveryAt(job, 2), signal }, work);
    };
    await cron.run(deliveryAt(job, 2, 2), () => {});
    // The first request reads the history, and the second starts the attempt.
    const shutdown = new AbortController();
    await expect(deliver((count) => count === 2 && shutdown.abort(), shutdown.signal)).rejects.toThrow();
    await vi.waitFor(async () =>
      expect(await cron.look(job, deliveryAt(job, 2).occurrence)).toMatchObject({ state: "idle" }),
    );
    await deliver((count) => count === 1 && cron.run(deliveryAt(job, 3), work));
    expect(work).toHaveBeenCalledOnce();
  });

  describe.each([
    ["Redis", redisStore],
    ["the memory store", () => memoryStore()],
  ])("a call that omits the option, on %s,", (_, connect) => {
    const setUp = (store = connect()) => ({
      job: f.name(),
      store,
      cron: createCron({ store }),
      work: vi.fn(),
    });
    const readJob = async (cron: Cron, job: string) => (await cron.status({ prefix: job })).jobs[0];

    it("is refused for another time, even if it's then forced, and leaves the schedule unchanged", async () => {
      const { job, cron, work } = setUp();
      const { occurrence } = await cron.run(deliveryAt(job, 2), () => {});
      const { oncePer: _, ...moved } = { ...deliveryAt(job, 6), timeZone: "Europe/Lisbon" };
      for (const force of [false, false, true])
        await expect(cron.run({ ...moved, force }, work)).rejects.toThrow(`occurrence: "${occurrence}"`);
      expect(work).not.toHaveBeenCalled();
      expect(await cron.history(job)).toHaveLength(1);
      await vi.waitFor(async () =>
        expect(await readJob(cron, job)).toMatchObject({ schedule: "0 2 * * *", timeZone: "UTC" }),
      );
    });

    it.each([
      ["a time", () => deliveryAt("", 6).occurrence],
      ["an ID", () => "by hand"],
    ])("doesn't keep the due delivery from running while it's being refused for %s", async (_, name) => {
      const { job, store, cron, work } = setUp();
      await cron.run(deliveryAt(job, 2, 2), () => {});
      const { whenRunning: _whenRunning, ...due } = deliveryAt(job, 2);
      let outcome: Promise<unknown> | undefined;
      // The first request starts the attempt.
      const run: typeof store.run = async (...args) => {
        const reply = await store.run(...args);
        if (outcome) return reply;
        const contended = gate();
        const onEvent = ({ type }: CronEvent) => void (type === "contended" && contended.open());
        outcome = createCron({ store, onEvent })
          .run(due, work)
          .catch((error: unknown) => error);
        await Promise.race([outcome, contended.opened]);
        return reply;
      };
      const manual = createCron({ store: { ...store, run } }).run({ job, occurrence: name() }, work);
      await expect(manual).rejects.toMatchObject({ code: "refused" });
      expect(await outcome).toMatchObject({ outcome: "ran", occurrence: due.occurrence.toISOString() });
      expect(work).toHaveBeenCalledOnce();
    });

    it.each([2, 6])(
      "keeps a delivery for hour %i from repeating the due time that it's running",
      async (hour) => {
        const { job, cron, work } = setUp();
        await cron.run(deliveryAt(job, 2, 2), () => {});
        const manual = await startRun(cron, { job, occurrence: deliveryAt(job, 2).occurrence });
        const outcome = await cron.run({ ...deliveryAt(job, hour), whenRunning: "skip" }, work);
        expect(outcome).toMatchObject({ why: "running" });
        manual.end();
        await manual.outcome;
      },
    );

    it("runs a success that an operator reopened", async () => {
      const { job, store, cron, work } = setUp();
      const { occurrence } = await cron.run(deliveryAt(job, 2), () => {});
      await storeCommands(store).reopen?.({ job, occurrence, force: true }, {});
      expect(await cron.run({ job, occurrence }, work)).toMatchObject({ outcome: "ran" });
    });

    it("covers no due time by succeeding as an extra run", async () => {
      const { job, store, cron, work } = setUp();
      await cron.run(deliveryAt(job, 2, 3), work);
      await cron.run({ job, occurrence: "extra run: test" }, work);
      const { succeededUntil } = await storeCommands(store).history({ job, limit: 1 }, {});
      expect(succeededUntil).toBe(+deliveryAt(job, 2, 3).occurrence);
    });
  });

  it.each([
    ["Redis", () => cronClient(f).cron],
    ["the memory store", () => createCron({ store: memoryStore() })],
  ])("gives a recovery the result without adding to the history, on %s", async (_, connect) => {
    const [job, cron, result] = [f.name(), connect(), { at: new Date(0) }];
    await cron.run(deliveryAt(job, 2), () => result);
    const recovery = { ...deliveryAt(job, 2), occurrence: deliveryAt(job, 9).occurrence };
    expect(await cron.run(recovery, () => {})).toMatchObject({
      outcome: "skipped",
      why: "succeeded",
      result,
    });
    expect(await cron.history(job)).toHaveLength(1);
  });
});
