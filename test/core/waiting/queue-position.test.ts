import { expect, it, vi } from "vitest";
import { gate } from "../../support/event-order.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { createHeldLock, eventually, readState } from "./waiter-and-queue-helpers.ts";

onEveryEngine("onPlace", (f) => {
  it("is called with 'taken' when the caller joins the queue, and isn't called if the lock is free", async () => {
    const { name, holder } = await createHeldLock(f);
    const onPlace = vi.fn();
    await f.client().locks.acquire(f.name(), { onPlace });
    const waiting = f.client().locks.acquire(name, { onPlace });
    await eventually(() => onPlace.mock.calls, [["taken"]]);
    expect((await readState(f, name)).waiting).toBe(1);
    await holder.release();
    await waiting;
    expect(onPlace).toHaveBeenCalledOnce();
  });

  it("reports that an aborted waiter left the queue only after the server has removed it", async () => {
    const { name } = await createHeldLock(f);
    const [taken, left, delivered] = [gate(), gate(), gate()];
    const stop = new AbortController();
    const { locks } = f.client({
      fetch: async (input, init) => {
        if (stop.signal.aborted) await delivered.opened;
        return fetch(input, init);
      },
    });
    const waiting = locks.acquire(name, {
      signal: stop.signal,
      onPlace: (place) => (place === "taken" ? taken : left).open(),
    });
    await taken.opened;
    const reason = new Error("enough");
    stop.abort(reason);
    await expect(waiting).rejects.toBe(reason);
    expect((await readState(f, name)).waiting).toBe(1);
    delivered.open();
    await left.opened;
    expect((await readState(f, name)).waiting).toBe(0);
  });
});
