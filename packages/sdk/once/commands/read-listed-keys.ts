import { decodeList, decodeString } from "../../core/commands/decode-replies.ts";
import type { RunOptions, Store } from "../../core/index.ts";
import { taskKeys } from "../../runs/commands/redis-key-names.ts";
import { sendScript } from "../../runs/commands/send-script.ts";
import { decodeBegin, type SucceededReply } from "./piggyback-on-lock-requests.ts";
import { readListedScript } from "./scripts.generated.ts";

/** A list of names that stand for `once` keys (`lua/lib/key-list.lua`). */
export interface KeyList {
  readonly store: Store;
  readonly namespace: string;
  /** The list's Redis key. */
  readonly listKey: string;
  readonly fingerprint: string;
  toOnceKey(name: string): string;
}

export interface ListPage {
  /** How many listed names come before this page. */
  readonly offset: number;
  readonly names: readonly string[];
}

/** Reading this page finds the first names. */
export const FIRST_PAGE: ListPage = { offset: 0, names: [] };

/** Reads a page's stored results by name, in one request. If they're large, the next page has the rest. */
export async function readListedResults(
  { store, namespace, listKey, fingerprint, toOnceKey }: KeyList,
  { offset, names }: ListPage,
  options: RunOptions,
): Promise<{ readonly results: Map<string, SucceededReply>; readonly nextPage: ListPage | undefined }> {
  const keys = [listKey, ...names.flatMap((name) => taskKeys(namespace, { once: toOnceKey(name) }))];
  const reply = await sendScript(store, readListedScript, keys, [offset, fingerprint], options);
  const [nextNames, ...answers] = decodeList(reply);
  const results = new Map<string, SucceededReply>();
  for (const [i, name] of names.entries()) {
    const answer = answers[i];
    const stored = answer ? decodeBegin(answer) : undefined;
    if (stored?.state === "succeeded") results.set(name, stored);
  }
  const nextPage = { offset: offset + answers.length, names: decodeList(nextNames).map(decodeString) };
  return { results, nextPage: nextPage.names.length > 0 ? nextPage : undefined };
}
