import { expect, it, onTestFinished, vi } from "vitest";
import type { Store } from "../../../../packages/sdk/core/index.ts";
import { cloudflareCron } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";

interface Env {
  readonly STORE: Store;
}

const trigger = { cron: "0 3 * * *", scheduledTime: Date.UTC(2020, 0, 1, 3) };
const ctx = { waitUntil() {} };
const storeOf = (_controller: unknown, env: Env) => env.STORE;

it.each([
  ["a single job", (run: () => void, store = storeOf) => cloudflareCron("report", run, { store })],
  [
    "all jobs",
    (run: () => void, store = storeOf) =>
      cloudflareCron({ report: { schedule: trigger.cron, run } }, { store }),
  ],
  [
    "one of several jobs",
    (run: () => void, store = storeOf) =>
      cloudflareCron({ report: { schedule: trigger.cron, run, store } }, { store: memoryStore() }),
  ],
])("cloudflareCron calls the store function for %s with each trigger's arguments", async (_, create) => {
  const logged = vi.spyOn(console, "info").mockImplementation(() => {});
  onTestFinished(() => logged.mockRestore());
  const [run, store] = [vi.fn(), vi.fn(storeOf)];
  const scheduled = create(run, store);
  expect(store).not.toHaveBeenCalled();

  const env = { STORE: memoryStore() };
  await scheduled(trigger, env, ctx);
  await scheduled(trigger, env, ctx);
  expect(store).toHaveBeenLastCalledWith(trigger, env, ctx);
  expect(run).toHaveBeenCalledTimes(1);
  await scheduled(trigger, { STORE: memoryStore() }, ctx);
  expect(run).toHaveBeenCalledTimes(2);
});

it("cloudflareCron rejects instead of using environment variables if the store function returns nothing", async () => {
  const run = vi.fn();
  const variables = { UPSTASH_REDIS_REST_URL: "http://127.0.0.1:1", UPSTASH_REDIS_REST_TOKEN: "token" };
  const scheduled = cloudflareCron("report", run, { store: storeOf });
  await expect(scheduled(trigger, variables as never, ctx)).rejects.toThrow("cloudflareCron needs a store");
  expect(run).not.toHaveBeenCalled();
});
