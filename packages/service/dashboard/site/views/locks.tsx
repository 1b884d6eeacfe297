import { candidateKeys } from "@holdfast/sdk/internal";
import { useEffect } from "preact/hooks";
import type { LockPageBody } from "../../../protocol/index.ts";
import { Pager, SearchField, usePagination } from "../components/fields.tsx";
import { formatCount, pluralize } from "../components/format.ts";
import { FreshnessNotice } from "../components/freshness.tsx";
import { HolderHistory } from "../components/holder-history.tsx";
import { LockTable, SORT_KEYS, type SortKey } from "../components/lock-table.tsx";
import { OnceKeys } from "../components/once-keys.tsx";
import { EmptyState, QueryResult, Title } from "../components/primitives.tsx";
import { ProblemsPanel } from "../components/problems-panel.tsx";
import { SafeText } from "../components/text.tsx";
import { watch } from "../state/live.ts";
import { useQuery } from "../state/refresher.ts";
import { linkTo, setViewParams, type ViewParams, viewParams } from "../state/route.ts";
import type { Session } from "../state/session.ts";

const POLL_OPTIONS = { everyMs: 10_000, minIntervalMs: 2000 };
const KIND_OPTIONS = [
  ["", "all kinds"],
  ["mutex", "mutexes"],
  ["readwrite", "read/write"],
  ["semaphore", "semaphores"],
] as const;

export function LocksView({ session }: { session: Session }) {
  const filter = parseFilter(viewParams.value);
  const { prefix, contains, kind, holder, queue, sort } = filter;
  const pages = usePagination(JSON.stringify(filter));
  const { from } = pages;

  const query = { ...filter, cursor: from, limit: PAGE_SIZE };
  const page = useQuery<LockPageBody>(session, "/v1/locks", query, POLL_OPTIONS);
  useEffect(
    () =>
      watch({
        api: session.api,
        only: { prefix },
        onOpen: () => page.poke(),
        onEvent: ({ name, type }) => {
          const { locks = [], cursor } = page.data.peek() ?? {};
          const isNew = cursor === undefined && (type === "acquired" || type === "queued");
          if (isNew || locks.some((row) => row.name === name)) page.poke();
        },
      }),
    [session, prefix, page],
  );

  const data = page.data.value;
  return (
    <>
      <Title>Locks</Title>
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
      {!isFiltered(filter) && sort === "name" && from === undefined && <ProblemsPanel session={session} />}
      {data !== null && <FreshnessNotice page={data} />}
      <QueryResult from={page} rows={8}>
        {({ locks, complete = true }) =>
          locks.length === 0 ? (
            complete && <NoResults filter={filter} first={from === undefined} />
          ) : (
            <LockTable rows={locks} sort={sort} />
          )
        }
      </QueryResult>
      {data?.locks.length === 0 && <OnceKeys session={session} keys={candidateKeys(prefix || contains)} />}
      {holder !== "" && <HolderHistory session={session} holder={holder} />}
      {data !== null && (
        <footer class="table-foot">
          <p class="muted" aria-live="polite">
            {(data.locks.length > 0 || pages.before > 0) &&
              summarizePage(data, contains !== "", pages.before)}
          </p>
          <Pager pages={pages} cursor={data.cursor} />
          <p class="muted small">
            Refreshes every 10 s while this tab is active. Events on these locks trigger a refresh sooner, at
            most every 2 s.
          </p>
        </footer>
      )}
    </>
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

function NoResults({ filter, first }: { filter: Filter; first: boolean }) {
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
  if (!first) return <EmptyState title="There are no longer any locks on this page." />;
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

interface Filter {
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
}: ViewParams): Filter {
  return {
    prefix: begins,
    contains,
    kind,
    holder: holder.trim(),
    queue,
    sort: SORT_KEYS.find((sortKey) => sortKey === sort) ?? "name",
  };
}

function isFiltered({ prefix, contains, kind, holder, queue }: Filter): boolean {
  return `${prefix}${contains}${kind}${holder}${queue}` !== "";
}
