import type { Claim } from "@holdfast/sdk/commands";
import { nameInMetadata } from "../../protocol/shared-types.ts";
import { audit } from "../accounts/audit.ts";
import { checkName, checkTtl, needScope } from "../accounts/permissions.ts";
import { record } from "../history/record.ts";
import type { Handler, ServiceContext } from "../instance/context.ts";
import { timeLimits } from "../instance/limits.ts";
import { acquireWaiting } from "./acquire-waiting.ts";
import { keepCaller, noteCaller } from "./callers.ts";
import { completeClaim, isNamed, newClaim } from "./claim.ts";
import { connect } from "./connection.ts";
import { deliver } from "./delivery.ts";
import {
  type AcquireAllBody,
  type AcquireBody,
  acquireFields,
  type LockRequest,
  oneLock,
  severalLocks,
} from "./lock-request.ts";
import { noteGrant } from "./record-usage.ts";
import { ended, leaseBody } from "./responses.ts";
import { acquireAtOnce } from "./try-acquire.ts";

export const acquire: Handler<"acquire"> = async (c, { params: { name }, body }) => {
  checkTimes(c, body);
  if (body.steal) needScope(c, "locks:take-over");
  const claim = await (body.inQueue ? completeClaim(c, body) : newClaim(c, body));
  // A steal doesn't wait, and an inQueue client waits without keeping a request open.
  const waits = body.waitMs > 0 && !body.steal && !body.inQueue;
  return grant(c, oneLock(name, body), claim, waits);
};

export const acquireAll: Handler<"acquireAll"> = async (c, { body }) => {
  checkTimes(c, body);
  for (const name of body.names) checkName(c, name);
  return grant(c, severalLocks(body), await newClaim(c, body), body.waitMs > 0);
};

function checkTimes(c: ServiceContext, { ttlMs, lockDelayMs }: AcquireBody | AcquireAllBody): void {
  checkTtl(c, ttlMs);
  checkTtl(c, lockDelayMs, "lockDelayMs");
}

async function grant(c: ServiceContext, request: LockRequest, claim: Claim, waits: boolean) {
  const { body, targets } = request;
  const [{ name, kind, mode }] = targets;
  const named = isNamed(c, body);
  const isNoted = c.var.principal.via === "jwt" || request.steals;
  const noted = isNoted ? noteCaller(c, claim.attempt, request) : undefined;
  // `acquireAtOnce` returns undefined for locks in different hash slots. `acquireWaiting` then acquires them one at a
  // time.
  const atOnce = waits ? undefined : await acquireAtOnce(c, request, claim, noted);
  const granted = atOnce ?? (await acquireWaiting(c, request, claim, noted));
  if (granted instanceof Response) return granted;
  // Finish recording the caller before responding. Watchers need that record to identify the holder, and so does a
  // server that checks who holds the lock before it accepts a save.
  await noted;

  const { ttlMs } = body;
  const { rows, claim: owned, remainingMs, contendedMs: waitedMs, before = [] } = granted;
  if (remainingMs <= 0) throw ended(name, named);
  // Refresh the caller record in two cases. If the request waited, the database may have lost the record in the
  // meantime. If a retry returned a lease that has been extended, the record has to last longer too.
  if ((!atOnce && waitedMs > 0) || remainingMs > ttlMs) await keepCaller(c, claim.attempt, remainingMs);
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
  // After a disconnect, only a client that knows the attempt ID can retry and recover its lease.
  if (named) return c.json({ lease }, 200);
  return deliver(c, lease, async () => {
    record(c, events("withdrawn"));
    await connect(c).commands.release(rows, owned, timeLimits());
  });
}

export const withdraw: Handler<"withdraw"> = async (c, { params: { name }, body }) => {
  return cancel(c, oneLock(name, body));
};

export const withdrawAll: Handler<"withdrawAll"> = async (c, { body }) => {
  for (const name of body.names) checkName(c, name);
  return cancel(c, severalLocks(body));
};

async function cancel(c: ServiceContext, { body, targets }: LockRequest): Promise<Response> {
  const claim = await completeClaim(c, body);
  await connect(c).commands.takeBack(targets, claim, acquireFields(body), timeLimits());
  record(
    c,
    targets.map(({ name, kind, mode }) => ({ type: "withdrawn", name, attempt: claim.attempt, kind, mode })),
  );
  return c.body(null, 204);
}
