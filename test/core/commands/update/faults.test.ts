import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "@upstash/redis";
import { describe, expect, it, vi } from "vitest";
import { createLocks, type Lease } from "../../../../packages/sdk/core/index.ts";
import { upstashStore } from "../../../../packages/sdk/stores/upstash/index.ts";
import { type Client, onEveryEngine, TOKEN } from "../../../support/fixture.ts";
import { interruptAtEveryPoint } from "../interrupt-script-helper.ts";

// ../write-faults.test.ts covers the guarantees shared by `update` and `transaction`.

const increment = (value: string | null) => String(Number(value) + 1);
const isWrite = (commands: readonly (readonly string[])[]) => commands.flat().includes("mine");
const ALWAYS = Number.POSITIVE_INFINITY;
const UNKNOWN = { code: "unknown-outcome", message: expect.stringContaining("may or may not") };

onEveryEngine("update under faults", (fixture) => {
  const read = (key: string) => fixture.gateway.command("GET", key);
  const successor = (key: string) => fixture.client().locks.update(key, () => "theirs");

  /** A client with the `update` scripts already loaded. */
  async function client(fetch?: typeof globalThis.fetch): Promise<Client> {
    const warm = fixture.client(fetch && { fetch });
    await warm.locks.update(fixture.name(), increment);
    warm.network.clear();
    return warm;
  }

  /** A `fetch` that sends the first write, runs `meanwhile`, and drops the response. */
  function losingReply(meanwhile: () => Promise<unknown>): typeof fetch {
    let isLost = false;
    return async (url, init) => {
      const response = await fetch(url, init);
      if (isLost || !String(init?.body).includes('"mine"')) return response;
      isLost = true;
      await meanwhile();
      throw new TypeError("fetch failed");
    };
  }

  it("rejects with the reason too-large and releases the lock if the value exceeds the reply size limit", async () => {
    const key = fixture.name();
    await fixture.gateway.command("SET", key, "a large value");
    const { locks } = await client(async (url, init) => {
      const response = await fetch(url, init);
      if (!String(init?.body).includes(key) || !(await response.clone().text()).includes("a large value"))
        return response;
      return Response.json({ error: "ERR max request size exceeded" }, { status: 400 });
    });
    await expect(locks.update(key, increment)).rejects.toMatchObject({
      code: "refused",
      reason: "too-large",
    });
    await vi.waitFor(async () => expect((await locks.inspect(key)).holders).toEqual([]));
  });

  describe("when the lease is no longer held", () => {
    it("rejects with lost and writes nothing after a forced release that the holder hasn't noticed", async () => {
      const key = fixture.name();
      const late = (await client()).locks.update(key, async () => {
        await fixture.client().locks.forceRelease(key);
        await successor(key);
        return "mine";
      });
      await expect(late).rejects.toMatchObject({ code: "lost", reason: "taken", lock: key });
      expect(await read(key)).toBe("theirs");
    });

    it("rejects with lost and writes nothing if the lock's key was deleted", async () => {
      const key = fixture.name();
      const late = (await client()).locks.update(key, async () => {
        await fixture.gateway.command("DEL", `holdfast:{${key}}`);
        return "mine";
      });
      await expect(late).rejects.toMatchObject({ code: "lost" });
      expect(await read(key)).toBeNull();
    });

    it("rejects with lost and writes nothing if the lease expired during the callback", async () => {
      const key = fixture.name();
      const late = (await client()).locks.update(key, () => sleep(600, "mine"), { ttlMs: 500, renew: false });
      await expect(late).rejects.toMatchObject({ code: "lost", reason: "expired" });
      expect(await read(key)).toBeNull();
    });

    it("rejects with lost and writes nothing if another client adopted and released the lease", async () => {
      const key = fixture.name();
      const handedOver = (await client()).locks.update(key, async (_, lease) => {
        await fixture.client().locks.adopt(lease.handOver()).release();
        return "mine";
      });
      await expect(handedOver).rejects.toMatchObject({ code: "lost" });
      expect(await read(key)).toBeNull();
    });

    it("rejects with invalid-argument and writes nothing if the callback released the lease", async () => {
      const key = fixture.name();
      const release = (_: unknown, lease: Lease) => lease.release().then(() => "mine");
      await expect((await client()).locks.update(key, release)).rejects.toMatchObject({
        code: "invalid-argument",
      });
      expect(await read(key)).toBeNull();
    });
  });

  describe("P3 when the write is retried after a lost reply", () => {
    it("succeeds without overwriting the next holder's value", async () => {
      const key = fixture.name();
      const { locks } = await client(losingReply(() => successor(key)));
      expect(await locks.update(key, () => "mine")).toBe("mine");
      expect(await read(key)).toBe("theirs");
    });

    it("still reports a conflict, even if later updates restored the key's original value", async () => {
      const key = fixture.name();
      const others = async () => {
        const { locks } = fixture.client();
        for (let i = 0; i < 20; i++) await locks.update(key, () => null);
      };
      const { locks } = await client(losingReply(others));
      const change = () => fixture.gateway.command("SET", key, "theirs").then(() => "mine");
      await expect(locks.update(key, change)).rejects.toMatchObject({ code: "conflict" });
      expect(await read(key)).toBeNull();
    });
  });

  describe("when the outcome of the write is unknown", () => {
    // Each of these retries for a whole lease, which takes 30 seconds in real time.
    it.concurrent.each([
      ["drop-reply", "mine"],
      ["drop-request", null],
    ] as const)(
      "rejects with unknown-outcome and releases the lock if no reply arrives (%s)",
      async (action, value) => {
        const key = fixture.name();
        const { locks, network } = await client();
        network.fail({ action, times: ALWAYS, when: isWrite });
        await expect(locks.update(key, () => "mine")).rejects.toMatchObject({ ...UNKNOWN, lock: key });
        expect(await read(key)).toBe(value);
        await vi.waitFor(async () => expect((await locks.inspect(key)).holders).toEqual([]));
      },
    );

    it("rejects with unknown-outcome if the Redis client retries on its own and only the retry is rejected", async () => {
      const key = fixture.name();
      const redis = new Redis({ url: fixture.gateway.url, token: TOKEN, responseEncoding: false });
      const locks = createLocks({ store: upstashStore(redis) });
      await locks.update(key, increment);
      const send = globalThis.fetch;
      const loseReply = () => Promise.reject(new TypeError("fetch failed"));
      const refusal = Response.json({ error: "ERR max requests limit exceeded" }, { status: 400 });
      const change = () => {
        globalThis.fetch = vi
          .fn(send)
          .mockImplementationOnce((...request) => send(...request).then(loseReply))
          .mockResolvedValueOnce(refusal);
        return "mine";
      };
      const outcome = await locks.update(key, change).catch((error) => error);
      globalThis.fetch = send;
      expect([outcome, await read(key)]).toMatchObject([UNKNOWN, "mine"]);
    });
  });

  describe("P13 when the script is interrupted after any of its commands", () => {
    it("an interrupted acquire still returns the current value", async () => {
      const { locks } = await client();
      const { points } = await interruptAtEveryPoint(fixture, async (stop) => {
        const key = fixture.name();
        await fixture.gateway.command("SET", key, "1");
        stop((commands) => commands.flat().includes(key));
        expect(await locks.update(key, increment)).toBe("2");
      });
      expect(points).toBeGreaterThanOrEqual(4);
    });

    it("the write happens once, and a waiter reads it", async () => {
      const { locks } = await client();
      const { points } = await interruptAtEveryPoint(fixture, async (stop) => {
        const key = fixture.name();
        let waiter: Promise<unknown> | undefined;
        await locks.update(key, async () => {
          waiter = fixture.client().locks.update(key, (value) => `${value}, then theirs`);
          await vi.waitFor(async () => expect((await locks.inspect(key)).waiting).toBe(1));
          stop(isWrite);
          return "mine";
        });
        await waiter;
        expect(await read(key)).toBe("mine, then theirs");
      });
      expect(points).toBeGreaterThanOrEqual(5);
    });

    it("a conflict is reported, even if the other writer has stored the same value", async () => {
      const { locks } = await client();
      const { points } = await interruptAtEveryPoint(fixture, async (stop) => {
        const key = fixture.name();
        const change = async () => {
          await fixture.gateway.command("SET", key, "mine");
          stop(isWrite);
          return "mine";
        };
        await expect(locks.update(key, change)).rejects.toMatchObject({ code: "conflict" });
      });
      expect(points).toBeGreaterThanOrEqual(4);
    });

    it("the retry doesn't overwrite a newer value, and an applied write is never reported as a conflict", async () => {
      const { outcomes } = await interruptAtEveryPoint(fixture, async (stop) => {
        const key = fixture.name();
        let replaced: unknown = "nothing";
        const { locks } = await client(async (url, init) => {
          const response = await fetch(url, init);
          if (response.status !== 200 && String(init?.body).includes('"mine"'))
            replaced = await fixture.gateway.command("SET", key, "theirs", "GET");
          return response;
        });
        stop(isWrite);
        const outcome = await locks.update(key, () => "mine").catch((error) => error.code);
        return `${outcome}: ${await read(key)} replaced ${replaced}`;
      });
      expect(outcomes).toEqual([
        "conflict: theirs replaced null",
        "unknown-outcome: theirs replaced null",
        "unknown-outcome: theirs replaced mine",
        "mine: theirs replaced mine",
        "mine: mine replaced nothing",
      ]);
    });
  });
});
