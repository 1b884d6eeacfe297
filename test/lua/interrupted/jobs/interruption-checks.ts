import { expect } from "vitest";
import type { CronCommands, Task } from "../../../../packages/sdk/cron/index.ts";
import { runsScript } from "../../../cron/client-helpers.ts";
import type { Fixture } from "../../../support/fixture.ts";
import { beginRequest, finishRequest, OCCURRENCE, type StoppedCommand } from "./commands-to-interrupt.ts";

/** The command limit per script, regardless of data size. */
export const MAX_CALLS = 60;
/** A fencing token higher than all the others. */
const LATER_FENCE = 1000;

export type TaskFactory = () => Task;

/** Stops the script after each of its commands, each time with a new task. */
async function forEachStopPoint(
  f: Fixture,
  commands: CronCommands,
  { before, command, script }: StoppedCommand,
  newTask: TaskFactory,
  afterStop: (task: Task, afterCalls: number) => Promise<void>,
): Promise<void> {
  for (let afterCalls = 0; ; afterCalls++) {
    const task = newTask();
    await before?.(commands, task);
    f.gateway.faults.inject({
      action: "stop-script",
      afterCalls,
      when: ({ commands: [args = []] }) =>
        args.some((arg) => arg.includes(`${nameOf(task)}}`)) && (!script || runsScript(script)([args], 0)),
    });
    const outcome = await command(commands, task).catch((error: Error) => error);
    if (!f.gateway.faults.lastScript?.stopped) {
      expect(outcome).not.toBeInstanceOf(Error);
      expect(afterCalls).toBeGreaterThan(2);
      expect(afterCalls).toBeLessThanOrEqual(MAX_CALLS);
      return;
    }
    expect(outcome, `after ${afterCalls} calls`).toBeInstanceOf(Error);
    await afterStop(task, afterCalls);
  }
}

/** Checks that a retry has the same effect and response as an uninterrupted request. */
export async function expectRetryCompletes(
  f: Fixture,
  commands: CronCommands,
  testCase: StoppedCommand,
  newTask: TaskFactory,
) {
  const baselineTask = newTask();
  await testCase.before?.(commands, baselineTask);
  const reply = maskTimestamps(await testCase.command(commands, baselineTask));
  const stored = await readStoredState(f, baselineTask);
  expect(Object.keys(stored).length).toBeGreaterThan(0);
  await forEachStopPoint(f, commands, testCase, newTask, async (task, afterCalls) => {
    expect(maskTimestamps(await testCase.command(commands, task)), `after ${afterCalls} calls`).toEqual(
      reply,
    );
    expect(await readStoredState(f, task), `after ${afterCalls} calls`).toEqual(stored);
  });
}

/** The client whose script is stopped, and the client that runs next. */
export interface Callers {
  readonly stopped: CronCommands;
  readonly later: CronCommands;
}

/** Checks that a finished task stays recorded, an unfinished one runs under a later lease, and the history agrees. */
export async function expectConsistentState(
  f: Fixture,
  { stopped, later }: Callers,
  testCase: StoppedCommand,
  newTask: TaskFactory,
): Promise<void> {
  await forEachStopPoint(f, stopped, testCase, newTask, async (task, afterCalls) => {
    const label = `after ${afterCalls} calls`;
    await expectKeysHaveTtl(f, task, label);
    const { records } = await later.look({ tasks: [task], results: true }, {});
    const [record] = records;
    const hasSucceeded = record?.state === "succeeded";
    const isListed = "job" in task && !testCase.unlisted;
    const successes = async () => (await runStatesOf(later, task)).filter((state) => state === "succeeded");
    if (isListed) expect(await successes(), label).toHaveLength(hasSucceeded ? 1 : 0);

    const next = await later.begin(beginRequest(task, LATER_FENCE), {});
    if (testCase.heldByOther) {
      expect(next.state, label).toBe("too-soon");
      return;
    }
    if (hasSucceeded) expect(next, label).toMatchObject({ state: "succeeded", result: record?.result });
    else {
      expect(next.state, label).toBe("began");
      await later.finish(finishRequest(task, LATER_FENCE, "succeeded"), {});
    }
    const result = hasSucceeded ? record?.result : `"by ${LATER_FENCE}"`;
    expect(await later.begin(beginRequest(task, 2 * LATER_FENCE), {}), label).toMatchObject({ result });
    await expectKeysHaveTtl(f, task, label);
    if (!isListed) return;
    expect(await successes(), label).toHaveLength(1);
    expect(await runStatesOf(later, task), label).not.toContain("running");
    // Check the raw history too, for clients that read nothing else.
    const lines = Object.values(await readStoredState(f, task)).flat();
    expect(
      lines.filter((line) => /^running .*"occurrence":"a"/.test(line)),
      label,
    ).toEqual([]);
    const history = await later.history({ job: task.job, limit: 50 }, {});
    expect(history.lastSucceededAt, label).toBeGreaterThan(0);
  });
}

/** Checks that a rerun request gives one run, whether its retry comes before or after the next delivery. */
export async function expectOneRerun(
  f: Fixture,
  commands: CronCommands,
  testCase: StoppedCommand,
  newTask: TaskFactory,
): Promise<void> {
  await forEachStopPoint(f, commands, testCase, newTask, async (task, afterCalls) => {
    const label = `after ${afterCalls} calls`;
    await expectKeysHaveTtl(f, task, label);
    // With one attempt allowed, only a reopened occurrence can start.
    async function deliver(fence: number): Promise<boolean> {
      const { state } = await commands.begin(beginRequest(task, fence, { attempts: 1 }), {});
      if (state === "began") await commands.finish(finishRequest(task, fence, "succeeded"), {});
      return state === "began";
    }
    const hasRunEarly = await deliver(LATER_FENCE);
    expect(await testCase.command(commands, task), label).toBe("reopened");
    expect(await deliver(2 * LATER_FENCE), label).toBe(!hasRunEarly);
    expect(await testCase.command(commands, task), label).toBe("reopened");
    expect(await deliver(3 * LATER_FENCE), label).toBe(false);
    expect(await runStatesOf(commands, task), label).not.toContain("running");
  });
}

async function runStatesOf(commands: CronCommands, task: Task): Promise<readonly string[]> {
  if (!("job" in task)) return [];
  const { runs } = await commands.history({ job: task.job, limit: 50 }, {});
  return runs.filter(({ occurrence }) => occurrence === OCCURRENCE).map(({ state }) => state);
}

export function nameOf(task: Task): string {
  return "job" in task ? task.job : task.once;
}

async function keysOf(f: Fixture, task: Task): Promise<readonly string[]> {
  return (await f.gateway.command("KEYS", `holdfast:{*:${nameOf(task)}}*`)) as string[];
}

async function expectKeysHaveTtl(f: Fixture, task: Task, label: string): Promise<void> {
  for (const key of await keysOf(f, task))
    expect(await f.gateway.command("PTTL", key), `${key} ${label}`).toBeGreaterThan(0);
}

/** Everything stored about the task and its job, with timestamps masked. */
async function readStoredState(f: Fixture, task: Task): Promise<Record<string, readonly string[]>> {
  const stored: [string, readonly string[]][] = [];
  for (const key of [...(await keysOf(f, task))].sort()) {
    const command = key.endsWith(":order") ? ["ZRANGE", key, "0", "-1"] : ["HGETALL", key];
    const values = (await f.gateway.command(command[0] ?? "", ...command.slice(1))) as string[];
    const pairs = key.endsWith(":order")
      ? values
      : values.flatMap((_, i) => (i % 2 ? [] : [`${values[i]} ${values[i + 1]}`]));
    stored.push([key.replace(nameOf(task), ""), maskTimestamps(pairs.sort()) as string[]]);
  }
  return Object.fromEntries(stored);
}

const SCHEDULED_TIME = String(Date.UTC(2026, 0, 1));

/** Replaces every time except the scheduled time with 1. */
function maskTimestamps(value: unknown): unknown {
  const text = JSON.stringify(value)
    .replace(/"retryAfterMs":\d+/, '"retryAfterMs":1')
    .replace(/\b1[789]\d{11}\b/g, (time) => (time === SCHEDULED_TIME ? time : "1"));
  return JSON.parse(text);
}
