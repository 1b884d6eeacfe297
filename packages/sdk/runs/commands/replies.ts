import { decodeInteger, decodeList, decodeString, malformedReplyError } from "../../core/commands/replies.ts";
import { newerVersionError } from "../../core/commands/script-caller.ts";
import type { HoldfastError, Json, Reply } from "../../core/index.ts";
import type {
  BeginReply,
  FinishReply,
  JobHistory,
  OnceDetails,
  Reopened,
  RunRecord,
  SkipReason,
  TaskLock,
  TaskRecord,
} from "./task-commands.ts";

export function decodeBegin(reply: Reply): BeginReply {
  const [state, serverTime, a, b, c, d, e] = decodeList(reply);
  const now = integer(serverTime);
  switch (state) {
    case "began":
      return {
        state,
        now,
        attempt: integer(a),
        previousAt: maybeInteger(b),
        ...(d === 1 && { interrupted: true }),
      };
    case "succeeded": {
      const remembered = integer(c) === 1;
      return {
        state,
        now,
        attempt: integer(a),
        endedAt: integer(b),
        result: maybeText(d),
        ...(e && { resultTypes: decodeString(e) }),
        remembered,
      };
    }
    case "running":
      return { state, now, endsAt: integer(a) };
    case "soon":
      return { state: "too-soon", now, retryAfterMs: Math.max(integer(a) - now, 0) };
    case "exhausted":
      return { state, now, attempts: integer(a), error: maybeText(b) };
    case "busy":
      return { state, now, ...(a && { retryAfterMs: Math.max(integer(a) - now, 0) }) };
    case "stale":
    case "mismatch":
      return { state, now };
    case "newer":
      throw newerFormatError();
    default:
      throw malformedReplyError();
  }
}

export function isUnlisted(reply: Reply): boolean {
  const [state, , , , unlisted] = decodeList(reply);
  return state === "began" && unlisted === 1;
}

export function decodeFinish(reply: Reply): FinishReply {
  const [state, now] = decodeList(reply);
  if (state === "newer") throw newerFormatError();
  if (state !== "recorded" && state !== "stale") throw malformedReplyError();
  return { state, now: integer(now) };
}

export function decodeRemoveJob(reply: Reply): boolean {
  const [state] = decodeList(reply);
  if (state === "removed" || state === "unknown") return state === "removed";
  throw state === "newer" ? newerFormatError() : malformedReplyError();
}

export function decodeReopen(reply: Reply): Reopened {
  const [state] = decodeList(reply);
  if (state === "reopened" || state === "succeeded" || state === "running" || state === "unknown")
    return state;
  throw state === "newer" ? newerFormatError() : malformedReplyError();
}

export function decodeForget(reply: Reply): boolean {
  const [state] = decodeList(reply);
  if (state === "forgotten" || state === "running" || state === "other") return state === "forgotten";
  throw state === "newer" ? newerFormatError() : malformedReplyError();
}

const TASK_STATES = ["running", "succeeded", "failed", "abandoned", "idle"] as const;

export interface FoundTask {
  readonly record: TaskRecord;
  readonly runId: string;
  /** The run's fencing token and lock. */
  readonly fence: number;
  readonly lock: TaskLock;
  readonly once: OnceDetails;
}

export function decodeTaskRecords(
  reply: Reply,
  count: number,
): { now: number; found: readonly (FoundTask | null)[] } {
  const [serverTime, ...rows] = decodeList(reply);
  const now = integer(serverTime);
  if (rows.length !== count) throw malformedReplyError();
  return { now, found: rows.map((row) => decodeTask(decodeList(row), now)) };
}

function decodeTask(fields: readonly Reply[], now: number): FoundTask | null {
  if (fields.length === 0) return null;
  const [
    state,
    attempt,
    startedAt,
    endedAt,
    deadline,
    rememberedFlag,
    errorText,
    result,
    fence,
    round,
    lock,
    ...extraFields
  ] = fields;
  const [types, fingerprint, sharedAttempt, expiry] = extraFields;
  const knownState = TASK_STATES.find((item) => item === state) ?? "unknown";
  const isOverdue = knownState === "running" && now >= integer(deadline);
  return {
    runId: `${fence}.${round}`,
    fence: maybeInteger(fence) ?? 0,
    lock: lock === "task" ? lock : "job",
    once: {
      fence: maybeInteger(fence) ?? 0,
      ...(types && { resultTypes: decodeString(types) }),
      ...(sharedAttempt && {
        shared: { attempt: integer(sharedAttempt), fingerprint: decodeString(fingerprint) },
      }),
      ...(expiry && { keptUntil: integer(expiry) }),
    },
    record: {
      state: isOverdue ? "abandoned" : knownState,
      attempt: maybeInteger(attempt) ?? 0,
      startedAt: maybeInteger(startedAt),
      endedAt: knownState === "running" ? null : maybeInteger(endedAt),
      result: maybeText(result),
      remembered: rememberedFlag === "1",
      error: maybeText(errorText),
    },
  };
}

/** A job's record. `unknown` means a newer version wrote it in a format this one can't read. */
export type FoundJob = JobHistory & { readonly job: string; readonly unknown: boolean };

export function decodeHistories(reply: Reply, jobs: readonly string[]): FoundJob[] {
  const [serverTime, ...rows] = decodeList(reply);
  const now = integer(serverTime);
  if (rows.length !== jobs.length) throw malformedReplyError();
  return jobs.map((job, i) => {
    const [
      cron,
      zone,
      lastSucceededAt,
      scheduledSince,
      keptUntil,
      lastFailedAt,
      errorText,
      missedAfter,
      succeededUntil,
      ...pairs
    ] = decodeList(rows[i]);
    const unknown = cron === "newer" && zone === undefined;
    const isScheduled = !unknown && now < (maybeInteger(keptUntil) ?? Number.POSITIVE_INFINITY);
    const runs: RunRecord[] = [];
    for (let offset = 0; offset + 1 < pairs.length; offset += 2) {
      const run = decodeRun(job, decodeString(pairs[offset]), decodeString(pairs[offset + 1]));
      if (run) runs.push(run);
    }
    return {
      job,
      now,
      unknown,
      schedule: isScheduled ? maybeText(cron) : null,
      timeZone: isScheduled ? maybeText(zone) : null,
      scheduledSince: isScheduled ? maybeInteger(scheduledSince) : null,
      missedAfterMs: (isScheduled && maybeInteger(missedAfter)) || null,
      lastSucceededAt: maybeInteger(lastSucceededAt),
      succeededUntil: maybeInteger(succeededUntil),
      lastFailedAt: maybeInteger(lastFailedAt),
      lastError: maybeText(errorText),
      runs,
    };
  });
}

const SKIP_REASONS: readonly SkipReason[] = ["succeeded", "running", "too-soon", "overlap", "exhausted"];
const RUN_LINE_PATTERN =
  /^(running|succeeded|failed|abandoned|skipped)(?::([a-z-]+))? (\d+) (\d+) (\d+) (\d+) (\d+|-) (.*)$/s;

/** Client-provided run details, stored as JSON. */
export interface RunDetails {
  readonly occurrence: string;
  readonly host: string | null;
  readonly metadata: Json | null;
  readonly error: string | null;
}

/** Returns `undefined` for a run that's invalid or in a newer format, so other runs can still be shown. */
function decodeRun(job: string, id: string, line: string): RunRecord | undefined {
  const [, state, why, attempt, fence, startedAt, endedAt, scheduledAt, json] =
    RUN_LINE_PATTERN.exec(line) ?? [];
  const details = json === undefined ? undefined : decodeDetails(json);
  if (!state || !details) return undefined;
  const reason = SKIP_REASONS.find((item) => item === why);
  return {
    id,
    job,
    scheduledAt: scheduledAt === "-" ? null : integer(scheduledAt),
    state: state as RunRecord["state"],
    ...(reason && { why: reason }),
    attempt: integer(attempt),
    fence: integer(fence),
    startedAt: integer(startedAt),
    endedAt: integer(endedAt) || null,
    ...details,
  };
}

function decodeDetails(json: string): RunDetails | undefined {
  try {
    const {
      occurrence,
      host = null,
      metadata = null,
      error = null,
    } = JSON.parse(json) as Partial<RunDetails>;
    return typeof occurrence === "string" ? { occurrence, host, metadata, error } : undefined;
  } catch {
    return undefined;
  }
}

function maybeText(value: Reply | undefined): string | null {
  return value === null || value === undefined || value === "" ? null : decodeString(value);
}

/** Decodes an integer, including the string form that hashes store. */
function integer(value: Reply | undefined): number {
  return decodeInteger(typeof value === "string" && value !== "" ? Number(value) : value);
}

function maybeInteger(value: Reply | undefined): number | null {
  return value === null || value === "" || value === undefined ? null : integer(value);
}

/** Records in a newer format are never modified. */
export function newerFormatError(): HoldfastError {
  return newerVersionError("this");
}
