import { describe, expect, it } from "vitest";
import type { RecordedRequest } from "../../../packages/dev/testing/index.ts";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { type Client, onEveryEngine } from "../../support/fixture.ts";
import { interruptAtEveryPoint, outcomeOf } from "./interrupt-script-helper.ts";

// Tests the fault guarantees shared by `update` and `transaction`. Their own folders cover the rest.

interface Write {
  readonly locks: Locks;
  readonly names: readonly string[];
  readonly key: string;
  readonly options?: { readonly ttlMs: number; readonly renew?: boolean };
  /** Runs under the locks, before the write is sent. */
  readonly meanwhile?: () => Promise<unknown>;
}

interface Writer {
  readonly title: string;
  readonly lockCount: number;
  /** Writes "mine" to a key that does not exist. */
  write(write: Write): Promise<unknown>;
  /** The key's value after each write command. */
  readonly values: readonly string[];
}

const update: Writer = {
  title: "update",
  lockCount: 1,
  async write({ locks, names: [lock = ""], key, options, meanwhile }) {
    const change = async () => {
      await meanwhile?.();
      return "mine";
    };
    expect(await locks.update(key, change, { lock, ...options })).toBe("mine");
  },
  values: ["mine"],
};

/** Appends, so the value shows which writes ran and how often. */
const transaction = (lockCount: number): Writer => ({
  title: `a transaction with ${lockCount} locks`,
  lockCount,
  write: ({ locks, names, key, options, meanwhile }) =>
    locks.transaction(
      names,
      [],
      async () => {
        await meanwhile?.();
        return ["mi", "ne"].map((part) => ["APPEND", key, part]);
      },
      options,
    ),
  values: ["mi", "mine"],
});

const isWrite = (commands: readonly (readonly string[])[]) =>
  commands.flat().some((word) => word === "mine" || word === "APPEND");

/** Prefix of the keys whose writes `changingWrite` intercepts. */
const VICTIM = "victim-";
const TOO_LARGE = "ERR max request size exceeded. Limit: 10485760 bytes, Actual: 12000091 bytes";
const LONG_KEY = "ERR max key size exceeded. Limit: 32768 bytes, Actual: 40000 bytes";
const USED_UP = "ERR max requests limit exceeded. Limit: 500000, Usage: 500000";

/** Intercepts a request. `send` forwards it to the database. */
type Change = (send: () => Promise<Response>) => Promise<Response>;

const breakOff: Change = () => Promise.reject(new TypeError("fetch failed"));

function refuse(error: string, status = 400): Change {
  return async () => Response.json({ error }, { status });
}

function afterRunning(change: Change): Change {
  return (send) => send().then(() => change(send));
}

for (const { title, lockCount, write, values } of [update, transaction(1), transaction(2)])
  onEveryEngine(`${title} under faults`, (fixture) => {
    const read = (key: string) => fixture.gateway.command("GET", key);
    const forceRelease = (name: string | undefined) => fixture.client().locks.forceRelease(name as string);

    function scene() {
      const names = Array.from({ length: lockCount }, () => fixture.name()).sort();
      return { names, key: fixture.name() };
    }

    /** A client with the scripts already loaded. */
    async function client(fetch?: typeof globalThis.fetch): Promise<Client> {
      const warm = fixture.client(fetch && { fetch });
      await write({ locks: warm.locks, ...scene() });
      warm.network.clear();
      return warm;
    }

    async function listHolders(names: readonly string[]) {
      const { locks } = fixture.client();
      return (await Promise.all(names.map((name) => locks.inspect(name)))).flatMap(({ holders }) => holders);
    }

    describe("when a lease is no longer held", () => {
      it.each([0, -1])(
        "writes nothing and releases any other locks if the lock at index %i was force-released",
        async (at) => {
          const { names, key } = scene();
          const { locks, network } = await client();
          network.fail({ action: "duplicate", when: isWrite });
          const late = write({ locks, names, key, meanwhile: () => forceRelease(names.at(at)) });
          await expect(late).rejects.toMatchObject({ code: "lost", reason: "taken" });
          expect(await read(key)).toBeNull();
          expect(await listHolders(names)).toEqual([]);
        },
      );

      it.each(["once", "twice"])(
        "writes nothing if the lease expires while the write is in flight and the write arrives %s",
        async (times) => {
          const { names, key } = scene();
          const { locks, network } = await client();
          network.fail({ action: "delay-request", delayMs: 700, when: isWrite });
          if (times === "twice") network.fail({ action: "duplicate", when: isWrite });
          const late = write({ locks, names, key, options: { ttlMs: 500, renew: false } });
          await expect(late).rejects.toMatchObject({ code: "lost", reason: "expired" });
          expect(await read(key)).toBeNull();
        },
      );
    });

    it.each(["mine", "theirs"])(
      "P3 the key keeps the value %j if the acquire and write requests are delivered again later",
      async (value) => {
        const { names, key } = scene();
        const { locks, network } = await client();
        await write({ locks, names, key });
        if (value === "theirs")
          await fixture.client().locks.update(key, () => value, { lock: names[0] as string });
        expect(network.requests).toHaveLength(2);
        for (const request of network.requests as RecordedRequest[]) await fixture.deliver(request);
        expect([network.requests.length, await read(key)]).toEqual([2, value]);
      },
    );

    /** A `fetch` that applies `change` to the first write request and `later` to its retries. */
    function changingWrite(change: Change, later: Change = (send) => send()): typeof fetch {
      let count = 0;
      return (url, init) => {
        const send = () => fetch(url, init);
        const body = String(init?.body);
        if (!body.includes(":receipt:") || !body.includes(VICTIM)) return send();
        return count++ === 0 ? change(send) : later(send);
      };
    }

    it("P3 a retried write succeeds without being applied again, even after 20 other updates", async () => {
      const { names } = scene();
      const key = VICTIM + fixture.name();
      const { locks } = await client(
        changingWrite(async (send) => {
          await send();
          const others = fixture.client().locks;
          for (let i = 0; i < 20; i++)
            await others.update(key, (value) => `${value}.`, { lock: names[0] as string });
          throw new TypeError("fetch failed");
        }),
      );
      await write({ locks, names, key });
      expect(await read(key)).toBe(`mine${".".repeat(20)}`);
    });

    it("the key that deduplicates retried writes expires one minute after the lease", async () => {
      const { locks, network } = await client();
      await write({ locks, ...scene(), options: { ttlMs: 600_000 } });
      const receipt = network.requests
        .flatMap(({ commands }) => commands.flat())
        .find((word) => word.includes(":receipt:"));
      const leftMs = Number(await fixture.gateway.command("PTTL", receipt as string));
      expect(leftMs).toBeGreaterThan(650_000);
      expect(leftMs).toBeLessThanOrEqual(660_000);
    });

    it.each<[string, string, Change, Change | undefined]>([
      ["a request that is too large", "refused: null", refuse(TOO_LARGE), refuse(TOO_LARGE)],
      ["a key that is too long", "refused: null", refuse(LONG_KEY), refuse(LONG_KEY)],
      ["a reply that is too large", "written: mine", afterRunning(refuse(TOO_LARGE)), undefined],
      [
        "a reply that is too large, then an exceeded quota",
        "unknown-outcome: mine",
        afterRunning(refuse(TOO_LARGE)),
        refuse(USED_UP),
      ],
      ["an exceeded quota", "refused: null", refuse(USED_UP), undefined],
      ["an out-of-memory error", "refused: null", refuse("OOM command not allowed"), undefined],
      ["a revoked token", "unauthorized: null", refuse("Unauthorized", 401), undefined],
      [
        "a lost reply, then an exceeded quota",
        "unknown-outcome: mine",
        afterRunning(breakOff),
        refuse(USED_UP),
      ],
      [
        "an unknown command in the script",
        "unknown-outcome: mine",
        afterRunning(refuse("ERR unknown command")),
        undefined,
      ],
    ])("after %s, the outcome and stored value are %j", async (_, expected, first, later) => {
      const key = VICTIM + fixture.name();
      const { locks } = await client(changingWrite(first, later));
      const outcome = await outcomeOf(write({ locks, names: scene().names, key }));
      expect(`${outcome}: ${await read(key)}`).toBe(expected);
    });

    it("pipelined writes that were applied reject with unknown-outcome if their retries are rejected", async () => {
      let isUsedUp = false;
      const { promise: hasShared, resolve: noteShared } = Promise.withResolvers<void>();
      const { locks } = await client(async (url, init) => {
        const body = String(init?.body);
        if (!body.includes(":receipt:") || !body.includes(VICTIM)) return fetch(url, init);
        if (isUsedUp) return Response.json({ error: USED_UP }, { status: 400 });
        const response = await fetch(url, init);
        // The first writes occupy every connection, so the rest are pipelined.
        if (!String(url).endsWith("/pipeline")) return hasShared.then(() => response);
        isUsedUp = true;
        noteShared();
        return Response.json({ error: TOO_LARGE }, { status: 400 });
      });
      const keys = Array.from({ length: 40 }, () => VICTIM + fixture.name());
      const { promise: areAllHeld, resolve: noteAllHeld } = Promise.withResolvers<void>();
      let held = 0;
      const meanwhile = () => {
        if (++held === keys.length) noteAllHeld();
        return areAllHeld;
      };
      const outcomes = await Promise.all(
        keys.map(async (key) => {
          const outcome = await outcomeOf(write({ locks, names: scene().names, key, meanwhile }));
          return `${outcome}: ${await read(key)}`;
        }),
      );
      expect(outcomes).not.toContain("refused: mine");
      expect(outcomes).toContain("unknown-outcome: mine");
    });

    it("P13 an interrupted write reports unknown-outcome, not lost, if its lock is force-released before the retry", async () => {
      const { outcomes } = await interruptAtEveryPoint(fixture, async (stop) => {
        const { names, key } = scene();
        const { locks } = await client(async (url, init) => {
          const response = await fetch(url, init);
          if (response.status !== 200) await forceRelease(names.at(-1));
          return response;
        });
        stop(isWrite);
        return `${await outcomeOf(write({ locks, names, key }))}: ${await read(key)}`;
      });
      const unknown = [null, ...values].map((value) => `unknown-outcome: ${value}`);
      expect(outcomes).toEqual([...unknown, "written: mine"]);
    });
  });
