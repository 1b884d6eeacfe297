import { expect, it, vi } from "vitest";
import { cronClient } from "../cron/client-helpers.ts";
import { onRealEngine } from "../support/fixture.ts";
import { setupCli, WAIT_OPTIONS } from "./cli.ts";

/** Returns Node options that shift the process's clock to `time`. */
function at(time: string): string {
  const ahead = Date.parse(time) - Date.now();
  return `--import=data:text/javascript,const{now}=Date;Date.now=()=>now()+(${ahead})`;
}

onRealEngine("holdfast run with a cron schedule", (fixture) => {
  const cli = setupCli(() => fixture.gateway);
  const start = (
    job: string,
    schedule: string,
    time: string,
    env: Record<string, string>,
    ...more: string[]
  ) =>
    cli.run(["run", "--job", job, "--schedule", schedule, ...more, "--", "echo", "ran"], {
      env: { ...env, NODE_OPTIONS: at(time) },
    });

  it("runs daily in local time across a daylight saving change, and prints the time zone", async () => {
    const job = fixture.name();
    const london = { TZ: "Europe/London" };
    const days = ["2026-03-28T06:00:02Z", "2026-03-29T05:00:02Z"];
    const more = ["--overlap", "allow", "--verbose"];
    const runs = await Promise.all(days.map((day) => start(job, "0 6 * * *", day, london, ...more)));
    expect(runs.map(({ out }) => out)).toEqual(["ran\n", "ran\n"]);
    for (const { err } of runs)
      expect(err).toContain("the schedule uses this machine's time zone (Europe/London)");
    expect((await cli.run(["history", "--prefix", job])).out).toContain("0 6 * * * Europe/London");
  }, 60_000);

  it("exits with code 64 if the machine's time zone is an ambiguous abbreviation", async () => {
    const { code, err } = await start(fixture.name(), "0 6 * * *", "2026-03-28T06:00:02Z", { TZ: "BST" });
    expect([code, err]).toEqual([64, expect.stringContaining("use Europe/London")]);
  });

  it.each([
    "GITHUB_ACTIONS",
    "CI",
    "KUBERNETES_SERVICE_HOST",
    "CLOUD_RUN_JOB",
    "ECS_CONTAINER_METADATA_URI_V4",
  ])(
    "requires a time zone if %s is set, because the scheduler isn't on this machine",
    async (variable) => {
      const fire = (schedule: string, ...flags: string[]) =>
        start(fixture.name(), schedule, "2026-11-23T02:00:01Z", { TZ: "UTC", [variable]: "true" }, ...flags);
      expect(await fire("0 2 * * *")).toMatchObject({
        code: 64,
        out: "",
        err: expect.stringContaining("--time-zone"),
      });
      const accepted = await Promise.all([
        fire("0 2 * * *", "--time-zone", "UTC"),
        fire("CRON_TZ=UTC 0 2 * * *"),
        fire("0 2 * * *", "--occurrence", "1"),
      ]);
      expect(accepted.map(({ out }) => out)).toEqual(["ran\n", "ran\n", "ran\n"]);
    },
    60_000,
  );

  it("reports an invalid schedule before a missing time zone", async () => {
    const { code, err } = await start(fixture.name(), "0 99 * * *", "2026-11-23T02:00:01Z", { CI: "true" });
    expect([code, err]).toEqual([64, expect.stringContaining("hour field")]);
  });

  it("runs daily and warns about the time zone if cron ignores CRON_TZ, as on Debian", async () => {
    const job = fixture.name();
    const tokyo = { CRON_TZ: "Asia/Tokyo", TZ: "UTC" };
    for (const time of ["2026-11-23T02:00:01Z", "2026-11-24T02:00:01Z"]) {
      const { out, err } = await start(job, "0 2 * * *", time, tokyo);
      expect(out).toBe("ran\n");
      expect(err).toMatch(
        /^holdfast: this run is off schedule: it started 9h after .* Pass that zone with --time-zone/,
      );
    }
    // A skipped run is always reported if it might not be a duplicate.
    const { code, out, err } = await start(job, "0 2 * * *", "2026-11-24T14:00:00Z", tokyo);
    expect({ code, out }).toEqual({ code: 65, out: "" });
    expect(err).toMatch(/skipped: it succeeded at .*\n.*it started 21h/);
  }, 60_000);

  it("prints nothing when it skips a duplicate run, so cron sends no email", async () => {
    const job = fixture.name();
    const fire = () => start(job, "0 2 * * *", "2026-11-23T02:00:01Z", { TZ: "UTC" });
    expect(await fire()).toMatchObject({ code: 0, out: "ran\n", err: "" });
    expect(await fire()).toMatchObject({ code: 0, out: "", err: "" });
  }, 60_000);

  it("allows a run on GitHub Actions to be an hour late before it's treated as missed", async () => {
    const job = fixture.name();
    await start(job, "0 2 * * *", "2026-11-23T02:00:01Z", { GITHUB_ACTIONS: "true" }, "--time-zone", "UTC");
    const stored = await fixture.gateway.command("HGET", `holdfast:{cron:${job}}:job`, "missed_after");
    expect(stored).toBe("3600000");
  });

  it.each([
    ["--fired-by", {}],
    ["--schedule", { GITHUB_ACTIONS: "true" }],
  ])(
    "with %s and env %j, runs both of two schedules that fire together, and treats an empty schedule as manual",
    async (flag, env) => {
      const job = fixture.name();
      const fire = async (line: string) => {
        const words = ["run", "--job", job, flag, line, "--time-zone", "UTC", "--", "echo", "ran"];
        const { code, out } = await cli.run(words, {
          env: { ...env, NODE_OPTIONS: at("2026-11-23T02:10:00Z") },
        });
        return `${code} ${out.trim()}`;
      };
      const results = [];
      for (const line of ["0 2 * * *", "0 2 * * 1", "0 2 * * 1", ""]) results.push(await fire(line));
      expect(results).toEqual(["0 ran", "0 ran", "0 ", "0 ran"]);
    },
  );

  it("runs two manual GitHub Actions triggers in the same minute, but skips a duplicate run ID", async () => {
    const job = fixture.name();
    const dispatch = (id: string) =>
      start(job, "", "2026-11-23T02:10:00Z", { GITHUB_ACTIONS: "true", GITHUB_RUN_ID: id });
    expect(await dispatch("101")).toMatchObject({ code: 0, out: "ran\n" });
    expect(await dispatch("102")).toMatchObject({ code: 0, out: "ran\n" });
    expect(await dispatch("102")).toMatchObject({
      code: 0,
      out: "",
      err: expect.stringContaining("skipped"),
    });
  }, 60_000);

  it("accepts a scheduled GitHub Actions run that is over an hour late, and skips its duplicate without an error", async () => {
    const job = fixture.name();
    const fire = (time: string, event: string) =>
      start(
        job,
        "0 */2 * * *",
        time,
        { GITHUB_ACTIONS: "true", GITHUB_EVENT_NAME: event },
        "--time-zone",
        "UTC",
      );
    const first = await fire("2026-11-23T03:00:01Z", "schedule");
    const duplicate = await fire("2026-11-23T03:40:00Z", "schedule");
    expect([first, duplicate]).toMatchObject([
      { code: 0, out: "ran\n" },
      { code: 0, out: "", err: expect.stringContaining("skipped") },
    ]);
    expect(first.err + duplicate.err).not.toContain("off schedule");
    expect(await fire("2026-11-23T03:40:00Z", "workflow_dispatch")).toMatchObject({ code: 65, out: "" });
  }, 60_000);

  it("exits with code 75 and prints the reason on GitHub Actions if --overlap skip blocks the run", async () => {
    const job = fixture.name();
    const env = { TZ: "UTC", GITHUB_ACTIONS: "true" };
    await cronClient(fixture).cron.run({ job, occurrence: "another" }, async () => {
      const step = await cli.run(
        [
          "run",
          "--job",
          job,
          "--fired-by",
          "0 * * * *",
          "--time-zone",
          "UTC",
          "--overlap",
          "skip",
          "--",
          "echo",
          "ran",
        ],
        {
          env,
        },
      );
      expect(step).toMatchObject({ code: 75, err: expect.stringContaining("another occurrence is running") });
    });
  }, 60_000);

  it("waits for another occurrence by default with --fired-by", async () => {
    const job = fixture.name();
    const { locks } = fixture.client();
    const args = ["run", "--job", job, "--fired-by", "0 0 1 1 *", "--", "echo", "ran"];
    const lease = await locks.acquire(`cron:${job}`);
    const second = cli.start(args);
    await vi.waitFor(async () => expect((await locks.inspect(lease.name)).waiting).toBe(1), WAIT_OPTIONS);
    await lease.release();
    expect(await second.ended).toMatchObject({ code: 0, out: "ran\n" });
  }, 60_000);

  it.each([[["--time-zone", "UTC"]], [[]]])(
    "with flags %j, a run that starts an hour early exits with code 65 and an off-schedule warning",
    async (flags) => {
      const job = fixture.name();
      await start(job, "0 2 * * *", "2026-11-23T02:00:01Z", { TZ: "UTC" }, ...flags);
      const early = await start(job, "0 2 * * *", "2026-11-24T01:00:01Z", { TZ: "UTC" }, ...flags);
      expect(early).toMatchObject({
        code: 65,
        out: "",
        err: expect.stringContaining("this run is off schedule"),
      });
    },
  );

  it("remove-job removes a scheduled job from the job list", async () => {
    const job = fixture.name();
    await start(job, "0 2 * * *", "2026-11-23T02:00:01Z", { TZ: "UTC" });
    expect(await cli.run(["remove-job", job])).toMatchObject({ code: 0, out: `Removed: "${job}".\n` });
    expect((await cli.run(["history", "--prefix", job])).out).toBe("No jobs.\n");
  }, 60_000);

  it("parses the schedule using the cron syntax selected by --dialect", async () => {
    const job = fixture.name();
    // Cloudflare numbers Sunday as 1, so 2 is Monday.
    const monday = () =>
      start(job, "0 9 * * 2", "2026-11-23T09:00:02Z", {}, "--dialect", "cloudflare", "--verbose");
    expect((await monday()).err).toContain("2026-11-23T09:00:00.000Z: succeeded");
  });
});
