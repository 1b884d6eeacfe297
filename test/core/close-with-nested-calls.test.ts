import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, vi } from "vitest";
import {
  createLocks,
  type Lease,
  type Locks,
  lockedIfPossible,
  lockedResponse,
  restStore,
} from "../../packages/sdk/core/index.ts";
import { createMutexes } from "../../packages/sdk/core/kinds/mutexes.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { gate } from "../support/event-order.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { restOptions } from "./waiting/waiter-and-queue-helpers.ts";

type Options = { readonly within?: Lease; readonly signal?: AbortSignal };
type Work = (lease: Lease) => Promise<string>;
type Call = (locks: Locks, name: string, options: Options, work: Work) => Promise<unknown>;

const request: Call = (locks, name, options, work) => locks.request(name, options, work);
const read: Call = (locks, name, options, work) => locks.readWrite(name).read.request(options, work);
const write: Call = (locks, name, options, work) => locks.readWrite(name).write.request(options, work);
const permit: Call = (locks, name, options, work) =>
  locks.semaphore(name, { permits: 2 }).request(options, work);
const holding =
  (method: "acquire" | "tryAcquire"): Call =>
  async (locks, name, options, work) => {
    const lease = (await locks[method](name, options)) as Lease;
    return work(lease).finally(() => lease.release());
  };

/** An outer call, and a call that nests in its lease and resolves to what its work returned. */
const PAIRS: Record<string, readonly [outer: Call, nested: Call]> = {
  request: [request, request],
  acquire: [request, holding("acquire")],
  tryAcquire: [request, holding("tryAcquire")],
  lockedIfPossible: [
    request,
    (locks, name, options, work) => lockedIfPossible(locks, name, options, (lease) => work(lease as Lease)),
  ],
  lockedResponse: [
    request,
    async (locks, name, options, work) =>
      (await lockedResponse(locks, name, options, async (lease) => new Response(await work(lease)))).text(),
  ],
  "a read lock": [read, read],
  "a write lock": [write, write],
  "a read lock in a write lock": [write, read],
  "a semaphore": [permit, permit],
  "a request in an update": [
    (locks, name, _, work) => locks.update(name, (_, lease) => work(lease)),
    request,
  ],
  "a request in a transaction with two locks": [
    (locks, name, _, work) =>
      locks.transaction([`${name}-2`, name], [], async (_, lease) => [["SET", name, await work(lease)]]),
    request,
  ],
  "a request in a callback under acquireAll": [
    async (locks, name, _, work) => {
      const within = await locks.acquireAll([`${name}-2`, name]);
      return locks.request(`${name}-2`, { within }, () => work(within)).finally(() => within.release());
    },
    request,
  ],
};

const SIGNAL_OPTIONS: Record<string, Options> = {
  "without a signal": {},
  "with its own signal": { signal: new AbortController().signal },
};
const CLOSED = { code: "invalid-argument", message: expect.stringMatching(/client is closed/) };
const done = async () => "done";

onEveryEngine("a `within` call on a closing client", (f) => {
  const isHeld = async (name: string) => (await f.client().locks.inspect(name)).held;

  describe.each(Object.entries(PAIRS))("%s", (_, [outer, nested]) => {
    /** Closes the client from the outer callback, and returns how `next` then settled in that callback. */
    async function afterClose(
      next: (locks: Locks, name: string, within: Lease) => Promise<unknown>,
      until?: AbortSignal,
    ) {
      const [{ locks }, name] = [f.client(), f.name()];
      let closed: Promise<void> | undefined;
      let outcome: PromiseSettledResult<unknown> | undefined;
      await outer(locks, name, {}, async (within) => {
        closed = locks.close({ until });
        await sleep(100);
        [outcome] = await Promise.allSettled([next(locks, name, within)]);
        return "finished";
      });
      await closed;
      expect(await isHeld(name)).toBe(false);
      return outcome;
    }

    describe.each(Object.entries(SIGNAL_OPTIONS))("%s", (_, options) => {
      it("runs under the lock before the deadline, even if it's nested twice", async () => {
        const outcome = await afterClose((locks, name, within) =>
          nested(locks, name, { ...options, within }, (within) =>
            nested(locks, name, { ...options, within }, async () => `held: ${await isHeld(name)}`).then(
              String,
            ),
          ),
        );
        expect(outcome).toEqual({ status: "fulfilled", value: "held: true" });
      });
    });

    it("rejects after the deadline", async () => {
      const outcome = await afterClose(
        (locks, name, within) => nested(locks, name, { within }, done),
        AbortSignal.abort(),
      );
      expect(outcome).toMatchObject({ reason: CLOSED });
    });

    it("rejects if its own signal has aborted", async () => {
      const outcome = await afterClose((locks, name, within) =>
        nested(locks, name, { within, signal: AbortSignal.abort("enough") }, done),
      );
      expect(outcome).toMatchObject({ reason: "enough" });
    });

    it("rejects without `within`", async () => {
      const outcome = await afterClose((locks, name) => nested(locks, name, {}, done));
      expect(outcome).toMatchObject({ reason: CLOSED });
    });
  });

  it("runs with its own signal under a lease that has no running callback", async () => {
    const { locks } = f.client();
    const within = await locks.acquire(f.name());
    const closed = locks.close();
    const { signal } = new AbortController();
    expect(await locks.request(within.name, { within, signal }, done)).toBe("done");
    await Promise.all([within.release(), closed]);
  });

  it("rejects once no callback is running", async () => {
    const { locks } = f.client();
    const within = await locks.acquire(f.name());
    const nest = (work: Work) => locks.request(within.name, { within }, work);
    let closed: Promise<void> | undefined;
    const result = await nest(() => {
      closed = locks.close();
      return nest(done);
    });
    expect(result).toBe("done");
    await expect(nest(done)).rejects.toMatchObject(CLOSED);
    await Promise.all([within.release(), closed]);
  });

  it("rejects under an open client's lease unless it has a running callback", async () => {
    const [holder, locks] = [f.client().locks, f.client().locks];
    const within = await holder.acquire(f.name());
    await locks.close();
    const nest = () => locks.request(within.name, { within }, done);
    await expect(nest()).rejects.toMatchObject(CLOSED);
    expect(await holder.request(within.name, { within }, nest)).toBe("done");
  });

  it("rejects if the deadline passes while the store verifies another client's lease", async () => {
    const [holder, { locks, network }] = [f.client().locks, f.client()];
    const deadline = new AbortController();
    let closed: Promise<unknown> | undefined;
    await holder.request(f.name(), async (within) => {
      closed = Promise.all([holder, locks].map((client) => client.close({ until: deadline.signal })));
      network.fail({ action: "delay-request", delayMs: 200 });
      const nested = locks.request(within.name, { within }, done);
      await vi.waitFor(() => expect(network.requests).not.toHaveLength(0), { interval: 1 });
      deadline.abort();
      await expect(nested).rejects.toMatchObject(CLOSED);
    });
    await closed;
  });

  it("is aborted at the deadline, like its outer callback", async () => {
    const [{ locks }, name] = [f.client(), f.name()];
    const aborted = gate();
    let closed: Promise<void> | undefined;
    const call = locks.request(name, (within) => {
      closed = locks.close();
      return locks.request(name, { within }, ({ signal }) => {
        signal.addEventListener("abort", () => aborted.open());
        return aborted.opened.then(done);
      });
    });
    await expect(call).rejects.toMatchObject({ code: "lost" });
    await closed;
    expect(await isHeld(name)).toBe(false);
  });

  it("runs on a mutex-only client", async () => {
    const locks = createMutexes({ store: restStore(restOptions(f)) });
    let closed: Promise<void> | undefined;
    const result = await locks.request(f.name(), (within) => {
      closed = locks.close();
      return locks.request(within.name, { within }, done);
    });
    await closed;
    expect(result).toBe("done");
  });

  describe.each(["their own lock client", "the same lock client"])("in runs with %s", (kind) => {
    function setUp() {
      const store = restStore(restOptions(f));
      const locks = createLocks({ store });
      const closing: Promise<void>[] = [];
      const closeAndNest = (client: { close(): Promise<void> }, within: Lease) => {
        closing.push(client.close(), locks.close());
        return locks.request(within.name, { within }, done);
      };
      return { options: { store, ...(kind === "the same lock client" && { locks }) }, closing, closeAndNest };
    }

    it("lets a `once` function finish", async () => {
      const { options, closing, closeAndNest } = setUp();
      const once = createOnce(options);
      const outcome = await once(f.name(), ({ lease }) => closeAndNest(once, lease));
      await Promise.all(closing);
      expect(outcome).toMatchObject({ result: "done", recorded: true });
    });

    it("lets a job finish", async () => {
      const { options, closing, closeAndNest } = setUp();
      const cron = createCron(options);
      const outcome = await cron.run({ job: f.name(), occurrence: "1" }, ({ lease }) =>
        closeAndNest(cron, lease),
      );
      await Promise.all(closing);
      expect(outcome).toMatchObject({ result: "done", recorded: true });
    });
  });
});
