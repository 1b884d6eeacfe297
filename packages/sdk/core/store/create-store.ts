import { checkKnown, checkMs } from "../check.ts";
import {
  attemptMs,
  type Clock,
  checkClock,
  type Instant,
  instant,
  MAX_TIMER_MS,
  systemClock,
} from "../clock.ts";
import { withCaller } from "../errors.ts";
import { perRequest } from "../request-scope.ts";
import { type Acks, type AcksOptions, parseAcks } from "./acks.ts";
import type { CommandReply, NextCommand, SendCommands, SendOutcome } from "./replies.ts";
import { type TryOutcome, withRetries } from "./retry.ts";
import { parseRetryPolicy, type RetryPolicy } from "./retry-options.ts";
import { runScript } from "./script-runner.ts";
import { combineOutcomes, serverError } from "./server-error.ts";
import { shareRequests } from "./share-requests.ts";
import type { RunOptions, Store } from "./store.ts";
import { type Listen, subscribeBy } from "./subscribe.ts";
import { withTimeLimit } from "./time-limit.ts";
import type { ServerTraits } from "./traits.ts";

/**
 * Sends commands to a server and returns its replies. `createStore` adds what all stores have in common: retries, time
 * limits, acks and errors.
 */
export interface Transport {
  /** The public function that creates the store, for errors about its options. Default `createStore`. */
  readonly maker?: string;
  /** The server as errors name it, without credentials, such as `eu1.upstash.io` or `10.0.0.5:6379`. */
  readonly host?: string | undefined;
  /** Called before each try. Throws if no command can be sent, for example because the client was closed. */
  check?(): void;
  /**
   * Makes one try: sends one command, or two in this order on the same connection, and returns a reply for each. If the
   * first reply is an error or a failure, it may be the only one. Return a failure if a retry may help, otherwise
   * throw.
   *
   * @param signal - Returns a signal that aborts when the try has timed out or was cancelled. The replies are then
   * ignored.
   */
  send(commands: readonly (readonly string[])[], signal: () => AbortSignal): Promise<readonly SendOutcome[]>;
  /**
   * Set if each call of `send` opens a connection, as `fetch` does. The store then limits the calls at a time, and
   * passes up to 100 commands that wait meanwhile to one call.
   */
  readonly opensConnections?: boolean;
  /** Subscribes to a channel. Without it, waiters poll. */
  readonly listen?: Listen | undefined;
  /**
   * What is known about the server. Pass the same object to other stores for this server, so that they need not find
   * out.
   */
  readonly traits?: ServerTraits;
  /** Lists keys by command: `scanBy` if one server has all keys. Without it, a script lists them. */
  scan?(send: Ask): Pick<Store, "scan" | "scriptsScan">;
}

/** Sends a command with the retries and time limits of the store. `send` replaces the function of the transport. */
export type Ask = (
  command: readonly string[],
  options: RunOptions,
  send?: Transport["send"],
) => Promise<CommandReply>;

/**
 * Creates a store from a transport.
 *
 * @throws HoldfastError `invalid-argument` for an option that cannot work.
 */
export function createStore(transport: Transport, options: StoreTiming = {}): Store {
  return storeOver(transport, parseStoreTiming(transport.maker ?? "createStore", options));
}

/** Same as `createStore`, with parsed options. */
export function storeOver(transport: Transport, { clock, retry, timeoutMs, acks }: ParsedTiming): Store {
  const { listen, traits = {} } = transport;
  const subscribe = listen && subscribeBy(clock, timeoutMs, listen);
  /** In a Worker, requests may not wait for each other's answers. */
  const scope = perRequest(() => ({
    send: transport.opensConnections ? shareRequests(clock, transport.send) : transport.send,
    loaders: new Map(),
  }));

  const ask = (
    command: readonly string[],
    options: RunOptions,
    started: Instant,
    next?: NextCommand,
    send: SendCommands = scope().send,
  ) => {
    const onResend = () => {
      options.onRetry?.({ attempt: 1, delayMs: 0, reason: "status" });
      options.onSend?.();
    };
    const tryOnce = async (limitMs: number) => {
      transport.check?.();
      options.signal?.throwIfAborted();
      options.onSend?.();
      const commands = next ? [command, next(limitMs)] : [command];
      const sent = await withTimeLimit(clock, limitMs, options, (signal) => send(commands, signal, onResend));
      return withHost("retry" in sent ? sent : combineOutcomes(sent), transport.host);
    };
    return withRetries(
      clock,
      retry,
      timeoutMs,
      next ? withTimeForReplicas(options) : options,
      tryOnce,
      started,
    );
  };

  const server = { clock, ask, traits, acks, loaders: () => scope().loaders };
  return {
    run: (script, keys, args, options = {}) => runScript(server, script, keys, args, options),
    ...(subscribe && { subscribe: acks ? acks.unproven(subscribe) : subscribe }),
    ...transport.scan?.(async (command, options, send) => {
      try {
        return (await ask(command, options, instant(clock), undefined, send))[0];
      } catch (error) {
        throw withCaller(error, options);
      }
    }),
  };
}

/** Names the server in the text of a failure, since a wrong address looks like an outage. */
function withHost<T>(outcome: TryOutcome<T>, host: string | undefined): TryOutcome<T> {
  if (!host || "answer" in outcome) return outcome;
  return { ...outcome, text: `${outcome.text ?? outcome.retry}. Its host is ${host}` };
}

/** The wait for replicas is a part of the try, so even a hurried try gets its usual share of the time. */
function withTimeForReplicas(options: RunOptions): RunOptions {
  const { budgetMs = 0, attemptMs: givenMs = Number.POSITIVE_INFINITY } = options;
  return { ...options, attemptMs: Math.max(givenMs, attemptMs(budgetMs)) };
}

/**
 * Lists keys with the command SCAN, for a server that has all keys. A script would cost more, and Upstash's option "Lua
 * Strict Key Locking" forbids scripts to scan.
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

/** The options that all stores share. */
export interface StoreTiming {
  /** Time limit for one try. 1 to 2,147,483,647 ms; default 5,000. Shorter for a short lease. */
  readonly timeoutMs?: number;
  /** Retries after temporary failures. All requests can be repeated safely: see {@link Store}. */
  readonly retry?: RetryPolicy;
  /** How many replicas must have a grant before it counts. Default: none. See {@link AcksOptions}. */
  readonly acks?: AcksOptions;
  /** Replaces the platform's clock and random numbers, for tests. */
  readonly clock?: Clock;
}

export interface ParsedTiming {
  readonly timeoutMs: number;
  readonly retry: Required<RetryPolicy>;
  readonly acks: Acks | undefined;
  readonly clock: Clock;
}

/**
 * Fills in the defaults. `maker` is the public function that was called.
 *
 * @throws HoldfastError `invalid-argument` for an option that cannot work.
 */
export function parseStoreTiming(maker: string, options: StoreTiming): ParsedTiming {
  return parseTiming(maker, options, parseAcks);
}

const KNOWN = ["timeoutMs", "retry", "acks", "clock"];

/** `acksOf` parses the option `acks`. */
export function parseTiming(maker: string, options: StoreTiming, acksOf: typeof parseAcks): ParsedTiming {
  const {
    timeoutMs = 5000,
    retry,
    acks,
    clock = systemClock,
  } = checkKnown(options, KNOWN, `${maker} option`);
  checkClock(clock);
  checkMs("timeoutMs", timeoutMs, 1, MAX_TIMER_MS);
  return { timeoutMs, retry: parseRetryPolicy(retry), acks: acksOf(acks, timeoutMs), clock };
}
