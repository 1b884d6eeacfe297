import { type Lease, LockTimeoutError } from "../../core/index.ts";
import { leave } from "../../core/lease/held-lease.ts";
import type { TaskRecord } from "../commands.ts";
import type { Context } from "../context.ts";
import { createStartRequests, leaseOptions, type Refusal, unknownStateError } from "../run/start.ts";
import type { OncePlan } from "./options.ts";
import type { Start, TryStart } from "./requests.ts";

/** The most requests of one try: ask, read the record, acquire. */
export const SEPARATE_REQUESTS_PER_TRY = 3;

/** Starts with one request for each step, where the lock cannot carry work: over the lock service, or a quorum. */
export function startSeparately(context: Context, plan: OncePlan): TryStart {
  const { commands, locks } = context;
  const requests = createStartRequests(context, plan);

  async function readRecord(): Promise<TaskRecord | null> {
    const { records } = await commands.look(
      { tasks: [plan.ask.task], results: false },
      { signal: plan.signal },
    );
    return records[0] ?? null;
  }

  /** The awaited attempt may have failed, and released the lock, just after its record was read. */
  async function beginUnlessFailed(lease: Lease, awaitedAttempt: number) {
    const failure = awaitedAttempt > 0 ? findFailure(await readRecord(), awaitedAttempt) : undefined;
    return failure ?? requests.begin(lease, 1, false);
  }

  async function beginUnder(lease: Lease, awaitedAttempt: number): Promise<Start> {
    const reply = await beginUnlessFailed(lease, awaitedAttempt).catch(async (error: unknown) => {
      await leave(lease);
      throw error;
    });
    if (reply.state === "began") return reply;
    await leave(lease);
    return reply.state === "failed" ? reply : finalAnswer(reply);
  }

  return async (awaitedAttempt) => {
    const known = await requests.askOnArrival();
    if (known.state !== "running" && known.state !== "busy") return finalAnswer(known);
    const isRunning = known.state === "running";
    const record = plan.shareFailure ? await readRecord() : null;
    const failure = findFailure(record, awaitedAttempt);
    if (failure) return failure;
    const lease = await locks.acquire(plan.lockName, { ...leaseOptions(plan), waitMs: 0 }).catch(asBusy);
    if (!(lease instanceof LockTimeoutError)) return beginUnder(lease, awaitedAttempt);
    const attempt = (record?.attempt ?? 0) + (record?.state === "running" ? 0 : 1);
    return { state: "busy", attempt, isRunning, freeInMs: lease.freeInMs, heldForMs: lease.heldForMs };
  };
}

function asBusy(error: unknown): LockTimeoutError {
  if (error instanceof LockTimeoutError) return error;
  throw error;
}

/** A running attempt of `once` keeps the error of the one before it. */
function findFailure(record: TaskRecord | null, awaitedAttempt: number) {
  if (!record || awaitedAttempt === 0) return undefined;
  const { state, attempt, error } = record;
  if (error === null || state === "succeeded") return undefined;
  const hasFailed = state === "running" ? attempt > awaitedAttempt : attempt >= awaitedAttempt;
  return hasFailed ? ({ state: "failed", error } as const) : undefined;
}

function finalAnswer(refusal: Refusal): Start {
  if (refusal.state === "succeeded") return refusal;
  if (refusal.state === "mismatch" || refusal.state === "stale") return { state: refusal.state };
  throw unknownStateError();
}
