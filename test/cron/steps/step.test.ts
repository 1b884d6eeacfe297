import { afterEach, describe, expect, it, vi } from "vitest";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import {
  createCron,
  createCronOver,
  createOnce,
  type Run,
  type StepRun,
  step,
  storeCommands,
} from "../../../packages/sdk/cron/index.ts";
import * as platforms from "../../../packages/sdk/cron/platforms/index.ts";
import { DAY_MS, MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { cronClient, throwing } from "../client-helpers.ts";
import { sleepUntil } from "../schedule/virtual-time-helpers.ts";
import { DELIVERIES } from "./deliveries.ts";

const TASK = { job: "billing", occurrence: "1" };
const newCron = () => createCron({ store: memoryStore() });
const pass = (ms: number) => sleepUntil(Date.now() + ms);
const hangAfter = (start: () => void) => () => new Promise<never>(() => start());

afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

onEveryEngine("a retried job", () => {
  it("gets a finished step's result without repeating it, even a week later", async () => {
    const cron = newCron();
    const charge = vi.fn(() => ({ id: "ch_1", at: new Date(0) }));
    const email = vi.fn().mockImplementationOnce(throwing("mail is down"));
    async function bill(run: Run) {
      const payment = await step(run, "charge", charge);
      await step(run, "email", () => email(payment));
    }
    await expect(cron.run(TASK, bill)).rejects.toThrow("mail is down");
    await pass(7 * DAY_MS);
    await cron.run(TASK, bill);
    expect(charge).toHaveBeenCalledOnce();
    expect(email.mock.calls).toEqual(Array(2).fill([{ id: "ch_1", at: new Date(0) }]));
  });

  it("repeats a step after its keepForMs", async () => {
    const [cron, work] = [newCron(), vi.fn()];
    const job = (run: Run) => step(run, "a", work, { keepForMs: MINUTE_MS });
    await cron.run(TASK, job);
    await pass(2 * MINUTE_MS);
    await cron.run({ ...TASK, force: true }, job);
    expect(work).toHaveBeenCalledTimes(2);
  });

  it("skips a step that once finished under the same key and namespace", async () => {
    const options = { store: memoryStore(), namespace: "app" };
    await createOnce(options)("billing:1:charge", () => "ch_1");
    const outcome = await createCron(options).run(TASK, (run) => step(run, "charge", throwing("repeated")));
    expect(outcome).toMatchObject({ result: "ch_1" });
  });

  it.each([
    ["an Error", () => new Error("declined")],
    ["a failed Response", () => new Response("the provider's secret", { status: 402 })],
    ["{ data: null, error }", () => ({ data: null, error: "declined" })],
    ["Supabase Auth's error", () => ({ data: { user: null }, error: new Error("down") })],
  ])("repeats a step that returned %s, which failed the job", async (_, fail) => {
    const cron = newCron();
    const charge = vi.fn().mockImplementationOnce(fail);
    const job = async (run: Run) => void (await step(run, "charge", charge));
    expect(platforms.answerFor(await cron.run({ ...TASK, throwOnFailure: false }, job)).status).toBe(500);
    expect(await cron.run(TASK, job)).toMatchObject({ outcome: "ran" });
    expect(charge).toHaveBeenCalledTimes(2);
  });
});

it("derives idempotencyKey from the namespace, job, occurrence, and name", async () => {
  async function keyOf({ namespace = "holdfast", name = "charge", ...task }: Record<string, string>) {
    const cron = createCron({ store: memoryStore(), namespace });
    const outcome = await cron.run({ ...TASK, ...task }, (run) => step(run, name, (s) => s.idempotencyKey));
    return "result" in outcome && outcome.result;
  }
  expect(await keyOf({})).toBe("d9a339e1-f4eb-8220-88c7-dfd3b307aa23");
  for (const part of ["namespace", "job", "occurrence", "name"])
    expect(await keyOf({ [part]: "other" })).not.toBe(await keyOf({}));
});

it("accepts a name that the attempt has already used if that step failed", async () => {
  const email = vi.fn().mockImplementationOnce(throwing("mail is down"));
  const job = (run: Run) => step(run, "email", email).catch(() => step(run, "email", email));
  expect(await newCron().run(TASK, job)).toMatchObject({ outcome: "ran" });
  expect(email).toHaveBeenCalledTimes(2);
});

it("fails the run if a step's name is reused, even if the job catches the error", async () => {
  const email = vi.fn();
  const emailAll = (names: string[]) =>
    newCron().run(TASK, (run) => Promise.allSettled(names.map((name) => step(run, name, email))));
  await expect(emailAll(["email", "email"])).rejects.toMatchObject({
    code: "invalid-argument",
    message: expect.stringContaining("backoff"),
  });
  expect(email).toHaveBeenCalledOnce();
  expect(await emailAll(["email:ann", "email:bob"])).toMatchObject({ outcome: "ran" });
});

it("rejects an object that isn't a job's run", async () => {
  await expect(step(TASK as Run, "a", () => {})).rejects.toMatchObject({ code: "invalid-argument" });
});

describe("after the job's signal aborts", () => {
  async function abortAndRetry(job: (run: Run, abort: () => void) => Promise<unknown>) {
    const [cron, controller] = [newCron(), new AbortController()];
    const options = { ...TASK, signal: controller.signal, throwOnFailure: false };
    const { outcome } = await cron.run(options, (run) => job(run, () => controller.abort()));
    await cron.run(TASK, (run) => job(run, () => {}));
    return outcome;
  }

  it.each(["job", "step"] as const)(
    "repeats a step that saw the %s's signal and returned nothing",
    async (whose) => {
      const finished: boolean[] = [];
      const outcome = await abortAndRetry((job, abort) =>
        step(job, "a", (stepRun) => {
          abort();
          if (!{ job, step: stepRun }[whose].signal.aborted) finished.push(stepRun.interrupted);
        }),
      );
      expect([outcome, finished]).toEqual(["failed", [true]]);
    },
  );

  it("records a last step that finishes without looking, and its job", async () => {
    const work = vi.fn((abort: () => void) => abort());
    expect(await abortAndRetry((run, abort) => step(run, "a", () => work(abort)))).toBe("ran");
    expect(work).toHaveBeenCalledOnce();
  });

  it("starts no step, and fails a job that ignores the error, but records a step that was running", async () => {
    const calls: string[] = [];
    const outcome = await abortAndRetry(async (run, abort) => {
      const [began, refused] = [gate(), gate()];
      const running = step(run, "a", async () => {
        began.open();
        await refused.opened;
        calls.push(`a${run.attempt}`);
      });
      await Promise.race([began.opened, running]);
      abort();
      await step(run, "b", () => void calls.push(`b${run.attempt}`)).catch(() => {});
      refused.open();
      await running;
    });
    expect([outcome, calls]).toEqual(["failed", ["a1", "b2"]]);
  });
});

onEveryEngine("a step ends with its job", () => {
  it("can start while the client is closing", async () => {
    const cron = newCron();
    let closed: Promise<void> | undefined;
    const outcome = await cron.run(TASK, async (run) => {
      closed = cron.close({ until: new AbortController().signal });
      return step(run, "a", () => "done");
    });
    await closed;
    expect(outcome).toMatchObject({ outcome: "ran", result: "done" });
  });

  it("is released at the close deadline if it hangs", async () => {
    vi.spyOn(console, "warn").mockImplementation(() => {});
    const [store, began] = [memoryStore(), gate()];
    const cron = createCron({ store });
    cron.run(TASK, (run) => step(run, "a", hangAfter(began.open))).catch(() => {});
    await began.opened;
    await cron.close();
    expect(await createOnce({ store }).peek("billing:1:a")).toEqual({ state: "interrupted" });
  });

  it("is released at the job's time limit if it hangs", async () => {
    const store = memoryStore();
    const hung = createCron({ store }).run({ ...TASK, lockAtMostForMs: MINUTE_MS }, async (run) => {
      await pass(40_000);
      await step(
        run,
        "a",
        hangAfter(() => {}),
      );
    });
    await expect(hung).rejects.toMatchObject({ code: "lost" });
    expect(await createOnce({ store }).peek("billing:1:a")).toEqual({ state: "interrupted" });
  });
});

onEveryEngine("a step whose process crashed", (f) => {
  it("runs again with the same key once its lease expires, even if the job's lease expired long before", async () => {
    const [killed, began] = [cronClient(f), gate()];
    const task = { job: f.name(), occurrence: "1", ttlMs: 5 * MINUTE_MS };
    const charge = vi.fn<(stepRun: StepRun) => unknown>().mockImplementationOnce(hangAfter(began.open));
    const crashing = killed.cron.run(task, async (run) => {
      await pass(MINUTE_MS);
      await step(run, "charge", charge);
    });
    crashing.catch(() => {});
    await began.opened;
    killed.crash();
    const retry = cronClient(f).cron.run({ ...task, whenRunning: "wait" }, (run) =>
      step(run, "charge", charge),
    );
    expect(await retry).toMatchObject({ outcome: "ran", attempt: 2 });
    const [first, second] = charge.mock.calls.flat();
    expect(second).toMatchObject({ interrupted: true, idempotencyKey: first?.idempotencyKey });
  });
});

it.each(DELIVERIES)("records a step in the store and namespace of %s", async (_, deliver) => {
  vi.stubEnv("CRON_SECRET", "secret");
  const options = { store: memoryStore(), namespace: "app" };
  let key = "none";
  await deliver(async (run) => {
    key = `${run.job}:${run.occurrence}:a`;
    await platforms.step(run, "a", () => "done", { namespace: "app" });
  }, options);
  expect(await createOnce(options).peek(key)).toMatchObject({ result: "done" });
});

it.each(DELIVERIES)("%s reports a failure if a step fails after the job has returned", async (_, deliver) => {
  vi.stubEnv("CRON_SECRET", "secret");
  vi.spyOn(console, "error").mockImplementation(() => {});
  async function isReportedAsFailure(charge: () => unknown) {
    const job = async (run: Run) => void step(run, "a", charge, { namespace: "app" }).catch(() => {});
    return deliver(job, { store: memoryStore(), namespace: "app" }).then(
      (result) => result instanceof Response && !result.ok,
      (error: Error) => error.message.includes("declined"),
    );
  }
  expect(await isReportedAsFailure(throwing("declined"))).toBe(true);
  expect(await isReportedAsFailure(() => "ch_1")).toBe(false);
});

it("fails if work in ctx.waitUntil catches a step's error", async () => {
  const handled = vi.fn();
  const scheduled = platforms.cloudflareCron(
    "billing",
    (run, _, ctx) => ctx.waitUntil(step(run, "a", throwing("declined")).catch(handled)),
    { store: memoryStore() },
  );
  const trigger = { cron: "* * * * *", scheduledTime: Date.now() };
  await expect(scheduled(trigger, {}, { waitUntil() {} })).rejects.toThrow("1 step didn't finish");
  expect(handled).toHaveBeenCalledOnce();
});

onEveryEngine("parallel steps", () => {
  it("report the job's error if another step hangs until the time limit", async () => {
    const cron = newCron();
    const hang = hangAfter(() => {});
    const job = (run: Run) => Promise.all([step(run, "a", hang), step(run, "b", throwing("declined"))]);
    await expect(cron.run({ ...TASK, lockAtMostForMs: MINUTE_MS }, job)).rejects.toThrow("declined");
    expect(await cron.history(TASK.job)).toMatchObject([{ error: expect.stringContaining("declined") }]);
  });

  it("keep the run going after one has failed, until the others have finished", async () => {
    const events: string[] = [];
    const slowTenant = async (run: Run) => {
      await step(run, "charge", () => pass(1000).then(() => events.push("charged")));
      await step(run, "email", () => events.push("emailed"));
    };
    const job = (run: Run) => Promise.all([slowTenant(run), step(run, "other", throwing("declined"))]);
    await expect(newCron().run(TASK, job)).rejects.toThrow("declined");
    events.push("run ended");
    await pass(5000);
    expect(events).toEqual(["charged", "emailed", "run ended"]);
  });
});

it("a step requires a namespace for its key if the job's backend doesn't reveal one", async () => {
  async function keyIn(namespace?: string) {
    const store = memoryStore();
    const backend = { commands: storeCommands(store, "holdfast"), locks: createLocks({ store }) };
    const options = namespace ? { namespace } : {};
    const job = (run: Run) => step(run, "charge", ({ idempotencyKey }) => idempotencyKey, options);
    return createCronOver(backend)
      .run(TASK, job)
      .then((outcome) => outcome.outcome === "ran" && outcome.result);
  }
  const keys = [await keyIn("shop"), await keyIn("courses"), await keyIn("shop")];
  expect(keys.map((key) => key === keys[0])).toEqual([true, false, true]);
  await expect(keyIn()).rejects.toMatchObject({
    code: "invalid-argument",
    message: expect.stringContaining("needs a namespace"),
  });
});
