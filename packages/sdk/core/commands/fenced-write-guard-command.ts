import { HoldfastError } from "../errors.ts";
import type { RunOptions, Store } from "../store/store.ts";
import { decodeInteger, decodeList, decodeString, malformedReplyError } from "./decode-replies.ts";
import { guardScript } from "./scripts.generated.ts";
import { isIntactUtf8, NOT_UTF8_MESSAGE } from "./utf8-check.ts";

export type GuardAction =
  | { readonly type: "get" }
  | { readonly type: "delete" }
  /** If `ttlMs` is `undefined`, the value never expires. */
  | { readonly type: "set"; readonly value: string; readonly ttlMs: number | undefined };

/** A read or write that's rejected if the key has seen a higher fencing token. */
export interface GuardRequest {
  readonly key: string;
  /** Stores the highest fencing token for `key`, for `keepMs`. */
  readonly fenceKey: string;
  readonly keepMs: number;
  readonly fence: number;
  /** The guard's ID. Together with the 1-based request `number`, it identifies retries. */
  readonly writer: string;
  readonly number: number;
  readonly action: GuardAction;
}

export interface GuardReply {
  /** The key's highest fencing token. If it equals the request's token, the request succeeded. */
  readonly fence: number;
  readonly value: string | null;
}

/** @param holder - The call's options, which may be a lease. */
export type GuardCommand = (
  request: GuardRequest,
  options: RunOptions,
  holder?: object,
) => Promise<GuardReply>;

/** A store that implements the guard directly, as `CommandStore` does for locks. */
export interface GuardStore extends Store {
  guardCommand(store: Store, namespace?: string): GuardCommand;
}

/** @param namespace - Only matters to a store that keeps each namespace's values apart. */
export function guardCommand(store: Store, namespace?: string): GuardCommand {
  if (("guardCommand" satisfies keyof GuardStore) in store)
    return (store as GuardStore).guardCommand(store, namespace);
  return async ({ key, fenceKey, keepMs, fence, writer, number, action }, options) => {
    const [value, ttlMs = 0] = action.type === "set" ? [action.value, action.ttlMs] : [""];
    const args = [fence, writer, number, keepMs, action.type, value, ttlMs].map(String);
    const reply = await store.run(guardScript, [key, fenceKey], args, options);
    const isRead = action.type === "get";
    // A reply that's a plain number is the key's highest fencing token. A read only gets such a reply when it's
    // rejected, so for a read, the number must be higher than the caller's token.
    if (!Array.isArray(reply))
      return { fence: decodeInteger(reply, isRead ? fence + 1 : fence), value: null };
    const [status, storedValue = null, utf8CheckCounts] = decodeList(reply);
    if (status === "kind")
      throw new HoldfastError("kind-mismatch", `key ${JSON.stringify(fenceKey)} holds unrecognized data.`);
    if (!isRead || status !== "found") throw malformedReplyError();
    if (!isIntactUtf8(storedValue, utf8CheckCounts))
      throw new HoldfastError(
        "kind-mismatch",
        `the value of ${JSON.stringify(key)} ${NOT_UTF8_MESSAGE}. Store binary data as base64.`,
      );
    return { fence, value: storedValue === null ? null : decodeString(storedValue) };
  };
}
