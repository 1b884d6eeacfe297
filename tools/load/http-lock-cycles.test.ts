/** @module-tag nightly */

import { expect, it, onTestFinished, vi } from "vitest";
import { startGateway } from "../../packages/dev/gateway/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { lockService } from "../../packages/service/server/index.ts";
import { acquire, simulateWork } from "./http-lock-cycles.ts";
import { createLockNames } from "./lock-cycle-runner.ts";
import { findViolations, type Hold, HoldRecorder } from "./mutual-exclusion-check.ts";
import { TOKEN } from "./start-processes.ts";

it("the load test's HTTP client stops work before the next holder starts, even if the database responds late", async () => {
  const gateway = await startGateway({ port: 0, tokens: TOKEN, faults: true });
  onTestFinished(() => gateway.close());
  const redis = { url: gateway.url, token: TOKEN };
  const service = lockService({ redis, operatorKey: TOKEN });
  const locks = createLocks({ store: restStore(redis) });
  const recorded: Hold[] = [];
  const holds = new HoldRecorder(recorded);
  const actor = {
    ...createLockNames("http", 1),
    url: "http://localhost",
    token: TOKEN,
    holds,
    onResponse() {},
  };

  const toService = vi.spyOn(globalThis, "fetch");
  onTestFinished(() => toService.mockRestore());
  toService.mockImplementationOnce(async (url, init) => service.request(url, init));
  gateway.faults.inject({ action: "delay-reply", delayMs: 500, times: Number.POSITIVE_INFINITY });
  const lease = await acquire(actor, "report", { ttlMs: 5000, waitMs: 0 });
  gateway.faults.clear();
  await Promise.all([
    simulateWork(actor, lease, 5000),
    holds.hold(locks.acquire("report", { waitMs: 30_000 })),
  ]);

  expect(recorded).toHaveLength(2);
  expect(findViolations(recorded)).toEqual([]);
});
