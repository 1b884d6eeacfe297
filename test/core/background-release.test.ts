import { afterEach, describe, expect, it, vi } from "vitest";
import type { Locks } from "../../packages/sdk/core/index.ts";
import { type ClientOptions, onEveryEngine } from "../support/fixture.ts";

const BACKGROUND = { release: "background" } as const;

onEveryEngine('request with release: "background"', (fixture) => {
  const holders = async (name: string) => (await fixture.client().locks.inspect(name)).holders.length;

  /** A client whose next release takes 300 ms to reach the server. */
  async function slowToRelease(options?: ClientOptions) {
    const client = await fixture.warmClient(options);
    client.network.fail({ action: "delay-request", delayMs: 300, when: (_, index) => index === 1 });
    return client;
  }

  it("resolves before the lock is released, and passes the release to waitUntil", async () => {
    const kept: Promise<unknown>[] = [];
    const { locks } = await slowToRelease({ waitUntil: (work) => kept.push(work) });
    const name = fixture.name();
    expect(await locks.request(name, BACKGROUND, () => "result")).toBe("result");
    expect(await holders(name)).toBe(1);
    await Promise.all(kept);
    expect(await holders(name)).toBe(0);
  });

  it("rethrows the callback's error and releases the lock", async () => {
    const { locks } = await slowToRelease();
    const name = fixture.name();
    await expect(locks.request(name, BACKGROUND, () => Promise.reject("failed"))).rejects.toBe("failed");
    await locks.close();
    expect(await holders(name)).toBe(0);
  });

  it.each([
    ["is off by default", {}, {}, 0],
    ["can be turned on in the client's defaults", BACKGROUND, {}, 1],
    ["can be turned off for one call, overriding the client's defaults", BACKGROUND, { release: "await" }, 0],
  ] as const)("%s", async (_, defaults, options, left) => {
    const { locks } = await slowToRelease({ defaults });
    const name = fixture.name();
    await locks.request(name, options, () => {});
    expect(await holders(name)).toBe(left);
  });

  it("releases semaphore permits", async () => {
    const { locks } = fixture.client();
    const name = fixture.name();
    const semaphore = locks.semaphore(name, { permits: 2 });
    await Promise.all([1, 2].map(() => semaphore.request(BACKGROUND, () => {})));
    expect(await semaphore.tryAcquire({ weight: 2 })).not.toBeNull();
  });

  const nextCalls: Record<string, (locks: Locks, name: string) => Promise<unknown>> = {
    tryAcquire: (locks, name) => locks.tryAcquire(name),
    "acquire without waiting": (locks, name) => locks.acquire(name, { waitMs: 0 }),
    acquireAll: (locks, name) => locks.acquireAll([name, `${name}-too`], { waitMs: 0 }),
    update: (locks, name) => locks.update(name, () => "value", { waitMs: 0 }),
    inspect: async (locks, name) => (await locks.inspect(name)).holders.length === 0,
    leader: async (locks, name) => (await locks.election(name).leader()) === undefined,
  };

  it.each(Object.entries(nextCalls))(
    "the same client's next call sees the lock as free: %s",
    async (_, next) => {
      const { locks } = await slowToRelease();
      const name = fixture.name();
      await locks.request(name, BACKGROUND, () => {});
      expect(await next(locks, name)).toBeTruthy();
    },
  );

  it("upgrade() isn't blocked by the same client's read lease that is still being released", async () => {
    const { locks, network } = fixture.client();
    const { read, upgrade } = locks.readWrite(fixture.name());
    const lease = await read.acquire();
    await read.request(BACKGROUND, () => void network.fail({ action: "delay-request", delayMs: 300 }));
    expect(await upgrade(lease)).toMatchObject({ mode: "exclusive" });
  });

  it("a call for a different lock doesn't wait for the pending release", async () => {
    const { locks, network } = await slowToRelease();
    const name = fixture.name();
    await locks.request(name, BACKGROUND, () => {});
    await locks.tryAcquire(fixture.name());
    expect([network.requests.length, await holders(name)]).toEqual([3, 1]);
  });

  it("retries the release after an outage, without rejecting", async () => {
    const { locks, network } = await fixture.warmClient();
    const name = fixture.name();
    network.fail({ action: "status", times: 6, when: (_, index) => index > 0 });
    await locks.request(name, BACKGROUND, () => {});
    await vi.waitFor(async () => expect(await holders(name)).toBe(0), 10_000);
  });

  it.each([
    (locks: Locks) => locks.request("name", { release: "later" as "await" }, () => {}),
    (locks: Locks) => locks.acquire("name", BACKGROUND as object),
  ])("P12 rejects an unknown release value, or the release option on acquire() (%#)", async (call) => {
    const { locks, network } = fixture.client();
    await expect(call(locks)).rejects.toMatchObject({ code: "invalid-argument" });
    expect(network.requests).toEqual([]);
  });

  describe("in a Worker", () => {
    afterEach(() => vi.unstubAllGlobals());
    /** Makes this process look like a Worker. The returned function starts the next request. */
    function becomeWorker(): () => void {
      let current = 0;
      class WebSocketPair {
        readonly #request = current;
        get 0() {
          const request = this.#request;
          return {
            get readyState() {
              if (request !== current) throw new Error("this belongs to another request");
              return 1;
            },
          };
        }
      }
      vi.stubGlobal("WebSocketPair", WebSocketPair);
      return () => void current++;
    }

    it.each([
      [{}, BACKGROUND],
      [BACKGROUND, {}],
    ])("rejects with invalid-argument if waitUntil is missing (defaults: %j)", async (defaults, options) => {
      becomeWorker();
      const { locks, network } = fixture.client({ defaults });
      await expect(locks.request(fixture.name(), options, () => {})).rejects.toMatchObject({
        code: "invalid-argument",
        message: expect.stringContaining("waitUntil"),
      });
      expect(network.requests).toEqual([]);
    });

    it("a client reused in the next Worker request can acquire a lock that it's still releasing", async () => {
      const nextRequest = becomeWorker();
      const { locks } = await slowToRelease({ waitUntil: () => {} });
      const name = fixture.name();
      await locks.request(name, BACKGROUND, () => {});
      nextRequest();
      expect(await locks.tryAcquire(name)).not.toBeNull();
    });
  });
});
