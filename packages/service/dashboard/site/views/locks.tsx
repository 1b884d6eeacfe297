import { candidateKeys } from "@holdfast/sdk/internal";
import { useEffect } from "preact/hooks";
import type { LockPageBody } from "../../../protocol/index.ts";
import { Pager, Search, usePages } from "../components/fields.tsx";
import { count, plural } from "../components/format.ts";
import { Freshness } from "../components/freshness.tsx";
import { HeldBy } from "../components/held-by.tsx";
import { LockTable, SORTS, type Sort } from "../components/lock-table.tsx";
import { OnceKeys } from "../components/once-keys.tsx";
import { Stuck } from "../components/stuck.tsx";
import { Text } from "../components/text.tsx";
import { Empty, Loaded, Title } from "../components/view.tsx";
import { watch } from "../state/live.ts";
import { useAnswer } from "../state/refresher.ts";
import { type Choices, choices, choose, linkTo } from "../state/route.ts";
import type { Session } from "../state/session.ts";

const PACE = { everyMs: 10_000, gapMs: 2000 };
const KINDS = [
  ["", "all kinds"],
  ["mutex", "mutexes"],
  ["readwrite", "read/write"],
  ["semaphore", "semaphores"],
] as const;

export function LocksView({ session }: { session: Session }) {
  const filter = filterIn(choices.value);
  const { prefix, contains, kind, holder, queue, sort } = filter;
  const pages = usePages(JSON.stringify(filter));
  const { from } = pages;

  const query = { ...filter, cursor: from, limit: ROWS };
  const page = useAnswer<LockPageBody>(session, "/v1/locks", query, PACE);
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
        <Search choice="begins" label="Name starts with" most={512} placeholder="invoice:" />
        <Search choice="contains" label="Name contains" most={512} placeholder="any text" />
        <Search choice="holder" label="Held by" most={100} placeholder="host or key" />
        <label>
          <span>Kind</span>
          <select
            name="kind"
            value={kind}
            onChange={({ currentTarget }) => choose({ kind: currentTarget.value })}
          >
            {KINDS.map(([value, text]) => (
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
            onChange={({ currentTarget }) => choose({ queue: currentTarget.checked ? "waiting" : "" })}
          />
          <span>Has waiters</span>
        </label>
      </search>
      {!isNarrow(filter) && sort === "name" && from === undefined && <Stuck session={session} />}
      {data !== null && <Freshness page={data} />}
      <Loaded from={page} rows={8}>
        {({ locks, complete = true }) =>
          locks.length === 0 ? (
            complete && <NothingFound filter={filter} first={from === undefined} />
          ) : (
            <LockTable rows={locks} sort={sort} />
          )
        }
      </Loaded>
      {data?.locks.length === 0 && <OnceKeys session={session} keys={candidateKeys(prefix || contains)} />}
      {holder !== "" && <HeldBy session={session} holder={holder} />}
      {data !== null && (
        <footer class="table-foot">
          <p class="muted" aria-live="polite">
            {(data.locks.length > 0 || pages.before > 0) && summary(data, contains !== "", pages.before)}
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

function summary(page: LockPageBody, isSearch: boolean, before: number): string {
  const { locks, total = locks.length, cursor, complete = true } = page;
  const among = complete ? "" : " (list may be incomplete)";
  if (isSearch && before === 0) return `${plural(total, "match", "matches")} among the locks in use${among}.`;
  if (before === 0 && cursor === undefined) return `${plural(total, "lock")} in use${among}.`;
  return `Page ${count(before + 1)}: ${plural(locks.length, "lock")} of ${count(total)}${among}${cursor === undefined ? " (last page)" : ""}.`;
}

function NothingFound({ filter, first }: { filter: Filter; first: boolean }) {
  const { prefix, contains, kind, holder, queue } = filter;
  if (`${contains}${kind}${holder}${queue}` !== "") return <Empty title="No matching locks are in use." />;
  if (prefix !== "")
    return (
      <Empty title="No locks with this prefix are in use.">
        <a {...linkTo("locks", prefix)}>
          View <Text value={prefix} title={false} /> anyway
        </a>
      </Empty>
    );
  if (!first) return <Empty title="There are no longer any locks on this page." />;
  return (
    <Empty title="No locks are in use.">
      <p>
        Acquire a lock to see it here: <code>POST /v1/locks/my-first-lock/acquire</code>. See the{" "}
        <a href="./docs">API reference</a> for details.
      </p>
    </Empty>
  );
}

const ROWS = 50;

interface Filter {
  readonly prefix: string;
  readonly contains: string;
  readonly kind: string;
  /** Matches a holder by the name in its metadata, the label of its API key, or a prefix of its hash. */
  readonly holder: string;
  readonly queue: string;
  readonly sort: Sort;
}

function filterIn({ begins = "", contains = "", kind = "", holder = "", queue = "", sort }: Choices): Filter {
  return {
    prefix: begins,
    contains,
    kind,
    holder: holder.trim(),
    queue,
    sort: SORTS.find((known) => known === sort) ?? "name",
  };
}

function isNarrow({ prefix, contains, kind, holder, queue }: Filter): boolean {
  return `${prefix}${contains}${kind}${holder}${queue}` !== "";
}
