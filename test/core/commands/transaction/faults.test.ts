import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import type { RedisCommand } from "../../../../packages/sdk/core/index.ts";
import { type Client, onEveryEngine } from "../../../support/fixture.ts";
import { interruptAtEveryPoint, outcomeOf } from "../interrupt-script-helper.ts";

// ../write-faults.test.ts covers the guarantees shared by `update` and `transaction`.

const isCommit = (commands: readonly (readonly string[])[]) => commands.flat().includes("APPEND");

/** Appends each letter separately, so the value shows which writes ran and how often. */
const append = (key: string, letters = "abc"): RedisCommand[] =>
  [...letters].map((one) => ["APPEND", key, one]);

for (const lockCount of [1, 2])
  onEveryEngine(`a transaction with ${lockCount} locks under faults`, (fixture) => {
    const read = (key: string) => fixture.gateway.command("GET", key);

    function scene() {
      const names = Array.from({ length: lockCount }, () => fixture.name()).sort();
      return { names, key: fixture.name(), last: names.at(-1) as string };
    }

    async function expectFree(names: readonly string[]): Promise<void> {
      for (const name of names) expect((await fixture.client().locks.inspect(name)).holders).toEqual([]);
    }

    /** A client with the scripts already loaded. */
    async function client(fetch?: typeof globalThis.fetch): Promise<Client> {
      const warm = fixture.client(fetch && { fetch });
      const { names, key } = scene();
      await warm.locks.transaction(names, [], () => [["SET", key, 1]]);
      warm.network.clear();
      return warm;
    }

    it("renews the lease if the callback runs longer than the TTL", async () => {
      const { names, key } = scene();
      await (await client()).locks.transaction(names, [], () => sleep(1500, append(key)), { ttlMs: 1000 });
      expect(await read(key)).toBe("abc");
    });

    describe("P3 no write is applied twice", () => {
      it("reports success without writeReplies if the commit reply is lost", async () => {
        const { names, key } = scene();
        const { locks, network } = await client();
        network.fail({ action: "drop-reply", when: isCommit });
        const result = await locks.transaction(names, [], () => append(key));
        expect([result.written, result.writeReplies, await read(key)]).toEqual([true, undefined, "abc"]);
      });

      it("still rejects with command-failed if the reply to a failed write is lost", async () => {
        const { names, key } = scene();
        const { locks, network } = await client();
        network.fail({ action: "drop-reply", when: isCommit });
        const failed = locks.transaction(names, [], () => [
          ...append(key, "ab"),
          ["INCR", key],
          ...append(key),
        ]);
        await expect(failed).rejects.toMatchObject({ code: "command-failed", appliedWrites: 2 });
        expect(await read(key)).toBe("ab");
      });

      it("rejects with unknown-outcome if every commit reply is lost", async () => {
        const { names, key } = scene();
        const { locks, network } = await client();
        network.fail({ action: "drop-reply", times: Number.POSITIVE_INFINITY, when: isCommit });
        const unanswered = locks.transaction(names, [], () => append(key), { ttlMs: 1000 });
        await expect(unanswered).rejects.toMatchObject({ code: "unknown-outcome" });
        expect(await read(key)).toBe("abc");
      });
    });

    describe("P13 when the script is interrupted after any of its commands", () => {
      it("an interrupted acquire still returns the read replies", async () => {
        const { locks } = await client();
        const { outcomes } = await interruptAtEveryPoint(fixture, async (stop) => {
          const { names, key } = scene();
          await fixture.gateway.command("SET", key, "abc");
          stop((commands) => commands.flat().includes("STRLEN"));
          const { readReplies } = await locks.transaction(
            names,
            [
              ["STRLEN", key],
              ["GET", key],
            ],
            () => {},
          );
          return readReplies.join();
        });
        expect(outcomes).toEqual(["3,abc"]);
      });

      it.each(["nobody", "a waiter"])(
        "a partial write rejects with unknown-outcome and releases the locks, with %s in the queue",
        async (next) => {
          const { locks } = await client();
          const { outcomes } = await interruptAtEveryPoint(fixture, async (stop) => {
            const { names, key, last } = scene();
            let waiter: Promise<unknown> | undefined;
            const call = locks.transaction(names, [], async () => {
              if (next === "a waiter") {
                waiter = fixture.client().locks.request(last, () => {});
                await vi.waitFor(async () => expect((await locks.inspect(last)).waiting).toBe(1));
              }
              stop(isCommit);
              return append(key);
            });
            const outcome = await outcomeOf(call);
            await waiter;
            await expectFree(names);
            return `${outcome}: ${await read(key)}`;
          });
          expect(outcomes).toEqual([
            "written: abc",
            "unknown-outcome: null",
            "unknown-outcome: a",
            "unknown-outcome: ab",
            "unknown-outcome: abc",
          ]);
        },
      );

      it("a failed write is never reported as a success", async () => {
        const { locks } = await client();
        const { outcomes } = await interruptAtEveryPoint(fixture, async (stop) => {
          const { names, key } = scene();
          stop(isCommit);
          const call = locks.transaction(names, [], () => [
            ...append(key, "a"),
            ["INCR", key],
            ...append(key),
          ]);
          return `${await outcomeOf(call)}: ${await read(key)}`;
        });
        expect(outcomes).toEqual(["command-failed: a", "unknown-outcome: null", "unknown-outcome: a"]);
      });
    });
  });
