import { setTimeout as sleep } from "node:timers/promises";
import { Hono } from "hono";
import { describe, expect, it, vi } from "vitest";
import Redlock from "../../packages/sdk/compat/redlock/index.ts";
import { type Locks, lockedResponse } from "../../packages/sdk/core/index.ts";
import { lockRoute } from "../../packages/sdk/http/hono/index.ts";
import { createLockManager } from "../../packages/sdk/web-locks/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine } from "../support/fixture.ts";

type Taker = { readonly signal: AbortSignal };
type Work = (argument: Taker) => Promise<string>;
type Call = (locks: Locks, name: string, work: Work) => Promise<unknown>;

const bodyOf = (work: () => Promise<string>) =>
  new Response(
    new ReadableStream({
      async start(body) {
        body.enqueue(new TextEncoder().encode(await work()));
        body.close();
      },
    }),
  );

/** Each resolves to what the work returned. */
const CALLS: Record<string, Call> = {
  request: (locks, name, work) => locks.request(name, work),
  "a nested request": async (locks, name, work) => {
    const within = await locks.acquire(name);
    return locks.request(name, { within }, work).finally(() => within.release());
  },
  update: (locks, name, work) => locks.update(name, (_, lease) => work(lease)),
  transaction: async (locks, name, work) => {
    await locks.transaction(name, [], async (_, lease) => [["SET", name, await work(lease)]]);
    return "done";
  },
  "a lockedResponse body": async (locks, name, work) =>
    (await lockedResponse(locks, name, (lease) => bodyOf(() => work(lease)))).text(),
  "a nested lockedResponse body": async (locks, name, work) => {
    const within = await locks.acquire(name);
    const response = await lockedResponse(locks, name, { within }, (lease) => bodyOf(() => work(lease)));
    return response.text().finally(() => within.release());
  },
  "a web lock": (locks, name, work) => createLockManager(locks).request(name, work),
};

onEveryEngine("a callback that returns just after close()'s deadline", (f) => {
  /** The callback returns a value 100 ms after the deadline. */
  async function closeDuring(call: Call, take: (argument: Taker) => unknown, { locks } = f.client()) {
    let closed: Promise<void> | undefined;
    const [outcome] = await Promise.allSettled([
      call(locks, f.name(), (argument) => {
        take(argument);
        closed = locks.close({ until: AbortSignal.abort() }).catch(() => {});
        return sleep(100, "done");
      }),
    ]);
    await closed;
    return outcome;
  }
  const takeSignal = ({ signal }: Taker) => signal;

  describe.each(Object.entries(CALLS))("in %s", (_, call) => {
    it("has finished if it never took its signal", async () => {
      expect(await closeDuring(call, () => {})).toEqual({ status: "fulfilled", value: "done" });
    });

    it("rejects without a result if it took its signal", async () => {
      const outcome = await closeDuring(call, takeSignal);
      expect(outcome).toMatchObject({ reason: { message: expect.stringMatching(/was lost/) } });
      expect(outcome).not.toHaveProperty("reason.result");
    });
  });

  it("rejects in redlock's using, whose routine is always given its signal", async () => {
    const using: Call = (locks, name, work) =>
      new Redlock([locks]).using([name], 5000, (signal) => work({ signal }));
    expect(await closeDuring(using, () => {})).toMatchObject({ reason: { code: "lost" } });
  });

  it("makes lockedResponse reject instead of sending a successful status", async () => {
    const respond: Call = (locks, name, work) =>
      lockedResponse(locks, name, async (lease) => new Response(await work(lease)));
    expect(await closeDuring(respond, takeSignal)).toMatchObject({ reason: { code: "lost" } });
  });

  it.each([
    { status: 503, take: takeSignal },
    { status: 204, take: () => {} },
  ])("makes lockRoute respond with $status if the release is slow", async ({ status, take }) => {
    const client = f.client();
    const respond: Call = async (locks, name, work) => {
      const route = lockRoute(name, { locks }, async (c) => {
        client.network.fail({ action: "delay-request", delayMs: 2000 });
        await work(c.var.lease);
        return c.body(null, 204);
      });
      return (await new Hono().get("/", route).request("/")).status;
    };
    expect(await closeDuring(respond, take, client)).toMatchObject({ value: status });
  });
});

onEveryEngine("a callback that doesn't take its signal, but whose `signal` option close() aborts", (f) => {
  type CallWith = (locks: Locks, signal: AbortSignal, work: () => Promise<string>) => Promise<unknown>;

  it.each<[string, CallWith]>([
    ["request", (locks, signal, work) => locks.request(f.name(), { signal }, work)],
    ["update", (locks, signal, work) => locks.update(f.name(), work, { signal })],
    [
      "transaction",
      (locks, signal, work) => locks.transaction(f.name(), [], () => work().then(() => []), { signal }),
    ],
  ])("has until the deadline in %s", async (_, call) => {
    async function finishAfter(ms: number): Promise<unknown> {
      const leader = f.client().locks;
      const { signal } = await leader.election(f.name()).campaign();
      let closed: Promise<void> | undefined;
      function work(): Promise<string> {
        closed = leader.close();
        return sleep(ms, "done");
      }
      return call(f.client().locks, signal, work).finally(() => closed);
    }
    await expect(finishAfter(3000)).resolves.toBeDefined();
    await expect(finishAfter(4100)).rejects.toMatchObject({ code: "lost" });
  });
});

onEveryEngine("close() during nested calls", (f) => {
  it("tells the holder when the last nested callback ends", async () => {
    const { locks } = f.client();
    const within = await locks.acquire(f.name());
    const [ends, started] = [[gate(), gate()], vi.fn()];
    const calls = ends.map((end) => locks.request(within.name, { within }, () => started() ?? end.opened));
    await vi.waitFor(() => expect(started).toHaveBeenCalledTimes(2));
    const closed = locks.close();
    for (const [i, end] of ends.entries()) {
      expect(within.signal.aborted).toBe(false);
      end.open();
      await calls[i];
    }
    expect(within.signal.aborted).toBe(true);
    await Promise.all([within.release(), closed]);
  });

  it("lets another client start a nested callback after the abort only if nothing has taken the signal", async () => {
    const [holder, locks] = [f.client().locks, f.client().locks];
    const within = await holder.acquire(f.name());
    const work = vi.fn(() => "done");
    const closed = holder.close();
    // A nested call's failure doesn't take the signal either.
    await expect(locks.request(within.name, { within }, () => Promise.reject("failed"))).rejects.toBe(
      "failed",
    );
    expect(await locks.request(within.name, { within }, work)).toBe("done");
    const { reason } = within.signal;
    await expect(locks.request(within.name, { within }, work)).rejects.toBe(reason);
    expect(work).toHaveBeenCalledOnce();
    await Promise.all([within.release(), closed]);
  });
});
