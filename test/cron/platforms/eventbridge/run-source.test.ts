import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Store } from "../../../../packages/sdk/core/index.ts";
import { createCron } from "../../../../packages/sdk/cron/index.ts";
import { fromEventBridge, withEventBridge } from "../../../../packages/sdk/cron/platforms/index.ts";
import { memoryStore } from "../../../../packages/sdk/stores/memory/index.ts";
import { contextFor } from "./invoke-lambda.ts";

const TARGET = { account: "111111111111", region: "us-east-1", name: "report", version: "", input: {} };
type Target = typeof TARGET;
type Deliver = (target: Target, work: () => Promise<void>, client: { store: Store }) => Promise<unknown>;

const eventFor = ({ account, region, input }: Target) => ({
  time: "2026-01-01T02:00:00Z",
  resources: [`arn:aws:events:${region}:${account}:rule/nightly`],
  ...input,
});
const envelope = (id: string, detail: unknown = {}) => ({
  ...{ version: "0", id, "detail-type": "Scheduled Event", source: "aws.events" },
  ...{ account: TARGET.account, region: TARGET.region, detail },
});

const CALLERS: Record<string, Deliver> = {
  withEventBridge(target, work, client) {
    const { account, region, name, version } = target;
    const invokedFunctionArn = `arn:aws:lambda:${region}:${account}:function:${name}${version}`;
    return withEventBridge(
      "report",
      work,
      client,
    )(eventFor(target), { ...contextFor(30_000), invokedFunctionArn });
  },
  fromEventBridge(target, work, client) {
    vi.stubEnv("AWS_LAMBDA_FUNCTION_NAME", target.name).stubEnv("AWS_REGION", target.region);
    return createCron(client).run({ ...fromEventBridge(eventFor(target)), metadata: { build: 1 } }, work);
  },
};

beforeEach(() => void vi.spyOn(console, "info").mockImplementation(() => {}));
afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

describe.each(Object.entries(CALLERS))("%s", (_, deliver) => {
  /** Delivers one scheduled time to both targets, and returns how the second delivery ended. */
  async function deliverBoth(first: Partial<Target>, second: Partial<Target>, options = {}): Promise<string> {
    const [work, client] = [vi.fn(async () => {}), { store: memoryStore(), ...options }];
    await deliver({ ...TARGET, ...first }, work, client);
    const end = await deliver({ ...TARGET, ...second }, work, client).then(() => "skipped", String);
    expect(work).toHaveBeenCalledOnce();
    return end;
  }

  it.each(["detail", "order"])("explains that an event's %s is nested too deeply", async (field) => {
    const work = vi.fn(async () => {});
    async function deliverNested(depth: number): Promise<unknown> {
      const input = { [field]: JSON.parse(`${'{"a":'.repeat(depth)}1${"}".repeat(depth)}`) };
      return deliver({ ...TARGET, input }, work, { store: memoryStore() });
    }
    await expect(deliverNested(30_000)).rejects.toMatchObject({
      code: "invalid-argument",
      message: expect.stringContaining("nested too deeply"),
    });
    await deliverNested(100);
    expect(work).toHaveBeenCalledOnce();
  });

  it.each<[Partial<Target>, Partial<Target>, string]>([
    [{}, { account: "222222222222" }, "HOLDFAST_NAMESPACE"],
    [{}, { name: "backup" }, "each function its own job name"],
    [{ input: { tenant: "acme" } }, { input: { tenant: "globex" } }, "different input"],
    [{ input: { id: "acme" } }, { input: { id: "globex" } }, "different input"],
    [{ input: { account: "acme" } }, { input: { account: "globex" } }, "different input"],
    [{ input: envelope("a", { to: "acme" }) }, { input: envelope("a", { to: "globex" }) }, "different input"],
  ])("fails with the remedy if %j ran and %j would be skipped", async (first, second, remedy) => {
    expect(await deliverBoth(first, second)).toContain(remedy);
  });

  it.each<[Partial<Target>, Partial<Target>]>([
    [{}, { region: "eu-west-1", name: "report-eu" }],
    [{ input: { region: "us-east-1" } }, { region: "eu-west-1", input: { region: "eu-west-1" } }],
    [{ input: { bucket: "reports-us" } }, { region: "eu-west-1", input: { bucket: "reports-eu" } }],
    [{ input: envelope("a") }, { input: { ...envelope("b"), "replay-name": "recovery" } }],
    [{ version: ":1" }, { version: ":2" }],
    [{ input: envelope("a") }, { input: envelope("b", "{}") }],
    [{}, { input: envelope("a") }],
    [{ input: { to: { a: 1, b: 2 }, cc: 3 } }, { input: { cc: 3, to: { b: 2, a: 1 } } }],
    [{ input: { executionId: "a", attempt: "1" } }, { input: { executionId: "b", attempt: "2" } }],
  ])("skips a duplicate if %j ran before %j", async (first, second) => {
    expect(await deliverBoth(first, second)).toBe("skipped");
  });

  it("lets accounts, but not functions or inputs, share a run in an explicit namespace", async () => {
    const options = { namespace: "shop" };
    expect(await deliverBoth({}, { account: "222222222222", name: "standby" }, options)).toBe("skipped");
    const standby = { account: "222222222222", input: { bucket: "standby" } };
    expect(await deliverBoth({}, standby, options)).toBe("skipped");
    expect(await deliverBoth({}, { name: "backup" }, options)).toContain("another source");
    expect(await deliverBoth({}, { input: { tenant: "acme" } }, options)).toContain("another source");
  });
});
