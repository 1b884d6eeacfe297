import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { adjustableClock, onEveryEngine } from "../../support/fixture.ts";
import { createHeldLock, enqueue, subscriptions } from "./waiter-and-queue-helpers.ts";

/** A network whose open streams stall on each freeze, as on Lambda. */
function freezable() {
  const clock = adjustableClock();
  let freezes = 0;
  const send: typeof fetch = async (input, init) => {
    const response = await fetch(input, init);
    if (!String(input).includes("/subscribe/")) return response;
    const openedAt = freezes;
    const untilFreeze = new TransformStream({
      transform: (chunk, output) => void (openedAt === freezes && output.enqueue(chunk)),
    });
    return new Response(response.body?.pipeThrough(untilFreeze), response);
  };
  const freeze = () => {
    freezes++;
    clock.freeze(8000);
  };
  return { clock, fetch: send, freeze };
}

onEveryEngine("a client whose notification stream stalled while its process was frozen", (fixture) => {
  it("opens a new stream for its next wait and acquires the lock promptly", async () => {
    const { freeze, ...options } = freezable();
    const { locks, network } = fixture.client(options);
    const [first, second] = [await createHeldLock(fixture), await createHeldLock(fixture)];
    const [waiting] = await enqueue(fixture, first.name, [() => locks.acquire(first.name)]);
    await sleep(100);
    await first.holder.release();
    await (await waiting).release();
    freeze();
    const next = locks.acquire(second.name);
    await sleep(300);
    await second.holder.release();
    expect(await Promise.race([next, sleep(1500)])).toBeDefined();
    expect(subscriptions(network)).toHaveLength(2);
  });

  it("acquires the lock promptly in a wait that began before the freeze", async () => {
    const { freeze, ...options } = freezable();
    const { locks } = fixture.client(options);
    const { name, holder } = await createHeldLock(fixture);
    const [waiting] = await enqueue(fixture, name, [() => locks.acquire(name, { waitMs: 60_000 })]);
    await sleep(100);
    freeze();
    await holder.release();
    expect(await Promise.race([waiting, sleep(1900)])).toBeDefined();
  });
});
