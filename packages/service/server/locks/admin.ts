import type { InspectReply } from "@holdfast/sdk/commands";
import type { BreakAnswer } from "../../protocol/index.ts";
import { nameInMetadata } from "../../protocol/shared-types.ts";
import { audit } from "../accounts/audit.ts";
import { readActors } from "../history/held-leases.ts";
import { catchUp } from "../history/processing.ts";
import { type Recorded, record } from "../history/record.ts";
import type { Handler, ServiceContext } from "../instance/context.ts";
import { timeLimits } from "../instance/limits.ts";
import { tenantContext } from "../instance/tenant.ts";
import { callName } from "./claim.ts";
import { connect, readHolders } from "./connection.ts";

/**
 * A force release normally records one event per holder. With this many holders or more, it records a single event that
 * doesn't name them.
 */
const MAX_NAMED = 100;

export const breakLock: Handler<"break"> = async (
  c,
  { params: { name }, body: { reason, attemptId, holder, fence } },
) => {
  const attempt = await callName(c, attemptId);
  const isMeant = (one: Holder) =>
    (holder === undefined || one.hash === holder) && (fence === undefined || one.fence === fence);
  const isOne = holder !== undefined || fence !== undefined;
  const before = await readHolders(c, name);
  // The store atomically checks that this holder still has the lock. Identify the holder by hash if possible, because
  // quorum nodes may have recorded different fencing tokens for it. The hash is just as precise.
  const only = isOne ? (before.find(isMeant)?.hash ?? fence?.toString() ?? holder) : undefined;
  const broken = await connect(c).commands.forceRelease(name, attempt, timeLimits(), only);
  const after = await readHolders(c, name).catch(() => []);
  if (!broken)
    return c.json<BreakAnswer>({ broken, changed: fence === undefined ? undefined : after.length > 0 });

  // Count only holders that are actually gone, because a retried request succeeds without revoking any more leases.
  const ended = before.filter((one) => isMeant(one) && after.every(({ hash }) => hash !== one.hash));
  const isNamed = before.length < MAX_NAMED || isOne;
  record(c, isNamed ? await brokenLeases(c, name, ended, reason) : { type: "broken", name, reason });
  audit(c, { action: "lock-broken", target: name, reason });
  return c.json({ broken } satisfies BreakAnswer);
};

type Holder = InspectReply["holders"][number];

async function brokenLeases(
  c: ServiceContext,
  name: string,
  ended: readonly Holder[],
  reason: string | undefined,
): Promise<Recorded[]> {
  const context = tenantContext(c);
  await catchUp(context);
  const findActor = await readActors(context, [name]);
  return ended.map(({ hash, fence, metadata }) => {
    const holderName = nameInMetadata(metadata) ?? findActor(name, hash);
    return { type: "broken", name, holder: hash, fence, holderName, reason };
  });
}

export const resize: Handler<"resize"> = async (c, { params: { name }, body: { permits, attemptId } }) => {
  const target = { name, kind: "semaphore", capacity: permits, weight: 1, mode: "shared" } as const;
  await connect(c).commands.resize(target, await callName(c, attemptId), timeLimits());
  audit(c, { action: "semaphore-resized", target: name });
  return c.body(null, 204);
};
