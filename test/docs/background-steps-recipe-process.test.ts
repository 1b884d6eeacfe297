import { expect, it } from "vitest";
import { setupCli } from "../cli/cli.ts";
import { onRealEngine } from "../support/fixture.ts";
import { read } from "./fault-injection/code-samples.ts";
import { blocksOf } from "./markdown-code-blocks.ts";

const PAGE = "docs/guides/cron/command-line.md";
const sample =
  blocksOf("app", PAGE, read(PAGE)).find(({ note }) => note === "crontab/nightly.sh")?.code ?? "";
const NOT_DONE = 75;

onRealEngine("the crontab guide's background steps", (f) => {
  const cli = setupCli(() => f.gateway);

  it.each([
    { failing: "the first", backup: "quick", report: "slow", code: 7 },
    { failing: "the second", backup: "slow", report: "quick", code: 7 },
    { failing: "neither", backup: "quick", report: "slow", code: 0 },
  ])("hold the lock until both end if $failing step fails", async ({ backup, report, code }) => {
    // The slow step runs until stdin closes. It reads a copy, because a background step's own stdin is /dev/null.
    const script = `exec 3<&0
      slow() { echo started; cat <&3; }
      quick() { echo ended; return ${code}; }
      ${sample.replace("/opt/backup.sh", backup).replace("/opt/report.sh", report)}`;
    const command = ["run", "--job", f.name(), "--occurrence", "1", "--"];
    const retry = () => cli.run([...command, "echo", "retried"]);

    const first = cli.start([...command, "sh", "-c", script]);
    await first.waitForOutput("started");
    await first.waitForOutput("ended");
    expect(await retry()).toMatchObject({ code: NOT_DONE, out: "" });

    first.child.stdin?.end();
    expect(await first.ended).toMatchObject({ code });
    expect(await retry()).toMatchObject({ code: 0, out: code === 0 ? "" : "retried\n" });
  });
});
