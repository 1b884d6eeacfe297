import { once } from "node:events";
import { describe, expect, it } from "vitest";
import { type Run, type StepRun, step } from "../../../packages/sdk/cron/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { cronClient } from "../client-helpers.ts";
import { pass } from "./step-helpers.ts";

/** Returns the step's function, which settles just after the job's abort. */
type Prepare = (run: Run, stop: () => Promise<unknown>) => (step: StepRun) => Promise<unknown>;

const stopFor = (signal: AbortSignal, stop: () => Promise<unknown>) =>
  Promise.race([once(signal, "abort"), stop()]);

const TAKING: [string, Prepare][] = [
  ["its own signal", (_, stop) => (own) => stopFor(own.signal, stop)],
  ["its job's signal", (run, stop) => () => stopFor(run.signal, stop)],
  [
    "a signal that its job derived earlier",
    (run, stop) => {
      const signal = AbortSignal.any([run.signal]);
      return () => stopFor(signal, stop);
    },
  ],
];
const IGNORING: Prepare = (_, stop) => stop;

onEveryEngine("a step that returns after its job's signal aborts", (f) => {
  /** Resolves to what the next delivery's step returns: the stored result, or whether it was interrupted. */
  async function resumeAfter(cause: "abort" | "close", prepare: Prepare, result: unknown) {
    const [{ cron }, controller] = [cronClient(f), new AbortController()];
    const task = { job: f.name(), occurrence: "1" };
    let closed: Promise<void> | undefined;
    function stop(): Promise<unknown> {
      if (cause === "close") closed = cron.close({ until: AbortSignal.abort() });
      else controller.abort();
      return pass(100);
    }
    await cron
      .run({ ...task, signal: controller.signal }, async (run) => {
        const work = prepare(run, stop);
        await step(run, "send", (own) => work(own).then(() => result));
        throw new Error("the job has more to do");
      })
      .catch(() => {});
    await closed;
    const next = await cronClient(f).cron.run(task, (run) =>
      step(run, "send", ({ interrupted }) => ({ interrupted })),
    );
    return next.outcome === "ran" ? next.result : next;
  }

  describe.each(TAKING)("if it stops for %s", (_, prepare) => {
    it("runs again only if it returns nothing", async () => {
      expect(await resumeAfter("abort", prepare, undefined)).toEqual({ interrupted: true });
      expect(await resumeAfter("abort", prepare, "sent")).toBe("sent");
    });

    it.each([undefined, "sent"])("runs again if it returns %s at close()'s deadline", async (result) => {
      expect(await resumeAfter("close", prepare, result)).toEqual({ interrupted: true });
    });
  });

  it("has finished if nothing took a signal, except after close()'s deadline", async () => {
    expect(await resumeAfter("abort", IGNORING, undefined)).toBeUndefined();
    expect(await resumeAfter("close", IGNORING, "sent")).toEqual({ interrupted: true });
  });
});
