import { candidateKeys, keyOfLock } from "@holdfast/sdk/internal";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { HistoryBody, InspectionBody, LockEventBody } from "../../../protocol/index.ts";
import { buildPath } from "../api/client.ts";
import { BreakDialog } from "../components/break-dialog.tsx";
import { EventList } from "../components/event-list.tsx";
import { count, plural } from "../components/format.ts";
import { HolderList, WaiterList } from "../components/holders-and-waiters.tsx";
import { NodeVotes } from "../components/nodes.tsx";
import { OnceKeys } from "../components/once-keys.tsx";
import { State } from "../components/status-icons.tsx";
import { Text } from "../components/text.tsx";
import { Timeline } from "../components/timeline.tsx";
import { Fence, Kind } from "../components/values.tsx";
import { Empty, Fact, Loaded, Title } from "../components/view.tsx";
import { watch } from "../state/live.ts";
import { useAnswer } from "../state/refresher.ts";
import type { Session } from "../state/session.ts";

type Holder = InspectionBody["holders"][number];

const PACE = { everyMs: 5000, gapMs: 400 };
/** Loads the history without polling, because later events arrive on the stream. */
const ONCE = { everyMs: Number.POSITIVE_INFINITY, gapMs: 0 };
const EVENTS_KEPT = 500;

export function LockView({ session, name }: { session: Session; name: string }) {
  const now = useAnswer<InspectionBody>(session, buildPath("locks", name), {}, PACE);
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
  // An event can appear in both the history and the stream, so deduplicate by ID.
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
            title={lock.held ? undefined : "This lock isn't held"}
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
            {mayBeKey(lock) && <OnceKeys session={session} keys={candidateKeys(name)} version={lock.held} />}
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
              Refreshes every 5 s and after each event on this lock while this tab is active.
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

/**
 * Whether this name could belong to a `once` key. Returns false for an ordinary lock that's in use, so the page can
 * skip the key lookup.
 */
function mayBeKey({ name, kind }: InspectionBody): boolean {
  return kind === undefined || keyOfLock(name) !== undefined;
}

/** Stale waiters are only counted among the first 100, because the rest have no details. */
function queueText({ waiting, waiters }: InspectionBody): string {
  const gone = waiters.filter((waiter) => waiter.gone).length;
  if (waiting === 0) return "empty";
  return `${plural(waiting - gone, "waiter")}${gone === 0 ? "" : `, plus ${count(gone)} stale`}`;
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
      <Fact name="Last fencing token">
        {lock.lastFence === 0 ? <span class="muted">none</span> : <Fence value={lock.lastFence} />}
      </Fact>
    </dl>
  );
}

/**
 * Sorts events by time, then by ID. IDs alone aren't enough, because an expiration only gets its ID when it's detected,
 * which can be after later events.
 */
function byTime(a: LockEventBody, b: LockEventBody): number {
  const [timeA = 0, countA = 0] = a.id.split("-").map(Number);
  const [timeB = 0, countB = 0] = b.id.split("-").map(Number);
  return a.at - b.at || timeA - timeB || countA - countB;
}
