import { expect, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { lockRecordKey, serverTimeMicros } from "../../support/redis-server-state.ts";
import { enqueue } from "../waiting/waiter-and-queue-helpers.ts";

onEveryEngine("P2 the fencing token of an acquireAll lease", (f) => {
  /** Returns two lock names. The second's last fencing token came from a clock running an hour fast. */
  async function namesWithDifferentClocks(): Promise<[string, string]> {
    const name = f.name();
    const fence = (await serverTimeMicros(f)) + 3_600_000_000;
    const record = `mutex 1 0 ${fence} ${fence} 0 - - 0 - - - 0 0 0 0 0 -`;
    await f.gateway.command("SET", lockRecordKey(`${name}:b`), record, "PX", 60_000);
    return [`${name}:a`, `${name}:b`];
  }

  it("is lower than the next token of a lock whose clock is behind, if all locks were free", async () => {
    const [a, b] = await namesWithDifferentClocks();
    const both = await f.client().locks.acquireAll([a, b]);
    expect(await both.release()).toBe("released");
    expect((await f.client().locks.acquire(a)).fence).toBeGreaterThan(both.fence);
  });

  it("is lower than the next token of a lock whose clock is behind, if acquireAll had to wait", async () => {
    const [a, b] = await namesWithDifferentClocks();
    const holder = await f.client().locks.acquire(a);
    const [waiting] = await enqueue(f, a, [() => f.client().locks.acquireAll([a, b])]);
    await holder.release();
    const both = await waiting;
    expect(await f.client().locks.forceRelease(a, { fence: both.fence })).toBe(true);
    expect((await f.client().locks.acquire(a)).fence).toBeGreaterThan(both.fence);
  });

  it("is the highest of its locks' tokens, if an adopted lease has a different token for each lock", async () => {
    const { locks } = f.client();
    const json = (await locks.acquireAll([f.name(), f.name(), f.name()])).handOver();
    const adopted = locks.adopt({ ...json, fences: [json.fence - 1, json.fence, json.fence - 2] });
    expect([adopted.fence, adopted.handOver().fence]).toEqual([json.fence, json.fence]);
  });
});
