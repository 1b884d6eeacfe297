import { ignoreUnreadable } from "../../core/commands/lock-scripts.ts";
import type { Claim, Target } from "../../core/commands/target.ts";
import { buildKeys } from "../../core/names.ts";
import { isTaskLock } from "../../runs/commands/keys.ts";
import type { Task } from "../../runs/commands/task-commands.ts";
import type { Database, Step } from "./database/database.ts";
import { names } from "./database/names.ts";
import { first } from "./first.ts";
import { guard } from "./guard.ts";
import { begin } from "./jobs/begin.ts";
import { acquireAndBeginJob, finishAndReleaseJob, withdrawJobStart } from "./jobs/combined.ts";
import { finish } from "./jobs/finish.ts";
import { acquireAndBegin, finishAndRelease, withdrawStart } from "./jobs/once.ts";
import { look, readHistory, readJobs } from "./jobs/read.ts";
import { removeJob } from "./jobs/remove.ts";
import { forget, reopen } from "./jobs/reset.ts";
import { readRunning } from "./jobs/running-attempt.ts";
import { latch } from "./latch.ts";
import { acquire } from "./lock/acquire.ts";
import { acquireAll } from "./lock/acquire-all.ts";
import { forceRelease, resize } from "./lock/admin.ts";
import { inspect, summarize } from "./lock/inspect.ts";
import { cancel, convert, type Extension, extend, release } from "./lock/leases.ts";
import { findLock } from "./lock/lock.ts";
import { acquireAndRead, writeAndRelease } from "./update.ts";

/**
 * Arguments and replies are plain data because they're also sent between a Worker and its Durable Object. Changing them
 * changes that protocol (`durable-object/protocol.ts`).
 */
export const COMMANDS = {
  acquire,
  "acquire-all": acquireAll,
  extend: (step: Step, leases: readonly Extension[]) => leases.map((lease) => extend(step, lease)),
  release: (step: Step, leases: readonly { readonly name: string }[], claim: Claim) =>
    leases.map(({ name }) => release(step, name, claim)).every(Boolean),
  cancel(step: Step, targets: readonly Target[], claim: Claim) {
    for (const target of targets) cancel(step, target, claim);
  },
  convert,
  resize,
  "force-release": forceRelease,
  inspect,
  "inspect-all": (step: Step, asked: readonly string[], limit: number) =>
    asked.map((name) => inspectIfLock(step, name, limit)),
  "list-keys": listKeys,
  "list-locks": (step: Step, asked: readonly string[]) =>
    asked.flatMap((name) => summarize(step, name) ?? []),
  latch,

  "acquire-and-read": acquireAndRead,
  "write-and-release": writeAndRelease,
  guard,

  first,

  "acquire-and-begin": acquireAndBegin,
  "finish-and-release": finishAndRelease,
  "withdraw-start": withdrawStart,
  forget,

  "acquire-and-begin-job": acquireAndBeginJob,
  "finish-and-release-job": finishAndReleaseJob,
  "withdraw-job-start": withdrawJobStart,
  begin,
  finish,
  "remove-job": removeJob,
  reopen: (step: Step, task: Task, force: boolean, lost: readonly string[]) =>
    readRunning(step, lost, (hasEnded) => reopen(step, task, force, hasEnded)),
  look: (step: Step, tasks: readonly Task[], results: boolean, lost: readonly string[], details = false) =>
    readRunning(step, lost, (hasEnded) => ({
      now: step.now,
      records: tasks.map((task) => look(step, task, { results, details }, hasEnded)),
    })),
  history: (step: Step, job: string, limit: number, lost: readonly string[]) =>
    readRunning(step, lost, (hasEnded) => readHistory(step, job, limit, hasEnded)),
  jobs: (step: Step, query: Parameters<typeof readJobs>[1], lost: readonly string[]) =>
    readRunning(step, lost, (hasEnded) => readJobs(step, query, hasEnded)),
};

export type Commands = typeof COMMANDS;

export interface Call {
  readonly namespace: string;
  readonly command: keyof Commands;
  readonly args: readonly unknown[];
}

export function execute(database: Database, now: number, { namespace, command, args }: Call): unknown {
  const run = COMMANDS[command] as (step: Step, ...args: readonly unknown[]) => unknown;
  return run({ database, namespace, now }, ...args);
}

function inspectIfLock(step: Step, name: string, limit: number) {
  try {
    return inspect(step, name, limit);
  } catch (error) {
    return ignoreUnreadable(error);
  }
}

/** Returns the next cursor and one page of lock names as Redis keys, filtered by `prefix`. */
function listKeys(step: Step, cursor: string, prefix: string, count: number): [string, ...string[]] {
  const page = names(step).scan(cursor, count);
  const listed = page.keys.filter((name) => !isFreeTaskLock(step, name));
  const keys = listed.map((name) => buildKeys(step.namespace, name)[0] as string);
  return [page.cursor, ...keys.filter((key) => key.startsWith(prefix))];
}

/**
 * This store omits free task locks from lists. On Redis, lists include them, because SCAN can't tell that a lock is
 * free.
 */
function isFreeTaskLock(step: Step, name: string): boolean {
  const lock = isTaskLock(name) ? findLock(step, name) : undefined;
  return lock !== undefined && lock.holders.length + lock.waiters.length === 0;
}
