import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { InspectionBody } from "../../../protocol/index.ts";
import { nameInMetadata } from "../../../protocol/shared-types.ts";
import { now } from "../api/clock.ts";
import { age, count } from "./format.ts";
import { MetadataLine, Who } from "./text.tsx";
import { Fence, TimeLeft } from "./values.tsx";
import { Fact, useFolded } from "./view.tsx";

type Holder = InspectionBody["holders"][number];
type Waiter = InspectionBody["waiters"][number];

/** How many rows to show initially. Additional rows are collapsed so they don't fill the page. */
const FIRST = 5;

interface HolderListProps {
  readonly holders: readonly Holder[];
  readonly onRelease?: ((holder: Holder) => void) | undefined;
}

export function HolderList({ holders, onRelease }: HolderListProps) {
  const { shown, more } = useFirst(holders);
  return (
    <>
      <ul class="people">
        {shown.map((holder) => (
          <li key={holder.hash}>
            <div class="person">
              <Who {...named(holder)} />
              <Share mode={holder.mode} weight={holder.weight} />
              <span class="muted">for {age(now.value - holder.since)}</span>
              {onRelease && (
                <button type="button" class="danger release-one" onClick={() => onRelease(holder)}>
                  Release…
                </button>
              )}
            </div>
            <dl class="facts">
              <Fact name="Time left">
                <TimeLeft {...holder} full />
              </Fact>
              <Fact name="Fencing token">
                <Fence value={holder.fence} />
              </Fact>
            </dl>
            <Rest {...holder} />
          </li>
        ))}
      </ul>
      {more}
    </>
  );
}

export function WaiterList({ waiters, waiting }: { waiters: readonly Waiter[]; waiting: number }) {
  const list = useMovingList<HTMLOListElement>();
  const { shown, more } = useFirst([
    ...waiters.filter(({ gone }) => !gone),
    ...waiters.filter(({ gone }) => gone),
  ]);
  return (
    <>
      <ol class="people waiters" ref={list}>
        {shown.map((waiter) => (
          <li key={waiter.hash} data-key={waiter.hash}>
            <div class="person">
              <span class="queue">{count(waiter.position)}</span>
              <Who {...named(waiter)} />
              <Share mode={waiter.mode} weight={waiter.weight} />
              <span class="muted">joined {age(now.value - waiter.since)} ago</span>
              {waiter.gone && <span class="flag">stale</span>}
            </div>
            <Rest {...waiter} />
          </li>
        ))}
      </ol>
      {more}
      {more === null && waiting > waiters.length && (
        <p class="muted">and {count(waiting - waiters.length)} more in the queue</p>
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

function useFirst<T>(rows: readonly T[]) {
  return useFolded(rows, FIRST, `Show ${count(rows.length - FIRST)} more`, "small-button");
}

function Share({ mode, weight }: { mode: string; weight: number }) {
  if (weight > 1 && mode !== "write") return <span class="kind">weight {count(weight)}</span>;
  if (mode === "exclusive" || mode === "mutex") return null;
  return <span class="kind">{mode}</span>;
}

/** Returns the props for `Who`. Drops metadata that's a plain string, because `Rest` already displays it. */
function named<T extends { readonly metadata?: unknown }>({ metadata, ...person }: T) {
  return { ...person, metadata: typeof metadata === "string" ? undefined : metadata };
}

function Rest({ metadata }: { metadata?: unknown }) {
  const isNamed = typeof metadata === "object" && nameInMetadata(metadata) !== undefined;
  if (metadata === undefined || (isNamed && Object.keys(metadata ?? {}).length === 1)) return null;
  return <MetadataLine value={metadata} />;
}

const MOVE_MS = 350;

function useMovingList<E extends HTMLElement>(): RefObject<E | null> {
  const list = useRef<E>(null);
  const places = useRef(new Map<string, number>());
  useLayoutEffect(() => {
    const before = places.current;
    const after = new Map<string, number>();
    const still = matchMedia("(prefers-reduced-motion: reduce)").matches;
    for (const child of list.current?.children ?? []) {
      if (!(child instanceof HTMLElement) || child.dataset.key === undefined) continue;
      const top = child.offsetTop;
      after.set(child.dataset.key, top);
      const moved = (before.get(child.dataset.key) ?? top) - top;
      if (moved !== 0 && !still)
        child.animate([{ transform: `translateY(${moved}px)` }, { transform: "none" }], {
          duration: MOVE_MS,
          easing: "cubic-bezier(.2,.8,.2,1)",
        });
    }
    places.current = after;
  });
  return list;
}
