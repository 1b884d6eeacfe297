import { writeFileSync } from "node:fs";
import { beforeEach, expect, it } from "vitest";
import { setupCli } from "../cli/cli.ts";
import { onRealEngine } from "../support/fixture.ts";
import { read } from "./fault-injection/code-samples.ts";
import { blocksOf } from "./markdown-code-blocks.ts";

const PAGE = "docs/guides/cron/command-line.md";
const sample = (name: string) =>
  blocksOf("app", PAGE, read(PAGE)).find(({ note }) => note === name)?.code ?? "";
const WORKFLOW = sample("github/report.yml");
const [DAILY, WEEKLY] = ["0 2 * * *", "0 2 * * MON"];

interface WorkflowRun {
  readonly at: string;
  readonly id: string;
  readonly attempt?: number;
  readonly schedule?: string;
  readonly input?: string;
  readonly fails?: boolean;
}

/** Returns the last step's variables, except secrets, evaluated as GitHub would for this run. */
function stepVariables(workflow: string, { id, schedule, input }: WorkflowRun): Record<string, string> {
  const context: Record<string, string | undefined> = {
    "github.run_id": id,
    "github.event.schedule": schedule,
    "inputs.occurrence": /inputs:\s+occurrence:/.test(workflow) ? input : undefined,
  };
  const evaluate = (expression: string) => expression.split(" || ").map((name) => context[name]);
  return Object.fromEntries(
    [...workflow.matchAll(/(\w+): \$\{\{ (?!secrets)(.+) \}\}/g)].map(([, name, expression = ""]) => [
      name,
      evaluate(expression).find(Boolean) ?? "",
    ]),
  );
}

onRealEngine("the GitHub Actions guide's workflow", (f) => {
  const cli = setupCli(() => f.gateway);
  let namespace: string;

  beforeEach(() => {
    namespace = f.name();
  });

  /** Runs the last step with the page's report script, and returns the exit code and output. */
  async function runWorkflow(run: WorkflowRun, workflow = WORKFLOW): Promise<string> {
    const report = cli.file("report.sh");
    writeFileSync(report, run.fails ? "exit 1" : sample("github/report.sh"));
    const [, args = ""] = /npx --no -- holdfast (.*) \.\/report\.sh/s.exec(workflow) ?? [];
    const aheadMs = Date.parse(run.at) - Date.now();
    const { code, out } = await cli.run([], {
      wrapCommand: (holdfast) => ["bash", "-ec", `"$@" ${args} sh "${report}"`, "bash", ...holdfast],
      env: {
        ...stepVariables(workflow, run),
        GITHUB_ACTIONS: "true",
        GITHUB_EVENT_NAME: run.schedule ? "schedule" : "workflow_dispatch",
        GITHUB_RUN_ID: run.id,
        GITHUB_RUN_ATTEMPT: String(run.attempt ?? 1),
        HOLDFAST_NAMESPACE: namespace,
        NODE_OPTIONS: `--import=data:text/javascript,const{now}=Date;Date.now=()=>now()+(${aheadMs})`,
      },
    });
    return `${code} ${out}`.trim();
  }

  it("retries an old occurrence once if it's entered as the input, and then skips its rerun", async () => {
    const failedRun = { at: "2026-11-17T02:05:00Z", id: "1", schedule: DAILY };
    expect(await runWorkflow({ ...failedRun, fails: true })).toBe("1");
    expect(await runWorkflow({ at: "2026-11-20T02:40:00Z", id: "2", schedule: DAILY })).toBe(
      "0 Reporting on 2026-11-20",
    );

    const at = "2026-11-20T10:00:00Z";
    const input = "2026-11-17T02:00:00Z";
    expect(await runWorkflow({ at, id: "3", input })).toBe("0 Reporting on 2026-11-17");
    expect(await runWorkflow({ at, id: "4", input })).toBe("0");
    expect(await runWorkflow({ ...failedRun, at, attempt: 2 })).toBe("0");
  });

  it("retries the second of two coinciding schedules if its full name is the input", async () => {
    const monday = "2026-11-23T02:05:00Z";
    expect(await runWorkflow({ at: monday, id: "1", schedule: DAILY })).toBe("0 Reporting on 2026-11-23");
    expect(await runWorkflow({ at: monday, id: "2", schedule: WEEKLY, fails: true })).toBe("1");

    const input = `2026-11-23T02:00:00.000Z (${WEEKLY})`;
    expect((await cli.run(["history", "report", "--namespace", namespace])).out).toContain(input);
    const at = "2026-11-26T10:00:00Z";
    expect(await runWorkflow({ at, id: "3", input })).toBe("0 Reporting on 2026-11-23");
    expect(await runWorkflow({ at, id: "2", schedule: WEEKLY, attempt: 2 })).toBe("0");
  });

  it("retries the second of two coinciding schedules if its run is rerun", async () => {
    const weekly = { at: "2026-11-23T02:05:00Z", id: "2", schedule: WEEKLY };
    await runWorkflow({ ...weekly, id: "1", schedule: DAILY });
    await runWorkflow({ ...weekly, fails: true });
    expect(await runWorkflow({ ...weekly, at: "2026-12-01T10:00:00Z", attempt: 2 })).toBe(
      "0 Reporting on 2026-11-23",
    );
  });

  it("reports the date in the script's time zone if the run is scheduled before midnight UTC", async () => {
    expect(await runWorkflow({ at: "2026-11-17T23:40:00Z", id: "1", schedule: "30 23 * * *" })).toBe(
      "0 Reporting on 2026-11-18",
    );
  });

  it("reports the current date if a manual run has no input", async () => {
    const today = () =>
      `0 Reporting on ${new Date().toLocaleDateString("sv", { timeZone: "Europe/Berlin" })}`;
    const before = today();
    const printed = await runWorkflow({ at: new Date().toISOString(), id: "1" });
    expect([before, today()]).toContain(printed);
  });

  it("runs once a day with a backup trigger, a dispatch, and an earlier day as the input", async () => {
    const start = (run: WorkflowRun) => runWorkflow(run, sample("github/backup-trigger.yml"));
    const backup = "0 6 * * *";
    expect(await start({ at: "2026-11-16T06:10:00Z", id: "1", schedule: backup })).toBe("64");
    expect(await start({ at: "2026-11-17T05:00:00Z", id: "2", schedule: DAILY, fails: true })).toBe("1");
    expect(await start({ at: "2026-11-18T06:10:00Z", id: "3", schedule: backup })).toBe(
      "0 Reporting on 2026-11-18",
    );
    const at = "2026-11-18T10:00:00Z";
    expect(await start({ at, id: "4" })).toBe("0");
    expect(await start({ at, id: "5", input: "2026-11-17T02:00:00Z" })).toBe("0 Reporting on 2026-11-17");
  }, 60_000);

  it("runs a late hourly run and the next one, and skips a rerun, if the run ID is the occurrence", async () => {
    const workflow = WORKFLOW.replace("inputs.occurrence", "inputs.occurrence || github.run_id").replace(
      "--job report",
      "--job report --keep-for 31d",
    );
    const hourly = (at: string, id: string) => runWorkflow({ at, id, schedule: "0 * * * *" }, workflow);
    expect(await hourly("2026-11-17T03:05:00Z", "1")).toMatch(/^0 Reporting/);
    expect(await hourly("2026-11-17T03:10:00Z", "2")).toMatch(/^0 Reporting/);
    expect(await hourly("2026-11-20T10:00:00Z", "1")).toBe("0");
  });
});
