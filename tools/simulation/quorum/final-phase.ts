import type { Violation } from "../../../packages/dev/testing/history/index.ts";
import type { SimulatedClient, Simulation } from "../../../packages/dev/testing/simulation/index.ts";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { NAMESPACE } from "../code-under-test.ts";
import { mendMs, type QuorumScene } from "./scenario.ts";

interface Finale {
  readonly simulation: Simulation;
  readonly scene: QuorumScene;
  connect(client: SimulatedClient): Locks;
  /** Advances time by `ms`, or until `done` returns true. */
  until(ms: number, done?: () => boolean): Promise<void>;
}

/** How long an abandoned lease can keep renewing itself, in TTLs, with a margin. */
const MAX_HOLD_TTLS = 10;
const MARGIN_MS = 60_000;
/** Retry delay after an `unavailable` error. */
const AGAIN_MS = 1000;
/** Without other faults, a dead or unresponsive minority must not delay anyone. */
const UNCONTENDED_MS = 700;
/** Long enough for every record to expire on any clock. */
const IDLE_MS = 600_000;

/** Exceeds both clock skew and recovery time. */
const AHEAD_MS = 300_000;

/**
 * After the faults end, checks that every lock is available, tokens increase after worst-case data loss, a dead
 * minority goes unnoticed, and nothing leaks.
 */
export async function finale({ simulation, scene, connect, until }: Finale): Promise<Violation[]> {
  const { time, servers } = simulation;
  const violations: Violation[] = [];
  const fail = (promise: string, text: string) =>
    void violations.push({ promise, at: time.nowMs, ops: [], text });
  const { names } = scene.habits;

  keysWithoutEnd();
  const sweeper = connect(simulation.addClient("sweeper"));
  await sweep("sweeper");
  // The most recently restarted nodes only just received their first request. Wait again so all nodes can vote.
  await until(mendMs(scene));
  await sweep("sweeper again");
  await until(1000);
  await forgetToken();
  // The last lease needed only some of the restarted nodes. Let the rest resume voting before taking more down.
  await until(mendMs(scene));
  await sweep("sweeper after the loss");
  await until(1000);
  await dead();
  for (const server of servers) server.heal();
  // An unresponsive node executes its pending requests when its pause ends.
  await until(2 * IDLE_MS);
  keysAtTheEnd();
  return violations;

  /** Every lock must be available once a majority of nodes is voting again. */
  async function sweep(who: string): Promise<void> {
    for (const name of names) await takeAndRelease(who, sweeper, name);
  }

  /** Returns the lease's fencing token. */
  async function takeAndRelease(who: string, locks: Locks, name: string): Promise<number | undefined> {
    const waitMs = Math.ceil(MAX_HOLD_TTLS * scene.habits.ttlMs + mendMs(scene)) + MARGIN_MS;
    const by = time.nowMs + waitMs;
    for (;;) {
      const got = await ended(waitMs + MARGIN_MS, locks.acquire(name, { ttlMs: 2000, waitMs }));
      if (got.value) {
        await ended(MARGIN_MS, got.value.release());
        return got.value.fence;
      }
      if (got.code !== "unavailable" || time.nowMs > by) {
        fail("orphans", `${who} could not get "${name}" in ${waitMs} ms: ${got.trouble}`);
        return undefined;
      }
      await until(AGAIN_MS);
    }
  }

  /**
   * Sets up a case that random faults rarely produce. A bare majority issues a token while its clocks are far ahead.
   * All but one of those nodes are then replaced, and the survivor misses the next vote.
   */
  async function forgetToken(): Promise<void> {
    const name = "forgotten";
    const majority = Math.floor(servers.length / 2) + 1;
    const losingVotes = (client: SimulatedClient, urls: readonly string[]): SimulatedClient => ({
      ...client,
      fetch: async (url, init) => {
        const isLost = urls.some((one) => String(url).startsWith(one)) && String(init?.body).includes(name);
        if (isLost) throw new TypeError("fetch failed");
        return client.fetch(url, init);
      },
    });
    const [early, late] = [simulation.addClient("early"), simulation.addClient("late")];
    for (const server of servers.slice(0, majority)) server.stepClock(AHEAD_MS);
    early.machine.stepWall(2 * AHEAD_MS);
    const first = await takeAndRelease(
      "early",
      connect(losingVotes(early, early.urls.slice(majority))),
      name,
    );

    for (const server of servers.slice(1, majority)) {
      server.restart(0, "lost");
      server.stepClock(-AHEAD_MS);
    }
    const next = await takeAndRelease("late", connect(losingVotes(late, late.urls.slice(0, 1))), name);
    if (first && next && next <= first)
      fail("fences", `after a minority had forgotten it, ${first} was followed by ${next}`);
  }

  /** Tests uncontended acquires while a minority of nodes is down. */
  async function dead(): Promise<void> {
    const random = simulation.random("the dead");
    const most = Math.ceil(servers.length / 2) - 1;
    const silent = random.chance(0.5);
    const first = random.whole(0, servers.length - 1);
    for (let i = 0; i < most; i++) {
      const server = servers[(first + i) % servers.length];
      if (silent) server?.pause(IDLE_MS);
      else server?.restart(IDLE_MS, "kept");
    }
    const prober = connect(simulation.addClient("prober"));
    const how = `${most} of ${servers.length} nodes ${silent ? "silent" : "gone"}`;
    for (const name of names) {
      const from = time.nowMs;
      const got = await ended(MARGIN_MS, prober.tryAcquire(name, { ttlMs: 2000 }));
      const tookMs = Math.round(time.nowMs - from);
      if (!got.value)
        fail("minority", `with ${how}, nobody could get "${name}" after ${tookMs} ms: ${got.trouble}`);
      else if (tookMs > UNCONTENDED_MS) fail("minority", `with ${how}, "${name}" took ${tookMs} ms`);
      const released = got.value && (await ended(MARGIN_MS, got.value.release()));
      if (released && released.value !== "released")
        fail("minority", `with ${how}, a release of "${name}" said ${released.value ?? released.trouble}`);
    }
  }

  /** Waits for a call and returns its result or failure reason. */
  async function ended<Value>(limitMs: number, call: Promise<Value | null>): Promise<Outcome<Value>> {
    let result: Outcome<Value> | undefined;
    call.then(
      (value) => {
        result = value === null ? { trouble: "the lock is held" } : { value, trouble: "" };
      },
      (error) => {
        result = { trouble: String(error), code: (error as { code?: string }).code };
      },
    );
    await until(limitMs, () => result !== undefined);
    return result ?? { trouble: "the call did not finish" };
  }

  function keysWithoutEnd(): void {
    for (const server of servers)
      for (const key of server.command("KEYS", "*") as string[])
        if (!isNodeKey(key) && server.command("PTTL", key) === -1) fail("leaks", `${key} has no TTL`);
  }

  function keysAtTheEnd(): void {
    for (const [i, server] of servers.entries()) {
      const left = (server.command("KEYS", "*") as string[]).filter((key) => !isNodeKey(key));
      if (left.length > 0) fail("leaks", `redis-${i + 1} still has ${left.length} keys, such as ${left[0]}`);
    }
  }
}

interface Outcome<Value> {
  readonly value?: Value;
  readonly trouble: string;
  readonly code?: string | undefined;
}

function isNodeKey(key: string): boolean {
  return key === `${NAMESPACE}:member`;
}
