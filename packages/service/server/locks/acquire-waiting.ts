import { HoldfastError, type Json, type Lease, LockTimeoutError } from "@holdfast/sdk";
import type { Claim } from "@holdfast/sdk/commands";
import type { HeldLease } from "@holdfast/sdk/internal";
import { inBackground } from "../background.ts";
import { record } from "../history/record.ts";
import type { ServiceContext } from "../instance/context.ts";
import { Problem } from "../problem.ts";
import { noteCaller } from "./callers.ts";
import { isNamed } from "./claim.ts";
import { createWaitingLocks } from "./connection.ts";
import { clientGone, unlessStopping } from "./delivery.ts";
import type { LockRequest } from "./lock-request.ts";
import type { Granted } from "./responses.ts";
import { ended, tooLong } from "./responses.ts";

/**
 * @param noted - Resolves once the caller is recorded, if recording has started.
 * @returns the grant, or an empty response if the client disconnected.
 */
export async function acquireWaiting(
  c: ServiceContext,
  request: LockRequest,
  { attempt, owner }: Claim,
  noted: Promise<void> | undefined,
): Promise<Granted | Response> {
  const { body, targets } = request;
  const { ttlMs, waitMs, metadata, lockDelayMs, claimMs } = body;
  const named = isNamed(c, body);
  // Stop waiting when the client disconnects, unless it knows the attempt ID and so may retry.
  const client = named ? undefined : c.req.raw.signal;
  const leaving = new AbortController();
  let contended = false;
  const { locks, storeTime } = createWaitingLocks(c, owner, ({ type }) => {
    if (type !== "contended") return;
    contended = true;
    if (!noted) void noteCaller(c, attempt, request);
  });
  const workedMs = () => Math.floor(performance.now() - c.get("arrivedAt"));
  const contendedMs = () => (contended ? workedMs() : 0);
  const recordEnd = (type: "timed-out" | "withdrawn") =>
    record(
      c,
      targets.map(({ name, kind, mode }) => ({ type, name, kind, mode, attempt, waitedMs: contendedMs() })),
    );

  const acquiring = request.wait(locks, {
    ttlMs,
    waitMs,
    lockDelayMs,
    claimMs,
    ...(metadata !== undefined && { metadata: metadata as Json }),
    attemptId: attempt,
    signal: client ? AbortSignal.any([client, leaving.signal]) : leaving.signal,
    renew: false,
  });
  // The runtime may end the request after a disconnect. Keep the acquire running so it can finish its cleanup.
  inBackground(c)(acquiring);
  try {
    const lease = (await unlessStopping(c, acquiring)) as HeldLease;
    const remainingMs = lease.remainingMs();
    // The service's caller owns the lease from here on.
    lease.leaseState.finish();
    return {
      rows: listFences(request, lease),
      claim: { attempt: lease.toJSON().attemptId, owner: lease.owner },
      remainingMs,
      waitedMs: workedMs(),
      storeTime: storeTime(),
      contendedMs: contendedMs(),
    };
  } catch (error) {
    if (error instanceof Problem) {
      if (!named) leaving.abort();
      throw error;
    }
    if (client?.aborted) {
      recordEnd("withdrawn");
      return clientGone();
    }
    if (error instanceof LockTimeoutError) {
      recordEnd("timed-out");
      throw tooLong(request, error, storeTime());
    }
    const hasEnded = error instanceof HoldfastError && error.code === "attempt-ended";
    throw hasEnded ? ended(targets[0].name, named) : error;
  }
}

/** The SDK sorts the names, so restore the request's order. */
function listFences({ targets }: LockRequest, lease: Lease): Granted["rows"] {
  const { name, names = [name], fence, fences = [fence] } = lease.toJSON();
  return targets.map((target) => ({ name: target.name, fence: fences[names.indexOf(target.name)] ?? fence }));
}
