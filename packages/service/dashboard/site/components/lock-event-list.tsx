import { useSignal } from "@preact/signals";
import type { LockEventBody } from "../../../protocol/index.ts";
import type { ApiError } from "../api/client.ts";
import { describeEventCounts, type EventGroupRow, groupEventRows } from "../state/timeline-spans.ts";
import { formatDuration } from "./formatters.ts";
import { AbsoluteTime, FencingToken } from "./time-and-lock-labels.tsx";
import { EmptyState, ErrorNotice, Table, useCollapsedRows } from "./ui-primitives.tsx";
import { HolderLabel, SafeText } from "./untrusted-text.tsx";

const INITIAL_ROWS = 25;
const FAILURE_EVENT_TYPES = new Set(["lost", "broken", "expired"]);

interface EventListProps {
  readonly events: readonly LockEventBody[];
  /** False while the history is loading or unavailable. */
  readonly hasHistory: boolean;
  readonly error: ApiError | null;
}

export function EventList({ events, hasHistory, error }: EventListProps) {
  const { shown, showMoreButton } = useCollapsedRows(
    groupEventRows(withHolderNames(events)),
    INITIAL_ROWS,
    `Show all ${events.length}`,
  );
  return (
    <section class="card" aria-labelledby="events">
      <h2 id="events">Events</h2>
      <ErrorNotice error={error} />
      {events.length === 0 ? (
        hasHistory && (
          <EmptyState title="This lock has no history.">
            History only covers requests made through this service and is kept for a limited time.
          </EmptyState>
        )
      ) : (
        <Table
          class="events"
          caption="Lock events, newest first"
          columns={[
            "Time",
            "Event",
            "Actor",
            ["Waited", "wide number"],
            ["Held", "wide number"],
            ["Fencing token", "widest number"],
          ]}
        >
          {shown.map((row) => (
            // Key by the earliest event, because later events can join the row.
            <EventGroup row={row} key={row.at(-1)?.id} />
          ))}
        </Table>
      )}
      {showMoreButton}
    </section>
  );
}

/** Only an acquire request has metadata, so a lease's other events get their name from that one. */
function withHolderNames(events: readonly LockEventBody[]): LockEventBody[] {
  const namesByHolder = new Map<string | undefined, string>();
  return events.map((event) => {
    const { holder, holderName = namesByHolder.get(holder) } = event;
    if (holderName !== undefined) namesByHolder.set(holder, holderName);
    return { ...event, holderName };
  });
}

function EventGroup({ row }: { row: EventGroupRow }) {
  const isExpanded = useSignal(false);
  if (row.length === 1 || isExpanded.value)
    return (
      <>
        {row.map((event) => (
          <EventTableRow event={event} key={event.id} />
        ))}
      </>
    );
  return (
    <tr class="muted">
      <td>
        <AbsoluteTime at={row[0].at} />
      </td>
      <td colSpan={5}>
        {describeEventCounts(row)}{" "}
        <button type="button" class="release-one" onClick={() => (isExpanded.value = true)}>
          Expand
        </button>
      </td>
    </tr>
  );
}

function EventTableRow({ event }: { event: LockEventBody }) {
  return (
    <tr>
      <td>
        <AbsoluteTime at={event.at} />
      </td>
      <td>
        <span class="event" data-tone={FAILURE_EVENT_TYPES.has(event.type) ? "bad" : undefined}>
          {event.type}
        </span>
        {event.reason !== undefined && (
          <span class="reason muted">
            {" "}
            <SafeText value={event.reason} />
          </span>
        )}
      </td>
      <td>
        {event.holder === undefined ? (
          <SafeText value={event.actorLabel ?? event.actor} />
        ) : (
          <HolderLabel
            hash={event.holder}
            metadata={event.holderName}
            actor={event.actorLabel ?? event.actor}
          />
        )}
      </td>
      <td class="wide number">
        {event.waitedMs === undefined || event.waitedMs === 0 ? "" : formatDuration(event.waitedMs)}
      </td>
      <td class="wide number">{event.heldMs === undefined ? "" : formatDuration(event.heldMs)}</td>
      <td class="widest number">{event.fence !== undefined && <FencingToken value={event.fence} />}</td>
    </tr>
  );
}
