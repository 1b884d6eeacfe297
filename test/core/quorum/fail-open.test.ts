import { expect, it, vi } from "vitest";
import type { FetchFault } from "../../../packages/dev/testing/fetch-faults.ts";
import { ALWAYS, captureWarnings, outcomeOf, QUOTA_ERROR } from "../fail-open/outage-and-outcome-helpers.ts";
import { describeQuorum } from "./support/quorum-fixture.ts";

captureWarnings();

/** Gives the requests that must succeed enough time on a slow machine. */
const PATIENT = { answerWithinMs: 15_000, waitMs: 0 };

describeQuorum("lockedIfPossible on a quorum", 3, (f) => {
  /** Creates a client that injects `faults[i]` on node `i`. */
  function withFaults(...faults: (FetchFault | undefined)[]) {
    const { locks, networks } = f.client();
    for (const [i, fault] of faults.entries()) if (fault) networks[i]?.fail({ ...fault, ...ALWAYS });
    return locks;
  }
  const down: FetchFault = { action: "drop-request" };
  const status = (status: number, rest = {}): FetchFault => ({ action: "status", status, ...rest });
  const paused = status(429, { headers: { "retry-after": "60" } });

  it("still uses the lock while a minority of nodes is down", async () => {
    expect(await outcomeOf(withFaults(down), f.name(), PATIENT)).toBe("locked");
    await using holder = await f.client().locks.acquire(f.name());
    expect(await outcomeOf(withFaults(down), holder.name, PATIENT)).toBe("timeout");
  });

  it.each<[string, FetchFault]>([
    ["drops connections", down],
    ["returns 503", status(503)],
    ["is unresponsive", { action: "hang" }],
    ["is out of quota", status(400, { error: QUOTA_ERROR })],
  ])("runs without the lock and leaves no votes behind if a majority of nodes %s", async (_, fault) => {
    const name = f.name();
    expect(await outcomeOf(withFaults(fault, fault), name, { ttlMs: 60_000 })).toBe("unlocked");
    await vi.waitFor(async () => {
      const { nodes = [] } = await f.client().locks.inspect(name);
      expect(nodes.map(({ holder }) => holder)).toEqual([undefined, undefined, undefined]);
    }, 20_000);
  });

  it("rejects with timeout if a majority is unresponsive but the remaining node reports a holder", async () => {
    await using holder = await f.client().locks.acquire(f.name());
    await vi.waitFor(
      async () => expect(await f.nodes[2]?.gateway.command("EXISTS", `holdfast:{${holder.name}}`)).toBe(1),
      10_000,
    );
    const locks = withFaults({ action: "hang" }, { action: "hang" });
    expect(await outcomeOf(locks, holder.name, { waitMs: 0, answerWithinMs: 4000 })).toBe("timeout");
  });

  it("rejects with timeout if the votes are split between two callers", async () => {
    // The rival keeps its vote on the second node only, the caller gets the third, and the first is down.
    await using rival = await withFaults(undefined, undefined, down).acquire(f.name());
    expect(await outcomeOf(withFaults(down), rival.name, PATIENT)).toBe("timeout");
  });

  it.each<[string, FetchFault, FetchFault, string]>([
    ["rate-limited", status(429), status(429), "unavailable"],
    ["rate-limited or down", status(429), down, "unavailable"],
    ["responding with Retry-After", paused, paused, "unavailable"],
    ["responding with Retry-After or down", paused, down, "unavailable"],
    ["rejecting the credentials", status(401), status(401), "unauthorized"],
    ["rejecting the credentials or down", status(401), down, "unavailable"],
  ])(
    "rejects instead of running without the lock if a majority of nodes is %s",
    async (_, first, second, code) => {
      expect(await outcomeOf(withFaults(first, second), f.name(), PATIENT)).toBe(code);
    },
  );

  it("rejects with unavailable if the quorum was never initialized", async () => {
    expect(await outcomeOf(f.client({ namespace: "new" }).locks, f.name(), PATIENT)).toBe("unavailable");
  });

  it("still reports a held lock as busy if the thread was blocked past the response time limit", async () => {
    await using holder = await f.client().locks.acquire(f.name());
    const slow: FetchFault = { action: "delay-request", delayMs: 30 };
    const outcome = outcomeOf(withFaults(slow, slow, slow), holder.name, { waitMs: 0 });
    await new Promise(setImmediate);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3000);
    expect(await outcome).toBe("timeout");
  });
});
