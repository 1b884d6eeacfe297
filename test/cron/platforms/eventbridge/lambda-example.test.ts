import { expect, it, onTestFinished, vi } from "vitest";
import * as platforms from "../../../../packages/sdk/cron/platforms/index.ts";
import { MINUTE_MS } from "../../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { sleep } from "../../../support/virtual-time/sleep.ts";
import { contextFor, invoke, RULE_ARN_PREFIX } from "./invoke-lambda.ts";

const EXAMPLE = "../../../../examples/aws-lambda/src/on-schedule.ts";

it("the AWS Lambda example stops waiting for a slow run when the next run is due", async () => {
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals().restoreAllMocks());
  vi.doMock("holdfast/cron/platforms", () => ({
    withEventBridge: (job: string, work: never, options?: object) =>
      platforms.withEventBridge(job, work, { ...options, store: memoryStore() }),
  }));
  const { handler } = await import(EXAMPLE);
  vi.useFakeTimers({ now: Date.UTC(2027, 0, 1) });
  vi.spyOn(console, "info").mockImplementation(() => {});
  vi.stubGlobal("fetch", () => sleep(20 * MINUTE_MS).then(() => new Response()));
  const ends: string[] = [];
  for (const _ of [1, 2]) {
    const event = { time: new Date().toISOString(), resources: [`${RULE_ARN_PREFIX}report`] };
    void invoke(handler, event, contextFor(30 * MINUTE_MS)).then((end) => ends.push(end));
    await vi.advanceTimersByTimeAsync(5 * MINUTE_MS + 1000);
  }
  expect(ends).toEqual(["error"]);
});
