import { useSignal } from "@preact/signals";
import type { LockEventBody } from "../../../protocol/index.ts";
import type { ApiError } from "../api/client.ts";
import { describeCounts, type EventRow, eventRows } from "../state/spans.ts";
import { duration } from "./format.ts";
import { Text, Who } from "./text.tsx";
import { At, Fence } from "./values.tsx";
import { Empty, Table, Trouble, useFolded } from "./view.tsx";

const FIRST = 25;
const LOUD = new Set(["lost", "broken", "expired"]);

interface Props {
  readonly events: readonly LockEventBody[];
  readonly error: ApiError | null;
}

export function EventList({ events, error }: Props) {
  const { shown, more } = useFolded(eventRows(events), FIRST, `Show all ${events.length}`);
  return (
    <section class="card" aria-labelledby="events">
      <h2 id="events">Events</h2>
      <Trouble error={error} />
      {events.length === 0 ? (
        <Empty title="This lock has no history.">
          History only covers requests made through this service and is kept for a limited time.
        </Empty>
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
            <Rows row={row} key={row.at(-1)?.id} />
          ))}
        </Table>
      )}
      {more}
    </section>
  );
}

function Rows({ row }: { row: EventRow }) {
  const open = useSignal(false);
  if (row.length === 1 || open.value)
    return (
      <>
        {row.map((event) => (
          <Row event={event} key={event.id} />
        ))}
      </>
    );
  return (
    <tr class="muted">
      <td>
        <At at={row[0].at} />
      </td>
      <td colSpan={5}>
        {describeCounts(row)}{" "}
        <button type="button" class="release-one" onClick={() => (open.value = true)}>
          Expand
        </button>
      </td>
    </tr>
  );
}

function Row({ event }: { event: LockEventBody }) {
  return (
    <tr>
      <td>
        <At at={event.at} />
      </td>
      <td>
        <span class="event" data-tone={LOUD.has(event.type) ? "bad" : undefined}>
          {event.type}
        </span>
        {event.reason !== undefined && (
          <span class="reason muted">
            {" "}
            <Text value={event.reason} />
          </span>
        )}
      </td>
      <td>
        {event.holder === undefined ? (
          <Text value={event.actorLabel ?? event.actor} />
        ) : (
          <Who hash={event.holder} metadata={event.holderName} actor={event.actorLabel ?? event.actor} />
        )}
      </td>
      <td class="wide number">
        {event.waitedMs === undefined || event.waitedMs === 0 ? "" : duration(event.waitedMs)}
      </td>
      <td class="wide number">{event.heldMs === undefined ? "" : duration(event.heldMs)}</td>
      <td class="widest number">{event.fence !== undefined && <Fence value={event.fence} />}</td>
    </tr>
  );
}
