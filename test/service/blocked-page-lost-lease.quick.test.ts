import { expect, it, onTestFinished, vi } from "vitest";
import { createClient } from "../../packages/sdk/client/index.ts";
import { pageWorker } from "../../packages/sdk/client/page/timer-worker.ts";
import { pageClock } from "../../packages/sdk/client/page/worker-timer-clock.ts";
import { OPERATOR_KEY } from "../../packages/service/server/test-service.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { useVirtualService } from "./virtual-service.ts";

const { startInstance, singleNode } = useVirtualService();
const SERVICE_URL = "https://service.virtual";

it("frees only the lost lock's votes if a blocked page's worker finds the loss", async () => {
  for (const name of ["addEventListener", "removeEventListener"]) vi.stubGlobal(name, () => {});
  const schedule = vi.spyOn(pageWorker(), "schedule");
  onTestFinished(() => {
    schedule.mockRestore();
    vi.unstubAllGlobals();
  });
  const service = await startInstance("a quorum");
  // The worker only renews for a client that uses the global `fetch`.
  const fetchDatabase = globalThis.fetch;
  globalThis.fetch = (url, init) =>
    String(url).startsWith(SERVICE_URL) ? service.fetch(new Request(url, init)) : fetchDatabase(url, init);
  const client = createClient({ url: SERVICE_URL, token: OPERATOR_KEY, clock: pageClock });
  const lease = await client.acquireAll(["a", "b"], { renew: true });
  await sleep(100);
  for (const node of [1, 2]) await singleNode(node).forceRelease("b");

  // Do what the worker does when the page stops sending heartbeats.
  const [task, report] = schedule.mock.lastCall ?? [];
  expect(task?.repeat?.init.headers).toMatchObject({ "holdfast-fences": `${lease.fence},${lease.fence}` });
  const response = await fetch(task?.repeat?.url ?? "", task?.repeat?.init);
  report?.({
    postedAt: Date.now(),
    sentAfterMs: 100,
    body: (await response.json()) as Record<string, unknown>,
  });

  expect(lease.signal.reason).toMatchObject({ code: "lost", reason: "taken" });
  await sleep(100);
  const keepsVote = async (name: string) => (await singleNode(0).inspect(name)).held;
  expect([await keepsVote("a"), await keepsVote("b")]).toEqual([true, false]);
  await lease.release();
});
