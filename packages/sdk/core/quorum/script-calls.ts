import type { StoreCommands } from "../commands/lock-commands.ts";
import { decodeMetadata } from "../commands/replies.ts";
import { type AttemptTerms, mutex, type Target, UNQUEUED } from "../commands/target.ts";
import { invalid } from "../errors.ts";
import { KEYS_PER_NAME, parseName } from "../names.ts";
import type { Reply, RunOptions, Store } from "../store/store.ts";
import { quorumCommands } from "./commands.ts";
import type { Quorum } from "./quorum.ts";

// Normally the SDK calls the quorum's commands directly. A store wrapper that forwards only `run` hides those commands,
// so the SDK passes its Lua scripts to `run` instead. This file emulates those scripts' arguments and replies, and is
// used only with such wrappers.

export async function callScript(
  quorum: Quorum,
  store: Store,
  script: string,
  keys: readonly string[],
  args: readonly string[],
  options: RunOptions,
): Promise<Reply> {
  // The lock keys may be followed by cancellation keys.
  const records = keys.filter((key, i) => i % KEYS_PER_NAME === 0 && keys[i + 1] === `${key}:queue`);
  const [first = ""] = records;
  const namespace = first.slice(0, first.indexOf(":{"));
  const names = records.map((key) => parseName(namespace, key));
  const [name = ""] = names;
  const commands = quorumCommands(quorum, store, namespace, undefined);
  const at = (i: number) => args[i] ?? "";

  switch (script) {
    case "acquire": {
      const { claim, terms } = decodeEntry(at(2));
      const target = { ...mutex(name), kind: at(0) as Target["kind"] };
      const acquireMode = at(3) as Parameters<StoreCommands["acquire"]>[3];
      const reply = await commands.acquire(target, claim, terms, acquireMode, Number(at(4)), options);
      if (reply.status === "granted")
        return ["granted", reply.fence, reply.remainingMs, reply.owner, reply.serverNow];
      if (reply.status === "ended") return ["ended"];
      // The script's reply format can't tell the caller that votes may have been left behind, so withdraw them here.
      if (reply.unsettled) await commands.takeBack([target], claim, terms, options);
      return ["held", reply.freeInMs, reply.heldForMs, 0, reply.serverNow];
    }
    case "acquire-all": {
      const { claim, terms } = decodeEntry(at(0));
      const reply = await commands.acquireAll(names, claim, terms, options);
      if (reply.status === "granted")
        return ["granted", reply.remainingMs, reply.owner, reply.serverNow, ...reply.fences];
      if (reply.status !== "held") return ["ended"];
      if (reply.unsettled) await commands.takeBack(names.map(mutex), claim, terms, options);
      return ["held", reply.blocked + 1, reply.freeInMs, reply.heldForMs, reply.serverNow];
    }
    case "extend": {
      const leases = names.map((name, i) => ({
        name,
        attempt: at(3 * i),
        owner: at(3 * i + 1),
        ttlMs: Number(at(3 * i + 2)),
      }));
      return commands.extend(leases, options);
    }
    case "release": {
      const leases = names.map((name, i) => ({ name, fence: Number(at(2 + i)) }));
      const released = await commands.release(leases, { attempt: at(0), owner: at(1) }, options);
      return names.map(() => Number(released));
    }
    case "cancel":
      for (const [i, name] of names.entries()) {
        const { claim, terms } = decodeEntry(args[3 * i + 2] ?? at(2));
        await commands.takeBack([mutex(name)], claim, terms, options);
      }
      return 1;
    case "force-release":
      return Number(await commands.forceRelease(name, at(0), options, args[1]));
    case "inspect": {
      const seen = await commands.inspect(name, Number(at(0)), options);
      const { kind, capacity, used, fence, serverNow, closedUntil, waiting, holders } = seen;
      const rows = holders.flatMap(({ hash, expiry, fence, weight, mode, metadata }) => [
        ...[hash, expiry, fence, weight, mode],
        metadata === undefined ? "-" : JSON.stringify(metadata),
        0,
      ]);
      return [kind, capacity, used, fence, serverNow, closedUntil, waiting, rows, []];
    }
    default:
      throw invalid(
        `a quorum cannot run the script "${script}". If you wrap a quorum store, copy all its properties: { ...store, run }.`,
      );
  }
}

function decodeEntry(entry: string): { claim: { attempt: string; owner: string }; terms: AttemptTerms } {
  const [attempt = "", owner = "", ttlMs, , , lockDelayMs, , , , , json = "-"] = entry.split(" ");
  const metadata = decodeMetadata(json) === undefined ? "" : json;
  const terms = { ...UNQUEUED, ttlMs: Number(ttlMs), lockDelayMs: Number(lockDelayMs), metadata };
  return { claim: { attempt, owner }, terms };
}
