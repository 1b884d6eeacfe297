import { describe, expect, it, vi } from "vitest";
import { createLocks, restStore, type Store, systemClock } from "../../../packages/sdk/core/index.ts";
import {
  type CronOptions,
  type CronRunOptions,
  createCron,
  createCronOver,
  type Run,
  storeCommands,
} from "../../../packages/sdk/cron/index.ts";
import { RUN_SOURCE } from "../../../packages/sdk/cron/job/run-source.ts";
import { DAY_MS, HOUR_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { onEveryEngine, TOKEN } from "../../support/fixture.ts";
import { startRun, throwing } from "../client-helpers.ts";

const separateRequests = ({ store, ...options }: CronOptions & { store: Store }) =>
  createCronOver({ commands: storeCommands(store), locks: createLocks({ store }) }, options);

onEveryEngine("oncePer deliveries that wait for another occurrence", (f) => {
  const redisStore = () => restStore({ url: f.gateway.url, token: TOKEN });

  function setUp(store: Store, connect: typeof separateRequests = createCron) {
    const [job, cron, locks] = [f.name(), connect({ store }), createLocks({ store })];
    const midnight = Math.floor(Date.now() / DAY_MS) * DAY_MS;
    const at = (daysAgo: number, hour = 2) =>
      ({
        job,
        occurrence: new Date(midnight - daysAgo * DAY_MS + hour * HOUR_MS),
        schedule: `0 ${hour} * * *`,
        timeZone: "UTC",
        oncePer: "day",
        waitMs: 60_000,
        throwOnFailure: false,
      }) as const;
    const due = at(1);

    /** Queues the deliveries in order behind an earlier day's run, and then ends that run. */
    async function queue(
      work: (run: Run) => unknown,
      deliveries: readonly (Partial<CronRunOptions> & { client?: typeof cron })[],
    ) {
      const catchUp = await startRun(cron, at(3));
      const outcomes: Promise<string>[] = [];
      for (const { client = connect({ store }), ...options } of deliveries) {
        const outcome = client.run({ ...due, ...options }, work);
        outcomes.push(outcome.then((each) => ("why" in each ? each.why : each.outcome)));
        await vi.waitFor(
          async () => expect((await locks.inspect(`cron:${job}`)).waiting).toBe(outcomes.length),
          10_000,
        );
      }
      catchUp.end();
      await catchUp.outcome;
      return Promise.all(outcomes);
    }
    return {
      job,
      store,
      cron,
      at,
      due,
      queue,
      connect: (options?: CronOptions) => connect({ ...options, store }),
    };
  }

  const failsOnce = () => vi.fn().mockImplementationOnce(throwing("mail is down"));

  describe.each([
    ["Redis", () => setUp(redisStore())],
    ["Redis with separate requests", () => setUp(redisStore(), separateRequests)],
    ["the memory store", () => setUp(memoryStore())],
  ])("on %s", (_, start) => {
    it("are skipped if a duplicate fails, which leaves its error and attempts to a later delivery", async () => {
      const [{ job, cron, at, due, queue }, work] = [start(), failsOnce()];
      const recovery = { occurrence: at(1, 9).occurrence };
      expect(await queue(work, [{}, {}, recovery])).toEqual(["failed", "running", "running"]);
      const failure = { state: "failed", error: expect.stringContaining("mail is down") };
      expect(await cron.look(job, due.occurrence)).toMatchObject(failure);
      expect((await cron.history(job)).filter(({ why }) => why === "running")).toHaveLength(2);
      expect(await cron.run(due, work)).toMatchObject({ outcome: "ran", attempt: 2 });
    });

    it("are skipped if another schedule's delivery fails the period's run", async () => {
      const { at, queue } = start();
      expect(await queue(failsOnce(), [{}, at(1, 6)])).toEqual(["failed", "running"]);
    });

    it("are skipped if a duplicate fails after they waited out lockAtLeastForMs", async () => {
      const [{ store, cron, at, due }, work] = [start(), failsOnce()];
      const options = { ...due, lockAtLeastForMs: 3000 };
      await cron.run({ ...at(3), lockAtLeastForMs: 3000, overlap: "skip" }, () => {});
      // Once it has been told that it's too soon, this delivery is slower than its duplicate.
      let duplicate: Promise<unknown> | undefined;
      const slow = createCron({
        store: {
          ...store,
          run: async (...args) => Promise.resolve(duplicate).then(() => store.run(...args)),
        },
        onEvent({ type }) {
          if (type === "released") duplicate ??= cron.run(options, work);
        },
      });
      expect(await slow.run(options, work)).toMatchObject({ why: "running" });
      expect(await duplicate).toMatchObject({ outcome: "failed" });
    });

    it.each([-HOUR_MS, HOUR_MS])("retry only an earlier failure if their clock is %i ms off", async (ms) => {
      const { cron, at, due, queue, connect } = start();
      const client = connect({ clock: { ...systemClock, wall: () => Date.now() + ms } });
      const skewed = { client, skewMs: HOUR_MS };
      for (const options of [at(3), due]) await cron.run(options, throwing("mail is down"));
      expect(await queue(failsOnce(), [skewed, skewed])).toEqual(["failed", "running"]);
    });

    it.each([
      ["whenRunning: wait", { whenRunning: "wait" }],
      ["force", { force: true }],
    ] as const)("retry a duplicate's failure if they have %s", async (_, options) => {
      expect(await start().queue(failsOnce(), [{}, options])).toEqual(["failed", "ran"]);
    });

    it("retry the failure of another source", async () => {
      const from = (app: string): object => ({
        [RUN_SOURCE]: { platform: "test", fields: { app }, findConflict: () => "It's another app." },
      });
      expect(await start().queue(failsOnce(), [from("a"), from("b")])).toEqual(["failed", "ran"]);
    });

    it("are skipped if a duplicate fails all of its backoff attempts", async () => {
      const [work, options] = [vi.fn(throwing("mail is down")), { backoff: { firstMs: 1 } }];
      expect(await start().queue(work, [options, options])).toEqual(["failed", "running"]);
      expect(work).toHaveBeenCalledTimes(3);
    });

    it("take over if a duplicate's client closes during its backoff, whatever earlier calls tried", async () => {
      const [{ cron, at, due, queue, connect }, failed] = [start(), gate()];
      for (const options of [at(3), due, due]) await cron.run(options, throwing("mail is down"));
      const client = connect({ onEvent: ({ type }) => void (type === "run-ended" && failed.open()) });
      const closed = failed.opened.then(() => client.close());
      const options = { backoff: { firstMs: 50_000 } };
      expect(await queue(failsOnce(), [{ ...options, client }, options])).toEqual(["failed", "ran"]);
      await closed;
    });

    it("take over if a duplicate's own signal stops its run", async () => {
      const [{ job, cron, queue }, shutdown] = [start(), new AbortController()];
      const work = ({ signal }: Run) => {
        shutdown.abort();
        signal.throwIfAborted();
      };
      expect(await queue(work, [{ signal: shutdown.signal }, {}])).toEqual(["failed", "ran"]);
      expect((await cron.history(job)).slice(0, 2)).toMatchObject([
        { state: "succeeded" },
        { state: "abandoned" },
      ]);
    });

    it("take over if close() aborts a duplicate's run", async () => {
      const [{ queue, connect }, began] = [start(), gate()];
      const client = connect();
      const closed = began.opened.then(() => client.close({ until: AbortSignal.abort() }));
      const work = ({ attempt, signal }: Run) =>
        attempt > 1 ||
        new Promise((stop) => {
          signal.addEventListener("abort", stop);
          began.open();
        });
      expect(await queue(work, [{ client }, {}])).toEqual(["failed", "ran"]);
      await closed;
    });
  });

  it("are skipped if a duplicate fails while the store's clock stands still", async () => {
    const now = Date.now();
    const { queue } = setUp(memoryStore({ clock: { ...systemClock, wall: () => now, now: () => 0 } }));
    expect(await queue(failsOnce(), [{}, {}])).toEqual(["failed", "running"]);
  });
});
