import type { Claim, Target } from "../../core/commands/acquire-attempt-fields.ts";
import { ignoreUnreadable } from "../../core/commands/lock-scripts.ts";
import { buildLockKeys } from "../../core/lock-names-and-keys.ts";
import { isTaskLock } from "../../runs/commands/redis-key-names.ts";
import type { Task } from "../../runs/commands/task-commands.ts";
import type { CommandContext, Database } from "./database/database.ts";
import { lockNamesTable } from "./database/lock-names-table.ts";
import { runGuardedAction } from "./guard-command.ts";
import { first } from "./is-first-command.ts";
import { begin } from "./jobs/begin-attempt.ts";
import { readWithRunningAttempts } from "./jobs/detect-crashed-attempts.ts";
import { finish } from "./jobs/finish-attempt.ts";
import { acquireAndBegin, finishAndRelease, withdrawStart } from "./jobs/once-commands.ts";
import {
  acquireAndBeginJob,
  finishAndReleaseJob,
  withdrawJobStart,
} from "./jobs/piggyback-on-lock-requests.ts";
import { readHistory, readJobs, readTaskRecord } from "./jobs/read-tasks-and-history.ts";
import { removeJob } from "./jobs/remove-job.ts";
import { forget, reopen } from "./jobs/reopen-and-forget.ts";
import { runLatchCommand } from "./latch-command.ts";
import { acquire } from "./lock/acquire.ts";
import { acquireAll } from "./lock/acquire-all.ts";
import { forceRelease, resize } from "./lock/force-release-and-resize.ts";
import { inspect, summarizeLock } from "./lock/inspect.ts";
import { cancel, convert, extend, type LeaseExtension, release } from "./lock/lease-commands.ts";
import { findLock } from "./lock/lock-state.ts";
import { acquireAndRead, writeAndRelease } from "./update-value-commands.ts";

/**
 * Arguments and replies are plain data because they're also sent between a Worker and its Durable Object. Changing them
 * changes that protocol (`durable-object/wire-protocol.ts`).
 */
export const COMMANDS = {
  acquire,
  "acquire-all": acquireAll,
  extend: (context: CommandContext, leases: readonly LeaseExtension[]) =>
    leases.map((lease) => extend(context, lease)),
  release: (
    context: CommandContext,
    leases: readonly { readonly name: string; readonly fence: number }[],
    claim: Claim,
  ) => leases.map(({ name, fence }) => release(context, name, claim, fence)).every(Boolean),
  cancel(context: CommandContext, lockTargets: readonly Target[], claim: Claim) {
    for (const lockTarget of lockTargets) cancel(context, lockTarget, claim);
  },
  convert,
  resize,
  "force-release": forceRelease,
  inspect,
  "inspect-all": (context: CommandContext, lockNames: readonly string[], limit: number) =>
    lockNames.map((name) => inspectIfLock(context, name, limit)),
  "list-keys": listLockKeys,
  "list-locks": (context: CommandContext, lockNames: readonly string[]) =>
    lockNames.flatMap((name) => summarizeLock(context, name) ?? []),
  latch: runLatchCommand,

  "acquire-and-read": acquireAndRead,
  "write-and-release": writeAndRelease,
  guard: runGuardedAction,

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
  reopen: (
    context: CommandContext,
    task: Task,
    force: boolean,
    lostAttemptIds: readonly string[],
    id: string,
  ) =>
    readWithRunningAttempts(context, lostAttemptIds, (isAttemptOver) =>
      reopen(context, task, force, isAttemptOver, id),
    ),
  look: (
    context: CommandContext,
    tasks: readonly Task[],
    results: boolean,
    lostAttemptIds: readonly string[],
    details = false,
  ) =>
    readWithRunningAttempts(context, lostAttemptIds, (isAttemptOver) => ({
      now: context.now,
      records: tasks.map((task) => readTaskRecord(context, task, { results, details }, isAttemptOver)),
    })),
  history: (context: CommandContext, job: string, limit: number, lostAttemptIds: readonly string[]) =>
    readWithRunningAttempts(context, lostAttemptIds, (isAttemptOver) =>
      readHistory(context, job, limit, isAttemptOver),
    ),
  jobs: (context: CommandContext, query: Parameters<typeof readJobs>[1], lostAttemptIds: readonly string[]) =>
    readWithRunningAttempts(context, lostAttemptIds, (isAttemptOver) =>
      readJobs(context, query, isAttemptOver),
    ),
};

export type Commands = typeof COMMANDS;

export interface CommandCall {
  readonly namespace: string;
  readonly command: keyof Commands;
  readonly args: readonly unknown[];
}

export function executeCommand(
  database: Database,
  now: number,
  { namespace, command, args }: CommandCall,
): unknown {
  const commandHandler = COMMANDS[command] as (
    context: CommandContext,
    ...args: readonly unknown[]
  ) => unknown;
  return commandHandler({ database, namespace, now }, ...args);
}

function inspectIfLock(context: CommandContext, name: string, limit: number) {
  try {
    return inspect(context, name, limit);
  } catch (error) {
    return ignoreUnreadable(error);
  }
}

/** Returns the next cursor and one page of lock names as Redis keys, filtered by `prefix`. */
function listLockKeys(
  context: CommandContext,
  cursor: string,
  prefix: string,
  pageSize: number,
): [string, ...string[]] {
  const page = lockNamesTable(context).scan(cursor, pageSize);
  const listableLockNames = page.keys.filter((name) => !isFreeTaskLock(context, name));
  const keys = listableLockNames.map((name) => buildLockKeys(context.namespace, name)[0] as string);
  return [page.cursor, ...keys.filter((key) => key.startsWith(prefix))];
}

/**
 * This store omits free task locks from lists. On Redis, lists include them, because SCAN can't tell that a lock is
 * free.
 */
function isFreeTaskLock(context: CommandContext, name: string): boolean {
  const lock = isTaskLock(name) ? findLock(context, name) : undefined;
  return lock !== undefined && lock.holders.length + lock.waiters.length === 0;
}
