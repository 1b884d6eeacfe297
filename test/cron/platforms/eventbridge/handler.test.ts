import { once } from "node:events";
import type { Context, Handler, ScheduledEvent, ScheduledHandler } from "aws-lambda";
import { afterEach, beforeEach, expect, expectTypeOf, it, vi } from "vitest";
import { createCron } from "../../../../packages/sdk/cron/index.ts";
import {
  type CronHandlerOptions,
  fromEventBridge,
  requireDone,
  withEventBridge,
} from "../../../../packages/sdk/cron/platforms/index.ts";
import { MINUTE_MS } from "../../../../packages/sdk/runs/limits-and-validation.ts";
import { onEveryEngine, TOKEN } from "../../../support/fixture.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import { timedWork } from "../slow-job-stub.ts";
import { contextFor, invoke, RULE_ARN_PREFIX, SCHEDULE_ARN_PREFIX } from "./invoke-lambda.ts";

onEveryEngine("withEventBridge", (f) => {
  let minute: number;
  beforeEach(() => {
    minute = Math.floor(Date.now() / MINUTE_MS);
    vi.stubEnv("UPSTASH_REDIS_REST_URL", f.gateway.url);
    vi.stubEnv("UPSTASH_REDIS_REST_TOKEN", TOKEN);
    vi.stubEnv("HOLDFAST_NAMESPACE", f.name());
    for (const level of ["info", "warn", "error"] as const)
      vi.spyOn(console, level).mockImplementation(() => {});
  });
  afterEach(() => {
    f.gateway.faults.clear();
    vi.unstubAllEnvs().restoreAllMocks();
  });
  const dropRequests = () =>
    void f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
  const event = (arn = `${RULE_ARN_PREFIX}nightly`, minutesAgo = 0) => ({
    time: new Date((minute - minutesAgo) * MINUTE_MS).toISOString().replace(".000", ""),
    resources: [arn],
  });

  it("passes the event and context to the handler and returns its result, also for a duplicate", async () => {
    const [payload, context] = [event(), contextFor(30_000)];
    const work = vi.fn(async (_event: unknown, _context: Context) => ({ sent: 3 }));
    const handler = withEventBridge("report", work);
    expect(await handler(payload, context)).toEqual({ sent: 3 });
    expect(await handler(event(), contextFor(30_000))).toEqual({ sent: 3 });
    expect(work.mock.calls.map(([e, c]) => [e === payload, c === context])).toEqual([[true, true]]);
    expect(context).toHaveProperty("run.scheduledAt", new Date(payload.time));
    expect(Object.keys(context)).not.toContain("run");
    expect((await createCron().status()).jobs).toMatchObject([{ job: "report", state: "succeeded" }]);
  });

  it("succeeds without running if overlap is 'skip' and another occurrence is running", async () => {
    const { work, counts } = timedWork(5000);
    const handler = withEventBridge("report", work, { overlap: "skip" });
    const earlierRun = handler(event(undefined, 1), contextFor(30_000));
    await sleep(1000);
    expect(await handler(event(), contextFor(30_000))).toBeUndefined();
    await earlierRun;
    expect(counts.runs).toBe(1);
  });

  it("runs two different jobs that the same rule triggers", async () => {
    const { work, counts } = timedWork(0);
    for (const job of ["report", "backup"]) await invoke(withEventBridge(job, work), event());
    expect(counts.runs).toBe(2);
  });

  it("runs once for each rule or schedule that fires at the same time, one at a time", async () => {
    const { work, counts } = timedWork(1000);
    const handler = withEventBridge("report", work);
    const long = `${SCHEDULE_ARN_PREFIX}${"g".repeat(64)}/${"n".repeat(63)}`;
    const arns = [`${RULE_ARN_PREFIX}a`, `${RULE_ARN_PREFIX}b`, `${long}1`, `${long}2`];
    const ends = await Promise.all([...arns, ...arns].map((arn) => invoke(handler, event(arn))));
    expect([new Set(ends), counts]).toEqual([new Set(["ok"]), { runs: 4, peakConcurrency: 1 }]);
  });

  it("runs each extra run once, under the job's lock", async () => {
    const { work, counts } = timedWork(1000);
    const handler = withEventBridge("report", work);
    const events = [event(), ...["a", "b", "b"].map((extraRun) => ({ extraRun }))];
    await Promise.all(events.map((one) => invoke(handler, one)));
    expect(counts).toEqual({ runs: 3, peakConcurrency: 1 });
  });

  it.each([
    ["throws", () => Promise.reject(new Error("no email"))],
    ["returns statusCode 500", async () => ({ statusCode: 500 })],
    ["returns statusCode 429", async () => ({ statusCode: 429 })],
    ["returns a 500 Response", async () => new Response(null, { status: 500 })],
  ])("fails the invocation if the handler %s, and runs the handler again on retry", async (_, fail) => {
    const work = vi.fn().mockImplementationOnce(fail).mockResolvedValue({ statusCode: 200 });
    const handler = withEventBridge("report", work);
    for (const end of ["error", "ok", "ok"]) expect(await invoke(handler, event())).toBe(end);
    expect(work).toHaveBeenCalledTimes(2);
  });

  const callsBack: Handler<unknown, number> = (_event, _context, callback) => callback(null, 3);
  it.each<[string, Handler<unknown, number>]>([
    ["rest parameters", (...args) => void sleep(1000).then(() => void callsBack(...args))],
    ["a default value", (given, context, callback = () => {}) => callsBack(given, context, callback)],
    ["an async wrapper", async (...args) => callsBack(...args) ?? 0],
  ])("fails the run if the handler calls a callback that's hidden by %s", async (_, hidden) => {
    const invocation = withEventBridge("report", hidden)(event(), contextFor(30_000));
    await expect(invocation).rejects.toThrow("takes a callback");
    expect(await createCron().history("report")).toMatchObject([{ state: "failed" }]);
  });

  it("accepts a wrapper that passes all of its arguments to an async handler", async () => {
    const inner: Handler<unknown, number> = async () => 3;
    const wrapper: Handler<unknown, number> = (...args) => inner(...args);
    expect(await withEventBridge("report", wrapper)(event(), contextFor(30_000))).toBe(3);
  });

  it.each<[string, (context: Context) => void, string, unknown]>([
    ["succeed(3)", (context) => context.succeed(3), "succeeded", 3],
    ["done(undefined, 3)", (context) => context.done(undefined, 3), "succeeded", 3],
    ["succeed({ statusCode: 500 })", (context) => context.succeed({ statusCode: 500 }), "failed", "error"],
    ["done(error)", (context) => context.done(new Error("no email")), "failed", "error"],
    ["fail(text)", (context) => context.fail("no email"), "failed", "error"],
    ["fail()", (context) => context.fail(undefined as never), "failed", "error"],
  ])(
    "records the run before the invocation ends if the handler calls context.%s",
    async (_, end, state, result) => {
      const handlers: ((event: unknown, context: Context) => Promise<void> | undefined)[] = [
        (_event, context) => void sleep(1000).then(() => end(context)),
        async (_event, context) => end(context),
      ];
      for (const handler of handlers) {
        const [job, freeze] = [f.name(), vi.fn()];
        const context = { ...contextFor(30_000), succeed: freeze, fail: freeze, done: freeze };
        expect(await withEventBridge(job, handler)(event(), context).catch(() => "error")).toBe(result);
        expect(await createCron().history(job)).toMatchObject([{ state }]);
        expect(freeze).not.toHaveBeenCalled();
        // Lambda ends the invocation with these once the wrapper's promise settles.
        expect([context.succeed, context.fail]).toEqual([freeze, freeze]);
      }
    },
  );

  it("runs once per name if the job name is a function, and rejects an event that yields no valid name", async () => {
    const served: string[] = [];
    const handler = withEventBridge(
      (given: { tenant: string }) => `report:${given.tenant}`,
      async ({ tenant }) => void served.push(tenant),
    );
    for (const tenant of ["a", "b", "a"]) expect(await invoke(handler, { ...event(), tenant })).toBe("ok");
    await expect(handler(event() as never, contextFor(30_000))).rejects.toThrow("name function");
    expect(served).toEqual(["a", "b"]);
  });

  it("rejects with unavailable if the database doesn't respond before the handler can start", async () => {
    f.gateway.faults.inject({ action: "hang", times: Number.POSITIVE_INFINITY });
    await expect(withEventBridge("report", vi.fn())(event(), contextFor(1000))).rejects.toMatchObject({
      code: "unavailable",
      message: expect.stringContaining("the database didn't respond"),
    });
  });

  it.each<[CronHandlerOptions, number, string]>([
    [{}, 0, "To wait longer"],
    [{}, 1, "To wait longer"],
    [{ waitMs: MINUTE_MS }, 0, "Lower waitMs"],
    [{ waitMs: MINUTE_MS }, 1, "Lower waitMs"],
    [{ whenRunning: "skip" }, 0, "set whenRunning to 'wait'"],
  ])(
    "with %j, says which option to change if a run from %i minutes ago holds the lock",
    async (options, minutesAgo, advice) => {
      const [started, finish] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
      const work = () => Promise.all([started.resolve(), finish.promise]);
      const handler = withEventBridge("report", work, options);
      const first = invoke(handler, event(undefined, minutesAgo));
      await started.promise;
      await expect(handler(event(), contextFor(6000))).rejects.toMatchObject({
        code: "timeout",
        message: expect.stringContaining(advice),
      });
      finish.resolve();
      expect(await first).toBe("ok");
    },
  );

  it("suggests an async function if the handler doesn't return a promise", async () => {
    const context = contextFor(6000);
    await expect(withEventBridge("report", () => {})(event(), context)).rejects.toThrow("async function");
    expect(context.getRemainingTimeInMillis()).toBeGreaterThan(0);
  });

  it.each(["rate(1 minute)", "at(2027-01-01T00:00:00)", "cron(* * * * ? *)"])(
    "runs each scheduled time once with the schedule %s",
    async (schedule) => {
      const { work, counts } = timedWork(0);
      const handler = withEventBridge("report", work, { schedule, timeZone: "Europe/Berlin" });
      for (const minutesAgo of [1, 0, 0])
        expect(await invoke(handler, event(undefined, minutesAgo))).toBe("ok");
      expect([await invoke(handler, { extraRun: "rerun" }), counts.runs]).toEqual(["ok", 3]);
    },
  );

  it.each([
    [`${RULE_ARN_PREFIX}nightly`, "nightly", {}],
    [`${SCHEDULE_ARN_PREFIX}default/nightly`, "default/nightly", { schedule: "cron(* * * * ? *)" }],
  ])(
    "deduplicates against cron.run with fromEventBridge for %s, whichever runs first",
    async (arn, job, more) => {
      const { work, counts } = timedWork(1000);
      const terms = { overlap: "queue", whenRunning: "wait", waitMs: 15_000 } as const;
      const recipe = async (given: ScheduledEvent) =>
        requireDone(await createCron().run({ ...fromEventBridge(given), ...terms }, work));
      const handler = withEventBridge(job, work, more);
      for (const one of [recipe, handler]) expect(await invoke(one, event(arn, 1))).toBe("ok");
      for (const one of [handler, recipe]) expect(await invoke(one, event(arn))).toBe("ok");
      expect(counts.runs).toBe(2);
    },
  );

  it("waits for another run for half of the invocation's remaining time, then fails", async () => {
    const { work, counts } = timedWork(5000);
    const handler = withEventBridge("report", work);
    const first = invoke(handler, event(undefined, 1));
    await sleep(500);
    const context = contextFor(6000);
    expect(await invoke(handler, event(), context)).toBe("error");
    expect(context.getRemainingTimeInMillis() / 1000).toBeCloseTo(3, 0);
    expect([await first, counts.runs]).toEqual(["ok", 1]);
  });

  it.each<CronHandlerOptions>([{}, { waitMs: 1000 }, { lockAtMostForMs: MINUTE_MS }])(
    "with %j, aborts the run's signal just before the Lambda timeout",
    async (options) => {
      const context = contextFor(6000);
      const handler = withEventBridge("report", (_, { run }) => once(run.signal, "abort"), options);
      expect(await invoke(handler, event(), context)).toBe("error");
      expect(await createCron().history("report")).toMatchObject([{ state: "abandoned" }]);
      expect(context.getRemainingTimeInMillis()).toBeLessThanOrEqual(100);
    },
  );

  it("fails without running the handler during an outage, and runs it on retry", async () => {
    const { work, counts } = timedWork(0);
    const handler = withEventBridge("report", work);
    dropRequests();
    expect([await invoke(handler, event(), contextFor(6000)), counts.runs]).toEqual(["error", 0]);
    f.gateway.faults.clear();
    expect([await invoke(handler, event()), counts.runs]).toEqual(["ok", 1]);
  });

  it("waits out a short outage to record a success before it returns", async () => {
    const handler = withEventBridge("report", async () => {
      dropRequests();
      setTimeout(() => f.gateway.faults.clear(), 8000);
    });
    expect(await invoke(handler, event())).toBe("ok");
    expect(await createCron().look("report", event().time)).toMatchObject({ state: "succeeded" });
  });

  it.each([1000, 3900])(
    "returns before a 4,000 ms Lambda timeout if the database goes down after %i ms",
    async (workMs) => {
      const handler = withEventBridge("report", () => sleep(workMs).then(dropRequests));
      expect(await invoke(handler, event(), contextFor(4000))).toBe("ok");
    },
  );

  it("waits for onMissed before it returns", async () => {
    const { work, counts } = timedWork(0);
    const onMissed = () => sleep(5000).then(work);
    const handler = withEventBridge("report", async () => {}, { schedule: "cron(* * * * ? *)", onMissed });
    for (const minutesAgo of [2, 0]) await invoke(handler, event(undefined, minutesAgo));
    expect(counts.runs).toBe(1);
  });
});

it("withEventBridge throws on invalid options, and its handler rejects a call without a context", async () => {
  const create = (options: object) => withEventBridge("report", async () => {}, options);
  expect(() => create({ schedule: "rate(1 day)", onMissed() {} })).toThrow("onMissed");
  expect(() => create({ schedule: "cron(0 2 * *)" })).toThrow("schedule");
  expect(() => create({ force: true })).toThrow("force");
  await expect(create({})({} as never, undefined as never)).rejects.toThrow("(event, context)");
});

it("withEventBridge throws if the handler declares a callback", () => {
  const withCallback: ScheduledHandler = async (_event, _context, _callback) => {};
  const withoutCallback: ScheduledHandler = async (_event, _context) => {};
  expect(() => withEventBridge("report", withCallback)).toThrow("takes a callback");
  expect(() => withEventBridge("report", withoutCallback)).not.toThrow();
});

it("withEventBridge is compatible with the handler types in @types/aws-lambda", () => {
  const scheduled: ScheduledHandler = async () => {};
  const withResult: Handler<ScheduledEvent, number> = async () => 3;
  const annotated = async (event: ScheduledEvent, context: Context) => event.id + context.functionName;
  expectTypeOf(withEventBridge("a", scheduled)).toExtend<ScheduledHandler>();
  expectTypeOf(withEventBridge("b", withResult)).toExtend<Handler<ScheduledEvent, number>>();
  expectTypeOf(withEventBridge("c", annotated)).toExtend<Handler<ScheduledEvent, string>>();
  const inferred: ScheduledHandler = withEventBridge("d", async (event, context) => {
    expectTypeOf([event.id, context.functionName, context.run.occurrence]).toEqualTypeOf<string[]>();
  });
  const explicit = withEventBridge<ScheduledEvent, Context, void>("e", async (event, context) => {
    expectTypeOf([event.id, context.functionName, context.run.occurrence]).toEqualTypeOf<string[]>();
  });
  expectTypeOf(explicit).toExtend<ScheduledHandler>();
  expect(inferred).toBeTypeOf("function");
});
