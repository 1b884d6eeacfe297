import { expect, it, onTestFinished, vi } from "vitest";
import type { Json } from "../../packages/sdk/core/index.ts";
import { type Run, step } from "../../packages/sdk/cron/index.ts";
import { RUN_SOURCE, type RunSource } from "../../packages/sdk/cron/job/run-source.ts";
import { onEveryEngine } from "../support/fixture.ts";
import { cronClient, startRun, throwing } from "./client-helpers.ts";

function from(project: string | undefined, platform = "cloud") {
  const source: RunSource = {
    platform,
    fields: { project },
    findConflict: ({ fields, differs, isNamespaceExplicit }) =>
      differs("project") && !isNamespaceExplicit ? `It ran in ${fields.project}.` : undefined,
  };
  return { [RUN_SOURCE]: source };
}

const CONFLICT = { code: "kind-mismatch", message: expect.stringContaining("It ran in staging.") };
const DUPLICATE = { outcome: "skipped", why: "succeeded" };

onEveryEngine("a delivery's source", (f) => {
  const newTask = () => ({ job: f.name(), occurrence: "a" });

  // With one attempt, `begin` is a separate request.
  it.each([{}, { attempts: 1 }])(
    "fails if another source's run succeeded, with options %j",
    async (extra) => {
      const task = { ...newTask(), ...extra, throwOnFailure: false };
      const { cron } = cronClient(f);
      await cron.run({ ...task, ...from("staging") }, () => 1);
      const work = vi.fn();
      await expect(cron.run({ ...task, ...from("shop") }, work)).rejects.toMatchObject(CONFLICT);
      // The rejected delivery is now the newest entry in the history.
      await expect(cron.run({ ...task, ...from("shop") }, work)).rejects.toMatchObject(CONFLICT);
      expect(await cron.run({ ...task, ...from("staging") }, work)).toMatchObject(DUPLICATE);
      expect(work).not.toHaveBeenCalled();
    },
  );

  it("fails if another source's run is in progress, or succeeds while this delivery waits", async () => {
    const task = newTask();
    const run = await startRun(cronClient(f).cron, { ...task, ...from("staging") });
    const { cron, events } = cronClient(f);
    await expect(cron.run({ ...task, ...from("shop") }, () => 1)).rejects.toMatchObject(CONFLICT);
    expect(await cron.run({ ...task, ...from("staging") }, () => 1)).toMatchObject({ why: "running" });
    events.length = 0;
    const waiting = cron.run({ ...task, ...from("shop"), whenRunning: "wait" }, () => 1).catch((e) => e);
    await vi.waitFor(() => expect(events).toContainEqual(expect.objectContaining({ type: "contended" })));
    run.end();
    expect(await waiting).toMatchObject(CONFLICT);
    await run.outcome;
  });

  it.each([
    ["the run has no source", {}, from("shop")],
    ["the delivery has no source", from("staging"), {}],
    ["the run's source lacks the field", from(undefined), from("shop")],
    ["the delivery's source lacks the field", from("staging"), from("")],
    ["the sources are on different platforms", from("staging", "other"), from("shop")],
  ])("is skipped if %s", async (_, first, second) => {
    const task = newTask();
    const { cron } = cronClient(f);
    await cron.run({ ...task, ...first }, () => 1);
    expect(await cron.run({ ...task, ...second }, () => 2)).toMatchObject({ ...DUPLICATE, result: 1 });
  });

  it("is skipped if the sources share an explicit namespace", async () => {
    const task = newTask();
    const { cron } = cronClient(f, { namespace: "shared" });
    await cron.run({ ...task, ...from("staging") }, () => 1);
    expect(await cron.run({ ...task, ...from("shop") }, () => 2)).toMatchObject(DUPLICATE);
  });

  it("is skipped if HOLDFAST_NAMESPACE names the default namespace", async () => {
    vi.stubEnv("HOLDFAST_NAMESPACE", "holdfast");
    onTestFinished(() => void vi.unstubAllEnvs());
    const task = newTask();
    const { cron } = cronClient(f);
    await cron.run({ ...task, ...from("staging") }, () => 1);
    expect(await cron.run({ ...task, ...from("shop") }, () => 2)).toMatchObject(DUPLICATE);
  });

  it("is skipped if the run is no longer in the history", async () => {
    const task = newTask();
    const { cron } = cronClient(f);
    await cron.run({ ...task, ...from("staging") }, () => 1);
    await cron.remove(task.job);
    expect(await cron.run({ ...task, ...from("shop") }, () => 2)).toMatchObject(DUPLICATE);
  });

  it("takes over an occurrence that failed at another source before any step", async () => {
    const task = { ...newTask(), throwOnFailure: false };
    const { cron } = cronClient(f);
    await cron.run({ ...task, ...from("staging") }, throwing("down"));
    const job = (run: Run) => step(run, "charge", () => 1);
    expect(await cron.run({ ...task, ...from("shop") }, job)).toMatchObject({ outcome: "ran" });
    expect(await cron.run({ ...task, ...from("shop") }, () => 2)).toMatchObject(DUPLICATE);
  });

  it("can't use the steps of another source's failed attempt, which that source can still resume", async () => {
    const task = newTask();
    const { cron } = cronClient(f);
    const charge = vi.fn(() => "ch_1");
    const email = vi.fn().mockImplementationOnce(throwing("mail is down"));
    async function bill(run: Run) {
      await step(run, "charge", charge);
      await step(run, "email", email);
    }
    await expect(cron.run({ ...task, ...from("staging") }, bill)).rejects.toThrow("mail is down");
    await expect(cron.run({ ...task, ...from("shop") }, bill)).rejects.toMatchObject(CONFLICT);
    const ignoringErrors = (run: Run) => bill(run).catch(() => {});
    await expect(cron.run({ ...task, ...from("shop") }, ignoringErrors)).rejects.toMatchObject(CONFLICT);
    await expect(cron.run({ ...task, ...from("shop"), force: true }, bill)).rejects.toMatchObject(CONFLICT);
    expect(await cron.run({ ...task, ...from("staging") }, bill)).toMatchObject({ outcome: "ran" });
    expect([charge.mock.calls.length, email.mock.calls.length]).toEqual([1, 2]);
  });

  const holdfastSource = { platform: "cloud", project: "shop" };
  const longest = { note: "x".repeat(1013) };
  it.each<[string, Json, Json]>([
    ["alone", null, { holdfastSource }],
    ["next to the app's fields", { by: "a" }, { by: "a", holdfastSource }],
    ["next to metadata that isn't an object", ["a"], { value: ["a"], holdfastSource }],
    ["only if it fits", longest, longest],
  ])("is recorded %s", async (_, metadata, expected) => {
    const options = { ...newTask(), ...from("shop"), metadata };
    const { cron } = cronClient(f);
    await cron.run(options, () => 1);
    await cron.run(options, () => 2);
    expect((await cron.history(options.job)).map((run) => run.metadata)).toEqual([expected, expected]);
  });
});
