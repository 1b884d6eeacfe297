import { describe, expect, it } from "vitest";
import type { Lease, Locks } from "../../../packages/sdk/core/index.ts";
import { namedLockCalls } from "../../properties/client-call-fixtures.ts";
import { type Client, type Fixture, onEveryEngine } from "../../support/fixture.ts";
import { STALL_MS } from "../../support/timing-tolerance.ts";

const WAIT_MS = 100 + STALL_MS;

// Every failed call's stack trace must include the call site.

type Call = (locks: Locks, name: string) => Promise<unknown>;

const acquires: Record<string, Call> = {
  acquire: (locks, name) => locks.acquire(name, { waitMs: WAIT_MS }),
  tryAcquire: (locks, name) => locks.tryAcquire(name),
  request: (locks, name) => locks.request(name, { waitMs: WAIT_MS }, () => {}),
  acquireAll: (locks, name) => locks.acquireAll([name, `${name}-2`], { waitMs: WAIT_MS }),
  "semaphore.request": (locks, name) =>
    locks.semaphore(name, { permits: 2 }).request({ waitMs: WAIT_MS }, () => {}),
  "readWrite.read.request": (locks, name) =>
    locks.readWrite(name).read.request({ waitMs: WAIT_MS }, () => {}),
};

const failures: Record<
  string,
  [code: string, prepare: (client: Client, fixture: Fixture, name: string) => unknown]
> = {
  "the token is rejected": ["unauthorized", ({ network }) => status(network, 401)],
  "the service is down": ["unavailable", ({ network }) => status(network, 503)],
  "the connection breaks": ["unavailable", ({ network }) => always(network, { action: "drop-request" })],
  "there is no response": ["unavailable", ({ network }) => always(network, { action: "hang" })],
  "the response isn't JSON": ["unavailable", ({ network }) => always(network, { action: "garbage" })],
  "the request quota is exceeded": [
    "refused",
    ({ network }) => status(network, 400, "ERR max requests limit exceeded"),
  ],
  "the database is out of memory": [
    "refused",
    ({ network }) => status(network, 400, "OOM command not allowed"),
  ],
};

function always(network: Client["network"], fault: object) {
  network.fail({ ...fault, times: Number.POSITIVE_INFINITY } as Parameters<typeof network.fail>[0]);
}

function status(network: Client["network"], code: number, error = "ERR refused") {
  always(network, { action: "status", status: code, error });
}

/** Returns the call's error, whose stack must include this function. */
async function errorOfThisLine(call: Call, locks: Locks, name: string): Promise<Error & { code?: string }> {
  async function lineThatCalls() {
    await call(locks, name);
  }
  const error = await lineThatCalls().then(
    () => new Error("the call succeeded"),
    (thrown) => thrown,
  );
  expect(error.stack).toContain("lineThatCalls");
  return error;
}

onEveryEngine("error stack traces include the call site", (fixture) => {
  describe.each(Object.entries(failures))("when %s", (_, [code, prepare]) => {
    it.each(Object.entries(namedLockCalls))("%s", async (_, call) => {
      const client = fixture.client({ timeoutMs: 100 });
      const name = fixture.name();
      prepare(client, fixture, name);
      expect(await errorOfThisLine(call, client.locks, name)).toMatchObject({ code });
    });
  });

  const waiting = Object.entries(acquires).filter(([verb]) => verb !== "tryAcquire");
  it.each(waiting)("when the lock is busy: %s", async (verb, call) => {
    const name = fixture.name();
    const { locks } = fixture.client();
    const holder = fixture.client().locks;
    if (verb.startsWith("semaphore")) await holder.semaphore(name, { permits: 2 }).acquire({ weight: 2 });
    else if (verb.startsWith("readWrite")) await holder.readWrite(name).write.acquire();
    else await holder.acquire(name);
    expect(await errorOfThisLine(call, locks, name)).toMatchObject({ code: "timeout" });
  });

  const ofOtherKinds = Object.entries(acquires).filter(([verb]) => !verb.startsWith("semaphore"));
  it.each(ofOtherKinds)("when the name is in use by another kind of lock: %s", async (_, call) => {
    const name = fixture.name();
    const { locks } = fixture.client();
    await locks.semaphore(name, { permits: 7 }).acquire();
    expect(await errorOfThisLine(call, locks, name)).toMatchObject({ code: "kind-mismatch" });
  });

  it.each<[string, string, (lease: Lease) => Promise<unknown>]>([
    ["extend", "lost", (lease) => lease.extend()],
    ["release", "unavailable", (lease) => lease.release()],
  ])("when a lease method fails: %s", async (verb, code, use) => {
    const name = fixture.name();
    const { locks, network } = fixture.client({ timeoutMs: 100 });
    const lease = await locks.acquire(name, { renew: false });
    if (verb === "extend") await fixture.client().locks.forceRelease(name);
    else always(network, { action: "drop-request" });
    expect(await errorOfThisLine(() => use(lease), locks, name)).toMatchObject({ code });
  });
});
