/** An ioredis or node-redis client. */
export interface Emitter {
  on(event: string | symbol, listener: (error: unknown) => void): unknown;
  off(event: string | symbol, listener: (error: unknown) => void): unknown;
}

/** Each client's latest error since it was last ready. Stores share it, so a client gets only one set of listeners. */
const latestErrors = new WeakMap<object, Error | undefined>();

/** Tracks connection errors. A reconnecting client queues commands, so callers would otherwise see only timeouts. */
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

/** Records only system and TLS errors. Other errors may include a command, such as a login with its password. */
export function noteError(client: object, error: unknown): void {
  const reason = nodeErrorOf(error);
  if (typeof reason?.code === "string" && !("command" in reason)) latestErrors.set(client, reason);
}

/** Unwraps an ioredis cluster error. */
export function nodeErrorOf(error: unknown): (Error & { readonly code?: unknown }) | undefined {
  return ((error as { lastNodeError?: unknown } | undefined)?.lastNodeError ?? error) as Error | undefined;
}

export function latestError(client: object): Error | undefined {
  return latestErrors.get(client);
}
