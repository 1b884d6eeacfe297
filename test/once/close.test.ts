import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, expectTypeOf, it, vi } from "vitest";
import { createLocks, LockLostError, type Locks, restStore } from "../../packages/sdk/core/index.ts";
import { type Attempt, type Cron, createCron } from "../../packages/sdk/cron/index.ts";
import { idempotent } from "../../packages/sdk/http/index.ts";
import { createOnce, type Once } from "../../packages/sdk/once/index.ts";
import { restOptions } from "../core/waiting/queue.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { gate } from "../support/order.ts";

type Options = Parameters<typeof createOnce>[0];
type Work = (run: Attempt) => unknown;

/** A client of either kind. Its calls wait for a run of the same task. */
interface Client {
  run(task: string, work: Work): Promise<unknown>;
  close(): Promise<void>;
}

const CLIENTS: Record<string, (options: Options) => Client> = {
  once(options) {
    const once = createOnce(options);
    return { run: (key, work) => once(key, work, { shareFailure: true }), close: once.close };
  },
  "cron jobs"(options) {
    const cron = createCron(options);
    const terms = { occurrence: "today", whenRunning: "wait", attempts: 3 } as const;
    return { run: (job, work) => cron.run({ job, ...terms }, work), close: cron.close };
  },
};
const CLOSED = { code: "invalid-argument", message: expect.stringMatching(/is closed/) };

const aborted = (signal: AbortSignal) => new Promise((resolve) => signal.addEventListener("abort", resolve));

/** Resolves when the function has begun. `ended` is the outcome of the call, or its error. */
async function start(client: Client, task: string, work: Work) {
  const begun = Promise.withResolvers<Attempt>();
  const calling = client.run(task, (run) => {
    begun.resolve(run);
    return work(run);
  });
  return { ended: calling.catch((error: unknown) => error), run: await begun.promise };
}

onEveryEngine("close()", (f) => {
  const store = (send: typeof fetch = fetch) => restStore({ ...restOptions(f), fetch: send });
  const cases = Object.entries(CLIENTS).flatMap(([kind, create]) => [
    { title: `${kind} with its own locks`, create, locksOf: (): Locks | undefined => undefined },
    { title: `${kind} with locks that were passed`, create, locksOf: () => createLocks({ store: store() }) },
  ]);

  describe("of the locks whose lease gives a run its signal", () => {
    const RUNS = {
      once: (key: string, work: Work, signal?: AbortSignal) =>
        createOnce({ store: store() })(key, work, { ...(signal && { signal }) }),
      "a job": (job: string, work: Work, signal?: AbortSignal) =>
        createCron({ store: store() }).run({ job, occurrence: "today", ...(signal && { signal }) }, work),
    };

    it.each(Object.entries(RUNS))("lets %s finish, and records it", async (_, run) => {
      const [locks, task, finish] = [createLocks({ store: store() }), f.name(), gate()];
      const { signal } = await locks.acquire(f.name());
      const client = { run: (name: string, work: Work) => run(name, work, signal), close: locks.close };
      const { ended } = await start(client, task, (run) =>
        finish.opened.then(() => (run.signal.aborted ? "half" : "whole")),
      );
      await client.close();
      finish.open();
      expect(await ended).toMatchObject({ outcome: "ran", result: "whole", recorded: true });
    });

    it.each(Object.entries(RUNS))("keeps half a result of %s from being recorded", async (_, run) => {
      const [locks, task] = [createLocks({ store: store() }), f.name()];
      const leadership = await locks.election(f.name()).campaign();
      const client = {
        run: (name: string, work: Work) => run(name, work, leadership.signal),
        close: locks.close,
      };
      const { ended } = await start(client, task, ({ signal }) => aborted(signal).then(() => "half"));
      await client.close();
      expect(await ended).toBeInstanceOf(LockLostError);
      expect(await run(task, ({ interrupted }) => ({ interrupted }))).toMatchObject({
        outcome: "ran",
        result: { interrupted: true },
      });
    });
  });

  describe.each(cases)("of $title", ({ create, locksOf }) => {
    function connect(send?: typeof fetch): Client {
      const locks = locksOf();
      return create({ store: store(send), ...(locks && { locks }) });
    }
    const runAgain = (task: string) => connect().run(task, ({ interrupted }) => ({ interrupted }));

    it("lets a function finish without an abort, whatever it logs, and stores its result", async () => {
      const [client, task] = [connect(), f.name()];
      const { ended } = await start(client, task, async ({ signal, lease }) => {
        JSON.stringify(lease);
        await sleep(1000);
        return signal.aborted ? "half" : "whole";
      });
      const started = performance.now();
      await client.close();
      expect(performance.now() - started).toSatisfy((ms: number) => ms > 900 && ms < 3500);
      expect(await Promise.race([ended, "still running"])).toMatchObject({ outcome: "ran", result: "whole" });
      expect(await runAgain(task)).toMatchObject({ result: "whole" });
    });

    it("aborts after four seconds, and does not record what the function returns then", async () => {
      const [client, task] = [connect(), f.name()];
      let leftForCleanUpMs = 0;
      const { ended, run } = await start(client, task, async ({ signal, remainingMs }) => {
        await aborted(signal);
        await sleep(200);
        leftForCleanUpMs = remainingMs();
        return "half";
      });
      const waiting = runAgain(task);
      const started = performance.now();
      const closed = client.close();
      await aborted(run.signal);
      expect(performance.now() - started).toBeGreaterThan(3900);
      await closed;
      expect(await ended).toBeInstanceOf(LockLostError);
      expect(leftForCleanUpMs).toBeGreaterThan(0);
      expect(await waiting).toMatchObject({ outcome: "ran", result: { interrupted: true } });
    });

    it("releases the lock of a function that ignores its signal, and does not record its late result", async () => {
      const [client, task, late] = [connect(), f.name(), gate()];
      const { ended, run } = await start(client, task, () => late.opened.then(() => "late"));
      const started = performance.now();
      await client.close();
      expect(performance.now() - started).toSatisfy((ms: number) => ms > 4400 && ms < 5000);
      expect(await createLocks({ store: store() }).inspect(run.lease.name)).toMatchObject({ held: false });
      late.open();
      expect(await ended).toBeInstanceOf(LockLostError);
      expect(await runAgain(task)).toMatchObject({ outcome: "ran", result: { interrupted: true } });
    });

    it("ends a call that waits, and refuses later ones without a request", async () => {
      const [task, finish, send] = [f.name(), gate(), vi.fn(fetch)];
      const { ended } = await start(connect(), task, () => finish.opened);
      const client = connect(send);
      const waiting = client.run(task, () => "second").catch((error: unknown) => error);
      await sleep(300);
      await client.close();
      expect(await Promise.race([waiting, "still waiting"])).toMatchObject(CLOSED);
      send.mockClear();
      await expect(client.run(f.name(), () => "later")).rejects.toMatchObject(CLOSED);
      expect(send).not.toHaveBeenCalled();
      finish.open();
      await ended;
    });

    it("takes back a start whose function has not begun, before it resolves", async () => {
      // The reply to each request in turn is the one that is on its way.
      for (let last = 1, hasRun = false; !hasRun; last++) {
        const [task, reached] = [f.name(), gate()];
        let requests = 0;
        let isGone = false;
        const client = connect(async (url, init) => {
          if (requests >= last) await sleep(100);
          if (isGone) return Response.json({ error: "the process has ended" }, { status: 401 });
          const reply = await fetch(url, init);
          if (++requests !== last) return reply;
          reached.open();
          return sleep(50, reply);
        });
        const ended = client.run(task, () => (hasRun = true)).catch((error: unknown) => error);
        await reached.opened;
        await client.close();
        isGone = true;
        await ended;
        expect(await runAgain(task)).toMatchObject({ result: hasRun || { interrupted: false } });
      }
    });
  });

  it("leaves locks that were passed open, so that a running function can still use them", async () => {
    const [key, token, refreshed] = [f.name(), f.name(), gate()];
    const locks = createLocks({ store: store() });
    const other = await locks.acquire(f.name());
    const client = (CLIENTS.once as (options: Options) => Client)({ store: store(), locks });
    await start(client, key, () => refreshed.opened.then(() => locks.update(token, () => "rotated")));
    const closed = client.close();
    refreshed.open();
    await closed;
    expect([await f.gateway.command("GET", token), other.signal.aborted]).toEqual(["rotated", false]);
    await locks.close();
  });

  it("begins no further attempt of a job", async () => {
    const cron = createCron({ store: store() });
    const work = vi.fn(() => Promise.reject(new Error("the provider is down")));
    const ended = cron
      .run({ job: f.name(), occurrence: "today", backoff: { firstMs: 2000 } }, work)
      .catch(String);
    await vi.waitFor(() => expect(work).toHaveBeenCalled());
    await cron.close();
    expect([await ended, work.mock.calls.length]).toEqual(["Error: the provider is down", 1]);
  });

  it("makes idempotent answer 503, and leaves the key to the next server", async () => {
    const [closed, open] = [createOnce({ store: store() }), createOnce({ store: store() })];
    const request = { method: "POST", headers: { authorization: "Bearer ann", "idempotency-key": f.name() } };
    const send = (once: Once) =>
      idempotent((_: Request) => new Response("done"), { once: () => once })(
        new Request("https://shop.test/orders", request),
      );
    await closed.close();
    const refused = await send(closed);
    expect([refused.status, refused.headers.get("retry-after")]).toEqual([503, "1"]);
    expect(await (await send(open)).text()).toBe("done");
  });

  it("is no part of the types Once and Cron, which tests stub", () => {
    expectTypeOf<Once>().not.toHaveProperty("close");
    expectTypeOf<Cron>().not.toHaveProperty("close");
  });
});
