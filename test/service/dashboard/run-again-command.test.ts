import { expect, it, vi } from "vitest";
import { createCron, type RunRecord } from "../../../packages/sdk/cron/index.ts";
import { cloudflareCron, vercelCron } from "../../../packages/sdk/cron/platforms/index.ts";
import { listRunInstructions } from "../../../packages/service/dashboard/site/state/manual-run-instructions.ts";
import { setupCli } from "../../cli/cli.ts";
import { throwing } from "../../cron/client-helpers.ts";
import { onRealEngine, TOKEN } from "../../support/fixture.ts";

// "Run again" derives a command from the run's record. These tests record runs through the real callers, then execute
// that command.

onRealEngine(`the command that the dashboard's "Run again" dialog suggests`, (f) => {
  const cli = setupCli(() => f.gateway);
  const CRON_SECRET = "0123456789abcdef";
  const YEARLY = "0 0 1 1 *";
  const env = () => ({ UPSTASH_REDIS_REST_URL: f.gateway.url, UPSTASH_REDIS_REST_TOKEN: TOKEN, CRON_SECRET });
  const historyOf = (job: string): Promise<readonly RunRecord[]> => createCron({ env: env() }).history(job);

  const lineFor = async (job: string) => {
    const failed = (await historyOf(job)).filter(({ state }) => state === "failed");
    return listRunInstructions(failed.slice(0, 1))[0]?.lines[0] ?? "";
  };
  const runCall = async (job: string, work: () => unknown) => {
    const call = new Function("cron", "work", "env", `return (async () => { ${await lineFor(job)} })()`);
    await call(createCron({ env: env() }), work, env());
  };
  const occurrencesOf = async (job: string) => new Set((await historyOf(job)).map((run) => run.occurrence));

  it.each([
    ["--occurrence", "ann's"],
    ["--schedule", YEARLY],
  ])("reruns a failed job that was started by `holdfast run` with %s", async (...which) => {
    const job = f.name();
    const scheduled = (command: string) => cli.run(["run", "--job", job, ...which, "--", command]);
    await scheduled("false");
    const line = (await lineFor(job)).replace("./the-command", "echo done");
    const inShell = (holdfast: readonly string[]) => [
      "sh",
      "-c",
      line.replace("holdfast", '"$@"'),
      "sh",
      ...holdfast,
    ];
    expect(await cli.run([], { wrapCommand: inShell })).toMatchObject({ code: 0, out: "done\n" });
    await scheduled("false");
    expect((await historyOf(job)).map(({ state }) => state)).toEqual(["skipped", "succeeded", "failed"]);
  });

  const schedule = (at: string) => ({
    "x-vercel-schedule-name": "yearly",
    "x-vercel-schedule-expression": YEARLY,
    "x-vercel-schedule-scheduled-at": at,
  });

  it.each([
    ["a cron job", { "x-vercel-cron-schedule": YEARLY }, {}],
    ["a schedule", schedule("2025-01-01T00:00:00Z"), {}],
    ["a schedule with custom metadata", schedule("2025-01-01T00:00:00Z"), { metadata: { version: 1 } }],
    ["a schedule in a time zone unknown to vercelCron", schedule("2024-12-31T23:00:00Z"), {}],
    [
      "a schedule in a namespace",
      { ...schedule("2025-01-01T00:00:00Z"), "x-vercel-schedule-namespace": "eu" },
      {},
    ],
  ])("on Vercel, reruns only the failed occurrence of %s", async (_, fired, options) => {
    using _log = vi.spyOn(console, "error").mockImplementation(() => {});
    const job = f.name();
    const work = vi
      .fn()
      .mockImplementationOnce(throwing("down"))
      .mockImplementationOnce(throwing("still down"));
    const headers = { ...fired, authorization: `Bearer ${CRON_SECRET}` };
    const deliver = () =>
      vercelCron(job, work, { env: env(), ...options })(
        new Request("https://app.example/cron?a=1", { headers }),
      );
    await deliver();
    await expect(runCall(job, work)).rejects.toThrow("still down");
    await runCall(job, work);
    await deliver();
    expect(work).toHaveBeenCalledTimes(3);
    expect((await occurrencesOf(job)).size).toBe(1);
  });

  it.each([
    ["first", 0],
    ["second", 1],
  ])(
    "on Cloudflare, reruns only the %s of two simultaneous triggers if that one failed",
    async (_, failing) => {
      const job = f.name();
      const scheduledTime = Math.floor(Date.now() / 3_600_000) * 3_600_000;
      const deliverBoth = async (workOf: (trigger: number) => () => unknown) => {
        for (const [i, cron] of ["0 * * * *", "*/30 * * * *"].entries())
          await cloudflareCron(job, workOf(i))({ cron, scheduledTime }, env(), { waitUntil() {} }).catch(
            () => {},
          );
      };
      const work = vi.fn();
      await deliverBoth((i) => (i === failing ? throwing("down") : work));
      await runCall(job, work);
      expect(work).toHaveBeenCalledTimes(2);
      expect(work).toHaveBeenLastCalledWith(env(), expect.objectContaining({ job }));
      await deliverBoth(() => work);
      expect(work).toHaveBeenCalledTimes(2);
      expect((await occurrencesOf(job)).size).toBe(2);
    },
  );

  it.each([{}, { host: "web-1" }])(
    "is a cron.run() call for a job that was run by createCron with the options %j",
    async (options) => {
      const job = f.name();
      await createCron({ env: env(), ...options }).run({ job, occurrence: "1" }, () => {});
      expect(listRunInstructions(await historyOf(job))).toEqual([
        {
          advice: expect.stringContaining("your app"),
          lines: [`await cron.run({ job: "${job}", occurrence: "1" }, (run) => work(env, run));`],
        },
      ]);
    },
  );
});
