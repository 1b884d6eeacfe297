import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import Redlock, { ExecutionError, type RedlockAbortSignal } from "../../packages/sdk/compat/redlock/index.ts";
import { createLocks, LockLostError, type Store } from "../../packages/sdk/core/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine } from "../support/fixture.ts";

const TTL_MS = 3000;

async function lossOf(call: Promise<unknown>): Promise<LockLostError> {
  const error = await call.catch((error) => error);
  expect(error).toBeInstanceOf(LockLostError);
  // Retry loops read that class as "busy", and would run the routine again.
  expect(error).not.toBeInstanceOf(ExecutionError);
  return error as LockLostError;
}

onEveryEngine("redlock's using", (f) => {
  /** Namespaces stand in for independent servers. */
  function startServer() {
    const namespace = f.name().replace(/[^\w.:-]/g, "-");
    return { ...f.client({ namespace }), admin: f.client({ namespace }).locks };
  }
  type Server = ReturnType<typeof startServer>;
  type Fault = (server: Server) => unknown;

  const forceRelease: Fault = ({ admin }) => admin.forceRelease("b");
  const disconnect: Fault = ({ network }) => network.fail({ action: "drop-request", times: 10_000 });

  const LOSSES = [
    { cause: "a force release that only the release finds", fault: forceRelease, workMs: 0, aborts: false },
    { cause: "a force release that a renewal finds", fault: forceRelease, workMs: TTL_MS, aborts: true },
    { cause: "an outage", fault: disconnect, workMs: TTL_MS + 100, aborts: true },
  ];

  /** Applies `fault` to the first `faulty` servers while the routine runs. */
  function using(
    { total, faulty, resources }: { total: number; faulty: number; resources: string[] },
    fault: Fault,
    finish: (signal: RedlockAbortSignal) => unknown,
  ): Promise<unknown> {
    const servers = Array.from({ length: total }, startServer);
    return new Redlock(servers.map(({ locks }) => locks)).using(resources, TTL_MS, async (signal) => {
      // The routine starts before the last server has voted.
      for (const { admin } of servers)
        await expect.poll(async () => (await admin.inspect("b")).held).toBe(true);
      await Promise.all(servers.slice(0, faulty).map(fault));
      return finish(signal);
    });
  }

  describe.each(LOSSES)("after $cause", ({ fault, workMs, aborts }) => {
    describe.each([
      { total: 1, faulty: 1, resources: ["b"] },
      { total: 1, faulty: 1, resources: ["a", "b"] },
      { total: 2, faulty: 1, resources: ["b"] },
      { total: 3, faulty: 2, resources: ["b"] },
    ])("on $faulty of $total servers, with $resources", (setup) => {
      it("rejects with the routine's value as `result`", async () => {
        const error = await lossOf(using(setup, fault, () => sleep(workMs, null)));
        expect(error.result).toBe(null);
      });

      it("rejects if the routine returns nothing, without a `result` if its signal aborted", async () => {
        const error = await lossOf(using(setup, fault, () => sleep(workMs)));
        expect("result" in error).toBe(!aborts);
      });

      it("rethrows the routine's own error", async () => {
        const declined = new Error("declined");
        const call = using(setup, fault, () => sleep(workMs).then(() => Promise.reject(declined)));
        await expect(call).rejects.toBe(declined);
      });
    });

    it.each(["done", undefined])("resolves to %s if two of three servers keep the lock", async (value) => {
      const setup = { total: 3, faulty: 1, resources: ["b"] };
      expect(await using(setup, fault, () => sleep(workMs, value))).toBe(value);
    });
  });

  describe.each([1, 3])("on %i servers that held the lock throughout", (total) => {
    it.each<[string, Fault]>([
      ["never arrives", disconnect],
      ["loses its reply and is resent", ({ network }) => network.fail({ action: "drop-reply", times: 1 })],
      ["outlasts the lease", ({ network }) => network.fail({ action: "delay-request", delayMs: 2 * TTL_MS })],
    ])("resolves if the release %s", async (_, fault) => {
      expect(await using({ total, faulty: total, resources: ["b"] }, fault, () => "done")).toBe("done");
    });
  });

  it("rejects without a `result` if the routine throws an inner call's loss", async () => {
    const { locks, admin } = startServer();
    const redlock = new Redlock([locks]);
    const inner = () => redlock.using(["b"], TTL_MS, () => admin.forceRelease("b"));
    expect(await lossOf(inner())).toHaveProperty("result", true);
    expect(await lossOf(redlock.using(["a"], TTL_MS, inner))).not.toHaveProperty("result");
  });

  it("rejects if a late vote restores a majority that was lost", async () => {
    const stores = [memoryStore(), memoryStore(), memoryStore()] as const;
    const lateVote = gate();
    const slowStore: Store = {
      ...stores[2],
      run: (...args) => lateVote.opened.then(() => stores[2].run(...args)),
    };
    const call = new Redlock([stores[0], stores[1], slowStore]).using(["b"], TTL_MS, async (signal) => {
      await createLocks({ store: stores[0] }).forceRelease("b");
      await new Promise((resolve) => signal.addEventListener("abort", resolve));
      lateVote.open();
      await expect.poll(async () => (await createLocks({ store: stores[2] }).inspect("b")).held).toBe(true);
      return "done";
    });
    expect(await lossOf(call)).toHaveProperty("result", "done");
  });
});
