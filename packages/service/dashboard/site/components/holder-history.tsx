import { useEffect } from "preact/hooks";
import type { HistoryBody, LockRow } from "../../../protocol/index.ts";
import { now } from "../api/server-clock.ts";
import { useQuery } from "../state/poller.ts";
import type { Session } from "../state/session.ts";
import { type AttemptSpan, buildSpans, spanStartTime } from "../state/timeline-spans.ts";
import { linkTo } from "../state/url-hash-router.ts";
import { formatDuration } from "./formatters.ts";
import { AbsoluteTime } from "./time-and-lock-labels.tsx";
import { EmptyState, ErrorNotice, Table } from "./ui-primitives.tsx";
import { SafeText } from "./untrusted-text.tsx";

const POLL_OPTIONS = { pollIntervalMs: 30_000, minIntervalMs: 2000 };
const MAX_EVENTS = 500;

interface HolderHistoryProps {
  readonly session: Session;
  readonly holder: string;
  /** The rows of the list above. Filters and paging narrow it, so a lock that isn't there may still be held. */
  readonly listedLocks: readonly LockRow[] | undefined;
}

export function HolderHistory({ session, holder, listedLocks }: HolderHistoryProps) {
  const historyQuery = useQuery<HistoryBody>(
    session,
    "/v1/history",
    { holder, limit: MAX_EVENTS },
    POLL_OPTIONS,
  );
  // Reload when the list's leases change, because the history says how they ended.
  const listedLeases = JSON.stringify(listedLocks?.map((lock) => [lock.name, lock.holders, lock.lastFence]));
  useEffect(() => {
    if (listedLocks !== undefined) historyQuery.poke();
  }, [listedLeases]);
  const heldNames = new Set(listedLocks?.map(({ name }) => name));
  const eventsByLockName = Map.groupBy(historyQuery.data.value?.events ?? [], ({ name }) => name);
  const holdSpans = [...eventsByLockName].flatMap(([name, events]) =>
    buildSpans(events, null).flatMap((span) => (span.heldFrom === undefined ? [] : [{ name, span }])),
  );
  holdSpans.sort((a, b) => spanStartTime(b.span) - spanStartTime(a.span));
  return (
    <section class="card" aria-labelledby="held-by">
      <h2 id="held-by">
        Locks that <SafeText value={holder} title={false} /> has held
      </h2>
      <ErrorNotice error={historyQuery.error.value} />
      {holdSpans.length === 0 ? (
        historyQuery.data.value !== null && <EmptyState title="No locks found in the available history." />
      ) : (
        <Table class="events" columns={["Acquired", "Lock", ["Held", "number"], "Outcome"]}>
          {holdSpans.map(({ name, span }) => (
            <LockHoldRow name={name} span={span} isHeld={heldNames.has(name)} key={`${name} ${span.hash}`} />
          ))}
        </Table>
      )}
      <p class="muted small">
        Refreshes every 30 s and when the list above changes. An outcome is unknown if the history doesn't
        have it and the lock isn't listed above.
      </p>
    </section>
  );
}

function LockHoldRow({ name, span, isHeld }: { name: string; span: AttemptSpan; isHeld: boolean }) {
  const { heldFrom = 0, endedAt, ending } = span;
  const heldUntil = endedAt ?? (isHeld ? now.value : undefined);
  return (
    <tr>
      <td>
        <AbsoluteTime at={heldFrom} />
      </td>
      <td>
        <a {...linkTo("locks", name)}>
          <SafeText value={name} />
        </a>
      </td>
      <td class="number">{heldUntil === undefined ? "–" : formatDuration(heldUntil - heldFrom)}</td>
      <td>
        <span class="event" data-tone={ending === undefined || ending === "released" ? undefined : "bad"}>
          {ending ?? (isHeld ? "still held" : "unknown")}
        </span>
      </td>
    </tr>
  );
}
