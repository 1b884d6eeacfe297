import { inspect } from "node:util";
import { afterEach, expect, it, vi } from "vitest";
import type { Fault } from "../../packages/dev/gateway/index.ts";
import { type FaultyFetch, faultyFetch } from "../../packages/dev/testing/index.ts";
import { systemClock } from "../../packages/sdk/core/clock.ts";
import {
  createLocks,
  type Lease,
  type LockEvent,
  type Locks,
  restStore,
} from "../../packages/sdk/core/index.ts";
import { eventually } from "../core/waiting/waiter-and-queue-helpers.ts";
import { type Fixture, onEveryEngine, TOKEN } from "../support/fixture.ts";
import { keysOf } from "../support/match-requests-by-lock.ts";

const WRONG_TOKEN = "the-wrong-secret-token";
const ATTEMPT = "attempt-id-of-the-caller";
const NAMESPACE = "secrets";

interface Scene {
  /** Calls a function, and records its result or error. */
  hear<T>(work: Promise<T> | undefined | (() => T | Promise<T>)): Promise<T | undefined>;
  readonly locks: Locks;
  readonly name: string;
  readonly f: Fixture;
  /** Creates a client with the same options as `locks` but a custom `fetch`. */
  client(fetch: typeof globalThis.fetch, token?: string): Locks;
}

const held = { ttlMs: 2000, attemptId: ATTEMPT };

// See test/properties/invalid-responses.simulation.test.ts for servers that echo the request.
const paths: Record<string, (scene: Scene) => Promise<unknown>> = {
  "acquire, extend, release": async ({ hear, locks, name }) => {
    const lease = await hear(locks.acquire(name, { ...held, renew: true, metadata: { job: 1 } }));
    await hear(lease?.extend());
    await hear(locks.inspect(name));
    await hear(lease?.release());
    await hear(lease?.extend());
  },
  "a contended lock and an acquire timeout": async ({ hear, f, locks, name }) => {
    const lease = await f.client().locks.acquire(name);
    await hear(locks.tryAcquire(name, held));
    await hear(locks.acquire(name, { ...held, waitMs: 50 }));
    await hear(locks.acquire(name, { ...held, signal: AbortSignal.timeout(50) }));
    await lease.release();
  },
  "a force-released lease": async ({ hear, locks, name }) => {
    const lease = (await hear(locks.acquire(name, held))) as Lease;
    await hear(locks.forceRelease(name));
    await hear(lease.extend());
    await hear(async () => lease.signal.throwIfAborted());
    await hear(lease.release());
  },
  "an expired lease whose attemptId is reused": async ({ hear, locks, name }) => {
    const lease = (await hear(locks.acquire(name, { ...held, ttlMs: 300 }))) as Lease;
    await eventually(() => lease.signal.aborted, true);
    await hear(async () => lease.signal.throwIfAborted());
    await hear(lease.release());
    await hear(locks.acquire(name, held));
  },
  "a renewal that ends at maxHoldMs": async ({ hear, locks, name }) => {
    const lease = (await hear(
      locks.acquire(name, { ...held, ttlMs: 300, renew: { maxHoldMs: 400 } }),
    )) as Lease;
    await eventually(() => lease.signal.aborted, true);
    await hear(async () => lease.signal.throwIfAborted());
  },
  "a lock key that holds other data": async ({ hear, f, locks, name }) => {
    const { locks: other, network } = f.client({ namespace: NAMESPACE });
    await other.inspect(name);
    for (const key of network.requests.flatMap(keysOf)) await f.gateway.command("SET", key, "something else");
    await hear(locks.acquire(name, held));
  },
  "a wrong token": async ({ hear, client, name }) => {
    await hear(client(fetch, WRONG_TOKEN).acquire(name, held));
  },
  "invalid arguments": async ({ hear, locks, name }) => {
    await hear(locks.acquire(name, { ...held, ttlMs: -1 }));
    await hear(locks.acquire(name, { attemptId: `${ATTEMPT} ` }));
    await hear(() => restStore({ url: "http://127.0.0.1", token: `${TOKEN}\n` }));
    await hear(() => restStore({ url: `http://u:${TOKEN}@127.0.0.1`, token: TOKEN }));
    await hear(() => restStore({ url: `http://127.0.0.1/?_token=${TOKEN}`, token: TOKEN }));
    const lease = (await hear(locks.acquire(name, held))) as Lease;
    await hear(() => locks.adopt({ ...lease.handOver(), owner: `${lease.owner} ` }));
    await hear(() => locks.adopt({ ...lease.handOver(), mode: "?" }));
    await hear(() => locks.adopt(lease.handOver()));
  },
};

const faults: Record<string, Omit<Fault, "times">> = {
  "lost replies": { action: "drop-reply" },
  "lost requests": { action: "drop-request" },
  hangs: { action: "hang" },
  "server errors": { action: "status", status: 500 },
  "script cache flushes": { action: "flush-scripts" },
  "duplicated requests": { action: "duplicate" },
  "late replies": { action: "delay-reply", delayMs: 120 },
};
for (const [what, fault] of Object.entries(faults))
  paths[`${what} on every request`] = async ({ hear, f, locks, name }) => {
    const lease = (await hear(locks.acquire(name, { ...held, renew: true }))) as Lease;
    f.gateway.faults.inject({ ...fault, times: Number.POSITIVE_INFINITY });
    await hear(locks.tryAcquire(f.name(), { ttlMs: 300, attemptId: ATTEMPT }));
    await hear(lease.extend(2500));
    await hear(lease.release());
    await hear(locks.inspect(name));
    f.gateway.faults.clear();
  };

const printed = (["log", "info", "warn", "error", "debug"] as const).map((verb) => vi.spyOn(console, verb));
afterEach(() => {
  for (const spy of printed) spy.mockClear();
});

/** Every way a log, debugger, or template could display a value, except a lease's JSON. */
function everyText(thing: unknown): string[] {
  const shown = [inspect(thing, { depth: 10, showHidden: true }), String(thing)];
  if (!(thing instanceof Error)) return shown;
  return [...shown, JSON.stringify(thing), thing.message, String(thing.stack), ...everyText(thing.cause)];
}

/** The text around a secret, for the failure message. */
function around(secret: string, text: string): string[] {
  const at = text.indexOf(secret);
  return at < 0 ? [] : [text.slice(Math.max(0, at - 80), at + 80)];
}

/** This file's secrets, plus every owner token that was sent. */
function secretsIn(words: readonly string[]): Set<string> {
  const owners = words.flatMap((word) => word.split(" ")).filter((part) => /^[\w-]{22}$/.test(part));
  return new Set([TOKEN, WRONG_TOKEN, ATTEMPT, ...owners]);
}

onEveryEngine("P10 secrets stay secret", (f) => {
  for (const [path, walk] of Object.entries(paths))
    it(`no database token, owner token, or attempt ID leaks into errors, events, logs, or URLs: ${path}`, async () => {
      const events: LockEvent[] = [];
      const things: unknown[] = [];
      const networks: FaultyFetch[] = [];
      const keep = <T>(thing: T): T => {
        things.push(thing);
        return thing;
      };
      const client: Scene["client"] = (next, token = TOKEN) => {
        const network = faultyFetch(next);
        networks.push(network);
        const store = restStore({
          url: f.gateway.url,
          token,
          timeoutMs: 100,
          retry: { minDelayMs: 10 },
          fetch: network.fetch,
        });
        return createLocks({
          store: keep(store),
          namespace: NAMESPACE,
          onEvent: (event) => events.push(event),
        });
      };
      const hear: Scene["hear"] = async (work) => {
        try {
          return keep(await (typeof work === "function" ? work() : work));
        } catch (error) {
          keep(error);
        }
      };
      await walk({ f, name: f.name(), hear, client, locks: keep(client(fetch)) });

      const sent = networks.flatMap(({ requests }) => requests);
      const texts = [
        ...things.flatMap(everyText),
        JSON.stringify(events),
        ...printed.map((spy) => inspect(spy.mock.calls, { depth: 10 })),
        ...sent.map(({ url }) => url),
      ];
      for (const secret of secretsIn(sent.flatMap(({ commands }) => commands.flat())))
        expect(texts.flatMap((text) => around(secret, text))).toEqual([]);
    });

  it("owner tokens consist of at least 128 bits from crypto.getRandomValues", async () => {
    // Random bytes are buffered for multiple tokens, so drain the buffer before and after mocking.
    const drain = () => systemClock.randomBytes(1024);
    drain();
    const mathRandom = vi.spyOn(Math, "random");
    let bytes = 0;
    const entropy = vi.spyOn(crypto, "getRandomValues").mockImplementation((array) => {
      bytes += array?.byteLength ?? 0;
      return array;
    });
    try {
      const { locks } = f.client();
      const [one, two] = [await locks.acquire(f.name()), await locks.acquire(f.name())];
      // Constant bytes produce a constant token, so the token has no other input.
      expect(one.owner).toBe(two.owner);
      expect(bytes / 2).toBeGreaterThanOrEqual(16);
      expect(mathRandom).not.toHaveBeenCalled();
    } finally {
      entropy.mockRestore();
      mathRandom.mockRestore();
      drain();
    }
    const { locks } = f.client();
    // The caller can choose the attempt ID, but not the owner token.
    const takes = [
      () => locks.acquire(f.name()),
      () => locks.acquire(f.name(), { attemptId: ATTEMPT }),
      () => locks.acquireAll([f.name(), f.name()]),
    ];
    const owners = await Promise.all(
      Array.from({ length: 100 }, async (_, i) => (await takes[i % 3]?.())?.owner),
    );
    expect(new Set(owners).size).toBe(100);
    // Each character has 64 possible values, or 6 bits.
    for (const owner of owners) expect(owner).toMatch(/^[\w-]{22,}$/);
  });
});
