import { onAbort } from "../../core/abort-signals.ts";
import { systemClock } from "../../core/clock.ts";
import { DEFAULT_NAMESPACE } from "../../core/store/env-vars.ts";
import { withTimeLimit } from "../../core/store/request-timeout.ts";
import { withRetries } from "../../core/store/retry.ts";
import { DEFAULT_RETRY_POLICY } from "../../core/store/retry-options.ts";
import type { RunOptions, Store } from "../../core/store/store.ts";
import { createSubscribe, type ListenEvents } from "../../core/store/subscribe.ts";
import { createCommandStore } from "../memory/client/command-store.ts";
import type { CommandCall } from "../memory/command-registry.ts";
import {
  checkBinding,
  findOverload,
  toRetryableFailure,
  unexpectedResponseError,
} from "./classify-errors.ts";
import type { DurableObjectStub, HoldfastBinding } from "./cloudflare-types.ts";
import { GUARD_IN_NAMESPACE } from "./guard-namespace.ts";
import { clearOverload, findRecentOverload, recordOverload, toOverloadFailure } from "./overload-cooldown.ts";
import { encodeTaggedJson } from "./type-preserving-json.ts";
import {
  decodeResponse,
  PROTOCOL_VERSION,
  protocolVersionOf,
  STUB_REQUEST_URL,
  versionHeaders,
  versionMismatchError,
} from "./wire-protocol.ts";

/** Per-request timeout, matching the other stores. */
const REQUEST_TIMEOUT_MS = 5000;

/**
 * Creates a store backed by {@link HoldfastObject} Durable Objects, so a Worker doesn't need a database or secret.
 * Creating it performs no I/O, so you can do so per request or at module scope.
 *
 * Each namespace is one object, which runs commands one at a time. To scale out, use multiple namespaces. `update`
 * values are stored in their lock's object, and guard values in the object of the guard's `namespace`.
 *
 * It supports the same features as `memoryStore()`. `transaction`, custom scripts, quorums, the lock service, and the
 * CLI require Redis.
 *
 * Requests are retried if the object restarts or doesn't respond, or if Cloudflare tells the whole account to back off.
 * If the object is overloaded, the call rejects immediately with `unavailable`, unless it's already waiting for its
 * turn. For a second after either kind of overload, or until the object responds, the Worker only sends it renewals,
 * releases, and the results of finished runs.
 *
 * @param binding - The Durable Object binding from the Worker's `env`. Tests in Node can pass a `memoryStore()`, which
 * is returned unchanged.
 * @throws HoldfastError `invalid-argument` if the argument isn't a binding. If it's `undefined`, each call rejects with
 * that error instead, because a build may import your modules without bindings.
 * @example
 * ```ts
 * const locks = createLocks({ store: durableObjectStore(env.HOLDFAST), waitUntil: (work) => ctx.waitUntil(work) });
 * ```
 *
 * Wrappers accept a function that receives the handler's arguments:
 *
 * ```ts
 * export { HoldfastObject } from "holdfast/durable-object";
 *
 * const store = (_first: unknown, env: Env) => durableObjectStore(env.HOLDFAST);
 * export default {
 *   fetch: idempotent(createOrder, { store, scope: (request) => userIdOf(request) }),
 *   scheduled: cloudflareCron("report", sendReport, { store }),
 * };
 * ```
 */
export function durableObjectStore(binding: HoldfastBinding | Store): Store {
  if (isStore(binding)) return binding;
  if (binding !== undefined) checkBinding(binding);
  return {
    ...createCommandStore("durableObjectStore()", (commandCall, options) =>
      sendCommand(binding, commandCall, options),
    ),
    ...GUARD_IN_NAMESPACE,
    subscribe: createSubscribe(systemClock, REQUEST_TIMEOUT_MS, (...listenArgs) =>
      listenToChannel(binding, ...listenArgs),
    ),
    reportsRetries: true,
  };
}

/** Checks for an own property because a stub appears to have every method. */
function isStore(binding: HoldfastBinding | Store): binding is Store {
  return Object.hasOwn(Object(binding), "lockCommands");
}

async function sendCommand(
  binding: HoldfastBinding,
  commandCall: CommandCall,
  options: RunOptions,
): Promise<unknown> {
  checkBinding(binding);
  const requestInit = { method: "POST", headers: versionHeaders(), body: encodeTaggedJson(commandCall) };
  const { status, version, text } = await withRetries(
    systemClock,
    DEFAULT_RETRY_POLICY,
    REQUEST_TIMEOUT_MS,
    options,
    async (timeLimitMs) => {
      options.signal?.throwIfAborted();
      const recentOverload = findRecentOverload(binding, commandCall);
      if (recentOverload) return toOverloadFailure(recentOverload);
      options.onSend?.();
      return withTimeLimit(systemClock, timeLimitMs, options, async (getSignal) => {
        try {
          const response = await newStub(binding, commandCall.namespace).fetch(STUB_REQUEST_URL, {
            ...requestInit,
            signal: getSignal(),
          });
          clearOverload(binding, commandCall.namespace);
          return {
            answer: {
              status: response.status,
              version: protocolVersionOf(response),
              text: await response.text(),
            },
          };
        } catch (error) {
          const overload = findOverload(error, requestInit.body);
          if (overload) recordOverload(binding, commandCall.namespace, overload);
          return toRetryableFailure(error, requestInit.body);
        }
      });
    },
  );
  if (version === 0) throw unexpectedResponseError(status, text, requestInit.body);
  if (version > PROTOCOL_VERSION) throw versionMismatchError("the Durable Object", "this Worker");
  return decodeResponse(text);
}

async function listenToChannel(
  binding: HoldfastBinding,
  channel: string,
  { ready, heard }: ListenEvents,
  signal: AbortSignal,
): Promise<void> {
  // The namespace may contain colons, but the rest of the channel name has exactly one.
  const namespace = channel.split(":").slice(0, -2).join(":");
  const response = await newStub(binding, namespace).fetch(
    `${STUB_REQUEST_URL}?${new URLSearchParams({ channel })}`,
    {
      headers: { ...versionHeaders(), upgrade: "websocket" },
    },
  );
  const socket = response.webSocket;
  if (!socket) return;
  socket.accept();
  try {
    if (signal.aborted || protocolVersionOf(response) !== PROTOCOL_VERSION) return;
    await new Promise((resolve) => {
      socket.addEventListener("message", ({ data }) => heard(String(data)));
      socket.addEventListener("close", resolve);
      socket.addEventListener("error", resolve);
      onAbort(signal, () => resolve(undefined));
      ready();
    });
  } finally {
    socket.close(1000);
  }
}

/** Each try needs a new stub. A stub stays broken after an error, and only the request that created it can use it. */
function newStub(binding: HoldfastBinding, namespace: string): DurableObjectStub {
  // A guard without a namespace uses the default object.
  return binding.get(binding.idFromName(namespace || DEFAULT_NAMESPACE) as never) as DurableObjectStub;
}
