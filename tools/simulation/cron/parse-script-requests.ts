// Identifies the scripts that begin and finish attempts by their arguments, because mutated scripts have different
// digests.

export const TASK_KEY = /\}:(at:|task$)/;

export interface TaskRequest {
  /** The occurrence or `once` key. */
  readonly task: string;
  readonly taskKey: string;
  readonly keys: readonly string[];
  /** Set if the request finishes an attempt. `run` is the attempt's fencing token and round. */
  readonly outcome?: { readonly run: string; readonly state: string };
  /** The ID of a call that got no response, if this request withdraws any attempt that call started. */
  readonly withdrawnCall?: string;
}

/** Each script's argument count. Scripts that include lock keys are distinguished by their key count. */
const BEGIN_ARG_COUNT = 20;
const FINISH_ARG_COUNT = 10;
const BEGIN_ONCE_ARG_COUNT = 9;
const FINISH_ONCE_ARG_COUNT = 10;
const ACQUIRE_AND_BEGIN_ARG_COUNT = 11;
const FINISH_AND_RELEASE_ARG_COUNT = 12;
const ACQUIRE_AND_BEGIN_JOB_ARG_COUNT = 26;
const FINISH_AND_RELEASE_JOB_ARG_COUNT = 13;
const WITHDRAW_JOB_START_ARG_COUNT = 8;
const WITHDRAW_START_ARG_COUNT = 6;
const KEYS_PER_LOCK = 5;

/** Returns `undefined` for a command that neither begins nor finishes an attempt. */
export function parseTaskRequest(command: readonly string[]): TaskRequest | undefined {
  const keys = command.slice(3, 3 + Number(command[2]));
  const taskKey = keys.find((key) => TASK_KEY.test(key));
  if (taskKey === undefined) return undefined;
  const request = { task: taskOf(taskKey), taskKey, keys };
  const args = command.slice(3 + keys.length);
  const hasLock = keys.length > KEYS_PER_LOCK;
  if (
    (hasLock
      ? [ACQUIRE_AND_BEGIN_ARG_COUNT, ACQUIRE_AND_BEGIN_JOB_ARG_COUNT]
      : [BEGIN_ARG_COUNT, BEGIN_ONCE_ARG_COUNT]
    ).includes(args.length)
  )
    return request;
  const withOutcome = ([fence, round, state = ""]: readonly string[]) => ({
    ...request,
    outcome: { run: `${fence}.${round}`, state },
  });
  if (!hasLock && [FINISH_ARG_COUNT, FINISH_ONCE_ARG_COUNT].includes(args.length)) return withOutcome(args);
  // The finish arguments follow the lease arguments.
  if (hasLock && args.length === FINISH_AND_RELEASE_JOB_ARG_COUNT)
    return withOutcome(args.slice(-FINISH_ARG_COUNT));
  if (hasLock && args.length === WITHDRAW_START_ARG_COUNT) return undefined;
  // The call ID follows the five acquire arguments.
  if (args.length === WITHDRAW_JOB_START_ARG_COUNT) return { ...request, withdrawnCall: String(args[5]) };
  if (hasLock && args.length === FINISH_AND_RELEASE_ARG_COUNT) {
    const [, , fence, state = ""] = args;
    return { ...request, outcome: { run: `${fence}.1`, state } };
  }
  // Other scripts take at most two arguments. Throw so the checker doesn't silently miss a script that gains one.
  if (args.length > 2)
    throw new Error(`a script of jobs has ${args.length} arguments: update parse-script-requests.ts.`);
  return undefined;
}

/** Acquire-and-begin returns a pair whose second element matches begin's response. */
export function hasBegun(reply: unknown): boolean {
  return Array.isArray(reply) && [reply[0], reply[1]?.[0]].includes("began");
}

/** Whether acquire-and-begin acquired the lock even though the task had already succeeded. */
export function hasLockedAfterSuccess(reply: unknown): boolean {
  return Array.isArray(reply) && reply[0]?.[0] === "granted" && reply[1]?.[0] === "succeeded";
}

/** Commands to run after a request to read each key's TTL, the task record, and the run's history entry. */
export function inspectionCommands(command: readonly string[]): readonly (readonly string[])[] {
  const request = parseTaskRequest(command);
  if (!request) return [];
  const { keys, taskKey, outcome } = request;
  return [
    ...keys.map((key) => ["PTTL", key]),
    ["HMGET", taskKey, "state", "fence", "round", "result", "started", "call"],
    ["HGET", keys.find((key) => key.endsWith("}:runs")) ?? taskKey, outcome?.run ?? ""],
  ];
}

function taskOf(key: string): string {
  return /\{once:(.*)\}:task$/.exec(key)?.[1] ?? key.replace(/^.*:at:/, "");
}
