import type { SucceededReply } from "./commands/piggyback-on-lock-requests.ts";
import { FIRST_PAGE, type KeyList, type ListPage, readListedResults } from "./commands/read-listed-keys.ts";
import { watchForgotten } from "./forgotten-keys.ts";
import type { OnceOutcome } from "./outcome-types.ts";
import { replayOutcome } from "./run-or-replay.ts";

/**
 * Replays a listed key's stored result, as `once` would. Resolves to `undefined` if the caller must ask `once` instead.
 *
 * @throws The signal's reason, or the redirect that the key's function threw.
 */
export type ReadAhead = <T>(name: string) => Promise<OnceOutcome<T> | undefined>;

/** Reading stops while the unused results are this large, in UTF-16 code units. One more page can exceed it. */
const MAX_UNUSED_SIZE = 4_000_000;
/** Counts for a result's name and objects. */
const SIZE_PER_RESULT = 200;
/** Two tries at the default timeout. */
const PAGE_BUDGET_MS = 10_000;

/** Reads a list's results in pages, as they're needed, and hands out each one once. */
export function createReadAhead(list: KeyList, signal: AbortSignal): ReadAhead {
  const unusedResults = new Map<string, SucceededReply>();
  let unusedSize = 0;
  let nextPage: ListPage | undefined = FIRST_PAGE;
  /** Shared by parallel calls. */
  let pendingRead: Promise<void> | undefined;
  const wasForgotten = watchForgotten();

  async function read(page: ListPage): Promise<void> {
    // After an error, each key takes its own request, which waits out an outage or reports it.
    const reply = await readListedResults(list, page, { signal, budgetMs: PAGE_BUDGET_MS }).catch(
      () => undefined,
    );
    for (const [name, stored] of reply?.results ?? []) {
      // A name comes again if another was listed before it in the meantime.
      take(name);
      unusedResults.set(name, stored);
      unusedSize += sizeOf(stored);
    }
    nextPage = reply?.nextPage;
    pendingRead = undefined;
  }

  function take(name: string): SucceededReply | undefined {
    const stored = unusedResults.get(name);
    unusedResults.delete(name);
    if (stored) unusedSize -= sizeOf(stored);
    return stored;
  }

  return async (name) => {
    while (nextPage && !unusedResults.has(name) && unusedSize < MAX_UNUSED_SIZE) {
      pendingRead ??= read(nextPage);
      await pendingRead;
    }
    signal.throwIfAborted();
    const stored = take(name);
    return stored && !wasForgotten(list.toOnceKey(name)) ? replayOutcome(stored) : undefined;
  };
}

function sizeOf({ result, resultTypes }: SucceededReply): number {
  return SIZE_PER_RESULT + (result?.length ?? 0) + (resultTypes?.length ?? 0);
}
