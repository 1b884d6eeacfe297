/** A client of either library. */
export interface Emitter {
  on(event: string | symbol, listener: (error: unknown) => void): unknown;
  off(event: string | symbol, listener: (error: unknown) => void): unknown;
}

/** Each client's latest error since it was last ready. Stores share it, so a client gets only one set of listeners. */
const latestErrors = new WeakMap<object, Error | undefined>();

/** Starts tracking the client's connection errors. It holds commands back while reconnecting, so they only time out. */
export function watchErrors(client: Emitter): void {
  if (latestErrors.has(client)) return;
  latestErrors.set(client, undefined);
  client.on("ready", () => latestErrors.set(client, undefined));
  // Unlike an `error` listener, this doesn't mark errors as handled. An import would break bundles for other runtimes.
  const monitor = (globalThis as NodeGlobals).process?.getBuiltinModule?.("node:events")?.errorMonitor;
  if (monitor) client.on(monitor, (error) => noteError(client, error));
}

interface NodeGlobals {
  readonly process?: { getBuiltinModule?(id: "node:events"): { readonly errorMonitor?: symbol } | undefined };
}

/** Records only system and TLS errors. Other errors may carry a command, including the password of a login. */
export function noteError(client: object, error: unknown): void {
  const reason = nodeErrorOf(error);
  if (typeof reason?.code === "string" && !("command" in reason)) latestErrors.set(client, reason);
}

/** Unwraps the error of an ioredis cluster. */
export function nodeErrorOf(error: unknown): (Error & { readonly code?: unknown }) | undefined {
  return ((error as { lastNodeError?: unknown } | undefined)?.lastNodeError ?? error) as Error | undefined;
}

export function latestError(client: object): Error | undefined {
  return latestErrors.get(client);
}
