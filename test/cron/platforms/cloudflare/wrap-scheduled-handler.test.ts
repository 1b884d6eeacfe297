import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { restStore } from "../../../../packages/sdk/core/index.ts";
import { type CloudflareContext, cloudflareCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, MINUTE_MS } from "../../../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine, TOKEN } from "../../../support/fixture.ts";
import { cronClient, throwing } from "../../client-helpers.ts";
import { sleepUntil } from "../../schedule/virtual-time-helpers.ts";

// Tests wrapping a Worker's existing `scheduled` handler.

const [MINUTELY, NIGHTLY] = ["* * * * *", "0 0 * * *"];
const work = (ms: number) => sleepUntil(Date.now() + ms);
const midnight = () => Math.ceil(Date.now() / DAY_MS) * DAY_MS;

/** As in the native classes, members live on the prototype and require the original `this`. */
class Controller {
  readonly #fired: readonly [string, number];
  #mayRetry = true;
  constructor(cron: string) {
    this.#fired = [cron, Date.now()];
  }
  get cron() {
    return this.#fired[0];
  }
  get scheduledTime() {
    return this.#fired[1];
  }
  get mayRetry() {
    return this.#mayRetry;
  }
  noRetry() {
    this.#mayRetry = false;
  }
}

onEveryEngine("cloudflareCron wrapping an existing scheduled handler", (f) => {
  const env = () => ({ UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN });
  const fire = (scheduled: ReturnType<typeof cloudflareCron>, cron = MINUTELY) =>
    scheduled(new Controller(cron), env(), { waitUntil: () => {} });
  const stateOf = async (job: string) => (await cronClient(f).cron.status({ prefix: job })).jobs[0]?.state;
  beforeEach(() => void vi.spyOn(console, "info").mockImplementation(() => {}));
  afterEach(() => void vi.restoreAllMocks());

  it("passes a working controller, env, and ctx to the handler", async () => {
    class Context {
      readonly #props = { tenant: "a" };
      waitUntil() {}
      readProps() {
        return this.#props;
      }
    }
    const seen: unknown[] = [];
    async function scheduled(event: Omit<Controller, "mayRetry">, given: object, ctx: Context) {
      seen.push(event.cron, event.scheduledTime, given, ctx.readProps());
      event.noRetry();
    }
    const controller = new Controller(MINUTELY);
    await cloudflareCron(f.name(), scheduled)(controller, env(), new Context());
    expect(seen).toEqual([MINUTELY, controller.scheduledTime, env(), { tenant: "a" }]);
    expect(controller.mayRetry).toBe(false);
  });

  it.each(["one job", "several jobs"])(
    "preserves `this` so that the handler can call the Worker's other methods (%s)",
    async (form) => {
      async function run(this: { sync(): void }) {
        this.sync();
      }
      const job = f.name();
      const scheduled =
        form === "one job"
          ? cloudflareCron(job, run)
          : cloudflareCron({ [job]: { schedule: MINUTELY, run } });
      const worker = { sync: vi.fn(), scheduled };
      await worker.scheduled(new Controller(MINUTELY), env(), { waitUntil() {} });
      expect(worker.sync).toHaveBeenCalledTimes(1);
    },
  );

  it("rejects with the same error object that the handler threw", async () => {
    const error = new RangeError("the feed answered 404");
    await expect(fire(cloudflareCron(f.name(), () => Promise.reject(error)))).rejects.toBe(error);
  });

  it("passes a controller that serializes to JSON without the lease's owner token", async () => {
    let logged = "";
    const scheduled = cloudflareCron(f.name(), (controller) => {
      logged = JSON.stringify(controller);
    });
    await fire(scheduled);
    expect(JSON.parse(logged)).toMatchObject({ cron: MINUTELY, attempt: 1 });
    expect(logged).not.toContain("owner");
  });

  it("suggests calling the unwrapped function if it's called without Cloudflare's arguments", async () => {
    const run = () => expect.unreachable();
    const forms = [
      cloudflareCron(f.name(), run),
      cloudflareCron({ [f.name()]: { schedule: MINUTELY, run } }),
    ];
    const calls = [
      [null, env(), {}],
      [{}, env(), {}],
      [new Controller(MINUTELY), env()],
    ];
    for (const scheduled of forms)
      for (const given of calls)
        await expect(Reflect.apply(scheduled, undefined, given)).rejects.toThrow(
          "call the unwrapped function",
        );
  });

  it("reads database settings from the env option but passes the Worker's own env to the handler", async () => {
    const fn = vi.fn();
    await cloudflareCron(f.name(), fn, { env: env() })(new Controller(MINUTELY), "own", { waitUntil() {} });
    expect(fn.mock.calls[0]?.[1]).toBe("own");
  });

  it("fails the run if a waitUntil promise rejects, even one registered by another waitUntil task", async () => {
    const job = f.name();
    const purge = vi.fn(() => work(200).then(throwing("the table is locked")));
    const scheduled = cloudflareCron(job, (_controller, _env, { waitUntil }) => {
      waitUntil(work(200).then(() => waitUntil(purge())));
    });
    await sleepUntil(midnight());
    await expect(fire(scheduled)).rejects.toThrow("the table is locked");
    expect(await stateOf(job)).toBe("failed");
    await expect(fire(scheduled)).rejects.toThrow("the table is locked");
    expect(purge).toHaveBeenCalledTimes(2);
  });

  it("holds the lock until all waitUntil promises settle, even if the handler throws", async () => {
    const steps: string[] = [];
    const scheduled = cloudflareCron(f.name(), (_controller, _env, ctx: CloudflareContext) => {
      steps.push("began");
      ctx.waitUntil(work(90_000).then(() => steps.push("ended")));
      throw new Error("down");
    });
    await Promise.allSettled([fire(scheduled), work(MINUTE_MS).then(() => fire(scheduled))]);
    expect(steps).toEqual(["began", "ended", "began", "ended"]);
  });

  it("fails the run if the handler returns a 500 Response", async () => {
    const job = f.name();
    await expect(fire(cloudflareCron(job, () => new Response(null, { status: 500 })))).rejects.toThrow("500");
    expect(await stateOf(job)).toBe("failed");
  });

  it.each([
    [1000, 0],
    [35_000, 0],
    // This lease spans a whole minute, so that minute's delivery gives up when the next is due.
    [4 * MINUTE_MS - 1000, 1],
  ])(
    "after a crash %i ms into a run, misses %i later runs of an every-minute job and logs why it waits",
    async (crashMs, lost) => {
      const job = f.name();
      let hasCrashed = false;
      const dying = restStore({
        url: f.gateway.url,
        token: TOKEN,
        fetch: (...request) => (hasCrashed ? new Promise(() => {}) : fetch(...request)),
      });
      const start = midnight();
      await sleepUntil(start);
      const crashed = fire(cloudflareCron(job, () => new Promise(() => {}), { store: dying })).catch(
        () => {},
      );
      await work(crashMs);
      hasCrashed = true;
      const delaysMs: number[] = [];
      const scheduled = cloudflareCron(
        job,
        ({ scheduledTime }) => void delaysMs.push(Date.now() - scheduledTime),
      );
      const minutes = [0, 1, 2, 3].map((i) => start + (Math.ceil(crashMs / MINUTE_MS) + i) * MINUTE_MS);
      const ends = await Promise.allSettled(
        minutes.map((minute) => sleepUntil(minute).then(() => fire(scheduled))),
      );
      expect(ends.filter(({ status }) => status === "rejected")).toHaveLength(lost);
      expect(delaysMs).toHaveLength(4 - lost);
      expect(Math.max(...delaysMs)).toBeLessThan(MINUTE_MS);
      expect(delaysMs.filter((ms) => ms > 1000).length).toBeLessThanOrEqual(2);
      expect(console.info).toHaveBeenCalledWith(expect.stringMatching(/If that run crashed, .* in \d+ s/));
      await crashed;
    },
  );

  it("accepts a ttlMs of 10 seconds", async () => {
    await expect(fire(cloudflareCron(f.name(), () => {}, { ttlMs: 10_000 }))).resolves.toBeUndefined();
  });

  describe("with multiple jobs", () => {
    it("runs a quick job while a slow one is running, and records their outcomes separately", async () => {
      const [sync, report] = [f.name(), f.name()];
      const quick = vi.fn();
      const scheduled = cloudflareCron({
        [sync]: { schedule: MINUTELY, run: quick },
        [report]: { schedule: "0  0 * * *", run: () => work(10 * MINUTE_MS).then(throwing("no rows")) },
      });
      const start = midnight();
      await sleepUntil(start);
      const slow = expect(fire(scheduled, NIGHTLY)).rejects.toThrow("no rows");
      await work(100);
      await Promise.all([fire(scheduled), fire(scheduled)]);
      expect([quick.mock.calls.length, Date.now() - start < 5000]).toEqual([1, true]);
      await slow;
      await fire(scheduled);
      expect([await stateOf(sync), await stateOf(report)]).toEqual(["succeeded", "failed"]);
    });

    it("runs a shared handler once per cron expression when two triggers fire together", async () => {
      const [hourly, twiceDaily] = ["0 * * * *", "0 */12 * * *"];
      const seen: string[] = [];
      const run = async ({ cron }: { cron: string }) => void seen.push(cron);
      const scheduled = cloudflareCron({
        [f.name()]: { schedule: hourly, run },
        [f.name()]: { schedule: twiceDaily, run },
      });
      await sleepUntil(midnight());
      await Promise.all([hourly, twiceDaily, hourly, twiceDaily].map((cron) => fire(scheduled, cron)));
      expect(seen.sort()).toEqual([hourly, twiceDaily]);
    });

    it("runs all jobs for a trigger, each with its own options, and retries only those that failed", async () => {
      const [good, bad, worse] = [vi.fn(), vi.fn(throwing("bad")), vi.fn(throwing("worse"))];
      const jobs = {
        [f.name()]: { schedule: NIGHTLY, run: bad },
        [f.name()]: { schedule: NIGHTLY, run: worse, attempts: 3 },
        [f.name()]: { schedule: NIGHTLY, run: good },
      };
      await sleepUntil(midnight());
      for (let i = 0; i < 2; i++)
        await expect(fire(cloudflareCron(jobs, { attempts: 2 }), NIGHTLY)).rejects.toThrow(
          /2 jobs failed.*bad.*worse/,
        );
      expect([good, bad, worse].map(({ mock }) => mock.calls.length)).toEqual([1, 2, 3]);
    });

    it("rejects a trigger that matches no job, and throws if a job has no schedule", async () => {
      const scheduled = cloudflareCron({ report: { schedule: NIGHTLY, run: () => expect.unreachable() } });
      await expect(fire(scheduled)).rejects.toThrow(
        /no cloudflareCron job matches the trigger .* report uses "0 0/,
      );
      await expect(fire(scheduled, "")).rejects.toThrow("can't choose a job without a cron expression");
      for (const jobs of [{}, [], { report: () => {} }, { report: { run: () => {} } }])
        expect(() => cloudflareCron(jobs as never)).toThrow("each job's schedule and run function");
    });
  });
});
