import type { Emit } from "../events.ts";
import type { RunOptions, Store } from "../store/store.ts";
import { type AcquireMode, encodeAcquire } from "./acquire-arguments.ts";
import { isCommandStore } from "./connection.ts";
import { type AcquireReply, decodeAcquire, decodeNumbers } from "./replies.ts";
import { scriptCaller } from "./script-caller.ts";
import { acquireScript, cancelScript, extendScript, releaseScript } from "./scripts.generated.ts";
import { forSeveral, hasOneSlot, MAX_CHANGED_NAMES, perSlot, type SlotOf, slotsOf } from "./slots.ts";
import { type AttemptTerms, type Claim, encodeQueueEntry, mutex, type Target, UNQUEUED } from "./target.ts";
import { type ValueCommands, valueCommands } from "./value-commands.ts";
import { workScripts } from "./work.ts";

export type { AcquireMode };

/**
 * The commands that every kind of lock needs. Each can be executed any number of times for one call. They reject with a
 * HoldfastError like `Store.run`, or with `kind-mismatch` if the name is in use as another kind of lock.
 */
export interface LeaseCommands {
  /**
   * Returns the slot of a name. Leases in different slots are extended in separate calls. Return the same slot for all
   * names if any of them can share a call.
   */
  readonly slotOf: SlotOf;
  /** `maxWaiters`: fails instead of queueing behind this many waiters; 0 for no limit. */
  acquire(
    target: Target,
    claim: Claim,
    terms: AttemptTerms,
    acquireMode: AcquireMode,
    maxWaiters: number,
    options: RunOptions,
  ): Promise<AcquireReply>;
  /**
   * Returns the remaining milliseconds of each lease; 0 if it is no longer held, -1 if that is unknown. If this takes
   * several requests, `onSend` is called for the first one only, so that no lease is relied on for too long.
   * `minFence` raises the fencing token of a lease, so that names that were taken one by one get a common one.
   */
  extend(
    leases: readonly (Claim & { name: string; ttlMs: number; minFence?: number | undefined })[],
    options: RunOptions,
  ): Promise<number[]>;
  /** Returns whether this call, or an earlier try of it, released all leases. False if one had ended before. */
  release(
    leases: readonly { name: string; fence: number }[],
    claim: Claim,
    options: RunOptions,
  ): Promise<boolean>;
  /**
   * Cancels an attempt: releases what it was granted, removes it from the queue, and blocks requests that arrive late.
   * The targets are of one kind; `terms` is the one from `acquire`.
   */
  takeBack(targets: readonly Target[], claim: Claim, terms: AttemptTerms, options: RunOptions): Promise<void>;
}

/** What an attempt may still have at the store for one name. */
export interface Leftover {
  readonly name: string;
  readonly claim: Claim;
  /** The arguments of its `acquire`, if it may be in the queue or on its way. Otherwise it can only have a lease. */
  readonly asked?: { readonly target: Target; readonly terms: AttemptTerms };
}

export interface LeaseCommandsOfStore extends LeaseCommands {
  /** Cancels many attempts in one request. */
  readonly giveBack?: (leftovers: readonly Leftover[], options: RunOptions) => Promise<void>;
  /** The commands of `update`, if the store keeps values. */
  readonly values?: ValueCommands;
}

/** A script ends at most 250 expired leases (limits.lua). A call that does not wait sends up to this many. */
const MAX_EXPIRY_ROUNDS = 20;

/** Nothing else makes a script refuse a name that is free now, and that nobody waits for. */
function hasExpiredLeasesLeft(reply: AcquireReply): boolean {
  return reply.status === "held" && reply.freeInMs === 0 && reply.place === 0;
}

export function leaseCommands(store: Store, namespace: string, emit: Emit): LeaseCommandsOfStore {
  if (isCommandStore(store)) return store.lockCommands(store, namespace, emit);
  const run = scriptCaller(store, namespace, emit);
  const slotOf = slotsOf(store, namespace);
  // In a cluster, PUBLISH counts only the subscribers of one node.
  const entryOf = (target: Target, claim: Claim, terms: AttemptTerms) =>
    encodeQueueEntry(namespace, target, claim, terms, hasOneSlot(store));

  const ofEach = <Row extends { readonly name: string }>(
    rows: readonly Row[],
    request: (names: string[], group: readonly [Row, ...Row[]]) => Promise<number[]>,
  ) => {
    const [only] = rows;
    if (only && rows.length === 1) return request([only.name], [only]);
    const namesOf = (group: readonly Row[]) => group.map(({ name }) => name);
    return perSlot(
      store,
      rows,
      ({ name }) => slotOf(name),
      (group) => request(namesOf(group), group),
      MAX_CHANGED_NAMES,
    );
  };

  const giveBack: LeaseCommandsOfStore["giveBack"] = async (leftovers, options) => {
    await ofEach(leftovers, async (names, group) => {
      const args = group.flatMap(({ claim, asked }) =>
        asked
          ? [asked.target.kind, asked.target.capacity, entryOf(asked.target, claim, asked.terms)]
          : ["", "", entryOf(mutex(""), claim, UNQUEUED)],
      );
      await run(cancelScript, "release", names, args, options);
      return names.map(() => 1);
    });
  };

  return {
    slotOf,
    async acquire(...request) {
      const [{ name }] = request;
      const { args, options } = encodeAcquire(store, namespace, ...request);
      for (let round = 1; ; round++) {
        const reply = decodeAcquire(await run(acquireScript, "acquire", [name], args, options));
        if (!hasExpiredLeasesLeft(reply) || round === MAX_EXPIRY_ROUNDS) return reply;
      }
    },
    async extend(leases, options) {
      const several = forSeveral(options);
      return ofEach(leases, async (names, group) => {
        const args = group.flatMap((lease) => [lease.attempt, lease.owner, lease.ttlMs]);
        if (group.some(({ minFence }) => minFence)) args.push(...group.map(({ minFence }) => minFence ?? 0));
        const all = group.length === leases.length;
        const reply = await run(extendScript, "extend", names, args, all ? options : several);
        return decodeNumbers(reply, names.length, -1);
      });
    },
    async release(leases, { attempt, owner }, options) {
      const released = await ofEach(leases, async (names, group) => {
        const args = [attempt, owner, ...group.map((lease) => lease.fence)];
        return decodeNumbers(await run(releaseScript, "release", names, args, options), names.length);
      });
      return released.every((one) => one === 1);
    },
    takeBack(targets, claim, terms, options) {
      const leftovers = targets.map((target) => ({ name: target.name, claim, asked: { target, terms } }));
      return giveBack(leftovers, options);
    },
    giveBack,
    values: valueCommands(store, namespace, workScripts(store, namespace, emit, run)),
  };
}
