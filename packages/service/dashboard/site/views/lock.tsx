import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { HistoryBody, InspectionBody, LockEventBody } from "../../../protocol/index.ts";
import { type ApiError, pathOf } from "../api/client.ts";
import { BreakDialog } from "../parts/break-dialog.tsx";
import { count, duration, plural } from "../parts/format.ts";
import { State } from "../parts/marks.tsx";
import { NodeVotes } from "../parts/nodes.tsx";
import { HolderList, WaiterList } from "../parts/people.tsx";
import { Text, Who } from "../parts/text.tsx";
import { Timeline } from "../parts/timeline.tsx";
import { At, Fence, Kind } from "../parts/values.tsx";
import { Empty, Fact, Loaded, Table, Title, Trouble, useFolded } from "../parts/view.tsx";
import { watch } from "../state/live.ts";
import { useAnswer } from "../state/refresher.ts";
import type { Session } from "../state/session.ts";
import { countsOf, type EventRow, eventRows } from "../state/spans.ts";

type Holder = InspectionBody["holders"][number];

const PACE = { everyMs: 5000, gapMs: 400 };
/** Later events are in the stream. */
const ONCE = { everyMs: Number.POSITIVE_INFINITY, gapMs: 0 };
const EVENTS_KEPT = 500;

export function LockView({ session, name }: { session: Session; name: string }) {
  const now = useAnswer<InspectionBody>(session, pathOf("locks", name), {}, PACE);
  const history = useAnswer<HistoryBody>(session, "/v1/history", { name, limit: EVENTS_KEPT }, ONCE);
  const heard = useSignal<readonly LockEventBody[]>([]);
  useEffect(
    () =>
      watch({
        api: session.api,
        only: { name },
        onOpen: () => {
          now.poke();
          history.poke();
        },
        onEvent: (event) => {
          heard.value = [...heard.value, event].slice(-EVENTS_KEPT);
          now.poke();
        },
      }),
    [],
  );
  // History and stream overlap.
  const known = [...(history.data.value?.events ?? []), ...heard.value].map(
    (event) => [event.id, event] as const,
  );
  const events = [...new Map(known).values()].sort(byTime).slice(-EVENTS_KEPT);
  const breaking = useSignal<{ readonly holder?: Holder } | null>(null);
  const resultText = useSignal("");
  const lock = now.data.value;
  return (
    <>
      <nav aria-label="Back">
        <a href="#/">← All locks</a>
      </nav>
      <div class="lock-head">
        <Title>
          <Text value={name} title={false} />
        </Title>
        {session.mayAdminister && lock !== null && (
          <button
            type="button"
            class="danger"
            disabled={!lock.held}
            title={lock.held ? undefined : "It is not held"}
            onClick={() => (breaking.value = {})}
          >
            Force release…
          </button>
        )}
      </div>
      <p class="said" role="status">
        {resultText.value}
      </p>
      <Loaded from={now}>
        {(lock) => (
          <>
            <Summary lock={lock} />
            <div class="lock-now">
              <section class="card" aria-labelledby="holders">
                <h2 id="holders">{lock.capacity > 1 || lock.holders.length > 1 ? "Holders" : "Holder"}</h2>
                {lock.holders.length === 0 ? (
                  <Empty title="No holder." />
                ) : (
                  <HolderList
                    holders={lock.holders}
                    onRelease={
                      session.mayAdminister && lock.holders.length > 1
                        ? (holder) => (breaking.value = { holder })
                        : undefined
                    }
                  />
                )}
              </section>
              <Timeline events={events} inspection={lock} />
            </div>
            {lock.waiting > 0 && (
              <section class="card" aria-labelledby="queue">
                <h2 id="queue">Queue</h2>
                <WaiterList waiters={lock.waiters} waiting={lock.waiting} />
              </section>
            )}
            {lock.nodes !== undefined && <NodeVotes nodes={lock.nodes} />}
            <EventList events={events} error={history.error.value} />
            <p class="muted small">
              Refreshes after each event of this lock, otherwise every 5 s, while this tab is used.
            </p>
          </>
        )}
      </Loaded>
      {breaking.value !== null && lock !== null && (
        <BreakDialog
          session={session}
          lock={lock}
          holder={breaking.value.holder}
          onClose={() => (breaking.value = null)}
          onBroken={(text) => {
            breaking.value = null;
            resultText.value = text;
            now.poke();
          }}
        />
      )}
    </>
  );
}

/** Only the first 100 waiters are known in detail. */
function queueText({ waiting, waiters }: InspectionBody): string {
  const gone = waiters.filter((waiter) => waiter.gone).length;
  if (waiting === 0) return "empty";
  return `${plural(waiting - gone, "waiter")}${gone === 0 ? "" : `, and ${count(gone)} gone`}`;
}

function Summary({ lock }: { lock: InspectionBody }) {
  return (
    <dl class="facts">
      <Fact name="State">
        <State
          mark={lock.held ? ["circle", "accent"] : ["ring", "muted"]}
          text={lock.held ? "Held" : "Free"}
        />
      </Fact>
      <Fact name="Kind">
        {lock.kind === undefined ? <span class="muted">not in use</span> : <Kind value={lock.kind} />}
      </Fact>
      {lock.kind === "semaphore" && (
        <Fact name="Permits">
          {count(lock.used)} of {count(lock.capacity)}
        </Fact>
      )}
      <Fact name="Queue">{queueText(lock)}</Fact>
      <Fact name="Last fence">
        {lock.lastFence === 0 ? <span class="muted">none</span> : <Fence value={lock.lastFence} />}
      </Fact>
    </dl>
  );
}

/** Ids are not enough: an expiry is recorded when somebody notices it. */
function byTime(a: LockEventBody, b: LockEventBody): number {
  const [timeA = 0, countA = 0] = a.id.split("-").map(Number);
  const [timeB = 0, countB = 0] = b.id.split("-").map(Number);
  return a.at - b.at || timeA - timeB || countA - countB;
}

const FIRST = 25;
const LOUD = new Set(["lost", "broken", "expired"]);

interface Props {
  readonly events: readonly LockEventBody[];
  readonly error: ApiError | null;
}

function EventList({ events, error }: Props) {
  const { shown, more } = useFolded(eventRows(events), FIRST, `Show all ${events.length}`);
  return (
    <section class="card" aria-labelledby="events">
      <h2 id="events">Events</h2>
      <Trouble error={error} />
      {events.length === 0 ? (
        <Empty title="This lock has no history.">
          Only requests through this service are recorded, for a limited time.
        </Empty>
      ) : (
        <Table
          class="events"
          caption="Events of this lock, latest first"
          columns={[
            "Time",
            "Event",
            "Who",
            ["Waited", "wide number"],
            ["Held", "wide number"],
            ["Fence", "widest number"],
          ]}
        >
          {shown.map((row) => (
            // The earliest event identifies the row, since later ones can join it.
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
        {countsOf(row)}{" "}
        <button type="button" class="release-one" onClick={() => (open.value = true)}>
          Show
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
