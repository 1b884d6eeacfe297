import { useEffect } from "preact/hooks";
import type { LockPageBody, LockRow } from "../../../protocol/index.ts";
import { Pager, Search, usePages } from "../parts/fields.tsx";
import { age, count, plural } from "../parts/format.ts";
import { Freshness } from "../parts/freshness.tsx";
import { HeldBy } from "../parts/held-by.tsx";
import { Stuck } from "../parts/stuck.tsx";
import { Text, Who } from "../parts/text.tsx";
import { Fence, Kind, TimeLeft } from "../parts/values.tsx";
import { Empty, Loaded, Table, Title } from "../parts/view.tsx";
import { now } from "../state/clock.ts";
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
        <Search choice="begins" label="Name begins with" most={512} placeholder="invoice:" />
        <Search choice="contains" label="and contains" most={512} placeholder="any text" />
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
          <span>With a queue</span>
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
      {holder !== "" && <HeldBy session={session} holder={holder} />}
      {data !== null && (
        <footer class="table-foot">
          <p class="muted" aria-live="polite">
            {(data.locks.length > 0 || pages.before > 0) && summary(data, contains !== "", pages.before)}
          </p>
          <Pager pages={pages} cursor={data.cursor} />
          <p class="muted small">
            Refreshes after events of these locks (at most every 2 s), otherwise every 10 s, while this tab is
            used.
          </p>
        </footer>
      )}
    </>
  );
}

function summary(page: LockPageBody, isSearch: boolean, before: number): string {
  const { locks, total = locks.length, cursor, complete = true } = page;
  const among = complete ? "" : " as far as known";
  if (isSearch && before === 0) return `${plural(total, "match", "matches")} among the locks in use${among}.`;
  if (before === 0 && cursor === undefined) return `${plural(total, "lock")} in use${among}.`;
  return `Page ${count(before + 1)}: ${plural(locks.length, "lock")} of ${count(total)}${among}${cursor === undefined ? ", the last page" : ""}.`;
}

function NothingFound({ filter, first }: { filter: Filter; first: boolean }) {
  const { prefix, contains, kind, holder, queue } = filter;
  if (`${contains}${kind}${holder}${queue}` !== "") return <Empty title="No lock in use matches." />;
  if (prefix !== "")
    return (
      <Empty title="No lock in use has this prefix.">
        <a {...linkTo("locks", prefix)}>
          Look at <Text value={prefix} title={false} /> anyway
        </a>
      </Empty>
    );
  if (!first) return <Empty title="This page has no locks any more." />;
  return (
    <Empty title="No locks are in use.">
      <p>
        Acquire one, and it appears here: <code>POST /v1/locks/my-first-lock/acquire</code>. The{" "}
        <a href="./docs">API reference</a> has the rest.
      </p>
    </Empty>
  );
}

const ROWS = 50;

const SORTS = ["name", "held", "ends", "waiting"] as const;
type Sort = (typeof SORTS)[number];

interface Filter {
  readonly prefix: string;
  readonly contains: string;
  readonly kind: string;
  /** A name from the holder's metadata, its key's label, or the beginning of its hash. */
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

function LockTable({ rows, sort }: { rows: readonly LockRow[]; sort: Sort }) {
  return (
    <Table
      class="locks"
      caption="Locks in use"
      columns={[
        <Sortable by="name" title="Name" now={sort} down={false} key="name" />,
        ["Kind", "wide", "116px"],
        ["Held by", "wide", "200px"],
        <Sortable by="held" title="For" now={sort} class="wide number" width="124px" key="held" />,
        <Sortable by="ends" title="Time left" now={sort} down={false} width="min(150px, 29vw)" key="ends" />,
        <Sortable
          by="waiting"
          title="Queue"
          now={sort}
          class="number"
          width="min(84px, 17vw)"
          key="waiting"
        />,
        ["Fence", "widest number", "196px"],
      ]}
    >
      {rows.map((row) => (
        <Row row={row} key={row.name} />
      ))}
    </Table>
  );
}

interface SortableProps {
  readonly by: Sort;
  readonly now: Sort;
  /** True if the greatest value comes first. */
  readonly down?: boolean;
  readonly class?: string;
  readonly width?: string;
  readonly title: string;
}

function Sortable({ by, now, down = true, class: name, width, title }: SortableProps) {
  return (
    <th
      scope="col"
      class={name}
      style={{ width }}
      {...(by === now && { "aria-sort": down ? ("descending" as const) : ("ascending" as const) })}
    >
      <button type="button" class="sort" onClick={() => choose({ sort: by === "name" ? "" : by })}>
        {title}
      </button>
    </th>
  );
}

function Row({ row }: { row: LockRow }) {
  const { holder } = row;
  return (
    <tr>
      <th scope="row">
        <a class="row-link" {...linkTo("locks", row.name)}>
          <Text value={row.name} />
        </a>
        <span class="narrow muted small">
          <Kind value={row.kind} />
          {holder && <span class="nowrap"> · {age(now.value - holder.since)}</span>}
        </span>
      </th>
      <td class="wide">
        <Kind value={row.kind} />
      </td>
      <td class="wide">
        {holder ? <Holders row={row} holder={holder} /> : <span class="muted">nobody</span>}
      </td>
      <td class="wide number">{holder ? age(now.value - holder.since) : ""}</td>
      <td>{holder ? <TimeLeft {...holder} key={holder.hash} /> : <span class="muted">free</span>}</td>
      <td class="number">
        <Queue {...row} />
      </td>
      <td class="widest number">{row.lastFence > 0 && <Fence value={row.lastFence} />}</td>
    </tr>
  );
}

/** Waiters that are gone are not counted. */
function Queue({ waiting, gone = 0 }: LockRow) {
  return (
    <>
      {waiting > gone ? (
        <span class="queue">{count(waiting - gone)}</span>
      ) : (
        gone === 0 && <span class="muted">–</span>
      )}
      {gone > 0 && <span class="block muted small">{count(gone)} gone</span>}
    </>
  );
}

function Holders({ row, holder }: { row: LockRow; holder: NonNullable<LockRow["holder"]> }) {
  const others = row.holders - 1;
  return (
    <>
      <Who {...holder} />
      {others > 0 && (
        <span class="muted" title={`and ${count(others)} more`}>
          {" "}
          +{count(others)}
        </span>
      )}
      {row.kind === "semaphore" && (
        <span class="muted">
          {" "}
          · {count(row.used)} of {count(row.capacity)}
        </span>
      )}
    </>
  );
}
