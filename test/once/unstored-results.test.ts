import { inspect } from "node:util";
import { expect, it, vi } from "vitest";
import { answerFor, requireDone, withEventBridge } from "../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";
import { cronClient } from "../cron/client-helpers.ts";
import { contextFor, RULE_ARN_PREFIX } from "../cron/platforms/eventbridge/invoke-lambda.ts";
import { onEveryEngine } from "../support/fixture.ts";

const tooLarge = () => "x".repeat(1_000_001);

function expectOnlyReadingToThrow(outcome: object): void {
  expect(() => Reflect.get(outcome, "result")).toThrow(expect.objectContaining({ code: "refused" }));
  for (const use of [inspect, JSON.stringify, structuredClone, Object.entries] as ((
    value: object,
  ) => unknown)[])
    expect(() => use(outcome)).not.toThrow();
}

onEveryEngine("a result that couldn't be stored", (f) => {
  it("throws when a later once() call or peek() reads it", async () => {
    const [{ once }, key] = [cronClient(f), f.name()];
    expect((await once(key, tooLarge)).result).toBe(tooLarge());
    expectOnlyReadingToThrow(await once(key, vi.fn()));
    expectOnlyReadingToThrow(await once.peek(key));
  });

  it("throws when a job's duplicate reads it, which still counts as done", async () => {
    const [{ cron }, job] = [cronClient(f), { job: f.name(), occurrence: "a" }];
    await cron.run(job, tooLarge);
    const duplicate = await cron.run(job, vi.fn());
    expectOnlyReadingToThrow(duplicate);
    expect(answerFor(requireDone(duplicate)).status).toBe(200);
  });

  it("doesn't fail a duplicate Lambda invocation", async () => {
    vi.spyOn(console, "info").mockImplementationOnce(() => {});
    const handler = withEventBridge<object>("report", async () => tooLarge() as never, {
      store: memoryStore(),
    });
    const event = { time: new Date().toISOString(), resources: [`${RULE_ARN_PREFIX}report`] };
    await handler(event, contextFor(30_000));
    expect(await handler(event, contextFor(30_000))).toBeUndefined();
  });
});
