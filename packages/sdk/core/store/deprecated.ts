import { type Clock, elapsedMs, type Instant, systemClock } from "../clock.ts";
import type { CommandReply as AnyReply, BuildFollowUpCommand } from "./command-replies.ts";
import { type AcksOptions, parseAcks, type ReplicaAcks } from "./replica-acks.ts";
import { withTimeLimit } from "./request-timeout.ts";
import type { TryFailure as Failure } from "./retry.ts";
import { runScript, type ScriptRunnerContext } from "./script-runner.ts";
import { findRetryReason } from "./server-error.ts";
import type { Reply, RunOptions, Script, Subscribe } from "./store.ts";

// Deprecated exports of `holdfast` and `holdfast/store`: custom store helpers that predate `createStore`.

export type {
  /** @deprecated Use `SendOutcome`. */
  SendOutcome as Heard,
} from "./command-replies.ts";
export {
  /** @deprecated Use `createStore` from `holdfast/store`. */
  parseStoreTiming,
} from "./create-store.ts";
export {
  /** @deprecated Import it from `holdfast/store`. */
  type Answer,
  /** @deprecated Import it from `holdfast/store`. */
  exchange,
  /** @deprecated Import it from `holdfast/store`. */
  retryAfterMs,
} from "./http-request.ts";
export {
  /** @deprecated Import it from `holdfast/store`. */
  withRetries,
} from "./retry.ts";
export {
  /** @deprecated Import it from `holdfast/store`. */
  parseRetryPolicy,
} from "./retry-options.ts";
export {
  /** @deprecated Import it from `holdfast/store`. */
  serverError,
} from "./server-error.ts";
export {
  /** @deprecated Import it from `holdfast/store`. */
  KEY_LOCKING,
} from "./store.ts";

/** @deprecated Import it from `holdfast/store`. */
export interface TryFailure<T = never> extends Failure<T> {
  /** Explains the failure in the error message. */
  // biome-ignore lint/suspicious/noExplicitAny: prerelease 1 required the field and later builds did not, and code written for either must compile.
  readonly text?: any;
}

/** @deprecated Import it from `holdfast/store`. */
export type TryOutcome<T> = { readonly answer: T } | TryFailure<T>;

/** @deprecated Import it from `holdfast/store`. `behind` is the reply to the command sent right after the first. */
export type CommandReply = AnyReply & { readonly behind?: CommandReply | undefined };

/** @deprecated Use `createStore` from `holdfast/store`. */
export type SendCommand = (
  command: readonly string[],
  behind?: BuildFollowUpCommand,
) => Promise<CommandReply>;

/** @deprecated Use `createStore` from `holdfast/store`. */
export type ScriptRunner = (
  send: SendCommand,
  script: Script,
  keys: readonly string[],
  args: readonly string[],
  options?: RunOptions,
) => Promise<Reply>;

/** @deprecated Use `createStore` from `holdfast/store`. */
export function createScriptRunner(acks?: Required<AcksOptions>): ScriptRunner {
  const scriptServer = {
    clock: systemClock,
    traits: {},
    acks: acks && toReplicaAcks(acks),
    pendingLoads: () => new Map(),
  };
  return (send, script, keys, args, options = {}) => {
    const request: ScriptRunnerContext["request"] = async (command, _options, _startedAt, nextCommand) => {
      const reply = await send(command, nextCommand);
      return [reply, reply.behind];
    };
    return runScript({ ...scriptServer, request }, script, keys, args, options);
  };
}

/** @deprecated Use `createStore` from `holdfast/store`. Subtracts the time since `from` from the budget. */
export function spent(clock: Clock, from: Instant, options: RunOptions): RunOptions {
  const { budgetMs } = options;
  return budgetMs === undefined ? options : { ...options, budgetMs: budgetMs - elapsedMs(clock, from) };
}

/** @deprecated Use `createStore` from `holdfast/store`. */
export function unproven<S extends Subscribe | undefined>(
  acks: Required<AcksOptions> | undefined,
  subscribe: S,
): S {
  return acks && subscribe ? (toReplicaAcks(acks).unproven(subscribe) as S) : subscribe;
}

/** @deprecated Use `createStore` from `holdfast/store`, which retries while a server is busy. */
export function isBusy(line: string): boolean {
  return findRetryReason(line) === "busy";
}

/** @deprecated Use `createStore` from `holdfast/store`, which applies a timeout to each attempt. */
export async function within<T>(
  clock: Clock,
  limitMs: number,
  options: RunOptions,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T | (Failure & { readonly text: string })> {
  // Wrapped in an object because the result may be falsy.
  const outcome = await withTimeLimit(clock, limitMs, options, async (signal) => ({
    answer: await work(signal()),
  }));
  return "answer" in outcome ? outcome.answer : { text: "", ...outcome };
}

function toReplicaAcks(options: Required<AcksOptions>): ReplicaAcks {
  return "begin" in options
    ? (options as ReplicaAcks)
    : (parseAcks(options, Number.POSITIVE_INFINITY) as ReplicaAcks);
}
