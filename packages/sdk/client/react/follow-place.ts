import type { Locks } from "../../core/index.ts";
import type { Place } from "../attempts.ts";
import { clientInternals } from "../internals.ts";

type ShownPlace = Omit<Place, "hash">;

/** Between two inspections. People need no faster updates, and those far behind even fewer. */
const MIN_PAUSE_MS = 2000;
const PAUSE_PER_POSITION_MS = 200;
const MAX_PAUSE_MS = 15_000;

/** From the service's replies and, while the page is visible, inspections of the lock, if the token allows them. */
export function followPlace(locks: Locks, name: string, attempt: string, show: (place: ShownPlace) => void) {
  let hash: string | undefined;
  let position = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let stopped = false;

  // React Native has no `document`.
  const page = typeof document === "object" ? document : undefined;
  const isVisible = () => page?.visibilityState !== "hidden";
  const update = (place: ShownPlace) => {
    position = place.position;
    show(place);
  };

  function schedule(): void {
    clearTimeout(timer);
    if (!stopped && hash !== undefined && isVisible())
      timer = setTimeout(
        inspect,
        Math.min(MIN_PAUSE_MS + (position - 1) * PAUSE_PER_POSITION_MS, MAX_PAUSE_MS),
      );
  }

  async function inspect(): Promise<void> {
    try {
      const { waiters, holders } = await locks.inspect(name);
      const waiter = waiters.find((one) => one.hash === hash);
      const endsAt = Math.min(...holders.map(({ expiresAt }) => expiresAt));
      const freeInMs = Number.isFinite(endsAt) ? Math.max(endsAt - Date.now(), 0) : 0;
      if (!stopped && waiter) update({ position: waiter.position, freeInMs });
    } catch (error) {
      // The token does not allow inspections, so stop.
      if ((error as { code?: unknown }).code === "unauthorized") return;
    }
    schedule();
  }

  const unwatch = clientInternals.get(locks)?.watchPlace(attempt, (place) => {
    hash = place.hash;
    update({ position: place.position, freeInMs: place.freeInMs });
    schedule();
  });
  const onVisible = () => (isVisible() && hash !== undefined ? void inspect() : clearTimeout(timer));
  page?.addEventListener("visibilitychange", onVisible);
  return () => {
    stopped = true;
    clearTimeout(timer);
    unwatch?.();
    page?.removeEventListener("visibilitychange", onVisible);
  };
}
