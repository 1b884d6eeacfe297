import type { Violation } from "../../../packages/dev/testing/history/index.ts";
import type { SimulatedClient, Simulation } from "../../../packages/dev/testing/simulation/index.ts";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { NAMESPACE } from "../code-under-test.ts";
import { maxRecoveryMs, type QuorumScenario } from "./generate-scenario.ts";

interface FinalPhaseOptions {
  readonly simulation: Simulation;
  readonly scene: QuorumScenario;
  connect(client: SimulatedClient): Locks;
  /** Advances time by `ms`, or until `done` returns true. */
  until(ms: number, done?: () => boolean): Promise<void>;
}

/** How long an abandoned lease can keep renewing itself, in TTLs, with a margin. */
const MAX_HOLD_TTLS = 10;
const MARGIN_MS = 60_000;
/** Retry delay after an `unavailable` error. */
const RETRY_DELAY_MS = 1000;
/** Without other faults, a dead or unresponsive minority must not delay anyone. */
const UNCONTENDED_MS = 700;
/** Long enough for every record to expire on any clock. */
const IDLE_MS = 600_000;

/** Exceeds both clock skew and recovery time. */
const CLOCK_AHEAD_MS = 300_000;

/**
 * After the faults end, checks that every lock is available, tokens increase after worst-case data loss, a dead
 * minority goes unnoticed, and nothing leaks.
 */
export async function runFinalPhase({
  simulation,
  scene: scenario,
  connect,
  until,
}: FinalPhaseOptions): Promise<Violation[]> {
  const { time, servers } = simulation;
  const violations: Violation[] = [];
  const fail = (promise: string, text: string) =>
    void violations.push({ promise, at: time.nowMs, ops: [], text });
  const { names } = scenario.behavior;

  checkKeysHaveTtl();
  const sweeper = connect(simulation.addClient("sweeper"));
  await acquireEveryLock("sweeper");
  // The most recently restarted nodes only just received their first request. Wait again so all nodes can vote.
  await until(maxRecoveryMs(scenario));
  await acquireEveryLock("sweeper again");
  await until(1000);
  await checkTokenAfterDataLoss();
  // The last lease needed only some of the restarted nodes. Let the rest resume voting before taking more down.
  await until(maxRecoveryMs(scenario));
  await acquireEveryLock("sweeper after the loss");
  await until(1000);
  await checkMinorityOutage();
  for (const server of servers) server.heal();
  // An unresponsive node executes its pending requests when its pause ends.
  await until(2 * IDLE_MS);
  checkNoKeysRemain();
  return violations;

  /** Every lock must be available once a majority of nodes is voting again. */
  async function acquireEveryLock(clientLabel: string): Promise<void> {
    for (const name of names) await acquireAndRelease(clientLabel, sweeper, name);
  }

  /** Returns the lease's fencing token. */
  async function acquireAndRelease(
    clientLabel: string,
    locks: Locks,
    name: string,
  ): Promise<number | undefined> {
    const waitMs = Math.ceil(MAX_HOLD_TTLS * scenario.behavior.ttlMs + maxRecoveryMs(scenario)) + MARGIN_MS;
    const deadline = time.nowMs + waitMs;
    for (;;) {
      const outcome = await settle(waitMs + MARGIN_MS, locks.acquire(name, { ttlMs: 2000, waitMs }));
      if (outcome.value) {
        await settle(MARGIN_MS, outcome.value.release());
        return outcome.value.fence;
      }
      if (outcome.code !== "unavailable" || time.nowMs > deadline) {
        fail("orphans", `${clientLabel} could not get "${name}" in ${waitMs} ms: ${outcome.failureReason}`);
        return undefined;
      }
      await until(RETRY_DELAY_MS);
    }
  }

  /**
   * Sets up a case that random faults rarely produce. A bare majority issues a token while its clocks are far ahead.
   * All but one of those nodes are then replaced, and the survivor misses the next vote.
   */
  async function checkTokenAfterDataLoss(): Promise<void> {
    const name = "forgotten";
    const majority = Math.floor(servers.length / 2) + 1;
    const withLostVotes = (client: SimulatedClient, urls: readonly string[]): SimulatedClient => ({
      ...client,
      fetch: async (url, init) => {
        const isLost =
          urls.some((nodeUrl) => String(url).startsWith(nodeUrl)) && String(init?.body).includes(name);
        if (isLost) throw new TypeError("fetch failed");
        return client.fetch(url, init);
      },
    });
    const [earlyClient, lateClient] = [simulation.addClient("early"), simulation.addClient("late")];
    for (const server of servers.slice(0, majority)) server.stepClock(CLOCK_AHEAD_MS);
    earlyClient.machine.stepWall(2 * CLOCK_AHEAD_MS);
    const firstFence = await acquireAndRelease(
      "early",
      connect(withLostVotes(earlyClient, earlyClient.urls.slice(majority))),
      name,
    );

    for (const server of servers.slice(1, majority)) {
      server.restart(0, "lost");
      server.stepClock(-CLOCK_AHEAD_MS);
    }
    const nextFence = await acquireAndRelease(
      "late",
      connect(withLostVotes(lateClient, lateClient.urls.slice(0, 1))),
      name,
    );
    if (firstFence && nextFence && nextFence <= firstFence)
      fail("fences", `after a minority had forgotten it, ${firstFence} was followed by ${nextFence}`);
  }

  /** Tests uncontended acquires while a minority of nodes is down. */
  async function checkMinorityOutage(): Promise<void> {
    const random = simulation.random("the dead");
    const minoritySize = Math.ceil(servers.length / 2) - 1;
    const isUnresponsive = random.chance(0.5);
    const firstIndex = random.whole(0, servers.length - 1);
    for (let i = 0; i < minoritySize; i++) {
      const server = servers[(firstIndex + i) % servers.length];
      if (isUnresponsive) server?.pause(IDLE_MS);
      else server?.restart(IDLE_MS, "kept");
    }
    const prober = connect(simulation.addClient("prober"));
    const outageLabel = `${minoritySize} of ${servers.length} nodes ${isUnresponsive ? "silent" : "gone"}`;
    for (const name of names) {
      const startedAt = time.nowMs;
      const outcome = await settle(MARGIN_MS, prober.tryAcquire(name, { ttlMs: 2000 }));
      const elapsedMs = Math.round(time.nowMs - startedAt);
      if (!outcome.value)
        fail(
          "minority",
          `with ${outageLabel}, nobody could get "${name}" after ${elapsedMs} ms: ${outcome.failureReason}`,
        );
      else if (elapsedMs > UNCONTENDED_MS)
        fail("minority", `with ${outageLabel}, "${name}" took ${elapsedMs} ms`);
      const released = outcome.value && (await settle(MARGIN_MS, outcome.value.release()));
      if (released && released.value !== "released")
        fail(
          "minority",
          `with ${outageLabel}, a release of "${name}" said ${released.value ?? released.failureReason}`,
        );
    }
  }

  /** Waits for a call and returns its result or failure reason. */
  async function settle<Value>(limitMs: number, call: Promise<Value | null>): Promise<Outcome<Value>> {
    let result: Outcome<Value> | undefined;
    call.then(
      (value) => {
        result = value === null ? { failureReason: "the lock is held" } : { value, failureReason: "" };
      },
      (error) => {
        result = { failureReason: String(error), code: (error as { code?: string }).code };
      },
    );
    await until(limitMs, () => result !== undefined);
    return result ?? { failureReason: "the call did not finish" };
  }

  function checkKeysHaveTtl(): void {
    for (const server of servers)
      for (const key of server.command("KEYS", "*") as string[])
        if (!isNodeKey(key) && server.command("PTTL", key) === -1) fail("leaks", `${key} has no TTL`);
  }

  function checkNoKeysRemain(): void {
    for (const [i, server] of servers.entries()) {
      const leftoverKeys = (server.command("KEYS", "*") as string[]).filter((key) => !isNodeKey(key));
      if (leftoverKeys.length > 0)
        fail("leaks", `redis-${i + 1} still has ${leftoverKeys.length} keys, such as ${leftoverKeys[0]}`);
    }
  }
}

interface Outcome<Value> {
  readonly value?: Value;
  readonly failureReason: string;
  readonly code?: string | undefined;
}

function isNodeKey(key: string): boolean {
  return key === `${NAMESPACE}:member`;
}
