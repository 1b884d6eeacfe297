import { expect } from "vitest";
import type { CronCommands, Task } from "../../../../packages/sdk/cron/index.ts";
import type { Fixture } from "../../../support/fixture.ts";
import { beginAsk, finishAsk, OCCURRENCE, type StoppedCommand } from "./requests.ts";

/** The command limit per script, regardless of data size. */
export const MOST_CALLS = 60;
/** A fencing token higher than all the others. */
const LATER = 1000;

export type NewTask = () => Task;

/** Stops the script after each of its commands, each time with a new task. */
async function atEachPoint(
  f: Fixture,
  commands: CronCommands,
  { before, command }: StoppedCommand,
  newTask: NewTask,
  then: (task: Task, afterCalls: number) => Promise<void>,
): Promise<void> {
  for (let afterCalls = 0; ; afterCalls++) {
    const task = newTask();
    await before?.(commands, task);
    f.gateway.faults.inject({
      action: "stop-script",
      afterCalls,
      when: ({ commands: [script] }) => script?.some((arg) => arg.includes(`${nameOf(task)}}`)) ?? false,
    });
    const outcome = await command(commands, task).catch((error: Error) => error);
    if (!f.gateway.faults.lastScript?.stopped) {
      expect(outcome).not.toBeInstanceOf(Error);
      expect(afterCalls).toBeGreaterThan(2);
      expect(afterCalls).toBeLessThanOrEqual(MOST_CALLS);
      return;
    }
    expect(outcome, `after ${afterCalls} calls`).toBeInstanceOf(Error);
    await then(task, afterCalls);
  }
}

/** Checks that a retry has the same effect and response as an uninterrupted request. */
export async function completes(f: Fixture, commands: CronCommands, given: StoppedCommand, newTask: NewTask) {
  const whole = newTask();
  await given.before?.(commands, whole);
  const reply = timeless(await given.command(commands, whole));
  const stored = await storedOf(f, whole);
  expect(Object.keys(stored).length).toBeGreaterThan(0);
  await atEachPoint(f, commands, given, newTask, async (task, afterCalls) => {
    expect(timeless(await given.command(commands, task)), `after ${afterCalls} calls`).toEqual(reply);
    expect(await storedOf(f, task), `after ${afterCalls} calls`).toEqual(stored);
  });
}

/** The client whose script is stopped, and the client that runs next. */
export interface Callers {
  readonly stopped: CronCommands;
  readonly later: CronCommands;
  /** Whether both use the current version, the only one whose guarantees hold at every stop point. */
  readonly current: boolean;
}

/** Checks that a finished task stays recorded, an unfinished one runs under a later lease, and the history agrees. */
export async function leavesNothingBroken(
  f: Fixture,
  { stopped, later, current }: Callers,
  given: StoppedCommand,
  newTask: NewTask,
): Promise<void> {
  await atEachPoint(f, stopped, given, newTask, async (task, afterCalls) => {
    const at = `after ${afterCalls} calls`;
    if (current) await expectLifetimes(f, task, at);
    const { records } = await later.look({ tasks: [task], results: true }, {});
    const [record] = records;
    const done = record?.state === "succeeded";
    const listed = "job" in task && !given.unlisted && current;
    const successes = async () => (await runsOf(later, task)).filter((state) => state === "succeeded");
    if (listed) expect(await successes(), at).toHaveLength(done ? 1 : 0);

    const next = await later.begin(beginAsk(task, LATER), {});
    if (given.heldByOther) {
      expect(next.state, at).toBe("too-soon");
      return;
    }
    if (done) expect(next, at).toMatchObject({ state: "succeeded", result: record?.result });
    else {
      expect(next.state, at).toBe("began");
      await later.finish(finishAsk(task, LATER, "succeeded"), {});
    }
    const result = done ? record?.result : `"by ${LATER}"`;
    expect(await later.begin(beginAsk(task, 2 * LATER), {}), at).toMatchObject({ result });
    await expectLifetimes(f, task, at);
    if (!listed) return;
    expect(await successes(), at).toHaveLength(1);
    expect(await runsOf(later, task), at).not.toContain("running");
    // Check the raw history too, for clients that read nothing else.
    const lines = Object.values(await storedOf(f, task)).flat();
    expect(
      lines.filter((line) => /^running .*"occurrence":"a"/.test(line)),
      at,
    ).toEqual([]);
    const history = await later.history({ job: task.job, limit: 50 }, {});
    expect(history.lastSucceededAt, at).toBeGreaterThan(0);
  });
}

async function runsOf(commands: CronCommands, task: Task): Promise<readonly string[]> {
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

async function expectLifetimes(f: Fixture, task: Task, at: string): Promise<void> {
  for (const key of await keysOf(f, task))
    expect(await f.gateway.command("PTTL", key), `${key} ${at}`).toBeGreaterThan(0);
}

/** Everything stored about the task and its job, with timestamps masked. */
async function storedOf(f: Fixture, task: Task): Promise<Record<string, readonly string[]>> {
  const stored: [string, readonly string[]][] = [];
  for (const key of [...(await keysOf(f, task))].sort()) {
    const command = key.endsWith(":order") ? ["ZRANGE", key, "0", "-1"] : ["HGETALL", key];
    const values = (await f.gateway.command(command[0] ?? "", ...command.slice(1))) as string[];
    const pairs = key.endsWith(":order")
      ? values
      : values.flatMap((_, i) => (i % 2 ? [] : [`${values[i]} ${values[i + 1]}`]));
    stored.push([key.replace(nameOf(task), ""), timeless(pairs.sort()) as string[]]);
  }
  return Object.fromEntries(stored);
}

const SCHEDULED = String(Date.UTC(2026, 0, 1));

/** Replaces every time except the scheduled time with 1. */
function timeless(value: unknown): unknown {
  const text = JSON.stringify(value)
    .replace(/"retryAfterMs":\d+/, '"retryAfterMs":1')
    .replace(/\b1[789]\d{11}\b/g, (time) => (time === SCHEDULED ? time : "1"));
  return JSON.parse(text);
}
