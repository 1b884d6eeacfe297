import { decodeWhole, garbage, list, text } from "../../core/commands/replies.ts";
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
  const now = whole(at);
  switch (state) {
    case "began":
      return {
        state,
        now,
        attempt: whole(a),
        previousAt: maybeWhole(b),
        ...(d === 1 && { interrupted: true }),
      };
    case "succeeded": {
      const remembered = whole(c) === 1;
      return {
        state,
        now,
        attempt: whole(a),
        endedAt: whole(b),
        result: maybeText(d),
        ...(e && { resultTypes: text(e) }),
        remembered,
      };
    }
    case "running":
      return { state, now, endsAt: whole(a) };
    case "soon":
      return { state: "too-soon", now, retryAfterMs: Math.max(whole(a) - now, 0) };
    case "exhausted":
      return { state, now, attempts: whole(a), error: maybeText(b) };
    case "busy":
      return { state, now, ...(a && { retryAfterMs: Math.max(whole(a) - now, 0) }) };
    case "stale":
    case "mismatch":
      return { state, now };
    case "newer":
      throw newerFormat();
    default:
      throw garbage();
  }
}

/** Whether an attempt started but its job may be missing from the job list. */
export function isUnlisted(reply: Reply): boolean {
  const [state, , , , unlisted] = list(reply);
  return state === "began" && unlisted === 1;
}

export function decodeFinish(reply: Reply): FinishReply {
  const [state, now] = list(reply);
  if (state === "newer") throw newerFormat();
  if (state !== "recorded" && state !== "stale") throw garbage();
  return { state, now: whole(now) };
}

export function decodeRemoveJob(reply: Reply): boolean {
  const [state] = list(reply);
  if (state === "removed" || state === "unknown") return state === "removed";
  throw state === "newer" ? newerFormat() : garbage();
}

export function decodeReopen(reply: Reply): Reopened {
  const [state] = list(reply);
  if (state === "reopened" || state === "succeeded" || state === "running" || state === "unknown")
    return state;
  throw state === "newer" ? newerFormat() : garbage();
}

export function decodeForget(reply: Reply): boolean {
  const [state] = list(reply);
  if (state === "forgotten" || state === "running" || state === "other") return state === "forgotten";
  throw state === "newer" ? newerFormat() : garbage();
}

const TASK_STATES = ["running", "succeeded", "failed", "abandoned", "idle"] as const;

/** A task's record, and the run that it describes. */
export interface FoundTask {
  readonly record: TaskRecord;
  readonly runId: string;
  /** That run's fencing token and lock. */
  readonly fence: number;
  readonly lock: TaskLock;
  readonly once: OnceDetails;
}

export function decodeLook(
  reply: Reply,
  count: number,
): { now: number; found: readonly (FoundTask | null)[] } {
  const [at, ...rows] = list(reply);
  const now = whole(at);
  if (rows.length !== count) throw garbage();
  return { now, found: rows.map((row) => decodeTask(list(row), now)) };
}

function decodeTask(fields: readonly Reply[], now: number): FoundTask | null {
  if (fields.length === 0) return null;
  const [state, attempt, started, ended, lasts, kept, fault, result, fence, round, lock, ...more] = fields;
  const [types, fingerprint, shared, expiry] = more;
  const known = TASK_STATES.find((one) => one === state) ?? "unknown";
  const dead = known === "running" && now >= whole(lasts);
  return {
    runId: `${fence}.${round}`,
    fence: maybeWhole(fence) ?? 0,
    lock: lock === "task" ? lock : "job",
    once: {
      fence: maybeWhole(fence) ?? 0,
      ...(types && { resultTypes: text(types) }),
      ...(shared && { shared: { attempt: whole(shared), fingerprint: text(fingerprint) } }),
      ...(expiry && { keptUntil: whole(expiry) }),
    },
    record: {
      state: dead ? "abandoned" : known,
      attempt: maybeWhole(attempt) ?? 0,
      startedAt: maybeWhole(started),
      endedAt: known === "running" ? null : maybeWhole(ended),
      result: maybeText(result),
      remembered: kept === "1",
      error: maybeText(fault),
    },
  };
}

/** A job's record. `unknown` means a newer version wrote it in a format this one can't read. */
export type FoundJob = JobHistory & { readonly job: string; readonly unknown: boolean };

export function decodeHistories(reply: Reply, jobs: readonly string[]): FoundJob[] {
  const [at, ...rows] = list(reply);
  const now = whole(at);
  if (rows.length !== jobs.length) throw garbage();
  return jobs.map((job, i) => {
    const [cron, zone, success, since, keptUntil, failure, fault, missedAfter, until, ...pairs] = list(
      rows[i],
    );
    const unknown = cron === "newer" && zone === undefined;
    const isScheduled = !unknown && now < (maybeWhole(keptUntil) ?? Number.POSITIVE_INFINITY);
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
      scheduledSince: isScheduled ? maybeWhole(since) : null,
      missedAfterMs: (isScheduled && maybeWhole(missedAfter)) || null,
      lastSucceededAt: maybeWhole(success),
      succeededUntil: maybeWhole(until),
      lastFailedAt: maybeWhole(failure),
      lastError: maybeText(fault),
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
    scheduledAt: scheduled === "-" ? null : whole(scheduled),
    state: state as RunRecord["state"],
    ...(reason && { why: reason }),
    attempt: whole(attempt),
    fence: whole(fence),
    startedAt: whole(started),
    endedAt: whole(ended) || null,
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
function whole(value: Reply | undefined): number {
  return decodeWhole(typeof value === "string" && value !== "" ? Number(value) : value);
}

function maybeWhole(value: Reply | undefined): number | null {
  return value === null || value === "" || value === undefined ? null : whole(value);
}

/** The error for a record in a newer format. Such records are never modified. */
export function newerFormat(): HoldfastError {
  return writtenByNewerVersion("this");
}
