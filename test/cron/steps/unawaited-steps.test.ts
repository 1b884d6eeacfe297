import { expect, it, vi } from "vitest";
import { type Run, step } from "../../../packages/sdk/cron/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { decline, declined, drop, hang, type Job, pass, recordOf } from "./step-helpers.ts";

const REDIRECT = new Response(null, { status: 303, headers: { location: "/done" } });
const SUCCEEDED = { state: "succeeded", error: null };

onEveryEngine("a job with a step that it didn't await", () => {
  const JOBS: [string, (run: Run, charge: () => unknown) => Promise<unknown>][] = [
    [
      "before the job's other work ends",
      async (run, charge) => {
        drop(step(run, "charge", charge));
        await pass(1000);
      },
    ],
    [
      "with only a success handler",
      async (run, charge) => {
        drop(step(run, "charge", charge).then(() => "logged"));
        await pass(1000);
      },
    ],
    [
      "before the job throws a redirect",
      async (run, charge) => {
        drop(step(run, "charge", charge));
        await pass(1000);
        throw REDIRECT;
      },
    ],
    [
      "after the job throws a redirect",
      (run, charge) => Promise.all([step(run, "charge", charge), Promise.reject(REDIRECT)]),
    ],
    [
      "after another step throws a redirect",
      async (run, charge) => {
        drop(step(run, "redirect", () => Promise.reject(REDIRECT)));
        drop(step(run, "charge", () => pass(1000).then(charge)));
      },
    ],
  ];

  it.each(JOBS)("fails if the step fails %s", async (_, job) => {
    expect(await recordOf((run) => job(run, decline))).toMatchObject(declined("charge"));
    expect(await recordOf((run) => job(run, () => "ch_1"))).toMatchObject(SUCCEEDED);
  });

  it("fails without an unhandled rejection if nothing handles the step's error", async () => {
    const job: Job = async (run) => void step(run, "charge", decline);
    expect(await recordOf(job)).toMatchObject(declined("charge"));
  });

  it("fails if the step never started because its name was taken", async () => {
    const emailAll = (names: string[]) => async (run: Run) => {
      for (const name of names) drop(step(run, name, () => "sent"));
      await pass(1000);
    };
    expect(await recordOf(emailAll(["email", "email"]))).toMatchObject({ state: "failed" });
    expect(await recordOf(emailAll(["email:1", "email:2"]))).toMatchObject(SUCCEEDED);
  });

  it("doesn't succeed if the step hangs beside a thrown redirect", async () => {
    const job: Job = (run) => Promise.all([step(run, "charge", hang), Promise.reject(REDIRECT)]);
    expect(await recordOf(job)).toMatchObject({ state: "abandoned" });
  });

  it("waits for a step that follows another one's helper function", async () => {
    const email = vi.fn(() => pass(1000).then(decline));
    const charge = async (run: Run) => await step(run, "charge", () => pass(1000));
    const job: Job = async (run) => drop(charge(run).then(() => step(run, "email", email)));
    expect(await recordOf(job)).toMatchObject(declined("email"));
  });
});

onEveryEngine("a job that catches a step's error", () => {
  it.each<[string, (charge: Promise<unknown>) => Promise<unknown>]>([
    [
      "try and catch",
      async (charge) => {
        try {
          await charge;
        } catch {}
      },
    ],
    ["catch() after then()", (charge) => charge.then(() => {}).catch(() => {})],
    ["Promise.allSettled", (charge) => Promise.allSettled([charge])],
    [
      "a handler that it adds after the failure",
      async (charge) => {
        drop(charge);
        await pass(1000);
        await charge.catch(() => {});
      },
    ],
    ["a redirect", (charge) => charge.catch(() => Promise.reject(REDIRECT))],
  ])("fails if it uses %s", async (_, handle) => {
    const recordWith = (charge: () => unknown) =>
      recordOf(async (run) => void (await handle(step(run, "charge", charge))));
    expect(await recordWith(decline)).toMatchObject(declined("charge"));
    expect(await recordWith(() => "ch_1")).toMatchObject(SUCCEEDED);
  });
});

onEveryEngine("a step that's called after its run has ended", () => {
  it.each([
    ["failed", decline],
    ["succeeded", () => {}],
  ])("rejects without starting if the run %s", async (state, end) => {
    const charge = vi.fn();
    let lateStep: Promise<unknown> | undefined;
    const record = await recordOf(async (run) => {
      lateStep = pass(1000).then(() => step(run, "charge", charge));
      end();
    });
    expect(record).toMatchObject({ state });
    await expect(lateStep).rejects.toThrow("after its run had ended");
    expect(charge).not.toHaveBeenCalled();
  });
});

onEveryEngine("a step in an app that replaces the global Promise", () => {
  it("returns its result if the replacement can't be subclassed, like Bluebird", async () => {
    const unsubclassable = new Proxy(Promise, {
      construct(target, args, newTarget) {
        if (newTarget !== unsubclassable) throw new TypeError("this constructor can't be subclassed");
        return Reflect.construct(target, args);
      },
    });
    const record = await recordOf(async (run) => {
      vi.stubGlobal("Promise", unsubclassable);
      try {
        return step(run, "charge", () => "ch_1");
      } finally {
        vi.unstubAllGlobals();
      }
    });
    expect(record).toMatchObject(SUCCEEDED);
  });
});
