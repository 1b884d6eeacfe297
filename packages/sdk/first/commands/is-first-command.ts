import { malformedReplyError } from "../../core/commands/decode-replies.ts";
import { encodeName } from "../../core/lock-names-and-keys.ts";
import type { RunOptions, Store } from "../../core/store/store.ts";
import { firstScript } from "./scripts.generated.ts";

export interface FirstRequest {
  readonly key: string;
  /** Unique per call and stable across retries. */
  readonly callId: string;
  readonly forMs: number;
}

/** Resolves to whether the key belongs to this call. */
export type FirstCommand = (request: FirstRequest, options: RunOptions) => Promise<boolean>;

/** A store that implements the command itself, like `CommandStore` does for locks. */
export interface FirstStore extends Store {
  firstCommand(store: Store, namespace: string): FirstCommand;
}

export function firstCommand(store: Store, namespace: string): FirstCommand {
  if (("firstCommand" satisfies keyof FirstStore) in store)
    return (store as FirstStore).firstCommand(store, namespace);
  return async ({ key, callId, forMs }, options) => {
    const reply = await store.run(firstScript, [firstKey(namespace, key)], [callId, String(forMs)], options);
    // Don't mistake an unexpected reply for a duplicate, which would skip the work.
    if (reply !== 0 && reply !== 1) throw malformedReplyError();
    return reply === 1;
  };
}

/** Lock, `once`, and job keys never use this suffix, so the same name works with all of them. */
function firstKey(namespace: string, key: string): string {
  return `${namespace}:{${encodeName(key)}}:first`;
}
