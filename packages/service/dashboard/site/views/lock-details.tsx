import { candidateOnceKeys, keyFromLockName } from "@holdfast/sdk/internal";
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { orderEvents } from "../../../protocol/event-order.ts";
import type { HistoryBody, InspectionBody, LockEventBody } from "../../../protocol/index.ts";
import { buildResourcePath } from "../api/client.ts";
import { ForceReleaseDialog, type ForceReleaseResult } from "../components/force-release-dialog.tsx";
import { formatCount, pluralize } from "../components/formatters.ts";
import { HolderList, WaiterList } from "../components/holders-and-waiters.tsx";
import { EventList } from "../components/lock-event-list.tsx";
import { Timeline } from "../components/lock-timeline.tsx";
import { OnceKeyList } from "../components/once-key-cards.tsx";
import { NodeVotes } from "../components/quorum-nodes.tsx";
import { StatusLabel } from "../components/status-icons.tsx";
import { FencingToken, KindLabel } from "../components/time-and-lock-labels.tsx";
import { DetailItem, EmptyState, PageTitle, QueryResult } from "../components/ui-primitives.tsx";
import { SafeText } from "../components/untrusted-text.tsx";
import { watchLockEvents } from "../state/lock-event-stream.ts";
import { useQuery } from "../state/poller.ts";
import { API_KEY_OUTAGE_HINT, type Session } from "../state/session.ts";
import { linkToList } from "../state/url-hash-router.ts";

type Holder = InspectionBody["holders"][number];

const POLL_OPTIONS = { pollIntervalMs: 5000, minIntervalMs: 400 };
/** Loads the history without polling, because later events arrive on the stream. */
const LOAD_ONCE_OPTIONS = { pollIntervalMs: Number.POSITIVE_INFINITY, minIntervalMs: 0 };
const MAX_EVENTS = 500;

export function LockView({ session, name }: { session: Session; name: string }) {
  const inspectionQuery = useQuery<InspectionBody>(
    session,
    buildResourcePath("locks", name),
    {},
    POLL_OPTIONS,
  );
  const historyQuery = useQuery<HistoryBody>(
    session,
    "/v1/history",
    { name, limit: MAX_EVENTS },
    LOAD_ONCE_OPTIONS,
  );
  const liveEvents = useSignal<readonly LockEventBody[]>([]);
  useEffect(
    () =>
      watchLockEvents({
        api: session.api,
        only: { name },
        onOpen: () => {
          inspectionQuery.poke();
          historyQuery.poke();
        },
        onEvent: (event) => {
          liveEvents.value = [...liveEvents.value, event].slice(-MAX_EVENTS);
          inspectionQuery.poke();
        },
      }),
    [],
  );
  // An event can appear in both the history and the stream, so deduplicate by ID.
  const idEventPairs = [...(historyQuery.data.value?.events ?? []), ...liveEvents.value].map(
    (event) => [event.id, event] as const,
  );
  const events = orderEvents([...new Map(idEventPairs).values()]).slice(-MAX_EVENTS);
  const hasHistory = historyQuery.data.value !== null && historyQuery.error.value === null;
  const forceReleaseSelection = useSignal<{ readonly holder?: Holder } | null>(null);
  const forceReleaseResult = useSignal<ForceReleaseResult>({ message: "" });
  const lock = inspectionQuery.data.value;
  const { message, freeLock } = forceReleaseResult.value;
  const isMessageOutdated = freeLock !== undefined && (lock?.held || lock?.lastFence !== freeLock.lastFence);
  const mayNeedOtherKey =
    session.me.via === "key" &&
    // A quorum's outage has the same code. Only the main database fails with these words.
    inspectionQuery.error.value?.message.startsWith("The database is not responding") &&
    (lock === null || lock.nodes !== undefined);
  return (
    <>
      <nav aria-label="Back">
        <a {...linkToList("locks")}>← All locks</a>
      </nav>
      <div class="lock-head">
        <PageTitle>
          <SafeText value={name} title={false} />
        </PageTitle>
        {session.canAdminister && lock !== null && (
          <button
            type="button"
            class="danger"
            disabled={!lock.held}
            title={lock.held ? undefined : "This lock isn't held"}
            onClick={() => (forceReleaseSelection.value = {})}
          >
            Force release…
          </button>
        )}
      </div>
      <p class="said" role="status">
        {isMessageOutdated ? "" : message}
      </p>
      {mayNeedOtherKey && (
        <p class="notice" data-tone="warn">
          {API_KEY_OUTAGE_HINT}
        </p>
      )}
      <QueryResult from={inspectionQuery}>
        {(lock) => (
          <>
            {mayBeOnceKey(lock) && (
              <OnceKeyList session={session} keys={candidateOnceKeys(name)} version={lock.held} />
            )}
            <LockSummary lock={lock} />
            <div class="lock-now">
              <section class="card" aria-labelledby="holders">
                <h2 id="holders">{lock.capacity > 1 || lock.holders.length > 1 ? "Holders" : "Holder"}</h2>
                {lock.holders.length === 0 ? (
                  <EmptyState title="No holder." />
                ) : (
                  <HolderList
                    lock={lock}
                    onRelease={
                      session.canAdminister && lock.holders.length > 1
                        ? (holder) => (forceReleaseSelection.value = { holder })
                        : undefined
                    }
                  />
                )}
              </section>
              <Timeline events={events} inspection={lock} hasHistory={hasHistory} />
            </div>
            {lock.waiting > 0 && (
              <section class="card" aria-labelledby="queue">
                <h2 id="queue">Queue</h2>
                <WaiterList lock={lock} />
              </section>
            )}
            {lock.nodes !== undefined && <NodeVotes nodes={lock.nodes} />}
            <EventList events={events} hasHistory={hasHistory} error={historyQuery.error.value} />
            <p class="muted small">
              Refreshes every 5 s and after each event on this lock while this tab is active.
            </p>
          </>
        )}
      </QueryResult>
      {forceReleaseSelection.value !== null && lock !== null && (
        <ForceReleaseDialog
          session={session}
          lock={lock}
          holder={forceReleaseSelection.value.holder}
          onClose={() => (forceReleaseSelection.value = null)}
          onReleased={(result) => {
            forceReleaseSelection.value = null;
            forceReleaseResult.value = result;
            if (result.freeLock) inspectionQuery.data.value = result.freeLock;
            inspectionQuery.poke();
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
function mayBeOnceKey({ name, kind }: InspectionBody): boolean {
  return kind === undefined || keyFromLockName(name) !== undefined;
}

/** Stale waiters are only counted among the first 100, because the rest have no details. */
function describeQueue({ waiting, waiters }: InspectionBody): string {
  const staleWaiterCount = waiters.filter((waiter) => waiter.gone).length;
  if (waiting === 0) return "empty";
  return `${pluralize(waiting - staleWaiterCount, "waiter")}${staleWaiterCount === 0 ? "" : `, plus ${formatCount(staleWaiterCount)} stale`}`;
}

function LockSummary({ lock }: { lock: InspectionBody }) {
  return (
    <dl class="facts">
      <DetailItem name="State">
        <StatusLabel
          mark={lock.held ? ["circle", "accent"] : ["ring", "muted"]}
          text={lock.held ? "Held" : "Free"}
        />
      </DetailItem>
      <DetailItem name="Kind">
        {lock.kind === undefined ? <span class="muted">not in use</span> : <KindLabel value={lock.kind} />}
      </DetailItem>
      {lock.kind === "semaphore" && (
        <DetailItem name="Permits">
          {formatCount(lock.used)} of {formatCount(lock.capacity)}
        </DetailItem>
      )}
      <DetailItem name="Queue">{describeQueue(lock)}</DetailItem>
      <DetailItem name="Last fencing token">
        {lock.lastFence === 0 ? <span class="muted">unknown</span> : <FencingToken value={lock.lastFence} />}
      </DetailItem>
    </dl>
  );
}
