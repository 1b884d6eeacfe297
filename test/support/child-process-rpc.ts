import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";

/** The functions a child process exposes. Arguments and results are serialized as JSON. */
// biome-ignore lint/suspicious/noExplicitAny: each process defines its own functions
type RpcMethods<Methods> = { [K in keyof Methods]: (...args: any[]) => unknown };

/** A child process that handles remote calls and exits if its parent dies. */
export interface RemoteProcess<Methods extends RpcMethods<Methods>> extends AsyncDisposable {
  readonly pid: number;
  /** @throws Error if the remote function throws (with the same message) or the process has exited. */
  call<K extends keyof Methods>(
    name: K,
    ...args: Parameters<Methods[K]>
  ): Promise<Awaited<ReturnType<Methods[K]>>>;
  /** Rejects if the process ends before it is disposed of. */
  readonly failure: Promise<never>;
  /** Does nothing if the process has ended. */
  kill(signal: NodeJS.Signals): void;
}

const STOP_TIMEOUT_MS = 5000;

/**
 * Starts a child process.
 *
 * @param file - A module that calls {@link serve}.
 * @param processLabel - The process's name in error messages.
 */
export async function startRemoteProcess<Methods extends RpcMethods<Methods>>(
  file: URL,
  processLabel: string,
  { args = [], cwd }: { args?: readonly string[]; cwd?: string } = {},
): Promise<RemoteProcess<Methods>> {
  // Memory measurements force garbage collection first, which requires `--expose-gc`.
  const execArgv = ["--expose-gc", "--disable-warning=ExperimentalWarning"];
  const child = fork(file, args, { execArgv, ...(cwd !== undefined && { cwd }) });
  const childExited = once(child, "exit");
  const pendingCalls = new Map<number, PromiseWithResolvers<unknown>>();
  let isStopping = false;
  let lastCallId = 0;

  const failure = childExited.then(([code, signal]) => {
    const error = new Error(`${processLabel} has ended (${signal ?? `exit code ${code}`})`);
    for (const { reject } of pendingCalls.values()) reject(error);
    pendingCalls.clear();
    return isStopping ? new Promise<never>(() => {}) : Promise.reject(error);
  });
  failure.catch(() => {});
  await Promise.race([once(child, "message"), failure]);
  child.on("message", ({ id, result, error }: { id: number; result?: unknown; error?: string }) => {
    if (error === undefined) pendingCalls.get(id)?.resolve(result);
    else pendingCalls.get(id)?.reject(new Error(`${processLabel}: ${error}`));
    pendingCalls.delete(id);
  });

  return {
    pid: child.pid as number,
    failure,
    kill: (signal) => void child.kill(signal),
    call(name, ...args) {
      if (!child.connected) return Promise.reject(new Error(`${processLabel} has ended`));
      const id = ++lastCallId;
      const deferred = Promise.withResolvers<unknown>();
      pendingCalls.set(id, deferred);
      child.send({ id, name, args });
      return deferred.promise as never;
    },
    async [Symbol.asyncDispose]() {
      isStopping = true;
      await stopChild(child, childExited);
    },
  };
}

async function stopChild(child: ChildProcess, childExited: Promise<unknown>): Promise<void> {
  const killTimer = setTimeout(() => child.kill("SIGKILL"), STOP_TIMEOUT_MS);
  if (child.connected) child.disconnect();
  await childExited;
  clearTimeout(killTimer);
}

/** Handles calls in the child process until the parent disconnects or dies, then cleans up and exits. */
export function serve<Methods extends RpcMethods<Methods>>(
  methods: Methods,
  cleanup: () => Promise<void>,
): void {
  process.on("message", async ({ id, name, args }: { id: number; name: keyof Methods; args: unknown[] }) => {
    try {
      process.send?.({ id, result: await methods[name](...args) });
    } catch (error) {
      process.send?.({ id, error: error instanceof Error ? error.message : String(error) });
    }
  });
  // Ctrl-C signals the whole process group. Ignore it so the parent can shut this process down gracefully.
  process.on("SIGINT", () => {});
  process.once("disconnect", () => {
    setTimeout(() => process.exit(1), STOP_TIMEOUT_MS).unref();
    void cleanup().finally(() => process.exit());
  });
  process.send?.({ ready: true });
}
