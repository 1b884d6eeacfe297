import type { LockRow } from "../../../protocol/index.ts";
import { now } from "../api/clock.ts";
import { choose, linkTo } from "../state/route.ts";
import { age, count } from "./format.ts";
import { Text, Who } from "./text.tsx";
import { Fence, Kind, TimeLeft } from "./values.tsx";
import { Table } from "./view.tsx";

export const SORTS = ["name", "held", "ends", "waiting"] as const;
export type Sort = (typeof SORTS)[number];

export function LockTable({ rows, sort }: { rows: readonly LockRow[]; sort: Sort }) {
  return (
    <Table
      class="locks"
      caption="Locks in use"
      columns={[
        <Sortable by="name" title="Name" now={sort} down={false} key="name" />,
        ["Kind", "wide", "116px"],
        ["Held by", "wide", "200px"],
        <Sortable by="held" title="Held for" now={sort} class="wide number" width="124px" key="held" />,
        <Sortable by="ends" title="Time left" now={sort} down={false} width="min(150px, 29vw)" key="ends" />,
        <Sortable
          by="waiting"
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
        <Row row={row} key={row.name} />
      ))}
    </Table>
  );
}

interface SortableProps {
  readonly by: Sort;
  readonly now: Sort;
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
      <td class="wide">{holder ? <Holders row={row} holder={holder} /> : <span class="muted">none</span>}</td>
      <td class="wide number">{holder ? age(now.value - holder.since) : ""}</td>
      <td>{holder ? <TimeLeft {...holder} key={holder.hash} /> : <span class="muted">free</span>}</td>
      <td class="number">
        <Queue {...row} />
      </td>
      <td class="widest number">{row.lastFence > 0 && <Fence value={row.lastFence} />}</td>
    </tr>
  );
}

/** Shows the number of active waiters, followed by the number of stale ones (disconnected or timed out). */
function Queue({ waiting, gone = 0 }: LockRow) {
  return (
    <>
      {waiting > gone ? (
        <span class="queue">{count(waiting - gone)}</span>
      ) : (
        gone === 0 && <span class="muted">–</span>
      )}
      {gone > 0 && <span class="block muted small">{count(gone)} stale</span>}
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
