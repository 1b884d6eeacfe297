import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { minusDrift } from "../../packages/sdk/core/clock.ts";
import {
  expectedErrorCode,
  type LockNames,
  pickRandom,
  randomBetween,
  randomTimeoutSignal,
} from "./lock-cycle-runner.ts";
import { EXCLUSIVE, type HoldRecorder, sharedNow } from "./mutual-exclusion-check.ts";

export interface HttpActor extends LockNames {
  readonly url: string;
  readonly token: string;
  readonly holds: HoldRecorder;
  /** Called with each response, such as `409 held` for `acquire`. */
  onResponse(request: string, outcome: string, ms: number): void;
}

class ProblemError extends Error {
  readonly code: string;

  constructor(request: string, status: number, code: string) {
    super(`${request}: HTTP ${status} ${code}`);
    this.code = code;
  }
}

interface LeaseBody {
  readonly name: string;
  readonly owner: string;
  readonly attemptId: string;
  readonly fence: number;
  readonly expiresAt: number;
  readonly remainingMs: number;
  readonly waitedMs: number;
}

interface LeaseWithDeadline extends LeaseBody {
  /** When the holder must stop relying on the lease, in {@link sharedNow} time. */
  readonly endsAt: number;
}

interface AcquireBody {
  readonly ttlMs: number;
  readonly waitMs?: number;
  readonly attemptId?: string;
}

type HttpCycle = (actor: HttpActor) => Promise<unknown>;

/** HTTP API usage patterns and their relative frequencies. */
export const HTTP_CYCLES: Record<string, readonly [weight: number, cycle: HttpCycle]> = {
  "HTTP mutex": [8, (actor) => hold(actor, actor.contended("mutex"), { ttlMs: 3000, waitMs: 5000 })],
  "HTTP fresh name": [6, (actor) => hold(actor, actor.fresh("http"), { ttlMs: 10_000, waitMs: 0 })],
  "HTTP without waiting": [4, (actor) => hold(actor, actor.contended("mutex"), { ttlMs: 2000, waitMs: 0 })],
  "HTTP timed out": [2, (actor) => hold(actor, actor.contended("busy"), { ttlMs: 2000, waitMs: 100 }, 300)],
  "HTTP extended": [
    2,
    async (actor) => {
      const lease = await acquire(actor, actor.fresh("http"), { ttlMs: 1000, waitMs: 0 });
      const { owner, attemptId, fence } = lease;
      await post(actor, lease.name, "extend", { owner, attemptId, fence, ttlMs: 3000 });
      await release(actor, lease);
    },
  ],
  "HTTP repeated": [
    2,
    async (actor) => {
      const name = actor.fresh("http");
      const body = { ttlMs: 3000, waitMs: 0, attemptId: randomUUID() };
      const [lease] = await Promise.all([acquire(actor, name, body), acquire(actor, name, body)]);
      await release(actor, lease);
    },
  ],
  "HTTP aborted": [
    2,
    (actor) =>
      hold(actor, actor.contended("busy"), { ttlMs: 2000, waitMs: 5000 }, 300, randomTimeoutSignal(0, 300)),
  ],
  "HTTP never released": [
    1,
    async (actor) => {
      const name = pickRandom([actor.fresh("http"), actor.contended("busy")]);
      const lease = await acquire(actor, name, { ttlMs: 1000, waitMs: 0 });
      await simulateWork(actor, lease, randomBetween(0, 1200));
    },
  ],
  "HTTP inspected": [1, (actor) => request(actor, "inspect", actor.contended("mutex"), {})],
};

/**
 * Errors that contention and database faults explain. A duplicate request gets `attempt-ended` if the other copy failed
 * with `unavailable`, because the service then withdraws the attempt.
 */
const EXPECTED_CODES = ["held", "unavailable", "lost", "attempt-ended"];

export const httpErrorCode = (error: unknown): string | undefined => expectedErrorCode(EXPECTED_CODES, error);

async function hold(
  actor: HttpActor,
  name: string,
  body: AcquireBody,
  maxMs = 120,
  signal?: AbortSignal,
): Promise<void> {
  const lease = await acquire(actor, name, body, signal);
  await simulateWork(actor, lease, randomBetween(0, maxMs));
  await release(actor, lease);
}

/** Relies on the lease for `durationMs`, or until it expires. */
export async function simulateWork(
  { holds }: HttpActor,
  lease: LeaseWithDeadline,
  durationMs: number,
): Promise<void> {
  const from = sharedNow();
  if (lease.endsAt <= from) return;
  await sleep(durationMs);
  const to = Math.min(sharedNow(), lease.endsAt);
  holds.add({ name: lease.name, ...EXCLUSIVE, fence: lease.fence, from, to });
}

/** Computes the lease's deadline as the manual recommends. `expiresAt` is late by the database's response latency. */
export async function acquire(actor: HttpActor, name: string, body: AcquireBody, signal?: AbortSignal) {
  const sentAt = sharedNow();
  const lease: LeaseBody = (await post(actor, name, "acquire", body, signal)).lease;
  return { ...lease, endsAt: sentAt + lease.waitedMs + minusDrift(lease.remainingMs) };
}

async function release(actor: HttpActor, lease: LeaseBody): Promise<void> {
  const { name, owner, attemptId, fence, expiresAt } = lease;
  await post(actor, name, "release", { owner, attemptId, fence, expiresAt });
}

function post(actor: HttpActor, name: string, operation: string, body: object, signal?: AbortSignal) {
  return request(
    actor,
    "waitMs" in body && body.waitMs ? `${operation}, waiting` : operation,
    `${name}/${operation}`,
    {
      method: "POST",
      body: JSON.stringify(body),
      ...(signal && { signal }),
    },
  );
}

/** @param kind - The request's label in the report. */
async function request({ url, token, onResponse }: HttpActor, kind: string, path: string, init: RequestInit) {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const sentAt = performance.now();
  const response = await fetch(`${url}/v1/locks/${path}`, { ...init, headers });
  const text = await response.text();
  const body = parseJsonOrEmpty(text);
  onResponse(
    kind,
    response.ok ? String(response.status) : `${response.status} ${body.code}`,
    performance.now() - sentAt,
  );
  if (!response.ok) throw new ProblemError(kind, response.status, body.code ?? text.slice(0, 200));
  return body;
}

function parseJsonOrEmpty(text: string) {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}
