import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { type Lease, lockedIfPossible } from "../../../packages/sdk/core/index.ts";
import { onEveryRoute } from "../../support/lock-routes.ts";

const SHORT = { ttlMs: 1000, renew: false };

onEveryRoute("a request function that returns after its lease is lost", ({ connect }) => {
  async function errorAfter(finish: (signal: AbortSignal) => unknown, isNested = false): Promise<unknown> {
    const locks = connect();
    async function work({ signal }: Lease): Promise<unknown> {
      // As a finished `fetch` does.
      signal.addEventListener("abort", () => void signal.reason);
      signal.throwIfAborted();
      await sleep(2000);
      return finish(signal);
    }
    const options = isNested ? { within: await locks.acquire("a", SHORT) } : SHORT;
    const error = await locks.request("a", options, work).catch((error: unknown) => error);
    expect(error).toMatchObject({ code: "lost" });
    return error;
  }

  it.each([false, true])("P5 has no result if it stopped for `aborted` (nested: %s)", async (isNested) => {
    expect(await errorAfter((signal) => void signal.aborted, isNested)).not.toHaveProperty("result");
  });

  it("P5 has no result if it caught what throwIfAborted() threw", async () => {
    const stop = (signal: AbortSignal) => expect(() => signal.throwIfAborted()).toThrow();
    expect(await errorAfter((signal) => void stop(signal))).not.toHaveProperty("result");
  });

  it.each<[string, (signal: AbortSignal) => unknown, unknown]>([
    ["only checked before the loss", () => {}, undefined],
    ["only read the reason", (signal) => void signal.reason, undefined],
    ["saw the abort and returned a value", (signal) => signal.aborted && null, null],
  ])("has a result if it %s", async (_, finish, result) => {
    expect(await errorAfter(finish)).toHaveProperty("result", result);
  });

  it("makes lockedIfPossible reject only if it stopped for the abort", async () => {
    const run = (name: string, finish: (signal?: AbortSignal) => unknown) =>
      lockedIfPossible(connect(), name, SHORT, (lease) => sleep(2000).then(() => finish(lease?.signal)));
    await expect(run("a", (signal) => void signal?.aborted)).rejects.toMatchObject({ code: "lost" });
    await expect(run("b", (signal) => signal?.aborted)).resolves.toBe(true);
    await expect(run("c", () => {})).resolves.toBeUndefined();
  });

  it("resolves if it stopped for close()", async () => {
    const locks = connect();
    let closed: Promise<unknown> | undefined;
    const request = locks.request("a", async ({ signal }) => {
      closed = locks.close();
      while (!signal.aborted) await sleep(10);
    });
    await expect(request).resolves.toBeUndefined();
    await closed;
  });
});
