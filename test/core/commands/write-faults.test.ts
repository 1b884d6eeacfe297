import { describe, expect, it } from "vitest";
import type { RecordedRequest } from "../../../packages/dev/testing/index.ts";
import type { Locks } from "../../../packages/sdk/core/index.ts";
import { type Client, onEveryEngine } from "../../support/fixture.ts";
import { atEveryPoint, outcomeOf } from "./stopped-writes.ts";

// What `update` and `transaction` both promise under faults. Their folders have what only one of them promises.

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
  /** What the key holds after each of the write's commands. */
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

/** It appends, so the key shows which writes ran, and how often. */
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

for (const { title, lockCount, write, values } of [update, transaction(1), transaction(2)])
  onEveryEngine(`${title} under faults`, (fixture) => {
    const read = (key: string) => fixture.gateway.command("GET", key);
    const forceRelease = (name: string | undefined) => fixture.client().locks.forceRelease(name as string);

    function scene() {
      const names = Array.from({ length: lockCount }, () => fixture.name()).sort();
      return { names, key: fixture.name() };
    }

    /** A client whose server has the scripts. */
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

    describe("a lease that is not held writes nothing", () => {
      it.each([0, -1])("after a forced release of lock %i, and the others are released", async (at) => {
        const { names, key } = scene();
        const { locks, network } = await client();
        network.fail({ action: "duplicate", when: isWrite });
        const late = write({ locks, names, key, meanwhile: () => forceRelease(names.at(at)) });
        await expect(late).rejects.toMatchObject({ code: "lost", reason: "taken" });
        expect(await read(key)).toBeNull();
        expect(await listHolders(names)).toEqual([]);
      });

      it.each(["once", "twice"])(
        "after it has expired while the write, which arrives %s, was on its way",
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
      "P3 both requests arrive again later, and the key keeps %j",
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

    it("P13 a stopped write whose lease is broken before the retry is never reported as not written", async () => {
      const { outcomes } = await atEveryPoint(fixture, async (stop) => {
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
