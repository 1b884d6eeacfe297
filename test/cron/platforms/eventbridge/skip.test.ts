import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { withEventBridge } from "../../../../packages/sdk/cron/platforms/index.ts";
import { MINUTE_MS } from "../../../../packages/sdk/runs/check.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { timedWork } from "../timed-work.ts";
import { contextFor, invoke, RULE } from "./invocation.ts";

const START = Date.UTC(2027, 0, 1);

beforeEach(() => {
  vi.useFakeTimers({ now: START });
  for (const level of ["info", "warn"] as const) vi.spyOn(console, level).mockImplementation(() => {});
});
afterEach(() => void vi.useRealTimers().restoreAllMocks());

const eventAt = (seconds: number, rule = "report") => ({
  time: new Date(START + seconds * 1000).toISOString(),
  resources: [RULE + rule],
});

it.each<[string, string, object, object]>([
  ["ok", "a new occurrence of the rule", eventAt(-60), eventAt(0)],
  ["error", "another rule with the same time", eventAt(0), eventAt(0, "daily")],
  ["error", "another rule that fires a second later", eventAt(0), eventAt(1, "daily")],
  ["error", "a retry that finds a later occurrence running", eventAt(0), eventAt(-60)],
  ["error", "a retry that finds an earlier occurrence running", eventAt(-120), eventAt(-60)],
  ["error", "a manual run", eventAt(-60), {}],
  ["error", "an occurrence that finds a manual run working", {}, eventAt(0)],
])("with overlap: 'skip', ends with %s for %s", async (end, _, running, arriving) => {
  const { work, counts } = timedWork(5000);
  const handler = withEventBridge("report", work, { overlap: "skip", store: memoryStore() });
  async function deliver(event: object, thenMs: number) {
    const ended = invoke(handler, event, contextFor(MINUTE_MS));
    await vi.advanceTimersByTimeAsync(thenMs);
    return { ended };
  }
  await deliver(running, 1000);
  expect([await (await deliver(arriving, MINUTE_MS)).ended, counts.runs]).toEqual([end, 1]);
  if (end === "error")
    expect([await (await deliver(arriving, MINUTE_MS)).ended, counts.runs]).toEqual(["ok", 2]);
});
