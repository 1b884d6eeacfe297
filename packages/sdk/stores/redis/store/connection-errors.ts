import { clientIdentity } from "./client-identity.ts";

/** An ioredis or node-redis client. */
interface ClientEmitter {
  on(event: string | symbol, listener: (error: unknown) => void): unknown;
  off(event: string | symbol, listener: (error: unknown) => void): unknown;
}

/** What all of a client's stores share, so that the client gets only one set of listeners. */
interface ErrorWatcher {
  /** The client's latest error since it was last ready. */
  latest: Error | undefined;
  /**
   * Rejects a queued command immediately if authentication fails. Otherwise the client would keep reconnecting with the
   * command queued, and report the failure only to its `error` listeners.
   */
  failFast<T>(reply: Promise<T>): Promise<T>;
}

/** One store's view of the watcher. A client that's ready has no error to report. */
interface ConnectionErrors {
  connectionError(): Error | undefined;
  rejectOnAuthError<T>(reply: Promise<T>): Promise<T>;
}

const watchersByClient = new WeakMap<object, ErrorWatcher>();

/**
 * Tracks connection errors so that they can be reported. Without this, callers would see only timeouts, because a
 * client queues commands while it reconnects.
 */
export function watchConnectionErrors(client: object, isReady: () => boolean): ConnectionErrors {
  const watcherKey = clientIdentity(client);
  const errorWatcher = watchersByClient.get(watcherKey) ?? createErrorWatcher(client as ClientEmitter);
  watchersByClient.set(watcherKey, errorWatcher);
  return {
    connectionError: () => (isReady() ? undefined : errorWatcher.latest),
    rejectOnAuthError: (reply) => (isReady() ? reply : errorWatcher.failFast(reply)),
  };
}

function createErrorWatcher(client: ClientEmitter): ErrorWatcher {
  const pendingRejectCallbacks = new Set<(unwrappedError: unknown) => void>();
  const errorWatcher: ErrorWatcher = {
    latest: undefined,
    failFast: (reply) =>
      new Promise((resolve, reject) => {
        if (pendingRejectCallbacks.size === 0) client.on("error", onError);
        pendingRejectCallbacks.add(reject);
        const onSettled = () => {
          pendingRejectCallbacks.delete(reject);
          if (pendingRejectCallbacks.size === 0) client.off("error", onError);
        };
        reply.finally(onSettled).then(resolve, reject);
      }),
  };

  /** Records only system and TLS errors. Any other error may expose a command's arguments, such as a login password. */
  function recordError(error: unknown): void {
    const unwrappedError = unwrapClusterError(error);
    if (typeof unwrappedError?.code === "string" && !("command" in unwrappedError))
      errorWatcher.latest = unwrappedError;
  }

  function onError(error: unknown): void {
    recordError(error);
    const unwrappedError = unwrapClusterError(error);
    if (/^(Ready check failed: )?(WRONGPASS|NOAUTH|NOPERM)\b/.test(String(unwrappedError?.message)))
      for (const rejectCommand of pendingRejectCallbacks) rejectCommand(unwrappedError);
  }

  client.on("ready", () => (errorWatcher.latest = undefined));
  // Unlike an `error` listener, `errorMonitor` doesn't mark errors as handled. Load it at runtime, because importing
  // `node:events` would break bundles for runtimes other than Node.
  const errorMonitorSymbol = (globalThis as NodeGlobals).process?.getBuiltinModule?.(
    "node:events",
  )?.errorMonitor;
  if (errorMonitorSymbol) client.on(errorMonitorSymbol, recordError);
  return errorWatcher;
}

interface NodeGlobals {
  readonly process?: { getBuiltinModule?(id: "node:events"): { readonly errorMonitor?: symbol } | undefined };
}

function unwrapClusterError(error: unknown): (Error & { readonly code?: unknown }) | undefined {
  return ((error as { lastNodeError?: unknown } | undefined)?.lastNodeError ?? error) as Error | undefined;
}
