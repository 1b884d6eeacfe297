import type { Reply, RunOptions, Script, Store } from "../../core/index.ts";

/** For scripts on a lock's keys, use core's `scriptCaller` instead. */
export function sendScript(
  store: Store,
  script: Script,
  keys: readonly string[],
  args: readonly unknown[],
  options: RunOptions,
): Promise<Reply> {
  return store.run(script, keys, args.map(String), options);
}
