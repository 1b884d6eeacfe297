import type { FaultRequest } from "@holdfast/dev/gateway";
import { afterEach, describe, expect, test } from "vitest";
import { expectProblem, newLock, newToken, sendAndWait, testApp } from "../test-service.ts";

// The database executes an acquire, but the reply is lost. The caller gets an error, so it would never release the
// lease.

const service = testApp({ history: false });
afterEach(() => service.gateway.faults.clear());

/** Drops replies to the first script that uses this lock, and to its retries. */
function loseReplies(name: string): void {
  let script: string | undefined;
  const when = ({ commands: [command = []] }: FaultRequest) => {
    if (!command.some((text) => text.includes(name))) return false;
    script ??= command[1];
    return command[1] === script;
  };
  service.gateway.faults.inject({ action: "drop-reply", times: 100, when });
}

/** Also waits for the cleanup that follows the response. */
const post = (path: string, body: object) => sendAndWait(service.app, "POST", path, { body });
const inspect = async (path: string) => (await service.call("GET", path)).json;
const ttlMs = 600_000;

describe.each([0, 500])("cleanup after the database's reply to an acquire is lost (waitMs: %i)", (waitMs) => {
  test("releases the lock that was acquired", async () => {
    const { name, path } = newLock();
    await post(`${newLock().path}/acquire`, { waitMs }); // Loads the script.
    loseReplies(name);
    expectProblem(await post(`${path}/acquire`, { waitMs, ttlMs }), 503, "unavailable");
    expect(await inspect(path)).toMatchObject({
      held: false,
      lastFence: expect.toSatisfy((fence) => fence > 0),
    });
  });

  test("releases every lock of a multi-lock acquire", async () => {
    const locks = [newLock(), newLock()];
    const names = locks.map(({ name }) => name);
    await post("/v1/leases/acquire", { names: [newLock().name, newLock().name], waitMs });
    loseReplies(names[0] ?? "");
    expectProblem(await post("/v1/leases/acquire", { names, waitMs, ttlMs }), 503, "unavailable");
    for (const { path } of locks)
      expect(await inspect(path)).toMatchObject({
        held: false,
        lastFence: expect.toSatisfy((fence) => fence > 0),
      });
  });
});

test("cleanup after a lost acquire reply removes the queue entry and leaves the holder's lease intact", async () => {
  const { name, path } = newLock();
  const { lease } = (await post(`${path}/acquire`, { waitMs: 0, ttlMs })).json;
  loseReplies(name);
  const inQueue = { channel: `wake:${"c".repeat(22)}`, nonce: newToken(), forMs: ttlMs };
  expectProblem(
    await post(`${path}/acquire`, { attemptId: newToken(), owner: newToken(), inQueue }),
    503,
    "unavailable",
  );
  expect(await inspect(path)).toMatchObject({ waiting: 0, holders: [{ fence: lease.fence }] });
});
