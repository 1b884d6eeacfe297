import { expect, test, vi } from "vitest";
import { newLock, newToken, testApp, WAIT_OPTIONS } from "../test-service.ts";

const { call, post } = testApp({ history: false });

test("a withdrawn request that waited behind another waiter has left the queue when it ends", async () => {
  const { path } = newLock();
  const waiting = async (): Promise<number> => (await call("GET", path)).json.waiting;
  const holder = (await post(`${path}/acquire`, { waitMs: 0 })).json.lease;
  const first = post(`${path}/acquire`, { waitMs: 20_000 });
  await vi.waitFor(async () => expect(await waiting()).toBe(1), WAIT_OPTIONS);
  const body = { attemptId: newToken(), owner: newToken() };
  const second = post(`${path}/acquire`, { ...body, waitMs: 2000 });
  await vi.waitFor(async () => expect(await waiting()).toBe(2), WAIT_OPTIONS);

  await post(`${path}/withdraw`, body);
  expect((await second).status).toBe(409);
  expect(await waiting()).toBe(1);

  await post(`${path}/release`, { owner: holder.owner });
  expect((await first).status).toBe(200);
});
