import { beforeEach, describe, expect, it } from "vitest";
import { onRealEngine } from "../support/fixture.ts";
import { setupCli } from "./cli.ts";

const USAGE = 64;
const DAILY = ["--fired-by", "0 2 * * *", "--time-zone", "UTC"];

interface Step {
  /** The day in November 2026. */
  readonly day: number;
  readonly run: string;
  readonly attempt?: number;
  readonly runner?: string;
  readonly fails?: boolean;
  readonly flags?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

onRealEngine("holdfast run on GitHub Actions", (fixture) => {
  const cli = setupCli(() => fixture.gateway);
  let job: string;
  beforeEach(() => {
    job = fixture.name();
  });

  /** The command prints its occurrence. */
  function step({ day, run, attempt = 1, runner = "first", fails = false, flags = DAILY, env }: Step) {
    const aheadMs = Date.UTC(2026, 10, day, 2, 5) - Date.now();
    const command = fails ? "exit 1" : "echo $HOLDFAST_OCCURRENCE";
    return cli.run(["run", "--job", job, ...flags, "--shell", "--", command], {
      env: {
        GITHUB_ACTIONS: "true",
        GITHUB_RUN_ID: run,
        GITHUB_RUN_ATTEMPT: String(attempt),
        RUNNER_NAME: runner,
        NODE_OPTIONS: `--import=data:text/javascript,const{now}=Date;Date.now=()=>now()+(${aheadMs})`,
        ...env,
      },
    });
  }
  const ran = (day: number) => ({ code: 0, out: `2026-11-${day}T02:00:00.000Z\n` });
  const skipped = { code: 0, out: "", err: expect.stringContaining("skipped: it succeeded") };
  const rejected = (remedy: string) => ({ code: USAGE, out: "", err: expect.stringContaining(remedy) });

  it("skips another workflow run or a repeated step, but fails a matrix job and its rerun", async () => {
    expect(await step({ day: 17, run: "1" })).toMatchObject(ran(17));
    expect(await step({ day: 17, run: "1" })).toMatchObject(skipped);
    expect(await step({ day: 17, run: "2", runner: "second" })).toMatchObject(skipped);
    const matrixJob = { day: 17, run: "1", runner: "second" };
    expect(await step(matrixJob)).toMatchObject(rejected("matrix values to --job"));
    expect(await step({ ...matrixJob, attempt: 2 })).toMatchObject(rejected("matrix values to --job"));
  }, 60_000);

  describe("on one self-hosted runner", () => {
    const newJob = () => ({ RUNNER_TRACKING_ID: `github_${crypto.randomUUID()}` });
    const newStep = (id: string) => ({
      GITHUB_JOB: "report",
      GITHUB_ACTION: id,
      GITHUB_ENV: `/runner/_temp/set_env_${crypto.randomUUID()}`,
    });
    const stepWith = (env: Record<string, string>, attempt = 1) => step({ day: 17, run: "1", attempt, env });

    it("fails a second matrix job and its rerun, but skips the first job's later steps", async () => {
      const firstJob = newJob();
      expect(await stepWith({ ...firstJob, ...newStep("__run") })).toMatchObject(ran(17));
      // The steps of a composite action can have the same ID.
      expect(await stepWith({ ...firstJob, ...newStep("__run") })).toMatchObject(skipped);
      for (const attempt of [1, 2])
        expect(await stepWith({ ...newJob(), ...newStep("__run") }, attempt)).toMatchObject(
          rejected("matrix"),
        );
    }, 60_000);

    it.each([
      ["in a container", {}],
      ["if the workflow overwrites the tracking ID", { RUNNER_TRACKING_ID: "keep-daemons" }],
    ])(
      "tells jobs apart by their steps %s",
      async (_where, tracking) => {
        const firstStep = { ...tracking, ...newStep("__run") };
        expect(await stepWith(firstStep)).toMatchObject(ran(17));
        expect(await stepWith(firstStep)).toMatchObject(skipped);
        const laterStep = { ...tracking, ...newStep("__run_2") };
        expect(await stepWith(laterStep)).toMatchObject(skipped);
        expect(await stepWith({ ...laterStep, GITHUB_JOB: "other" })).toMatchObject(rejected("matrix"));
        expect(await stepWith({ ...tracking, ...newStep("__run") })).toMatchObject(rejected("matrix"));
      },
      60_000,
    );
  });

  it("fails a manual run's matrix job, and its rerun", async () => {
    const manual = { day: 17, run: "1", flags: ["--fired-by", ""] };
    expect(await step(manual)).toMatchObject({ code: 0, out: "by hand, run 1\n" });
    for (const attempt of [1, 2])
      expect(await step({ ...manual, attempt, runner: "second" })).toMatchObject(rejected("matrix"));
  }, 60_000);

  it("lets a workflow run's jobs share an occurrence with --when-running wait, even on a rerun", async () => {
    const build = { day: 17, run: "1", flags: ["--occurrence", "abc", "--when-running", "wait"] };
    expect(await step(build)).toMatchObject({ code: 0, out: "abc\n" });
    for (const attempt of [1, 2])
      expect(await step({ ...build, attempt, runner: "second" })).toMatchObject(skipped);
    const flags = ["--occurrence", "abc"];
    expect(await step({ ...build, flags, runner: "third" })).toMatchObject(rejected("matrix"));
  }, 60_000);

  it("accepts --force on a manual run, and on its rerun", async () => {
    const manual = { day: 17, run: "1", flags: ["--fired-by", "", "--force"] };
    for (const attempt of [1, 2])
      expect(await step({ ...manual, attempt })).toMatchObject({ code: 0, out: "by hand, run 1\n" });
  }, 60_000);

  describe('"Re-run jobs"', () => {
    it("runs its own failed occurrence once, even after later ones succeeded", async () => {
      await step({ day: 17, run: "1", fails: true });
      await step({ day: 19, run: "3" });
      expect(await step({ day: 19, run: "1", attempt: 2, runner: "second" })).toMatchObject(ran(17));
      expect(await step({ day: 19, run: "1", attempt: 3, runner: "third" })).toMatchObject(skipped);
    }, 60_000);

    it("skips its successful occurrence even if the record has expired, unless it's forced", async () => {
      await step({ day: 17, run: "1" });
      const keys = (await fixture.gateway.command("KEYS", `*${job}*2026-11-17*`)) as string[];
      expect(await fixture.gateway.command("DEL", ...keys)).toBe(1);
      const rerun = { day: 27, run: "1", attempt: 2 };
      expect(await step(rerun)).toMatchObject(skipped);
      expect(await step({ ...rerun, flags: [...DAILY, "--force"] })).toMatchObject(ran(17));
    }, 60_000);

    it("fails if it never reached the step, whatever the neighboring runs did", async () => {
      await step({ day: 17, run: "9", fails: true });
      const rerun = { day: 18, run: "10", attempt: 2 };
      expect(await step(rerun)).toMatchObject(rejected("--occurrence"));
      await step({ day: 18, run: "11" });
      expect(await step(rerun)).toMatchObject(rejected("--occurrence"));
      const flags = [...DAILY, "--occurrence", "2026-11-17T02:00:00Z"];
      expect(await step({ ...rerun, flags })).toMatchObject(ran(17));
    }, 60_000);

    it("fails if another matrix job retried its failed occurrence", async () => {
      await step({ day: 17, run: "1", fails: true });
      expect(await step({ day: 17, run: "1", runner: "second" })).toMatchObject(ran(17));
      expect(await step({ day: 17, run: "1", attempt: 2 })).toMatchObject(rejected("matrix"));
    }, 60_000);
  });
});
