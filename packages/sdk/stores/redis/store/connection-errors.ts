/** An ioredis or node-redis client. */
export interface Emitter {
  on(event: string | symbol, listener: (error: unknown) => void): unknown;
  off(event: string | symbol, listener: (error: unknown) => void): unknown;
}

/**
 * Each client's latest error since it was last ready. All stores share this map, so each client gets only one set of
 * listeners.
 */
const latestErrors = new WeakMap<object, Error | undefined>();

/**
 * Tracks connection errors so that they can be reported. Without this, callers would see only timeouts, because a
 * client queues commands while it reconnects.
 */
export function watchErrors(client: Emitter): void {
  if (latestErrors.has(client)) return;
  latestErrors.set(client, undefined);
  client.on("ready", () => latestErrors.set(client, undefined));
  // Unlike an `error` listener, `errorMonitor` doesn't mark errors as handled. Load it at runtime, because importing
  // `node:events` would break bundles for runtimes other than Node.
  const monitor = (globalThis as NodeGlobals).process?.getBuiltinModule?.("node:events")?.errorMonitor;
  if (monitor) client.on(monitor, (error) => noteError(client, error));
}

interface NodeGlobals {
  readonly process?: { getBuiltinModule?(id: "node:events"): { readonly errorMonitor?: symbol } | undefined };
}

/** Records only system and TLS errors. Any other error may expose a command's arguments, such as a login password. */
export function noteError(client: object, error: unknown): void {
  const reason = nodeErrorOf(error);
  if (typeof reason?.code === "string" && !("command" in reason)) latestErrors.set(client, reason);
}

export function nodeErrorOf(error: unknown): (Error & { readonly code?: unknown }) | undefined {
  return ((error as { lastNodeError?: unknown } | undefined)?.lastNodeError ?? error) as Error | undefined;
}

export function latestError(client: object): Error | undefined {
  return latestErrors.get(client);
}
