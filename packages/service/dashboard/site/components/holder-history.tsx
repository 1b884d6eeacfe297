import type { HistoryBody, LockPageBody } from "../../../protocol/index.ts";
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
const MAX_LOCKS = 100;

export function HolderHistory({ session, holder }: { session: Session; holder: string }) {
  const historyQuery = useQuery<HistoryBody>(
    session,
    "/v1/history",
    { holder, limit: MAX_EVENTS },
    POLL_OPTIONS,
  );
  // The list above won't do, because other filters and paging narrow it.
  const heldQuery = useQuery<LockPageBody>(session, "/v1/locks", { holder, limit: MAX_LOCKS }, POLL_OPTIONS);
  const heldNames = new Set(heldQuery.data.value?.locks.map(({ name }) => name));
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
    </section>
  );
}

function LockHoldRow({ name, span, isHeld }: { name: string; span: AttemptSpan; isHeld: boolean }) {
  const { heldFrom = 0, endedAt, ending } = span;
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
      <td class="number">{formatDuration((endedAt ?? now.value) - heldFrom)}</td>
      <td>
        <span class="event" data-tone={ending === undefined || ending === "released" ? undefined : "bad"}>
          {ending ?? (isHeld ? "still held" : "not recorded")}
        </span>
      </td>
    </tr>
  );
}
