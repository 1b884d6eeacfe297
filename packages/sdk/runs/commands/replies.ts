import { decodeInteger, list, malformedReplyError, text } from "../../core/commands/replies.ts";
import { writtenByNewerVersion } from "../../core/commands/script-caller.ts";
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
  const [state, at, a, b, c, d, e] = list(reply);
  const now = integer(at);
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
        ...(e && { resultTypes: text(e) }),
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
  const [state, , , , unlisted] = list(reply);
  return state === "began" && unlisted === 1;
}

export function decodeFinish(reply: Reply): FinishReply {
  const [state, now] = list(reply);
  if (state === "newer") throw newerFormatError();
  if (state !== "recorded" && state !== "stale") throw malformedReplyError();
  return { state, now: integer(now) };
}

export function decodeRemoveJob(reply: Reply): boolean {
  const [state] = list(reply);
  if (state === "removed" || state === "unknown") return state === "removed";
  throw state === "newer" ? newerFormatError() : malformedReplyError();
}

export function decodeReopen(reply: Reply): Reopened {
  const [state] = list(reply);
  if (state === "reopened" || state === "succeeded" || state === "running" || state === "unknown")
    return state;
  throw state === "newer" ? newerFormatError() : malformedReplyError();
}

export function decodeForget(reply: Reply): boolean {
  const [state] = list(reply);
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

export function decodeLook(
  reply: Reply,
  count: number,
): { now: number; found: readonly (FoundTask | null)[] } {
  const [at, ...rows] = list(reply);
  const now = integer(at);
  if (rows.length !== count) throw malformedReplyError();
  return { now, found: rows.map((row) => decodeTask(list(row), now)) };
}

function decodeTask(fields: readonly Reply[], now: number): FoundTask | null {
  if (fields.length === 0) return null;
  const [
    state,
    attempt,
    started,
    ended,
    deadline,
    rememberedFlag,
    errorText,
    result,
    fence,
    round,
    lock,
    ...more
  ] = fields;
  const [types, fingerprint, shared, expiry] = more;
  const known = TASK_STATES.find((one) => one === state) ?? "unknown";
  const isOverdue = known === "running" && now >= integer(deadline);
  return {
    runId: `${fence}.${round}`,
    fence: maybeInteger(fence) ?? 0,
    lock: lock === "task" ? lock : "job",
    once: {
      fence: maybeInteger(fence) ?? 0,
      ...(types && { resultTypes: text(types) }),
      ...(shared && { shared: { attempt: integer(shared), fingerprint: text(fingerprint) } }),
      ...(expiry && { keptUntil: integer(expiry) }),
    },
    record: {
      state: isOverdue ? "abandoned" : known,
      attempt: maybeInteger(attempt) ?? 0,
      startedAt: maybeInteger(started),
      endedAt: known === "running" ? null : maybeInteger(ended),
      result: maybeText(result),
      remembered: rememberedFlag === "1",
      error: maybeText(errorText),
    },
  };
}

/** A job's record. `unknown` means a newer version wrote it in a format this one can't read. */
export type FoundJob = JobHistory & { readonly job: string; readonly unknown: boolean };

export function decodeHistories(reply: Reply, jobs: readonly string[]): FoundJob[] {
  const [at, ...rows] = list(reply);
  const now = integer(at);
  if (rows.length !== jobs.length) throw malformedReplyError();
  return jobs.map((job, i) => {
    const [cron, zone, success, since, keptUntil, failure, errorText, missedAfter, until, ...pairs] = list(
      rows[i],
    );
    const unknown = cron === "newer" && zone === undefined;
    const isScheduled = !unknown && now < (maybeInteger(keptUntil) ?? Number.POSITIVE_INFINITY);
    const runs: RunRecord[] = [];
    for (let at = 0; at + 1 < pairs.length; at += 2) {
      const run = decodeRun(job, text(pairs[at]), text(pairs[at + 1]));
      if (run) runs.push(run);
    }
    return {
      job,
      now,
      unknown,
      schedule: isScheduled ? maybeText(cron) : null,
      timeZone: isScheduled ? maybeText(zone) : null,
      scheduledSince: isScheduled ? maybeInteger(since) : null,
      missedAfterMs: (isScheduled && maybeInteger(missedAfter)) || null,
      lastSucceededAt: maybeInteger(success),
      succeededUntil: maybeInteger(until),
      lastFailedAt: maybeInteger(failure),
      lastError: maybeText(errorText),
      runs,
    };
  });
}

const SKIP_REASONS: readonly SkipReason[] = ["succeeded", "running", "too-soon", "overlap", "exhausted"];
const RUN =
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
  const [, state, why, attempt, fence, started, ended, scheduled, json] = RUN.exec(line) ?? [];
  const details = json === undefined ? undefined : decodeDetails(json);
  if (!state || !details) return undefined;
  const reason = SKIP_REASONS.find((one) => one === why);
  return {
    id,
    job,
    scheduledAt: scheduled === "-" ? null : integer(scheduled),
    state: state as RunRecord["state"],
    ...(reason && { why: reason }),
    attempt: integer(attempt),
    fence: integer(fence),
    startedAt: integer(started),
    endedAt: integer(ended) || null,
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
  return value === null || value === undefined || value === "" ? null : text(value);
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
  return writtenByNewerVersion("this");
}
