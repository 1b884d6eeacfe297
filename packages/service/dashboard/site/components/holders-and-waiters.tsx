import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { InspectionBody } from "../../../protocol/index.ts";
import { displayNameFromMetadata } from "../../../protocol/shared-types.ts";
import { now } from "../api/server-clock.ts";
import { formatAge, formatCount, pluralize } from "./formatters.ts";
import { FencingToken, TimeLeft } from "./time-and-lock-labels.tsx";
import { DetailItem, useCollapsedRows } from "./ui-primitives.tsx";
import { HolderLabel, MetadataLine } from "./untrusted-text.tsx";

type Holder = InspectionBody["holders"][number];
type Waiter = InspectionBody["waiters"][number];

/** How many rows to show initially. Additional rows are collapsed so they don't fill the page. */
const INITIAL_ROWS = 5;

interface HolderListProps {
  readonly lock: InspectionBody;
  readonly onRelease?: ((holder: Holder) => void) | undefined;
}

export function HolderList({ lock, onRelease }: HolderListProps) {
  const { shown, showMoreButton } = useInitialRows(lock.holders);
  return (
    <>
      <ul class="people">
        {shown.map((holder) => (
          <li key={holder.hash}>
            <div class="person">
              <HolderLabel {...toLabelProps(holder)} />
              <ModeBadge kind={lock.kind} mode={holder.mode} weight={holder.weight} />
              <span class="muted">for {formatAge(now.value - holder.since)}</span>
              {onRelease && (
                <button type="button" class="danger release-one" onClick={() => onRelease(holder)}>
                  Release…
                </button>
              )}
            </div>
            <dl class="facts">
              <DetailItem name="Time left">
                <TimeLeft {...holder} full />
              </DetailItem>
              <DetailItem name="Fencing token">
                <FencingToken value={holder.fence} />
              </DetailItem>
            </dl>
            <ExtraMetadata {...holder} />
          </li>
        ))}
      </ul>
      {showMoreButton}
      <UnlistedHolders lock={lock} />
    </>
  );
}

export function UnlistedHolders({ lock: { holders, unlistedHolders } }: { lock: InspectionBody }) {
  if (unlistedHolders === undefined) return null;
  return (
    <p class="muted">
      and {pluralize(unlistedHolders, "more holder")}, not listed (
      {formatCount(holders.length + unlistedHolders)} in total)
    </p>
  );
}

export function WaiterList({ lock: { kind, waiters, waiting } }: { lock: InspectionBody }) {
  const listRef = useAnimatedList<HTMLOListElement>();
  const { shown, showMoreButton } = useInitialRows([
    ...waiters.filter(({ gone }) => !gone),
    ...waiters.filter(({ gone }) => gone),
  ]);
  return (
    <>
      <ol class="people waiters" ref={listRef}>
        {shown.map((waiter) => (
          <li key={waiter.hash} data-key={waiter.hash}>
            <div class="person">
              <span class="queue">{formatCount(waiter.position)}</span>
              <HolderLabel {...toLabelProps(waiter)} />
              <ModeBadge kind={kind} mode={waiter.mode} weight={waiter.weight} />
              <span class="muted">joined {formatAge(now.value - waiter.since)} ago</span>
              {waiter.gone && <span class="flag">stale</span>}
            </div>
            <ExtraMetadata {...waiter} />
          </li>
        ))}
      </ol>
      {showMoreButton}
      {showMoreButton === null && waiting > waiters.length && (
        <p class="muted">and {formatCount(waiting - waiters.length)} more in the queue</p>
      )}
      {waiters.some(({ gone }) => gone) && (
        <p class="muted small">
          Stale: the client disconnected or its wait timed out. A stale waiter stays in the queue until it
          reaches the front, and is then skipped.
        </p>
      )}
    </>
  );
}

function useInitialRows<T>(rows: readonly T[]) {
  return useCollapsedRows(
    rows,
    INITIAL_ROWS,
    `Show ${formatCount(rows.length - INITIAL_ROWS)} more`,
    "small-button",
  );
}

/** A writer's weight is the lock's whole capacity, so weights only mean something for a semaphore. */
function ModeBadge({ kind, mode, weight }: Pick<InspectionBody, "kind"> & Pick<Waiter, "mode" | "weight">) {
  if (kind === "readwrite") return <span class="kind">{mode === "shared" ? "reader" : "writer"}</span>;
  return kind === "semaphore" ? <span class="kind">{pluralize(weight, "permit")}</span> : null;
}

/**
 * Returns the props for `HolderLabel`. Drops metadata that's a plain string, because `ExtraMetadata` already displays
 * it.
 */
function toLabelProps<T extends { readonly metadata?: unknown }>({ metadata, ...rest }: T) {
  return { ...rest, metadata: typeof metadata === "string" ? undefined : metadata };
}

function ExtraMetadata({ metadata }: { metadata?: unknown }) {
  const hasDisplayName = typeof metadata === "object" && displayNameFromMetadata(metadata) !== undefined;
  if (metadata === undefined || (hasDisplayName && Object.keys(metadata ?? {}).length === 1)) return null;
  return <MetadataLine value={metadata} />;
}

const ANIMATION_DURATION_MS = 350;

function useAnimatedList<E extends HTMLElement>(): RefObject<E | null> {
  const listRef = useRef<E>(null);
  const positionsByKey = useRef(new Map<string, number>());
  useLayoutEffect(() => {
    const previousPositions = positionsByKey.current;
    const currentPositions = new Map<string, number>();
    const prefersReducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
    for (const child of listRef.current?.children ?? []) {
      if (!(child instanceof HTMLElement) || child.dataset.key === undefined) continue;
      const top = child.offsetTop;
      currentPositions.set(child.dataset.key, top);
      const deltaY = (previousPositions.get(child.dataset.key) ?? top) - top;
      if (deltaY !== 0 && !prefersReducedMotion)
        child.animate([{ transform: `translateY(${deltaY}px)` }, { transform: "none" }], {
          duration: ANIMATION_DURATION_MS,
          easing: "cubic-bezier(.2,.8,.2,1)",
        });
    }
    positionsByKey.current = currentPositions;
  });
  return listRef;
}
