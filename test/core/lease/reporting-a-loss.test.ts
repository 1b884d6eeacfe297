import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import { manualClock } from "../../../packages/dev/testing/index.ts";
import {
  createLocks,
  type Lease,
  LockLostError,
  lockedIfPossible,
  lockedResponse,
} from "../../../packages/sdk/core/index.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { onEveryRoute } from "../../support/lock-routes.ts";

const RESULT = { receipt: "a secret receipt" };
const SHORT = { ttlMs: 1000, renew: false };
const caught = (promise: Promise<unknown>) =>
  promise.then(
    () => undefined,
    (error: unknown) => error,
  );

/** Leaves an abort listener that reads the reason, as a finished `fetch` does. */
function finishCancelableStep({ signal }: Lease): void {
  signal.addEventListener("abort", () => void signal.reason);
}

onEveryRoute("a lease that's lost before its work finishes", ({ connect }) => {
  describe.each([
    { how: "it expires", reason: "expired", lose: () => sleep(2000) },
    { how: "only the release reveals it", reason: "taken", lose: () => connect().forceRelease("a") },
  ])("if $how", ({ reason, lose }) => {
    const work = () => lose().then(() => RESULT);

    it("P5 makes request reject with the result, which logs don't show", async () => {
      const error = await caught(connect().request("a", SHORT, work));
      expect(error).toBeInstanceOf(LockLostError);
      expect([(error as LockLostError).reason, (error as LockLostError).result]).toEqual([reason, RESULT]);
      expect(inspect(error) + JSON.stringify(error)).not.toContain(RESULT.receipt);
    });

    it("P5 makes await using throw, although an earlier step had the signal", async () => {
      const block = async () => {
        await using lease = await connect().acquire("a", SHORT);
        finishCancelableStep(lease);
        await work();
      };
      await expect(block()).rejects.toMatchObject({ code: "lost", reason });
    });

    it("makes lockedResponse reject with a response that has no body", async () => {
      const response = new Response(null, { status: 204 });
      const error = await caught(lockedResponse(connect(), "a", SHORT, () => work().then(() => response)));
      expect((error as LockLostError).result).toBe(response);
    });

    it("gives an outer request's error no result, because its function didn't finish", async () => {
      const locks = connect();
      const error = await caught(locks.request("outer", () => locks.request("a", SHORT, work)));
      expect(error).toMatchObject({ code: "lost", lock: "a" });
      expect(error).not.toHaveProperty("result");
    });

    it("makes await using throw, although the block logged the remaining time", async () => {
      const block = async () => {
        await using lease = await connect().acquire("a", SHORT);
        await work();
        lease.remainingMs();
      };
      await expect(block()).rejects.toMatchObject({ code: "lost", reason });
    });

    it("doesn't stop lockedIfPossible from returning the result", async () => {
      expect(await lockedIfPossible(connect(), "a", SHORT, work)).toBe(RESULT);
    });

    it("doesn't replace the function's own error", async () => {
      const failure = new Error("declined");
      const fail = () => lose().then(() => Promise.reject(failure));
      await expect(connect().request("a", SHORT, fail)).rejects.toBe(failure);
    });
  });
});

onEveryRoute("a release that's repeated after many later leases", ({ connect, isQuorum }) => {
  it.each([
    // A node can't tell a forgotten release from a vote that it never had.
    [isQuorum ? "lost" : "released", "a release", (lease: Lease) => lease.release()],
    ["lost", "a force release", () => connect().forceRelease("a")],
  ])("answers %s after %s", async (outcome, _, end) => {
    const locks = connect();
    const lease = await locks.acquire("a");
    const json = lease.handOver();
    await end(lease);
    for (let i = 0; i < 20; i++) await locks.request("a", () => {});
    await using _next = await locks.acquire("a");
    expect(await locks.adopt(json).release()).toBe(outcome);
  });
});

onEveryEngine("a lease that's lost before its work finishes", (f) => {
  const outlast = () => sleep(2000, RESULT);

  it("makes a permit's, a reader's, a nested, and a background request reject too", async () => {
    const [{ locks }, name] = [f.client(), f.name()];
    const errors = await Promise.all(
      [
        locks.semaphore(f.name(), { permits: 2 }).request(SHORT, outlast),
        locks.readWrite(f.name()).read.request(SHORT, outlast),
        locks.request(name, { within: await locks.acquire(name, SHORT) }, outlast),
        locks.request(f.name(), { ...SHORT, release: "background" }, outlast),
      ].map(caught),
    );
    expect(errors.map((error) => (error as LockLostError).result)).toEqual([RESULT, RESULT, RESULT, RESULT]);
  });

  it("makes lockedResponse reject with a response that has a body", async () => {
    const response = Response.json(RESULT);
    const respond = () => outlast().then(() => response);
    const error = await caught(lockedResponse(f.client().locks, f.name(), SHORT, respond));
    expect((error as LockLostError).result).toBe(response);
  });

  it("makes await using throw for a nested lease", async () => {
    const [{ locks }, name] = [f.client(), f.name()];
    const block = async () => {
      await using _nested = await locks.acquire(name, { within: await locks.acquire(name, SHORT) });
      await outlast();
    };
    await expect(block()).rejects.toBeInstanceOf(LockLostError);
  });

  it.each<[string, (signal: AbortSignal) => Promise<unknown>]>([
    ["a check", (signal) => outlast().then(() => signal.throwIfAborted())],
    [
      "a step that the abort cancels",
      (signal) => new Promise((_, fail) => signal.addEventListener("abort", () => fail(signal.reason))),
    ],
  ])("isn't thrown twice by await using if %s has thrown it", async (_, step) => {
    const block = async () => {
      await using lease = await f.client().locks.acquire(f.name(), SHORT);
      await step(lease.signal);
    };
    await expect(block()).rejects.toBeInstanceOf(LockLostError);
  });

  it("isn't assumed if the lease runs out while the release is under way", async () => {
    const [{ locks, network }, name] = [await f.warmClient(), f.name()];
    const work = async () => {
      await sleep(900);
      network.fail({ action: "delay-request", delayMs: 500 });
      void f.client().locks.acquire(name, SHORT);
      return RESULT;
    };
    expect(await locks.request(name, SHORT, work)).toBe(RESULT);
  });

  it("isn't assumed if the release fails in an outage", async () => {
    const { locks, network } = f.client();
    const work = () => {
      network.fail({ action: "hang", times: Number.POSITIVE_INFINITY });
      return RESULT;
    };
    expect(await locks.request(f.name(), SHORT, work)).toBe(RESULT);
  });
});

it("P5 await using throws if the block's last step ends in the same millisecond as the abort", async () => {
  const clock = manualClock();
  const lease = await createLocks({ store: memoryStore({ clock }), clock }).acquire("a", SHORT);
  finishCancelableStep(lease);
  const aborted = new Promise((resolve) => lease.signal.addEventListener("abort", resolve));
  void clock.advance(lease.remainingMs() + 1);
  await aborted;
  // The step's result arrives in a task of its own.
  await sleep(0);
  await expect(lease[Symbol.asyncDispose]()).rejects.toBeInstanceOf(LockLostError);
});
