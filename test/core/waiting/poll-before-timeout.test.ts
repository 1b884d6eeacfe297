import { setTimeout as sleep } from "node:timers/promises";
import { expect, inject, it } from "vitest";
import { onEveryEngine } from "../../support/fixture.ts";
import { createHeldLock, enqueue, listeningClient } from "./waiter-and-queue-helpers.ts";

onEveryEngine("acquire() at the end of waitMs", (fixture) => {
  // In real time, the last poll can be late on a busy machine.
  if (inject("time") === "virtual")
    it("polls one last time and acquires a lock that became free without a notification", async () => {
      const { name } = await createHeldLock(fixture);
      const { locks } = await listeningClient(fixture);
      const [waiting] = await enqueue(fixture, name, [() => locks.acquire(name, { waitMs: 2000 })]);
      await sleep(500);
      await fixture.gateway.command("DEL", `holdfast:{${name}}`);
      expect((await waiting).name).toBe(name);
    });

  it("doesn't time out before waitMs, even if the last poll found the lock busy", async () => {
    const { name } = await createHeldLock(fixture);
    const error = await fixture
      .client()
      .locks.acquire(name, { waitMs: 500 })
      .catch((error) => error);
    expect(error.waitedMs).toBeGreaterThanOrEqual(500);
  });
});
