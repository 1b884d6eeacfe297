import type { Emit } from "../events.ts";
import { cancellationKeys } from "../lock-names-and-keys.ts";
import type { Reply, Store } from "../store/store.ts";
import { encodeQueueEntry, mutex } from "./acquire-attempt-fields.ts";
import { detectCrossSlot, requestPerSlot } from "./cluster-slots.ts";
import {
  decodeAcquireAll,
  decodeConvert,
  decodeFlag,
  decodeInspect,
  decodeInteger,
  decodeList,
  type InspectReply,
} from "./decode-replies.ts";
import { leaseCommands } from "./lease-scripts.ts";
import { upToFence } from "./lease-selector.ts";
import { listNames } from "./list-keys.ts";
import type { LockCommands, StoreCommands } from "./lock-commands.ts";
import { latchChannel, namespacedChannel } from "./notification-channels.ts";
import { createPiggybackRunner } from "./piggyback-scripts.ts";
import { checkReadable, isUnreadableRecord, scriptCaller } from "./run-lock-script.ts";
import {
  acquireAllScript,
  convertScript,
  forceReleaseScript,
  inspectScript,
  lastFenceScript,
  latchScript,
  resizeScript,
} from "./scripts.generated.ts";
import { isCommandStore } from "./store-without-lua.ts";
import { transactionCommands } from "./transaction-commands.ts";

export function lockCommands(store: Store, namespace: string, emit: Emit): StoreCommands {
  if (isCommandStore(store)) return store.lockCommands(store, namespace, emit);
  const runScript = scriptCaller(store, namespace, emit);
  const baseCommands = leaseCommands(store, namespace, emit);
  const inspect: LockCommands["inspect"] = async (name, limit, options) =>
    decodeInspect(await runScript(inspectScript, "inspect", [name], [limit], options));
  const selectLeases: StoreCommands["selectLeases"] = async (name, options) =>
    upToFence(decodeInteger(await runScript(lastFenceScript, "release", [name], [], options)));
  return {
    ...baseCommands,
    transactions: transactionCommands(
      store,
      namespace,
      runScript,
      createPiggybackRunner(store, namespace, emit, runScript),
    ),
    async acquireAll(names, claim, attemptTerms, options) {
      const crossSlotReply = { status: "apart" } as const;
      if (new Set(names.map(baseCommands.slotOf)).size > 1) return crossSlotReply;
      const args = [encodeQueueEntry(namespace, mutex(""), claim, attemptTerms)];
      const keys = cancellationKeys(namespace, names, claim.attempt);
      try {
        const reply = await runScript(acquireAllScript, "acquire", names, args, options, keys);
        return decodeAcquireAll(reply, names.length);
      } catch (error) {
        if (detectCrossSlot(store, error)) return crossSlotReply;
        throw error;
      }
    },
    convert: async (name, { attempt, owner }, fence, mode, weight, options) =>
      decodeConvert(
        await runScript(convertScript, "extend", [name], [attempt, owner, fence, mode, weight], options),
      ),
    resize: async ({ name, kind, capacity }, attempt, options) => {
      decodeInteger(await runScript(resizeScript, "extend", [name], [kind, capacity, attempt], options), 1);
    },
    inspect,
    inspectAll: (names, limit, options) =>
      requestPerSlot(store, names, baseCommands.slotOf, async (slotNames) => {
        const [firstName, ...otherNames] = slotNames;
        if (otherNames.length === 0)
          return [await inspect(firstName, limit, options).catch(ignoreUnreadable)];
        const replies = decodeList(await runScript(inspectScript, "inspect", slotNames, [limit], options));
        return slotNames.map((name, i) => decodeInspectIfReadable(name, replies[i]));
      }),
    selectLeases,
    async forceRelease(name, attempt, options, holder) {
      const args = [attempt, holder ?? (await selectLeases(name, options))];
      return decodeFlag(await runScript(forceReleaseScript, "release", [name], args, options));
    },
    async latch(name, { count, keepMs, attempt, n }, options) {
      const args = [count, keepMs, attempt, n, namespacedChannel(namespace, latchChannel(name))];
      return decodeInteger(await runScript(latchScript, "latch", [name], args, options), 0, count);
    },
    list: (query, options) => listNames(store, namespace, query, options),
  };
}

function decodeInspectIfReadable(name: string, reply: Reply = null): InspectReply | undefined {
  try {
    checkReadable(name, decodeList(reply));
    return decodeInspect(reply);
  } catch (error) {
    return ignoreUnreadable(error);
  }
}

/** Ignores errors from unrelated keys or a newer version's records, so they don't fail the whole listing. */
export function ignoreUnreadable(error: unknown): undefined {
  if (!isUnreadableRecord(error)) throw error;
}
