import type { Emit, Verb } from "../events.ts";
import type { Reply, RunOptions, Script, Store } from "../store/store.ts";
import { type AcquireArguments, encodeAcquire } from "./acquire-arguments.ts";
import type { Claim } from "./acquire-attempt-fields.ts";
import { type AcquireReply, decodeAcquire, decodeFlag, decodeList } from "./decode-replies.ts";
import { checkReadable, type ScriptCaller, scriptCaller } from "./run-lock-script.ts";

export type { AcquireArguments };

export type ReleaseArguments = [
  lease: { readonly name: string; readonly fence: number },
  claim: Claim,
  options: RunOptions,
];

/** Reply to an acquire with piggybacked work. `skipped` means the work got its result without the lock. */
export interface PiggybackAcquireReply<T> {
  readonly lock: AcquireReply | "skipped";
  readonly work: T;
}

export interface PiggybackReleaseReply<T> {
  readonly wasHeld: boolean;
  readonly work: T;
}

/**
 * Outcome of writes sent with a release (`lib/write-once.lua`).
 *
 * - `written`: the lease was held, and this request or an earlier execution of it applied the writes.
 * - `uncertain`: an earlier execution of this request was interrupted and may have written.
 * - `lost`: the lease has ended, and no execution left a receipt.
 */
export type WriteOnceStatus = (typeof WRITE_ONCE_STATUSES)[number];

export const WRITE_ONCE_STATUSES = ["written", "uncertain", "lost"] as const;

export type RetryReporting = { readonly reportsRetries: Store["reportsRetries"] };

/**
 * Work piggybacked on an acquire or release to save a round trip. The script runs the acquire or release itself and
 * returns a pair: that operation's reply and the work's result.
 */
export interface PiggybackScript {
  readonly script: Script;
  /**
   * Extra keys, in the lock's cluster slot. They follow the lock's five keys and precede an acquire's cancellation key.
   */
  readonly keys: readonly string[];
  /** Appended to the arguments of `acquire.lua`, or of `release.lua` for a single lease. */
  readonly args: readonly (string | number)[];
}

export interface PiggybackRunner {
  acquire(
    piggyback: PiggybackScript,
    ...acquireArgs: AcquireArguments
  ): Promise<PiggybackAcquireReply<Reply>>;
  release(
    piggyback: PiggybackScript,
    ...releaseArgs: ReleaseArguments
  ): Promise<PiggybackReleaseReply<Reply>>;
  /** Runs a script that cancels this acquire, and takes the same keys and arguments for the lock. */
  cancel(piggyback: PiggybackScript, options: RunOptions, acquireArgs: AcquireArguments): Promise<Reply>;
}

export function createPiggybackRunner(
  store: Store,
  namespace: string,
  emit: Emit,
  runScript: ScriptCaller = scriptCaller(store, namespace, emit),
): PiggybackRunner {
  /** `options` defaults to the acquire's. */
  function runWithAcquireInput(
    during: Verb,
    { script, keys, args }: PiggybackScript,
    options: RunOptions | undefined,
    acquireArgs: AcquireArguments,
  ): Promise<Reply> {
    const input = encodeAcquire(store, namespace, ...acquireArgs);
    const extraKeys = [...keys, ...input.keys];
    return runScript(
      script,
      during,
      [acquireArgs[0].name],
      [...input.args, ...args],
      options ?? input.options,
      extraKeys,
    );
  }

  return {
    async acquire(piggyback, ...acquireArgs) {
      const reply = await runWithAcquireInput("acquire", piggyback, undefined, acquireArgs);
      const [lockReply = null, work = null] = decodeList(reply);
      const lock = decodeList(lockReply);
      checkReadable(acquireArgs[0].name, lock);
      return { lock: lock[0] === "skipped" ? "skipped" : decodeAcquire(lock), work };
    },
    async release({ script, keys, args }, { name, fence }, { attempt, owner }, options) {
      const reply = await runScript(
        script,
        "release",
        [name],
        [attempt, owner, fence, ...args],
        options,
        keys,
      );
      const [releaseReply = null, work = null] = decodeList(reply);
      return { wasHeld: decodeFlag(releaseReply), work };
    },
    cancel: (...cancelArgs) => runWithAcquireInput("release", ...cancelArgs),
  };
}
