import { afterEach, expect, it, vi } from "vitest";
import { createCron, type Run, step } from "../../../packages/sdk/cron/index.ts";
import { withEventBridge, withQStash } from "../../../packages/sdk/cron/platforms/index.ts";
import { MINUTE_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { memoryStore } from "../../../packages/sdk/stores/memory/index.ts";
import { onEveryEngine } from "../../support/fixture.ts";
import { contextFor, RULE_ARN_PREFIX } from "../platforms/eventbridge/invoke-lambda.ts";
import { decline, declined, drop, hang, pass, recordOf } from "./step-helpers.ts";

afterEach(() => void vi.restoreAllMocks().unstubAllEnvs());

onEveryEngine("a job that fails while a step is running", () => {
  const failBeside = (work: () => unknown, fail: () => unknown) => async (run: Run) => {
    drop(step(run, "slow", work));
    return fail();
  };
  const returnError = () => new Error("declined");

  it("records the error that it returned if the step hangs", async () => {
    expect(await recordOf(failBeside(hang, returnError))).toMatchObject({ error: declined("slow").error });
  });

  it("keeps its lock until the step ends if it returned the error", async () => {
    const record = await recordOf(failBeside(() => pass(5000), returnError));
    expect(record).toMatchObject({ state: "failed", error: "Error: declined", endedAt: Date.now() });
    expect(Date.now() - (record?.startedAt ?? Number.NaN)).toBeGreaterThanOrEqual(5000);
  });

  it("records the error that it returned under withQStash if the step hangs", async () => {
    vi.stubEnv("CRON_SECRET", "secret");
    vi.spyOn(console, "error").mockImplementation(() => {});
    const [store, job] = [memoryStore(), failBeside(hang, returnError)];
    const route = withQStash("billing", ({ run }) => job(run), {
      store,
      overlap: "queue",
      lockAtMostForMs: MINUTE_MS,
    });
    await route(
      new Request("https://app.example/cron", {
        headers: { authorization: "Bearer secret", "upstash-message-id": "msg_1" },
      }),
    );
    expect(await createCron({ store }).history("billing")).toMatchObject([{ error: declined("slow").error }]);
  });

  it.each([
    ["threw", decline],
    ["returned", returnError],
  ])("keeps its lock through Lambda's timeout if it %s an error and the step hangs", async (_, fail) => {
    const [store, job] = [memoryStore(), failBeside(hang, fail)];
    const handler = withEventBridge("billing", (_, { run }) => job(run), { store });
    const event = { time: new Date().toISOString(), resources: [`${RULE_ARN_PREFIX}billing`] };
    const onSettled = vi.fn();
    handler(event, contextFor(30_000)).then(onSettled, onSettled);
    await pass(30_000);
    // If the handler settled, Lambda would freeze the process, and the step could resume beside a later run.
    expect(onSettled).not.toHaveBeenCalled();
    expect(await createCron({ store }).history("billing")).toMatchObject([{ state: "running" }]);
  });
});
