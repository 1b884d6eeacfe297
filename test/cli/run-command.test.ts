import { writeFile } from "node:fs/promises";
import { expect, it, vi } from "vitest";
import { restStore } from "../../packages/sdk/core/index.ts";
import { createCron, type RunRecord } from "../../packages/sdk/cron/index.ts";
import { onRealEngine, TOKEN } from "../support/fixture.ts";
import { setupCli, WAIT_OPTIONS } from "./cli.ts";

const NOT_DONE = 75;
const GAVE_UP = 76;
const run = (job: string, occurrence = "1") => ["run", "--job", job, "--occurrence", occurrence];

onRealEngine("holdfast run", (fixture) => {
  const cli = setupCli(() => fixture.gateway);

  it("runs an occurrence only once if it is started twice concurrently and again later", async () => {
    const job = fixture.name();
    const command = [...run(job, "2026-11-21T02:00:00Z"), "--at-most", "10m", "--verbose"];
    const work = ["--", "sh", "-c", "echo ran; cat"];
    const copies = [1, 2].map(() => cli.start([...command, ...work]));
    // The winner keeps running until the other copy has exited, however slowly that copy starts.
    await Promise.race(copies.map(({ ended }) => ended));
    for (const { child } of copies) child.stdin?.end();
    const both = await Promise.all(copies.map(({ ended }) => ended));
    // The winner could still fail, so the scheduler must retry the loser.
    expect(both.map(({ code }) => code).sort()).toEqual([0, NOT_DONE]);
    expect(both.map(({ out }) => out).sort()).toEqual(["", "ran\n"]);
    const later = await cli.run([...command, "--skipped-exit-code", "9", ...work]);
    expect(later).toMatchObject({ code: 9, out: "" });
    expect(later.err).toContain("2026-11-21T02:00:00.000Z: skipped: it succeeded at 20");
  });

  const history = (job: string): Promise<readonly RunRecord[]> =>
    createCron({ store: restStore({ url: fixture.gateway.url, token: TOKEN }) }).history(job);
  const ran = async (job: string) =>
    (await history(job)).map(({ state, attempt, error }) => ({ state, attempt, error }));

  it("waits for a database outage to end so it can record a success before exiting", async () => {
    const job = fixture.name();
    const running = cli.start([...run(job), "--", "sh", "-c", "echo ready; cat"]);
    await running.waitForOutput("ready");
    const until = Date.now() + 6000;
    const when = () => Date.now() < until;
    fixture.gateway.faults.inject({ action: "status", status: 503, times: Number.POSITIVE_INFINITY, when });
    running.child.stdin?.end();
    expect(await running.ended).toMatchObject({ code: 0, err: expect.stringContaining("recorded yet") });
    expect(await ran(job)).toMatchObject([{ state: "succeeded" }]);
  });

  it("passes the job, occurrence, attempt, and fencing token to the command as environment variables", async () => {
    const job = fixture.name();
    const { out } = await cli.run([...run(job, "one"), "--", "env"]);
    const [{ fence } = { fence: 0 }] = await history(job);
    const ours = out.split("\n").filter((line) => line.startsWith("HOLDFAST"));
    expect(ours.sort()).toEqual([
      "HOLDFAST_ATTEMPT=1",
      `HOLDFAST_FENCE=${fence}`,
      `HOLDFAST_JOB=${job}`,
      `HOLDFAST_NAME=cron:${job}`,
      "HOLDFAST_OCCURRENCE=one",
    ]);
  });

  it("exits with a failed command's exit code, and retries on each invocation up to --attempts", async () => {
    const job = fixture.name();
    const start = () => cli.run([...run(job), "--attempts", "2", "--", "sh", "-c", "echo ran; exit 3"]);
    expect(await start()).toMatchObject({
      code: 3,
      out: "ran\n",
      err: "holdfast: the command exited with code 3.\n",
    });
    expect((await start()).code).toBe(3);
    const third = await start();
    expect(third).toMatchObject({ code: GAVE_UP, out: "" });
    expect(third.err).toContain(
      "the attempt limit (2) was reached; to try again, use --force or raise --attempts",
    );
    expect(await cli.run([...run(job), "--attempts", "3", "--", "echo", "again"])).toMatchObject({
      code: 0,
      out: "again\n",
    });
    const error = expect.stringContaining("the command exited with code 3");
    expect((await ran(job)).filter(({ state }) => state === "failed")).toEqual([
      { state: "failed", attempt: 2, error },
      { state: "failed", attempt: 1, error },
    ]);
  }, 60_000);

  it("retries within the same invocation if --backoff is set", async () => {
    const work = ["--shell", "--", 'echo $HOLDFAST_ATTEMPT; [ "$HOLDFAST_ATTEMPT" = 2 ]'];
    const command = [...run(fixture.name()), "--backoff", "10ms", ...work];
    expect(await cli.run(command)).toMatchObject({ code: 0, out: "1\n2\n", err: "" });
  });

  it("--shell uses the crontab's bash, so a failure before &>> is recorded", async () => {
    const job = fixture.name();
    const work = ["--shell", "--", `sh -c 'exit 3' &>> ${cli.file("nightly.log")}`];
    expect((await cli.run([...run(job), ...work], { env: { SHELL: "/bin/bash" } })).code).toBe(3);
    expect(await ran(job)).toMatchObject([{ state: "failed" }]);
  });

  it.each([
    ["/bin/bash", "/bin/bash"],
    ["bash", "bash"],
    ["/missing/bash", "/bin/sh"],
    ["/bin/false", "/bin/sh"],
    ["", "/bin/sh"],
  ])("with SHELL=%j, --shell runs %s and doesn't read .bashrc", async (SHELL, shell) => {
    await writeFile(cli.file(".bashrc"), "echo from bashrc\n");
    const env = { SHELL, HOME: cli.file("") };
    const ended = await cli.run([...run(fixture.name()), "--shell", "--", "echo $0"], { env });
    expect(ended).toMatchObject({ code: 0, out: `${shell}\n` });
  });

  it("forwards signals to the command, and the run is recorded as failed", async () => {
    const job = fixture.name();
    const work = `trap "exit 7" TERM; echo ready; while :; do sleep 0.05; done`;
    const running = cli.start([...run(job), "--backoff", "1m", "--", "sh", "-c", work]);
    await running.waitForOutput("ready");
    running.child.kill("SIGTERM");
    expect((await running.ended).code).toBe(7);
    const error = expect.stringContaining("holdfast received SIGTERM; the command exited with code 7");
    expect(await ran(job)).toMatchObject([{ state: "failed", attempt: 1, error }]);
  });

  it("records the signal if something else kills the command", async () => {
    const job = fixture.name();
    expect((await cli.run([...run(job), "--shell", "--", "kill -KILL $$"])).code).toBe(137);
    expect(await ran(job)).toMatchObject([{ error: expect.stringContaining("was killed by SIGKILL") }]);
  });

  it("exits with code 75 and allows a rerun if a signal stops the command, even if the command exits with 0", async () => {
    const job = fixture.name();
    const work = `trap "exit 0" TERM; echo ready; while :; do sleep 0.05; done`;
    const running = cli.start([...run(job), "--backoff", "10ms", "--", "sh", "-c", work]);
    await running.waitForOutput("ready");
    running.child.kill("SIGTERM");
    const err = expect.stringContaining("holdfast received SIGTERM; the command exited with code 0");
    expect(await running.ended).toMatchObject({ code: NOT_DONE, out: "ready\n", err });
    expect(await cli.run([...run(job), "--", "echo", "again"])).toMatchObject({ code: 0, out: "again\n" });
  });

  it("stops the command and exits with code 75 after --at-most", async () => {
    const job = fixture.name();
    const { code, err } = await cli.run([...run(job), "--at-most", "3s", "--", "sleep", "30"]);
    expect(code).toBe(75);
    expect(err).toContain("the --at-most time limit is almost up; stopping the command.");
    const reason = "the --at-most time limit was reached; the command exited with code 143";
    expect(err).toContain(reason);
    expect(await ran(job)).toMatchObject([{ error: expect.stringContaining(reason) }]);
  });

  it("exits silently with code 75 if --at-least blocks the next occurrence", async () => {
    const job = fixture.name();
    const start = (occurrence: string) =>
      cli.run([...run(job, occurrence), "--at-least", "1h", "--", "true"]);
    expect(await start("1")).toMatchObject({ code: 0, err: "" });
    expect(await start("2")).toMatchObject({ code: NOT_DONE, out: "", err: "" });
  });

  it("explains why it skips a manual rerun of a successful occurrence, and reruns it with --force", async () => {
    const job = fixture.name();
    const start = (...flags: string[]) => cli.run([...run(job), ...flags, "--", "echo", "ran"]);
    await start();
    const err = expect.stringMatching(/skipped: it succeeded at .* To run it again, add --force\./);
    expect(await start()).toMatchObject({ code: 0, out: "", err });
    expect(await start("--quiet")).toMatchObject({ code: 0, out: "", err: "" });
    expect(await start("--force")).toMatchObject({ code: 0, out: "ran\n", err: "" });
  }, 60_000);

  it("exits with code 64 if --force names an occurrence that the job never had", async () => {
    const job = fixture.name();
    await cli.run([...run(job, "1"), "--", "true"]);
    const force = (occurrence: string) => cli.run([...run(job, occurrence), "--force", "--", "echo", "ran"]);
    expect(await force("2")).toMatchObject({ code: 64, out: "", err: expect.stringContaining("--force") });
    expect(await force("1")).toMatchObject({ code: 0, out: "ran\n" });
  }, 60_000);

  it("follows --when-running, --overlap, and the exit code options while the job is already running", async () => {
    const job = fixture.name();
    const start = (occurrence: string, ...rest: string[]) =>
      cli.start([...run(job, occurrence), "--verbose", ...rest]);
    const first = start("1", "--", "sh", "-c", "echo ready; cat");
    await first.waitForOutput("ready");
    const same = start("1", "--", "echo", "ran").ended;
    const waits = start("1", "--when-running", "wait", "--", "echo", "ran").ended;
    const other = start("2", "--", "echo", "ran").ended;
    const chosen = start("2", "-E", "9", "--", "echo", "ran").ended;
    const silenced = start("2", "--skipped-exit-code", "0", "--", "echo", "ran").ended;
    const queues = start("3", "--overlap", "queue", "--", "echo", "ran").ended;
    expect(await same).toMatchObject({
      code: NOT_DONE,
      out: "",
      err: expect.stringContaining("it is running elsewhere"),
    });
    expect(await other).toMatchObject({
      code: NOT_DONE,
      out: "",
      err: expect.stringContaining("another occurrence is running"),
    });
    expect(await chosen).toMatchObject({ code: 9, out: "" });
    expect(await silenced).toMatchObject({ code: 0, out: "" });
    const { locks } = fixture.client();
    await vi.waitFor(async () => expect((await locks.inspect(`cron:${job}`)).waiting).toBe(2), WAIT_OPTIONS);
    first.child.stdin?.end();
    expect(await queues).toMatchObject({ code: 0, out: "ran\n" });
    expect(await waits).toMatchObject({
      code: 0,
      out: "",
      err: expect.stringContaining("succeeded in another process"),
    });
  });
});
