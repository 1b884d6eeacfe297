import { describe, expect, it } from "vitest";
import { faultyFetch } from "../../../packages/dev/testing/index.ts";
import { mutex, UNQUEUED_TERMS } from "../../../packages/sdk/core/commands/acquire-attempt-fields.ts";
import { storeConnection } from "../../../packages/sdk/core/commands/store-connection.ts";
import { createLocks } from "../../../packages/sdk/core/index.ts";
import { createOnce } from "../../../packages/sdk/once/index.ts";
import { objectControls, objectStore, START_MS } from "./support/object-helpers.ts";
import { withRuntime } from "./support/workerd-process.ts";

const LONG = { ttlMs: 600_000 };

const runtime = withRuntime();

describe.each([
  {
    fault: "the object is aborted",
    restart: (namespace: string) => objectControls(runtime, namespace).crash(),
  },
  { fault: "workerd is killed", restart: runtime.killAndRestart },
])("the Durable Object store after $fault", ({ restart }) => {
  it("P1 a lock acquired earlier is still held", async () => {
    const namespace = crypto.randomUUID();
    const locks = createLocks({ store: objectStore(runtime), namespace });
    const lease = await locks.acquire("name", LONG);
    await restart(namespace);
    expect(await locks.tryAcquire("name")).toBeNull();
    expect(await lease.release()).toBe("released");
  });

  it("P1 a late cancel still spares the lease that a retry received", async () => {
    const namespace = crypto.randomUUID();
    const store = objectStore(runtime);
    const locks = createLocks({ store, namespace });
    const options = { ...LONG, attemptId: "attempt-of-mine" };
    await locks.acquire("name", options);
    const { owner } = await locks.acquire("name", options);
    await restart(namespace);
    const { commands } = storeConnection(store, namespace);
    await commands.takeBack([mutex("name")], { attempt: options.attemptId, owner }, UNQUEUED_TERMS, {});
    expect(await locks.tryAcquire("name")).toBeNull();
  });

  it("P2 fencing tokens increase even if the clock has moved backward", async () => {
    const namespace = crypto.randomUUID();
    let time = START_MS;
    const now = () => time;
    const locks = createLocks({ store: objectStore(runtime, { now }), namespace });
    const first = await locks.request("name", ({ fence }) => fence);
    // After 30 minutes the lock's record has expired, but a sweep must preserve its fencing token.
    time += 30 * 60_000;
    await objectControls(runtime, namespace, { now }).ring();
    await restart(namespace);
    time = START_MS - 60_000;
    expect(await locks.request("name", ({ fence }) => fence)).toBeGreaterThan(first);
  });
});

it("a Durable Object still handles calls and alarms after its storage is wiped", async () => {
  const namespace = crypto.randomUUID();
  const once = createOnce({ store: objectStore(runtime), namespace });
  const object = objectControls(runtime, namespace);
  await once("mail", () => {});
  await object.empty();
  expect(await once("mail", () => {})).toMatchObject({ outcome: "ran" });
  await object.empty();
  await object.ring();
  expect(await object.look()).toMatchObject({ instances: 1, rows: 0 });
});

it("P3 acquire and release are retried and take effect once if a crash loses their responses", async () => {
  const namespace = crypto.randomUUID();
  const network = faultyFetch(async (...request) => {
    const response = await fetch(...request);
    const text = await response.text();
    await objectControls(runtime, namespace).crash();
    return new Response(text, response);
  });
  const locks = createLocks({ store: objectStore(runtime, { fetch: network.fetch }), namespace });
  const others = createLocks({ store: objectStore(runtime), namespace });

  network.fail({ action: "drop-reply" });
  const lease = await locks.acquire("name", LONG);
  const [first, second] = network.requests;
  expect(second?.body).toBe(first?.body);
  expect(await others.inspect("name")).toMatchObject({ holders: [{ fence: lease.fence }], waiting: 0 });

  network.fail({ action: "drop-reply" });
  expect(await lease.release()).toBe("released");
  expect(await others.inspect("name")).toMatchObject({ holders: [], lastFence: lease.fence });
});
