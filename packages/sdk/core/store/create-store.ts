import {
  type Clock,
  checkClock,
  type Instant,
  instant,
  MAX_TIMER_MS,
  requestTimeoutMs,
  systemClock,
} from "../clock.ts";
import { recaptureStack } from "../errors.ts";
import { perRequest } from "../request-scope.ts";
import { checkKnown, checkMs } from "../validate-arguments.ts";
import { batchRequests } from "./batch-commands.ts";
import type { BuildFollowUpCommand, CommandReply, SendCommands, SendOutcome } from "./command-replies.ts";
import { type AcksOptions, parseAcks, type ReplicaAcks } from "./replica-acks.ts";
import { withTimeLimit } from "./request-timeout.ts";
import { type TryOutcome, withRetries } from "./retry.ts";
import { parseRetryPolicy, type RetryPolicy } from "./retry-options.ts";
import { runScript } from "./script-runner.ts";
import type { ServerTraits } from "./server-capabilities.ts";
import { combineOutcomes, serverError } from "./server-error.ts";
import type { RunOptions, Store } from "./store.ts";
import { createSubscribe, type Listen } from "./subscribe.ts";

/**
 * Sends commands to a server and returns its replies. `createStore` adds the behavior common to all stores: retries,
 * timeouts, acks, and error handling.
 */
export interface Transport {
  /** Name of the public function that creates the store, used in option errors. Default: `createStore`. */
  readonly maker?: string;
  /** The host to show in errors, without credentials, such as `eu1.upstash.io` or `10.0.0.5:6379`. */
  readonly host?: string | undefined;
  /** Called before each attempt. Throws if commands can't be sent, for example because the client is closed. */
  check?(): void;
  /**
   * Sends one command, or two in order on the same connection, without retrying. Returns one reply per command, but may
   * stop after the first if it's an error or failure. Return a failure if a retry might help; otherwise, throw.
   *
   * @param signal - Returns a signal that aborts when the attempt times out or is canceled. The replies are then
   * ignored.
   */
  send(commands: readonly (readonly string[])[], signal: () => AbortSignal): Promise<readonly SendOutcome[]>;
  /**
   * Set this if each `send` call opens a connection, as `fetch` does. The store then limits concurrent calls and
   * batches up to 100 waiting commands into one call.
   */
  readonly opensConnections?: boolean;
  /** Subscribes to a channel. Without it, waiters poll. */
  readonly listen?: Listen | undefined;
  /**
   * Known server capabilities. Share this object among stores for the same server so they don't have to rediscover
   * them.
   */
  readonly traits?: ServerTraits;
  /** Lists keys with a command instead of a script. Use `scanBy` if one server has all the keys. */
  scan?(send: Ask): Pick<Store, "scan" | "scriptsScan">;
}

/** Sends a command with the store's retries and timeouts. `send` overrides the transport's function. */
export type Ask = (
  command: readonly string[],
  options: RunOptions,
  send?: Transport["send"],
) => Promise<CommandReply>;

/**
 * Creates a store from a transport. Holdfast adds timeouts and error handling, and retries if `send` returns
 * `{ retry }`.
 *
 * To wrap an existing store instead, for example to log its requests, replace its `run` method and keep the other
 * properties: `{ ...store, run }`.
 *
 * @throws HoldfastError `invalid-argument` for an invalid option.
 */
export function createStore(transport: Transport, options: StoreTiming = {}): Store {
  return storeFromTransport(transport, parseStoreTiming(transport.maker ?? "createStore", options));
}

export function storeFromTransport(
  transport: Transport,
  { clock, retry, timeoutMs, acks }: ParsedStoreTiming,
): Store {
  const { listen, traits = {} } = transport;
  const subscribe = listen && createSubscribe(clock, timeoutMs, listen);
  /**
   * In a Worker, each incoming request gets its own batching and loader state, because one request can't await
   * another's I/O.
   */
  const getPerRequestState = perRequest(() => ({
    send: transport.opensConnections ? batchRequests(clock, transport.send) : transport.send,
    pendingLoads: new Map(),
  }));

  const sendWithRetries = (
    command: readonly string[],
    options: RunOptions,
    startedAt: Instant,
    nextCommand?: BuildFollowUpCommand,
    send: SendCommands = getPerRequestState().send,
  ) => {
    const onResend = () => {
      options.onRetry?.({ attempt: 1, delayMs: 0, reason: "status" });
      options.onSend?.();
    };
    const tryOnce = async (attemptTimeoutMs: number) => {
      transport.check?.();
      options.signal?.throwIfAborted();
      options.onSend?.();
      const commands = nextCommand ? [command, nextCommand(attemptTimeoutMs)] : [command];
      const outcomes = await withTimeLimit(clock, attemptTimeoutMs, options, (signal) =>
        send(commands, signal, onResend),
      );
      return appendHostToFailure(
        "retry" in outcomes ? outcomes : combineOutcomes(outcomes, options.mayReturnQueued),
        transport.host,
      );
    };
    return withRetries(
      clock,
      retry,
      timeoutMs,
      nextCommand ? addReplicaWaitTime(options) : options,
      tryOnce,
      startedAt,
    );
  };

  const scriptServer = {
    clock,
    request: sendWithRetries,
    traits,
    acks,
    pendingLoads: () => getPerRequestState().pendingLoads,
  };
  return {
    run: (script, keys, args, options = {}) => runScript(scriptServer, script, keys, args, options),
    ...(subscribe && { subscribe: acks ? acks.unproven(subscribe) : subscribe }),
    ...transport.scan?.(async (command, options, send) => {
      try {
        return (await sendWithRetries(command, options, instant(clock), undefined, send))[0];
      } catch (error) {
        throw recaptureStack(error, options);
      }
    }),
  };
}

/** Adds the host to a failure message, because a wrong address looks like an outage. */
function appendHostToFailure<T>(outcome: TryOutcome<T>, host: string | undefined): TryOutcome<T> {
  if (!host || "answer" in outcome) return outcome;
  return { ...outcome, text: `${outcome.text ?? outcome.retry}. Its host is ${host}` };
}

/**
 * Makes each attempt's timeout at least `requestTimeoutMs(budgetMs)`, the standard timeout for the request's budget.
 * The attempt needs the extra time because it also waits for replicas.
 */
function addReplicaWaitTime(options: RunOptions): RunOptions {
  const { budgetMs = 0, attemptMs: requestedAttemptMs = Number.POSITIVE_INFINITY } = options;
  return { ...options, attemptMs: Math.max(requestedAttemptMs, requestTimeoutMs(budgetMs)) };
}

/**
 * Lists keys with SCAN, for a server that has all the keys. A script would cost more, and Upstash's "Lua Strict Key
 * Locking" option forbids scanning in scripts.
 */
export function scanBy(
  send: (command: readonly string[], options: RunOptions) => Promise<CommandReply>,
): Pick<Store, "scan" | "scriptsScan"> {
  return {
    scriptsScan: true,
    async scan(cursor, pattern, count, options = {}) {
      const reply = await send(["SCAN", cursor, "MATCH", pattern, "COUNT", String(count)], options);
      if ("error" in reply) throw serverError("list", reply.error, [pattern]);
      return [reply.result].flat(2) as [string, ...string[]];
    },
  };
}

/** Options shared by all stores. */
export interface StoreTiming {
  /** Timeout for each attempt, reduced for short leases. Range: 1 to 2,147,483,647 ms. Default: 5,000. */
  readonly timeoutMs?: number;
  /** Retry policy for transient failures. All requests are safe to retry; see {@link Store}. */
  readonly retry?: RetryPolicy;
  /**
   * How many replicas must acknowledge a lock before it's considered acquired. Default: none. See {@link AcksOptions}.
   */
  readonly acks?: AcksOptions;
  /** Overrides the platform's clock and random source in tests. */
  readonly clock?: Clock;
}

export interface ParsedStoreTiming {
  readonly timeoutMs: number;
  readonly retry: Required<RetryPolicy>;
  readonly acks: ReplicaAcks | undefined;
  readonly clock: Clock;
}

/**
 * Validates the options and applies defaults. `apiName` is the public function that was called.
 *
 * @throws HoldfastError `invalid-argument` for an invalid option.
 */
export function parseStoreTiming(apiName: string, options: StoreTiming): ParsedStoreTiming {
  return parseTiming(apiName, options, parseAcks);
}

const KNOWN_OPTIONS = ["timeoutMs", "retry", "acks", "clock"];

/** `parseAcksOption` parses the `acks` option. */
export function parseTiming(
  apiName: string,
  options: StoreTiming,
  parseAcksOption: typeof parseAcks,
): ParsedStoreTiming {
  const {
    timeoutMs = 5000,
    retry,
    acks,
    clock = systemClock,
  } = checkKnown(options, KNOWN_OPTIONS, `${apiName} option`);
  checkClock(clock);
  checkMs("timeoutMs", timeoutMs, 1, MAX_TIMER_MS);
  return { timeoutMs, retry: parseRetryPolicy(retry), acks: parseAcksOption(acks, timeoutMs), clock };
}
