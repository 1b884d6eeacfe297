import { type Claim, createCleanUp } from "../../../sdk/core/commands/index.ts";
import {
  HoldfastError,
  type Json,
  type Lease,
  LockTimeoutError,
  systemClock,
} from "../../../sdk/core/index.ts";
import type { HeldLease } from "../../../sdk/core/lease/held-lease.ts";
import type { QueuedAnswer } from "../../protocol/index.ts";
import { nameInMetadata } from "../../protocol/plain.ts";
import { audit } from "../accounts/audit.ts";
import { checkName, checkTtl, needScope } from "../accounts/rights.ts";
import { inBackground } from "../context.ts";
import { attemptHash } from "../digest.ts";
import { type Recorded, record } from "../history/record.ts";
import type { Handler, ServiceContext } from "../instance/context.ts";
import { MAX_CANCEL_MS, timeLimits } from "../instance/limits.ts";
import { Problem } from "../problem.ts";
import { completeClaim, isNamed, newClaim } from "./claim.ts";
import { connect, locksOwnedBy, readHolders } from "./connection.ts";
import { clientGone, deliver, unlessStopping } from "./delivery.ts";
import {
  type AcquireAllBody,
  type AcquireBody,
  acquireFields,
  busy,
  ended,
  type Grant,
  type LockRequest,
  leaseBody,
  oneLock,
  severalLocks,
  tooLong,
} from "./lock-request.ts";
import { getOutage } from "./outage.ts";
import { noteGrant } from "./usage.ts";

export const acquire: Handler<"acquire"> = async (c, { params: { name }, body }) => {
  checkTimes(c, body);
  if (body.steal) needScope(c, "locks:admin");
  const claim = await (body.inQueue ? completeClaim(c, body) : newClaim(c, body));
  // A steal needs no wait, and a client with a queue entry waits without an open request.
  const waits = body.waitMs > 0 && !body.steal && !body.inQueue;
  return take(c, oneLock(name, body), claim, waits);
};

export const acquireAll: Handler<"acquireAll"> = async (c, { body }) => {
  checkTimes(c, body);
  for (const name of body.names) checkName(c, name);
  return take(c, severalLocks(body), await newClaim(c, body), body.waitMs > 0);
};

function checkTimes(c: ServiceContext, { ttlMs, lockDelayMs }: AcquireBody | AcquireAllBody): void {
  checkTtl(c, ttlMs);
  checkTtl(c, lockDelayMs, "lockDelayMs");
}

async function take(c: ServiceContext, request: LockRequest, claim: Claim, waits: boolean) {
  const { body, targets, inQueue } = request;
  const [{ name, kind, mode }] = targets;
  const named = isNamed(c, body);
  // A single command cannot acquire names in different slots, so the SDK acquires them one after the other.
  const atOnce = waits ? undefined : await acquireAtOnce(c, request, claim);
  const granted = atOnce ?? (await acquireInTurn(c, request, claim));
  if (granted instanceof Response) return granted;

  const { ttlMs, claimMs } = body;
  const { rows, claim: owned, contendedMs: waitedMs, before = [] } = granted;
  const { commands } = connect(c);
  let { remainingMs } = granted;
  // A grant from the queue lasts one claim window until it is confirmed. Confirm it here, unless the client waits by
  // itself and does that.
  if (!inQueue && remainingMs <= claimMs && ttlMs > claimMs) {
    const leases = rows.map((row) => ({ ...owned, name: row.name, ttlMs }));
    remainingMs = Math.min(...(await commands.extend(leases, timeLimits(ttlMs))));
  }
  if (remainingMs <= 0) throw ended(name, named);
  if (before.length > 0) audit(c, { action: "lock-stolen", target: name });

  const lease = leaseBody({ ...granted, mode, ttlMs, remainingMs });
  const { attempt } = claim;
  const { expiresAt } = lease;
  const holderName = nameInMetadata(body.metadata);
  const events = (type: "acquired" | "withdrawn") =>
    rows.map((row) => ({ ...row, type, kind, mode, attempt, holderName, expiresAt, waitedMs }));
  record(c, [...before, ...events("acquired")]);
  noteGrant(
    c,
    rows.map((row) => row.name),
    ttlMs,
  );
  // If the client knows the attempt's id, it can retry after a broken connection and get its lease. Otherwise nobody
  // can.
  if (named) return c.json({ lease }, 200);
  return deliver(c, lease, async () => {
    record(c, events("withdrawn"));
    await commands.release(rows, owned, timeLimits());
  });
}

export const withdraw: Handler<"withdraw"> = async (c, { params: { name }, body }) => {
  return undo(c, oneLock(name, body));
};

export const withdrawAll: Handler<"withdrawAll"> = async (c, { body }) => {
  for (const name of body.names) checkName(c, name);
  return undo(c, severalLocks(body));
};

async function undo(c: ServiceContext, { body, targets }: LockRequest): Promise<Response> {
  const claim = await completeClaim(c, body);
  await connect(c).commands.takeBack(targets, claim, acquireFields(body), timeLimits());
  record(
    c,
    targets.map(({ name, kind, mode }) => ({ type: "withdrawn", name, attempt: claim.attempt, kind, mode })),
  );
  return c.body(null, 204);
}

/** A new lease, before it is sent to the client. */
interface Granted extends Grant {
  /** How long the request waited for its names; 0 if they were free. */
  readonly contendedMs: number;
  /** Events for other leases that the grant ended. */
  readonly before?: readonly Recorded[];
}

/**
 * Sends one command to the store.
 *
 * @returns the grant; a response with the queue entry; or nothing if a single command cannot acquire all names.
 */
async function acquireAtOnce(
  c: ServiceContext,
  request: LockRequest,
  claim: Claim,
): Promise<Granted | Response | undefined> {
  const { body, targets, inQueue, steals } = request;
  const [{ name, kind, mode }] = targets;
  const { ttlMs } = body;
  const { attempt } = claim;
  const { commands } = connect(c);
  const stolenFrom = steals ? await othersHolding(c, name, attempt) : [];

  let tries = 0;
  // A request without a reply may still be executed later. Its effects are undone after the response.
  const undo = () =>
    createCleanUp({ clock: systemClock, background: inBackground(c) }).add(
      Math.min(ttlMs, MAX_CANCEL_MS),
      [],
      (run) => commands.takeBack(targets, claim, acquireFields(body), run),
    );
  const run = { ...timeLimits(ttlMs), onSend: () => tries++ };
  const reply = await getOutage(c.get("service"))
    .watch(() => request.tryOnce(commands, claim, run))
    .catch((error) => {
      if (tries > 0) void undo();
      throw error;
    });
  // On several nodes, a client with inQueue repeats its request with the same attempt, so the attempt must not end.
  const isSettled = ["granted", "queued"].includes(reply.status) || (reply.status === "held" && inQueue);
  // A client that knows the attempt's id may retry with it.
  const isLeft = reply.status === "held" && reply.unsettled === true && !isNamed(c, body);
  if (!isSettled && (tries > 1 || isLeft)) void undo();

  if (reply.status === "apart") return undefined;
  if (reply.status === "ended") throw ended(name, isNamed(c, body));
  if (reply.status === "queued") {
    const holderName = nameInMetadata(body.metadata);
    if (inQueue?.waitedMs === 0) record(c, { type: "queued", name, kind, mode, attempt, holderName });
    const { place: position, freeInMs, heldForMs, serverNow: storeTime } = reply;
    const queued = { position, hash: await attemptHash(attempt), freeInMs, heldForMs, storeTime };
    return c.json({ queued } satisfies QueuedAnswer, 202);
  }
  if (reply.status !== "granted") throw busy(request, reply);

  return {
    rows: targets.map((target, i) => ({ name: target.name, fence: reply.fences[i] ?? 0 })),
    claim: { attempt, owner: reply.owner },
    remainingMs: reply.remainingMs,
    storeTime: reply.serverNow,
    contendedMs: inQueue?.waitedMs ?? 0,
    before: stolenFrom.map((holder) => ({ ...holder, type: "broken", name, kind, reason: "stolen" })),
  };
}

/** The store does not return whose leases a steal has ended, so this is the state just before. */
async function othersHolding(c: ServiceContext, name: string, attempt: string) {
  const own = await attemptHash(attempt);
  return (await readHolders(c, name))
    .filter(({ hash }) => hash !== own)
    .map(({ hash: holder, fence, mode }) => ({
      holder,
      fence,
      mode: mode === "shared" ? ("shared" as const) : ("exclusive" as const),
    }));
}

/**
 * Waits for the locks while the client's request is open.
 *
 * @returns the grant, or an empty response if the client has disconnected.
 */
async function acquireInTurn(
  c: ServiceContext,
  request: LockRequest,
  { attempt, owner }: Claim,
): Promise<Granted | Response> {
  const { body, targets } = request;
  const { ttlMs, waitMs, metadata, lockDelayMs, claimMs } = body;
  const named = isNamed(c, body);
  // If the client knows the attempt's id, it may retry after a broken connection, so the wait continues.
  const client = named ? undefined : c.req.raw.signal;
  const leaving = new AbortController();
  let contended = false;
  const { locks, ownerOf, storeTime } = locksOwnedBy(owner, c, ({ type }) => {
    contended ||= type === "contended";
  });
  const workedMs = () => Math.floor(performance.now() - c.get("arrivedAt"));
  const contendedMs = () => (contended ? workedMs() : 0);
  const recordEnd = (type: "timed-out" | "withdrawn") =>
    record(
      c,
      targets.map(({ name, kind, mode }) => ({ type, name, kind, mode, attempt, waitedMs: contendedMs() })),
    );

  const acquiring = request.waitInTurn(locks, {
    ttlMs,
    waitMs,
    lockDelayMs,
    claimMs,
    ...(metadata !== undefined && { metadata: metadata as Json }),
    attemptId: attempt,
    signal: client ? AbortSignal.any([client, leaving.signal]) : leaving.signal,
    renew: false,
  });
  // After a disconnect the runtime may end the request, but the clean-up must finish.
  inBackground(c)(acquiring);
  try {
    const lease = (await unlessStopping(c, acquiring)) as HeldLease;
    const remainingMs = lease.remainingMs();
    // The caller of the service holds it from here on.
    lease.leaseState.finish();
    return {
      rows: rowsOf(request, lease),
      claim: { attempt: lease.toJSON().attemptId, owner: ownerOf(lease) },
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
function rowsOf({ targets }: LockRequest, lease: Lease): Granted["rows"] {
  const { name, names = [name], fence, fences = [fence] } = lease.toJSON();
  return targets.map((target) => ({ name: target.name, fence: fences[names.indexOf(target.name)] ?? fence }));
}
