import {
  type Claim,
  createLocksOver,
  type EventListener,
  type InspectReply,
  type LockCommands,
  type RunOptions,
  type StoreConnection,
  storeConnection,
} from "../../../sdk/core/commands/index.ts";
import type { Lease, Locks, Store } from "../../../sdk/core/index.ts";
import { inBackground } from "../context.ts";
import type { ServiceContext } from "../instance/context.ts";
import {
  MAX_HOLDERS,
  MAX_REQUEST_MS,
  MIN_REQUEST_MS,
  ROUND_TRIP_MS,
  timeLimits,
} from "../instance/limits.ts";
import { withOwnerLimit } from "../instance/nodes.ts";
import { countNotice } from "../instance/notices.ts";
import { getOutage } from "./outage.ts";

/** Edge runtimes do not allow requests to share I/O, so streams and timers belong to one request. Stores are shared. */

export function getLockStore(c: ServiceContext): Store {
  return c.get("service").lockStore(inBackground(c));
}

export function connect(c: ServiceContext): StoreConnection {
  const { service, principal } = c.var;
  const connection = storeConnection(getLockStore(c), service.namespaceOf(principal), {
    onEvent: (event) => countNotice(service, event),
  });
  const commands = service.nodes ? withOwnerLimit(connection.commands) : connection.commands;
  const outage = getOutage(service);
  return {
    ...connection,
    commands: {
      ...commands,
      takeBack: (targets, claim, terms, run) =>
        outage.spare(run, (run) => commands.takeBack(targets, claim, terms, run)),
    },
  };
}

export async function readHolders(c: ServiceContext, name: string): Promise<InspectReply["holders"]> {
  return (await connect(c).commands.inspect(name, MAX_HOLDERS, timeLimits())).holders;
}

export function createRequestLocks(c: ServiceContext): Locks {
  return createLocksOver(connect(c), { waitUntil: inBackground(c) });
}

export interface OwnedLocks {
  readonly locks: Locks;
  ownerOf(lease: Lease): string;
  /** The store's current time, if it has answered. It includes the reply's travel time, so it is never too early. */
  storeTime(): number | undefined;
}

/**
 * Returns the SDK for one acquire with a given owner token, which replaces the SDK's random one. The time limit of a
 * wait applies to the queue only, so that a short wait does not fail because the store's reply takes longer.
 */
export function locksOwnedBy(owner: string, c: ServiceContext, onEvent: EventListener): OwnedLocks {
  const { commands, subscribe } = connect(c);
  let sdkOwner: string | undefined;
  const own = <T extends Claim>(claim: T): T => {
    sdkOwner ??= claim.owner;
    return claim.owner === sdkOwner ? { ...claim, owner } : claim;
  };
  let ahead: number | undefined;
  const timed = async <T extends object>(ask: () => Promise<T>): Promise<T> => {
    const sentAt = performance.now();
    const reply = await ask();
    if ("serverNow" in reply) ahead = Number(reply.serverNow) - sentAt;
    return reply;
  };
  const owned: LockCommands = {
    ...commands,
    acquire: (target, claim, terms, acquireMode, maxWaiters, run) =>
      timed(() => commands.acquire(target, own(claim), terms, acquireMode, maxWaiters, withUsualLimit(run))),
    acquireAll: (names, claim, terms, run) =>
      timed(() => commands.acquireAll(names, own(claim), terms, withUsualLimit(run))),
    extend: (leases, run) => commands.extend(leases.map(own), run),
    release: (leases, claim, run) => commands.release(leases, own(claim), run),
    takeBack: (targets, claim, ...rest) => commands.takeBack(targets, own(claim), ...rest),
  };
  return {
    locks: createLocksOver({ commands: owned, subscribe }, { waitUntil: inBackground(c), onEvent }),
    ownerOf: (lease) => (lease.owner === sdkOwner ? owner : lease.owner),
    storeTime: () => (ahead === undefined ? undefined : Math.ceil(performance.now() + ahead)),
  };
}

/** Extends a time limit to the usual minimum. The SDK would limit a request to the remaining wait. */
function withUsualLimit({ budgetMs = MAX_REQUEST_MS, attemptMs = budgetMs, ...run }: RunOptions): RunOptions {
  return {
    ...run,
    budgetMs: Math.max(budgetMs, MIN_REQUEST_MS),
    attemptMs: Math.max(attemptMs, ROUND_TRIP_MS),
  };
}
