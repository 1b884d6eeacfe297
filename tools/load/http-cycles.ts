import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { minusDrift } from "../../packages/sdk/core/clock.ts";
import { anyOf, between, codeAmong, givesUp, type Names } from "./cycles.ts";
import { EXCLUSIVE, type Holds, sharedNow } from "./exclusion.ts";

export interface HttpActor extends Names {
  readonly url: string;
  readonly token: string;
  readonly holds: Holds;
  /** Called with each response, such as `409 held` for `acquire`. */
  onAnswer(request: string, answer: string, ms: number): void;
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

interface CountedLease extends LeaseBody {
  /** When the holder must stop relying on the lease, in {@link sharedNow} time. */
  readonly endsAt: number;
}

interface AcquireBody {
  readonly ttlMs: number;
  readonly waitMs?: number;
  readonly attemptId?: string;
}

type HttpCycle = (me: HttpActor) => Promise<unknown>;

/** HTTP API usage patterns and their relative frequencies. */
export const HTTP_CYCLES: Record<string, readonly [weight: number, cycle: HttpCycle]> = {
  "HTTP mutex": [8, (me) => hold(me, me.contended("mutex"), { ttlMs: 3000, waitMs: 5000 })],
  "HTTP fresh name": [6, (me) => hold(me, me.fresh("http"), { ttlMs: 10_000, waitMs: 0 })],
  "HTTP without waiting": [4, (me) => hold(me, me.contended("mutex"), { ttlMs: 2000, waitMs: 0 })],
  "HTTP timed out": [2, (me) => hold(me, me.contended("busy"), { ttlMs: 2000, waitMs: 100 }, 300)],
  "HTTP extended": [
    2,
    async (me) => {
      const lease = await acquire(me, me.fresh("http"), { ttlMs: 1000, waitMs: 0 });
      const { owner, attemptId, fence } = lease;
      await post(me, lease.name, "extend", { owner, attemptId, fence, ttlMs: 3000 });
      await release(me, lease);
    },
  ],
  "HTTP repeated": [
    2,
    async (me) => {
      const name = me.fresh("http");
      const body = { ttlMs: 3000, waitMs: 0, attemptId: randomUUID() };
      const [lease] = await Promise.all([acquire(me, name, body), acquire(me, name, body)]);
      await release(me, lease);
    },
  ],
  "HTTP aborted": [
    2,
    (me) => hold(me, me.contended("busy"), { ttlMs: 2000, waitMs: 5000 }, 300, givesUp(0, 300)),
  ],
  "HTTP never released": [
    1,
    async (me) => {
      const name = anyOf([me.fresh("http"), me.contended("busy")]);
      const lease = await acquire(me, name, { ttlMs: 1000, waitMs: 0 });
      await work(me, lease, between(0, 1200));
    },
  ],
  "HTTP inspected": [1, (me) => request(me, "inspect", me.contended("mutex"), {})],
};

/**
 * Errors that contention and database faults explain. A duplicate request gets `attempt-ended` if the other copy failed
 * with `unavailable`, because the service then withdraws the attempt.
 */
const EXPECTED = ["held", "unavailable", "lost", "attempt-ended"];

export const codeOfHttp = (error: unknown): string | undefined => codeAmong(EXPECTED, error);

async function hold(
  actor: HttpActor,
  name: string,
  body: AcquireBody,
  mostMs = 120,
  signal?: AbortSignal,
): Promise<void> {
  const lease = await acquire(actor, name, body, signal);
  await work(actor, lease, between(0, mostMs));
  await release(actor, lease);
}

/** Relies on the lease for `forMs`, or until it expires. */
export async function work({ holds }: HttpActor, lease: CountedLease, forMs: number): Promise<void> {
  const from = sharedNow();
  if (lease.endsAt <= from) return;
  await sleep(forMs);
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

function post(actor: HttpActor, name: string, verb: string, body: object, signal?: AbortSignal) {
  return request(actor, "waitMs" in body && body.waitMs ? `${verb}, waiting` : verb, `${name}/${verb}`, {
    method: "POST",
    body: JSON.stringify(body),
    ...(signal && { signal }),
  });
}

/** @param kind - The request's label in the report. */
async function request({ url, token, onAnswer }: HttpActor, kind: string, path: string, init: RequestInit) {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  const sentAt = performance.now();
  const response = await fetch(`${url}/v1/locks/${path}`, { ...init, headers });
  const text = await response.text();
  const answer = parse(text);
  onAnswer(
    kind,
    response.ok ? String(response.status) : `${response.status} ${answer.code}`,
    performance.now() - sentAt,
  );
  if (!response.ok) throw new ProblemError(kind, response.status, answer.code ?? text.slice(0, 200));
  return answer;
}

function parse(text: string) {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}
