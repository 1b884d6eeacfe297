import type { LockRow } from "../../../protocol/index.ts";
import { now } from "../api/server-clock.ts";
import { linkTo, setViewParams } from "../state/url-hash-router.ts";
import { formatAge, formatCount } from "./formatters.ts";
import { FencingToken, KindLabel, TimeLeft } from "./time-and-lock-labels.tsx";
import { Table } from "./ui-primitives.tsx";
import { HolderLabel, SafeText } from "./untrusted-text.tsx";

export const SORT_KEYS = ["name", "held", "ends", "waiting"] as const;
export type SortKey = (typeof SORT_KEYS)[number];

export function LockTable({ rows, sort }: { rows: readonly LockRow[]; sort: SortKey }) {
  return (
    <Table
      class="locks"
      caption="Locks in use"
      columns={[
        <SortableHeader sortKey="name" title="Name" now={sort} descending={false} key="name" />,
        ["Kind", "wide", "116px"],
        ["Held by", "wide", "200px"],
        <SortableHeader
          sortKey="held"
          title="Held for"
          now={sort}
          class="wide number"
          width="124px"
          key="held"
        />,
        <SortableHeader
          sortKey="ends"
          title="Time left"
          now={sort}
          descending={false}
          width="min(150px, 29vw)"
          key="ends"
        />,
        <SortableHeader
          sortKey="waiting"
          title="Queue"
          now={sort}
          class="number"
          width="min(84px, 17vw)"
          key="waiting"
        />,
        ["Fencing token", "widest number", "196px"],
      ]}
    >
      {rows.map((row) => (
        <LockTableRow row={row} key={row.name} />
      ))}
    </Table>
  );
}

interface SortableHeaderProps {
  readonly sortKey: SortKey;
  readonly now: SortKey;
  readonly descending?: boolean;
  readonly class?: string;
  readonly width?: string;
  readonly title: string;
}

function SortableHeader({
  sortKey,
  now: currentSort,
  descending = true,
  class: className,
  width,
  title,
}: SortableHeaderProps) {
  return (
    <th
      scope="col"
      class={className}
      style={{ width }}
      {...(sortKey === currentSort && {
        "aria-sort": descending ? ("descending" as const) : ("ascending" as const),
      })}
    >
      <button
        type="button"
        class="sort"
        onClick={() => setViewParams({ sort: sortKey === "name" ? "" : sortKey })}
      >
        {title}
      </button>
    </th>
  );
}

function LockTableRow({ row }: { row: LockRow }) {
  const { holder } = row;
  return (
    <tr>
      <th scope="row">
        <a class="row-link" {...linkTo("locks", row.name)}>
          <SafeText value={row.name} />
        </a>
        <span class="narrow muted small">
          <KindLabel value={row.kind} />
          {holder && <span class="nowrap"> · {formatAge(now.value - holder.since)}</span>}
        </span>
      </th>
      <td class="wide">
        <KindLabel value={row.kind} />
      </td>
      <td class="wide">
        {holder ? <HolderSummary row={row} holder={holder} /> : <span class="muted">none</span>}
      </td>
      <td class="wide number">{holder ? formatAge(now.value - holder.since) : ""}</td>
      <td>{holder ? <TimeLeft {...holder} key={holder.hash} /> : <span class="muted">free</span>}</td>
      <td class="number">
        <QueueCounts {...row} />
      </td>
      <td class="widest number">{row.lastFence > 0 && <FencingToken value={row.lastFence} />}</td>
    </tr>
  );
}

/** Shows the number of active waiters, followed by the number of stale ones (disconnected or timed out). */
function QueueCounts({ waiting, gone = 0 }: LockRow) {
  return (
    <>
      {waiting > gone ? (
        <span class="queue">{formatCount(waiting - gone)}</span>
      ) : (
        gone === 0 && <span class="muted">–</span>
      )}
      {gone > 0 && <span class="block muted small">{formatCount(gone)} stale</span>}
    </>
  );
}

function HolderSummary({ row, holder }: { row: LockRow; holder: NonNullable<LockRow["holder"]> }) {
  const otherHolderCount = row.holders - 1;
  return (
    <>
      <HolderLabel {...holder} />
      {otherHolderCount > 0 && (
        <span class="muted" title={`and ${formatCount(otherHolderCount)} more`}>
          {" "}
          +{formatCount(otherHolderCount)}
        </span>
      )}
      {row.kind === "semaphore" && (
        <span class="muted">
          {" "}
          · {formatCount(row.used)} of {formatCount(row.capacity)}
        </span>
      )}
    </>
  );
}
