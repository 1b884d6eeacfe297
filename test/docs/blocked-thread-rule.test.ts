import { describe, expect, it } from "vitest";
import { createLocks, type Lease, restStore } from "../../packages/sdk/core/index.ts";
import { createCron, createOnce } from "../../packages/sdk/cron/index.ts";
import { onEveryEngine, TOKEN } from "../support/fixture.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { read } from "./fault-injection/code-samples.ts";

// Runs "Work that blocks the thread" in docs/concepts/leases.md at both ends of its range.

const [, limitSeconds] = /a total of (\d+) seconds/.exec(read("docs/concepts/leases.md")) ?? [];
const ALMOST_THE_LIMIT_MS = Number(limitSeconds) * 1000 - 100;

type Options = { ttlMs?: number };
type Work = (lease: Lease) => Promise<unknown>;

/** Moves every clock forward while no request or response can make progress. */
function compute(ms: number): void {
  (setTimeout as unknown as { clock: { jump(ms: number): void } }).clock.jump(ms);
}

async function computeInSteps(count: number, ms: number, between: () => unknown): Promise<void> {
  for (let step = 0; step < count; step++) {
    compute(ms);
    await between();
  }
}

/** Waits until the lease has the least time left that it ever has on an idle thread. */
const untilRenewalIsAlmostDue = (lease: Lease, ttlMs = 30_000) =>
  sleep(lease.remainingMs() - (ttlMs * 0.99 * 2) / 3 - 10);

onEveryEngine("the rule for work that blocks the thread", (f) => {
  const store = () => restStore({ url: f.gateway.url, token: TOKEN });
  const CALLS = {
    request: (options: Options, work: Work) =>
      createLocks({ store: store() }).request(f.name(), options, work),
    once: (options: Options, work: Work) =>
      createOnce({ store: store() })(f.name(), ({ lease }) => work(lease), options),
    "a job": (options: Options, work: Work) =>
      createCron({ store: store() }).run({ job: f.name(), occurrence: "1", ...options }, ({ lease }) =>
        work(lease),
      ),
  };

  const slowDownLink = () =>
    f.gateway.faults.inject({ action: "delay-request", delayMs: 300, times: Number.POSITIVE_INFINITY });

  describe.each(Object.entries(CALLS))("the lease of %s", (_, call) => {
    async function survives(options: Options, work: Work): Promise<boolean | undefined> {
      let isHeld: boolean | undefined;
      await call(options, async (lease) => {
        await work(lease);
        await sleep(6000);
        isHeld = !lease.signal.aborted;
      }).catch((error) => {
        // `once` and jobs can reject without waiting for the function.
        if (error.code !== "lost") throw error;
        isHeld = false;
      });
      return isHeld;
    }

    it.each([
      [true, "the default", {}],
      [false, "a short", { ttlMs: 1000 }],
    ])("survives (%s) a 50 ms computation and an outage with %s TTL", async (expected, _, options) => {
      slowDownLink();
      const work = async () => {
        compute(50);
        f.gateway.faults.clear();
        f.gateway.faults.inject({ action: "drop-request", times: Number.POSITIVE_INFINITY });
        await sleep(15_000);
        f.gateway.faults.clear();
      };
      expect(await survives(options, work)).toBe(expected);
    });

    it.each([
      { expected: true, count: 1, ms: ALMOST_THE_LIMIT_MS, ttlMs: undefined },
      { expected: true, count: 7, ms: 2100, ttlMs: undefined },
      { expected: false, count: 12, ms: 2100, ttlMs: undefined },
      { expected: true, count: 12, ms: 2100, ttlMs: 50_400 },
      { expected: true, count: 10, ms: 60_000, ttlMs: 1_200_000 },
    ])(
      "survives ($expected) $count computations of $ms ms just before a renewal if ttlMs is $ttlMs",
      async ({ expected, count, ms, ttlMs }) => {
        slowDownLink();
        const work = async (lease: Lease) => {
          await untilRenewalIsAlmostDue(lease, ttlMs);
          await computeInSteps(count, ms, () => null);
        };
        expect(await survives(ttlMs ? { ttlMs } : {}, work)).toBe(expected);
      },
    );

    it.each([
      [true, 3],
      [false, 5],
    ])("survives (%s) if %i concurrent functions each compute for 4.9 seconds", async (expected, count) => {
      const work = async (lease: Lease) => {
        await untilRenewalIsAlmostDue(lease);
        await Promise.all(Array.from({ length: count }, () => computeInSteps(1, 4900, () => null)));
      };
      slowDownLink();
      expect(await survives({}, work)).toBe(expected);
    });

    it("survives any total if the function extends it between computations of under 15 seconds", async () => {
      slowDownLink();
      const work = async (lease: Lease) => {
        await untilRenewalIsAlmostDue(lease);
        await computeInSteps(10, ALMOST_THE_LIMIT_MS, () => lease.extend());
      };
      expect(await survives({}, work)).toBe(true);
    });

    it("survives a minute of 50 ms computations if the thread waits between them", async () => {
      slowDownLink();
      expect(await survives({}, () => computeInSteps(1200, 50, () => sleep(1)))).toBe(true);
    });
  });

  it("a job and its step both keep their leases if the step extends both between computations", async () => {
    slowDownLink();
    let isLost: boolean[] = [];
    await CALLS["a job"]({}, (job) =>
      CALLS.once({}, async (step) => {
        await untilRenewalIsAlmostDue(job);
        await computeInSteps(10, ALMOST_THE_LIMIT_MS, () => Promise.all([job.extend(), step.extend()]));
        isLost = [job.signal.aborted, step.signal.aborted];
      }),
    );
    expect(isLost).toEqual([false, false]);
  });
});
