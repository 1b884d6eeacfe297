import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import { createLocks, quorumStore, restStore } from "../../../../packages/sdk/core/index.ts";
import { createMutexes } from "../../../../packages/sdk/core/mutex/index.ts";
import { onEveryEngine, TOKEN } from "../../../support/fixture.ts";
import { STALL_MS } from "../../../support/timing-tolerance.ts";

const increment = (value: string | null) => String(Number(value) + 1);

onEveryEngine("update", (fixture) => {
  const redis = (...args: (string | number)[]) => fixture.gateway.command(...args);
  const isFree = async (name: string) => (await fixture.client().locks.inspect(name)).holders.length === 0;

  describe("writing a string value", () => {
    it("creates, changes, and deletes the value, and returns the new value", async () => {
      const { locks } = fixture.client();
      const key = fixture.name();
      const seen: (string | null)[] = [];
      for (const next of ["a", "", '{"é":"😀"}', null]) {
        const change = (value: string | null) => {
          seen.push(value);
          return next;
        };
        expect(await locks.update(key, change)).toBe(next);
        expect(await redis("GET", key)).toBe(next);
      }
      expect(seen).toEqual([null, "a", "", '{"é":"😀"}']);
    });

    it("leaves the value and its TTL unchanged if the callback returns undefined", async () => {
      const key = fixture.name();
      await redis("SET", key, "kept");
      expect(await fixture.client().locks.update(key, () => {}, { valueTtlMs: 1000 })).toBe("kept");
      expect([await redis("GET", key), await redis("PTTL", key)]).toEqual(["kept", -1]);
      expect(await isFree(key)).toBe(true);
    });

    it("writes nothing and releases the lock if the function throws", async () => {
      const key = fixture.name();
      const failure = new Error("no funds");
      await expect(fixture.client().locks.update(key, () => Promise.reject(failure))).rejects.toBe(failure);
      expect(await redis("GET", key)).toBeNull();
      expect(await isFree(key)).toBe(true);
    });

    it.each(["mine", null])(
      "rejects with conflict instead of writing %j if the key became a hash during the callback",
      async (value) => {
        const key = fixture.name();
        const change = () => redis("HSET", key, "a", "b").then(() => value);
        await expect(fixture.client().locks.update(key, change)).rejects.toMatchObject({ code: "conflict" });
        expect(await redis("TYPE", key)).toBe("hash");
      },
    );

    it("is available on createMutexes()", async () => {
      const locks = createMutexes({ store: restStore({ url: fixture.gateway.url, token: TOKEN }) });
      expect(await locks.update(fixture.name(), increment)).toBe("1");
    });
  });

  describe("locking", () => {
    it("waits for the lock named after the key, and reads the previous holder's write", async () => {
      const key = fixture.name();
      const holder = await fixture.client().locks.acquire(key);
      const { locks, events } = fixture.client();
      const updated = locks.update(key, increment);
      await vi.waitFor(() => expect(events).toContainEqual(expect.objectContaining({ type: "contended" })));
      await redis("SET", key, "41");
      await holder.release();
      expect(await updated).toBe("42");
    });

    it("uses the lock option as the lock name if it's given", async () => {
      const [key, lock] = [fixture.name(), fixture.name()];
      const named = await fixture.client().locks.update(key, (_, lease) => lease.name, { lock });
      expect([named, await redis("GET", key)]).toEqual([lock, lock]);
    });

    it.each([30_000, 1000 + STALL_MS])(
      "loses none of 20 concurrent changes, with leases of %i ms",
      async (ttlMs) => {
        const key = fixture.name();
        const changes = Array.from({ length: 20 }, () =>
          fixture.client().locks.update(key, increment, { ttlMs }),
        );
        expect(new Set(await Promise.all(changes)).size).toBe(20);
        expect(await redis("GET", key)).toBe("20");
      },
    );

    it("renews the lease while the function runs", async () => {
      const ttlMs = 900 + STALL_MS;
      const slow = () => sleep(ttlMs + 600, "done");
      expect(await fixture.client().locks.update(fixture.name(), slow, { ttlMs })).toBe("done");
    });
  });

  describe("the TTL of the value", () => {
    it.each([
      ["is preserved by default", {}, 50_000, 60_000],
      ["is replaced by valueTtlMs", { valueTtlMs: 5000 }, 1, 5000],
    ])("%s", async (_, options, min, max) => {
      const key = fixture.name();
      await redis("SET", key, "1", "PX", 60_000);
      await fixture.client().locks.update(key, increment, options);
      expect(await redis("GET", key)).toBe("2");
      expect(await redis("PTTL", key)).toSatisfy((ms: number) => ms >= min && ms <= max);
    });

    it("is set by initialValueTtlMs only when the key is new", async () => {
      const { locks } = fixture.client();
      const key = fixture.name();
      await locks.update(key, increment, { initialValueTtlMs: 60_000 });
      await locks.update(key, increment, { initialValueTtlMs: 3_600_000 });
      expect(await redis("GET", key)).toBe("2");
      expect(await redis("PTTL", key)).toSatisfy((ms: number) => ms > 50_000 && ms <= 60_000);
    });
  });

  describe("conflict detection", () => {
    it.each([
      ["has expired", "1", ["PEXPIRE", 0], "none"],
      ["was deleted", "1", ["DEL"], "none"],
      ["was changed", "1", ["SET", "7"], "7"],
      ["was changed to the same new value", "1", ["SET", "2"], "2"],
      ["was created", null, ["SET", ""], ""],
      ["has become a list", null, ["RPUSH", "a"], "list"],
    ] as const)(
      "rejects with conflict and writes nothing if, after the read, the key %s",
      async (_, before, [command, ...args], after) => {
        for (const [result, options] of [["2"], ["2", { valueTtlMs: 60_000 }], [null]] as const) {
          const key = fixture.name();
          if (before !== null) await redis("SET", key, before, "PX", 60_000);
          const change = () => redis(command, key, ...args).then(() => result);
          await expect(fixture.client().locks.update(key, change, options)).rejects.toMatchObject({
            code: "conflict",
            lock: key,
            message: expect.stringContaining("nothing was written"),
          });
          const type = String(await redis("TYPE", key));
          expect([type === "string" ? await redis("GET", key) : type, await isFree(key)]).toEqual([
            after,
            true,
          ]);
        }
      },
    );

    it("loses no successful update when two namespaces both claim the same key", async () => {
      const key = fixture.name();
      const store = restStore({ url: fixture.gateway.url, token: TOKEN });
      const add = (namespace: string) =>
        createLocks({ store, namespace, plainKeysNamespace: namespace }).update(key, (value) =>
          sleep(20, increment(value)),
        );
      const calls = Array.from({ length: 10 }, (_, i) => add(i % 2 ? "production" : "preview"));
      const outcomes = await Promise.all(
        calls.map((call) =>
          call.then(
            () => "returned",
            ({ code }) => code,
          ),
        ),
      );
      expect(new Set(outcomes)).toEqual(new Set(["returned", "conflict"]));
      expect(await redis("GET", key)).toBe(String(outcomes.filter((one) => one === "returned").length));
    });
  });

  describe("invalid input", () => {
    it("rejects with kind-mismatch and releases the lock if the key isn't a string", async () => {
      const key = fixture.name();
      await redis("HSET", key, "field", "1");
      const change = vi.fn(increment);
      await expect(fixture.client().locks.update(key, change)).rejects.toMatchObject({
        code: "kind-mismatch",
        lock: key,
      });
      expect(change).not.toHaveBeenCalled();
      expect(await isFree(key)).toBe(true);
    });

    it.each([42, { total: 1 }, "\ud83d"])(
      "rejects with invalid-argument and releases the lock if the callback returns %j",
      async (result) => {
        const key = fixture.name();
        await expect(fixture.client().locks.update(key, () => result as string)).rejects.toMatchObject({
          code: "invalid-argument",
          message: expect.stringContaining("nothing was written"),
        });
        expect([await redis("GET", key), await isFree(key)]).toEqual([null, true]);
      },
    );

    it.each([
      ["an empty key", ["", increment], "needs a key"],
      ["a lone surrogate", ["\ud83d", increment], "needs a key"],
      ["a key that belongs to Holdfast", ["holdfast:{a}", increment], "belong to Holdfast"],
      ["options before the function", ["key", {}, increment], "update(key, fn, options)"],
      ["a misspelled option", ["key", increment, { valueTtl: 1 }], "valueTtlMs"],
      ["a TTL of 0", ["key", increment, { valueTtlMs: 0 }], "valueTtlMs"],
      ["an initial TTL of 0", ["key", increment, { initialValueTtlMs: 0 }], "initialValueTtlMs"],
      [
        "valueTtlMs combined with initialValueTtlMs",
        ["key", increment, { valueTtlMs: 1, initialValueTtlMs: 1 }],
        "either",
      ],
      ["an attemptId", ["key", increment, { attemptId: "shared-attempt" }], "attemptId"],
    ])("P12 rejects %s, without sending a request", async (_, args, text) => {
      const { locks, network } = fixture.client();
      await expect(locks.update(...(args as Parameters<typeof locks.update>))).rejects.toMatchObject({
        code: "invalid-argument",
        message: expect.stringContaining(text),
      });
      expect(network.requests).toEqual([]);
    });

    it("rejects on a quorum store without sending a request", async () => {
      const fetch = vi.fn();
      const nodes = [1, 2, 3].map((n) => restStore({ url: `http://127.0.0.1:${n}`, token: TOKEN, fetch }));
      await expect(createLocks({ store: quorumStore(nodes) }).update("key", increment)).rejects.toMatchObject(
        {
          code: "invalid-argument",
          message: expect.stringContaining("a single database"),
        },
      );
      expect(fetch).not.toHaveBeenCalled();
    });
  });
});
