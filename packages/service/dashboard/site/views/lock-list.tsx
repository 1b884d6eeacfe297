import { candidateOnceKeys } from "@holdfast/sdk/internal";
import { useEffect } from "preact/hooks";
import type { LockPageBody } from "../../../protocol/index.ts";
import { formatCount, pluralize } from "../components/formatters.ts";
import { HolderHistory } from "../components/holder-history.tsx";
import { Pager, SearchField, usePagination } from "../components/list-controls.tsx";
import { LockTable, SORT_KEYS, type SortKey } from "../components/lock-table.tsx";
import { OnceKeyList } from "../components/once-key-cards.tsx";
import { ProblemsPanel } from "../components/problems-panel.tsx";
import { StaleListNotice } from "../components/stale-list-notice.tsx";
import { EmptyState, PageTitle, QueryResult } from "../components/ui-primitives.tsx";
import { SafeText } from "../components/untrusted-text.tsx";
import { watchLockEvents } from "../state/lock-event-stream.ts";
import { useQuery } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { linkTo, setViewParams, type ViewParams, viewParams } from "../state/url-hash-router.ts";

const POLL_OPTIONS = { pollIntervalMs: 10_000, minIntervalMs: 2000 };
const KIND_OPTIONS = [
  ["", "all kinds"],
  ["mutex", "mutexes"],
  ["readwrite", "read/write"],
  ["semaphore", "semaphores"],
] as const;

export function LocksView({ session }: { session: Session }) {
  const filter = parseFilter(viewParams.value);
  const { prefix, contains, kind, holder, queue, sort } = filter;
  const pagination = usePagination();
  const { from: pageCursor } = pagination;

  const query = { ...filter, cursor: pageCursor, limit: PAGE_SIZE };
  const locksQuery = useQuery<LockPageBody>(session, "/v1/locks", query, POLL_OPTIONS);
  useEffect(
    () =>
      watchLockEvents({
        api: session.api,
        only: { prefix },
        onOpen: () => locksQuery.poke(),
        onEvent: ({ name, type }) => {
          const { locks = [], cursor } = locksQuery.data.peek() ?? {};
          const mayAddRow = cursor === undefined && (type === "acquired" || type === "queued");
          if (mayAddRow || locks.some((row) => row.name === name)) locksQuery.poke();
        },
      }),
    [session, prefix, locksQuery],
  );

  const lockPage = locksQuery.data.value;
  const isListUnavailable = locksQuery.error.value?.isRejection === false;
  return (
    <>
      <PageTitle>Locks</PageTitle>
      <search class="filters">
        <SearchField choice="begins" label="Name starts with" maxLength={512} placeholder="invoice:" />
        <SearchField choice="contains" label="Name contains" maxLength={512} placeholder="any text" />
        <SearchField choice="holder" label="Held by" maxLength={100} placeholder="host or key" />
        <label>
          <span>Kind</span>
          <select
            name="kind"
            value={kind}
            onChange={({ currentTarget }) => setViewParams({ kind: currentTarget.value })}
          >
            {KIND_OPTIONS.map(([value, text]) => (
              <option value={value} key={value}>
                {text}
              </option>
            ))}
          </select>
        </label>
        <label class="check">
          <input
            type="checkbox"
            name="queue"
            checked={queue === "waiting"}
            onChange={({ currentTarget }) => setViewParams({ queue: currentTarget.checked ? "waiting" : "" })}
          />
          <span>Has waiters</span>
        </label>
      </search>
      {!isFiltered(filter) && sort === "name" && pageCursor === undefined && (
        <ProblemsPanel session={session} rows={lockPage?.locks} />
      )}
      {lockPage !== null && <StaleListNotice page={lockPage} />}
      <QueryResult from={locksQuery} rows={8}>
        {({ locks, complete = true }) =>
          locks.length === 0 ? (
            complete && <NoResults filter={filter} first={pageCursor === undefined} />
          ) : (
            <LockTable rows={locks} sort={sort} />
          )
        }
      </QueryResult>
      {isListUnavailable && <LinkToTypedName name={prefix || contains} />}
      {lockPage?.locks.length === 0 && (
        <OnceKeyList session={session} keys={candidateOnceKeys(prefix || contains)} />
      )}
      {lockPage !== null && (
        <footer class="table-foot">
          <p class="muted" aria-live="polite">
            {(lockPage.locks.length > 0 || pagination.before > 0) &&
              summarizePage(lockPage, contains !== "", pagination.before)}
          </p>
          <Pager pages={pagination} cursor={lockPage.cursor} />
          <p class="muted small">
            This list refreshes every 10 s while this tab is active. Events on these locks trigger a refresh
            sooner, at most every 2 s.
          </p>
        </footer>
      )}
      {holder !== "" && <HolderHistory session={session} holder={holder} listedLocks={lockPage?.locks} />}
    </>
  );
}

/** The list needs the main database, but a quorum's lock can be inspected and released without it. */
function LinkToTypedName({ name }: { name: string }) {
  if (name === "") return <p class="muted">To open a lock without the list, type its full name above.</p>;
  return (
    <p>
      <a {...linkTo("locks", name)}>
        View <SafeText value={name} title={false} />
      </a>{" "}
      <span class="muted">if that's the lock's full name. Its page may work without the list.</span>
    </p>
  );
}

function summarizePage(page: LockPageBody, isSearch: boolean, pageIndex: number): string {
  const { locks, total = locks.length, cursor, complete = true } = page;
  const incompleteText = complete ? "" : " (list may be incomplete)";
  if (isSearch && pageIndex === 0)
    return `${pluralize(total, "match", "matches")} among the locks in use${incompleteText}.`;
  if (pageIndex === 0 && cursor === undefined) return `${pluralize(total, "lock")} in use${incompleteText}.`;
  return `Page ${formatCount(pageIndex + 1)}: ${pluralize(locks.length, "lock")} of ${formatCount(total)}${incompleteText}${cursor === undefined ? " (last page)" : ""}.`;
}

function NoResults({ filter, first: isFirstPage }: { filter: LockFilter; first: boolean }) {
  const { prefix, contains, kind, holder, queue } = filter;
  if (`${contains}${kind}${holder}${queue}` !== "")
    return <EmptyState title="No matching locks are in use." />;
  if (prefix !== "")
    return (
      <EmptyState title="No locks with this prefix are in use.">
        <a {...linkTo("locks", prefix)}>
          View <SafeText value={prefix} title={false} /> anyway
        </a>
      </EmptyState>
    );
  if (!isFirstPage) return <EmptyState title="There are no longer any locks on this page." />;
  return (
    <EmptyState title="No locks are in use.">
      <p>
        Acquire a lock to see it here: <code>POST /v1/locks/my-first-lock/acquire</code>. See the{" "}
        <a href="./docs">API reference</a> for details.
      </p>
    </EmptyState>
  );
}

const PAGE_SIZE = 50;

interface LockFilter {
  readonly prefix: string;
  readonly contains: string;
  readonly kind: string;
  /** Matches a holder by the name in its metadata, the label of its API key, or a prefix of its hash. */
  readonly holder: string;
  readonly queue: string;
  readonly sort: SortKey;
}

function parseFilter({
  begins = "",
  contains = "",
  kind = "",
  holder = "",
  queue = "",
  sort,
}: ViewParams): LockFilter {
  return {
    prefix: begins,
    contains,
    kind,
    holder: holder.trim(),
    queue,
    sort: SORT_KEYS.find((sortKey) => sortKey === sort) ?? "name",
  };
}

function isFiltered({ prefix, contains, kind, holder, queue }: LockFilter): boolean {
  return `${prefix}${contains}${kind}${holder}${queue}` !== "";
}
