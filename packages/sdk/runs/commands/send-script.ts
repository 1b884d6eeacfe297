import type { Reply, RunOptions, Script, Store } from "../../core/index.ts";

/** Runs a script whose arguments may be numbers. Scripts on the keys of a lock use `scriptCaller` of core instead. */
export function sendScript(
  store: Store,
  script: Script,
  keys: readonly string[],
  args: readonly unknown[],
  options: RunOptions,
): Promise<Reply> {
  return store.run(script, keys, args.map(String), options);
}
