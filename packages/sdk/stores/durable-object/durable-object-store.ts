import { onAbort } from "../../core/abort.ts";
import { systemClock } from "../../core/clock.ts";
import { withRetries } from "../../core/store/retry.ts";
import { DEFAULT_POLICY } from "../../core/store/retry-options.ts";
import type { RunOptions, Store } from "../../core/store/store.ts";
import { type ListenEvents, subscribeBy } from "../../core/store/subscribe.ts";
import { withTimeLimit } from "../../core/store/time-limit.ts";
import { DEFAULT_NAMESPACE } from "../../core/store/variables.ts";
import { commandStore } from "../memory/client/command-store.ts";
import type { Call } from "../memory/commands.ts";
import { checkBinding, explain, isQuotaFailure, readFailure, wrongAnswer } from "./failures.ts";
import { encode } from "./json.ts";
import { checkLoad, noteAnswer, noteOverload } from "./overload.ts";
import type { HoldfastBinding, Stub } from "./platform.ts";
import {
  decodeAnswer,
  OBJECT_URL,
  PROTOCOL_VERSION,
  versionHeaders,
  versionOf,
  versionsDiffer,
} from "./protocol.ts";

/** The time limit for one try, as in the other stores. */
const TIMEOUT_MS = 5000;

/**
 * Creates a store in the Durable Objects of the class {@link HoldfastObject}, so that a Worker needs no database and no
 * secret. Does no I/O, so you can create it in each request, or once at module scope.
 *
 * Each namespace is one object, which serves its commands one at a time. To scale out, use several namespaces. The
 * values of `update` are in the object of their lock, and those of a guard in that of the default namespace.
 *
 * It does what `memoryStore()` does. `transaction`, your own scripts, a quorum, the lock service and the command line
 * need Redis.
 *
 * A request is repeated if the object restarts or does not answer. If the object is overloaded, the call rejects with
 * `unavailable` at once, unless it is already waiting for its turn. For the next second, or until the object answers,
 * the Worker sends it only renewals, releases and the results of finished runs.
 *
 * @param binding - The binding of the class in the Worker's `env`. A test under Node may put a `memoryStore()` there,
 * which is returned as it is.
 * @throws HoldfastError `invalid-argument` for something else than a binding. If it is `undefined`, each call rejects
 * with that error instead, since a build may import your modules without bindings.
 * @example
 * ```ts
 * const locks = createLocks({ store: durableObjectStore(env.HOLDFAST) });
 * ```
 *
 * A wrapper takes a function, which gets the arguments of the handler:
 *
 * ```ts
 * export { HoldfastObject } from "holdfast/durable-object";
 *
 * const store = (_first: unknown, env: Env) => durableObjectStore(env.HOLDFAST);
 * export default {
 *   fetch: idempotent(createOrder, { store }),
 *   scheduled: cloudflareCron("report", sendReport, { store }),
 * };
 * ```
 */
export function durableObjectStore(binding: HoldfastBinding | Store): Store {
  if (isStore(binding)) return binding;
  if (binding !== undefined) checkBinding(binding);
  return {
    ...commandStore("durableObjectStore()", (call, options) => send(binding, call, options)),
    subscribe: subscribeBy(systemClock, TIMEOUT_MS, (...request) => listen(binding, ...request)),
    reportsRetries: true,
  };
}

/** Only an own property counts, since a stub seems to have every method. */
function isStore(binding: HoldfastBinding | Store): binding is Store {
  return Object.hasOwn(Object(binding), "lockCommands");
}

async function send(binding: HoldfastBinding, call: Call, options: RunOptions): Promise<unknown> {
  checkBinding(binding);
  const request = { method: "POST", headers: versionHeaders(), body: encode(call) };
  const { status, version, text } = await withRetries(
    systemClock,
    DEFAULT_POLICY,
    TIMEOUT_MS,
    options,
    async (limitMs) => {
      options.signal?.throwIfAborted();
      checkLoad(binding, call);
      options.onSend?.();
      return withTimeLimit(systemClock, limitMs, options, async (signal) => {
        try {
          const response = await newStub(binding, call.namespace).fetch(OBJECT_URL, {
            ...request,
            signal: signal(),
          });
          noteAnswer(binding, call.namespace);
          return {
            answer: { status: response.status, version: versionOf(response), text: await response.text() },
          };
        } catch (error) {
          if (Object(error).overloaded && !isQuotaFailure(error))
            noteOverload(binding, call.namespace, explain(error, request.body));
          return readFailure(error, request.body);
        }
      });
    },
  );
  if (version === 0) throw wrongAnswer(status, text, request.body);
  if (version > PROTOCOL_VERSION) throw versionsDiffer("the Durable Object", "this Worker");
  return decodeAnswer(text);
}

async function listen(
  binding: HoldfastBinding,
  channel: string,
  { ready, heard }: ListenEvents,
  signal: AbortSignal,
): Promise<void> {
  // A namespace may have colons. What follows it has one.
  const namespace = channel.split(":").slice(0, -2).join(":");
  const response = await newStub(binding, namespace).fetch(
    `${OBJECT_URL}?${new URLSearchParams({ channel })}`,
    {
      headers: { ...versionHeaders(), upgrade: "websocket" },
    },
  );
  const socket = response.webSocket;
  if (!socket) return;
  socket.accept();
  try {
    if (signal.aborted || versionOf(response) !== PROTOCOL_VERSION) return;
    await new Promise((end) => {
      socket.addEventListener("message", ({ data }) => heard(String(data)));
      socket.addEventListener("close", end);
      socket.addEventListener("error", end);
      onAbort(signal, () => end(undefined));
      ready();
    });
  } finally {
    socket.close(1000);
  }
}

/** A stub stays broken after an error, and belongs to the request that has created it. So each try gets its own. */
function newStub(binding: HoldfastBinding, namespace: string): Stub {
  // The keys of a guard are in no namespace.
  return binding.get(binding.idFromName(namespace || DEFAULT_NAMESPACE) as never) as Stub;
}
