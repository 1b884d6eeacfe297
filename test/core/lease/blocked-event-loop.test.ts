import { Hono } from "hono";
import { describe, expect, it, vi } from "vitest";
import { systemClock } from "../../../packages/sdk/core/clock.ts";
import { type Clock, createLocks, type Lease } from "../../../packages/sdk/core/index.ts";
import { createCron, createCronOver, createOnce, storeCommands } from "../../../packages/sdk/cron/index.ts";
import { lockRoute } from "../../../packages/sdk/http/hono/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { gate } from "../../support/event-order.ts";
import { adjustableClock, onEveryEngine } from "../../support/fixture.ts";

// When grants arrive together, their callbacks start sequentially. Here, each callback blocks the thread for part of
// the TTL.

const TTL_MS = 30_000;
const NAMES = ["a", "b", "c", "d", "e", "f"];

type Run = (name: string, work: (lease: Lease) => void) => Promise<unknown>;

/** The memory store responds to simultaneous requests together. */
const createOptions = (clock: Clock) => ({ clock, store: memoryStore({ clock }) });

const CALLS: Record<string, (options: ReturnType<typeof createOptions>) => Run> = {
  request(options) {
    const locks = createLocks(options);
    return (name, work) => locks.request(name, { ttlMs: TTL_MS }, work);
  },
  update(options) {
    const locks = createLocks(options);
    return (name, work) => locks.update(name, (_, lease) => void work(lease), { ttlMs: TTL_MS });
  },
  "a job"(options) {
    const cron = createCron(options);
    return (job, work) => cron.run({ job, occurrence: "1", ttlMs: TTL_MS }, ({ lease }) => work(lease));
  },
  once(options) {
    const once = createOnce(options);
    return (key, work) => once(key, ({ lease }) => work(lease), { ttlMs: TTL_MS });
  },
  lockRoute(options) {
    const routeOptions = { locks: createLocks(options), ttlMs: TTL_MS };
    return async (name, work) => {
      const app = new Hono().get(
        "*",
        lockRoute(name, routeOptions, (c) => c.json(work(c.var.lease) ?? null)),
      );
      const response = await app.request(`/${name}`);
      if (!response.ok) throw await response.json();
    };
  },
};

describe.each(Object.entries(CALLS))(
  "P14 the callback of %s, after other callbacks have blocked the thread",
  (_, createRun) => {
    function start(blocksMs: number) {
      const clock = adjustableClock();
      const run = createRun(createOptions(clock));
      const remainingMs: number[] = [];
      const outcomes = Promise.allSettled(
        NAMES.map((name) =>
          run(name, (lease) => {
            remainingMs.push(lease.remainingMs());
            clock.freeze(blocksMs);
          }),
        ),
      );
      return { remainingMs, outcomes };
    }

    it("starts with most of its lease's TTL remaining", async () => {
      const { remainingMs, outcomes } = start(0.4 * TTL_MS);
      await outcomes;
      expect(remainingMs).toHaveLength(NAMES.length);
      expect(Math.min(...remainingMs)).toBeGreaterThan(0.85 * TTL_MS);
    });

    it("doesn't run if its lease has expired", async () => {
      const { remainingMs, outcomes } = start(2 * TTL_MS);
      expect((await outcomes).at(-1)).toMatchObject({ status: "rejected", reason: { code: "lost" } });
      expect(remainingMs).toHaveLength(1);
    });
  },
);

it.each(Object.entries(CALLS))(
  "P14 the callback of %s doesn't run if the process is paused past the TTL just after the grant",
  async (_, createRun) => {
    const clock = adjustableClock();
    const onEvent = ({ type }: { type: string }) => type === "acquired" && clock.freeze(2 * TTL_MS);
    const options = { ...createOptions(clock), onEvent };
    const work = vi.fn();
    await expect(createRun(options)("a", work)).rejects.toMatchObject({ code: "lost" });
    expect(work).not.toHaveBeenCalled();
  },
);

it("P14 a job doesn't consume an attempt if its lease expires before its callback starts", async () => {
  const clock = adjustableClock();
  const background: Promise<unknown>[] = [];
  const cron = createCron({ ...createOptions(clock), waitUntil: (work) => void background.push(work) });
  const run = (job: string, blocksMs: number) =>
    cron.run({ job, occurrence: "1", ttlMs: TTL_MS, attempts: 1 }, () => clock.freeze(blocksMs));
  const [, blocked] = await Promise.allSettled([run("a", 2 * TTL_MS), run("b", 0)]);
  expect(blocked).toMatchObject({ status: "rejected", reason: { code: "lost" } });
  await Promise.all(background);
  expect(await run("b", 0)).toMatchObject({ outcome: "ran", attempt: 1 });
});

it("P14 a job's retry doesn't run if its lease expired while another job blocked the thread", async () => {
  const clock = adjustableClock();
  const store = memoryStore({ clock });
  const commands = storeCommands(store);
  const [bothAsked, retried] = [gate(), [] as string[]];
  let retries = 0;
  /** Delays the responses to the retries so they arrive together. */
  async function begin(...request: Parameters<typeof commands.begin>) {
    const reply = await commands.begin(...request);
    if (request[0].round === 1) return reply;
    if (++retries === 2) bothAsked.open();
    return bothAsked.opened.then(() => reply);
  }
  const cron = createCronOver(
    { commands: { ...commands, begin }, locks: createLocks({ store, clock }) },
    { clock },
  );
  const run = (job: string) =>
    cron.run({ job, occurrence: "1", ttlMs: TTL_MS, backoff: { firstMs: 1 } }, ({ attempt }) => {
      if (attempt === 1) throw new Error("down");
      retried.push(job);
      clock.freeze(2 * TTL_MS);
    });
  const outcomes = await Promise.allSettled([run("a"), run("b")]);
  expect(retried).toHaveLength(1);
  expect(outcomes).toContainEqual({ status: "rejected", reason: new Error("down") });
});

it("P14 once() doesn't report a run as interrupted if its lease expired before the callback started", async () => {
  const clock = adjustableClock();
  const background: Promise<unknown>[] = [];
  const once = createOnce({ ...createOptions(clock), waitUntil: (work) => void background.push(work) });
  const options = { ttlMs: TTL_MS };
  await Promise.allSettled([
    once("a", () => clock.freeze(2 * TTL_MS), options),
    once("b", () => "ran", options),
  ]);
  await Promise.all(background);
  expect(await once("b", ({ interrupted }) => interrupted)).toMatchObject({ outcome: "ran", result: false });
});

onEveryEngine("P14 on a slow network", (fixture) => {
  it.each([500, 10_000])(
    "the callback still runs if latency consumes part of a %i ms lease",
    async (ttlMs) => {
      // Blocked periods are remembered per clock, and other tests move the shared one while their callbacks run.
      const { locks, network } = fixture.client({ timeoutMs: 20_000, clock: { ...systemClock } });
      await locks.request(fixture.name(), () => {});
      network.fail({
        action: "delay-reply",
        delayMs: ttlMs === 500 ? 260 : 1200,
        times: Number.POSITIVE_INFINITY,
      });
      expect(await locks.request(fixture.name(), { ttlMs }, () => "ran")).toBe("ran");
      network.clear();
    },
  );
});
