import { type Clock, systemClock } from "../clock.ts";
import type { Store } from "./store.ts";

/** An in-process store that shares its clock with its clients so they agree on the time in tests. */
export interface StoreWithClock extends Store {
  readonly sharedClock: Clock;
}

export function defaultClock(store: Store): Clock {
  return (store as Partial<StoreWithClock>).sharedClock ?? systemClock;
}
