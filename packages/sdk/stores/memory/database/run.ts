import { invalid } from "../../../core/errors.ts";
import type { Reply, RunOptions, Script, Store } from "../../../core/store/store.ts";
import type { Database, Step } from "./database.ts";

// Every command passes through the store's `run`, as a function in place of Lua. So a wrapper (`{ ...store, run }`) can
// count, delay, repeat or fail requests, as with any other store.

interface MemoryScript extends Script {
  readonly execute: (database: Database, now: number) => unknown;
}

export type StepRunner = <T>(name: string, options: RunOptions, command: (step: Step) => T) => Promise<T>;

/** The caller's side: sends commands to a memory store, or to a wrapper of one. */
export function stepRunner(store: Store, namespace: string): StepRunner {
  return async <T>(name: string, options: RunOptions, command: (step: Step) => T) => {
    const execute: MemoryScript["execute"] = (database, now) => command({ database, namespace, now });
    const script: MemoryScript = { name, source: "", digest: "", keyLockingDigest: "", execute };
    return (await store.run(script, [], [], options)) as T;
  };
}

/** The store's side: executes a command at once. */
export async function runScript(
  database: Database,
  now: number,
  script: Script,
  { signal, onSend }: RunOptions,
): Promise<Reply> {
  const { execute } = script as Partial<MemoryScript>;
  if (!execute)
    throw invalid(
      `memoryStore() has no Lua, so it cannot run the script "${script.name}". For your own scripts or the nodes of ` +
        "a quorum, use a database, such as that of holdfast/gateway. A wrapper must keep all properties of the store: " +
        "{ ...store, run }.",
    );
  if (signal?.aborted) throw signal.reason;
  onSend?.();
  const reply = await execute(database, now);
  // As over a network, a call that is aborted before its answer has arrived may have been executed.
  if (signal?.aborted) throw signal.reason;
  return reply as Reply;
}
