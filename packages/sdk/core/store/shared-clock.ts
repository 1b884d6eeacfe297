import { type Clock, systemClock } from "../clock.ts";
import type { Store } from "./store.ts";

/** A store in the process of its clients. It shares its clock with them, so that they agree on time in a test. */
export interface StoreWithClock extends Store {
  readonly sharedClock: Clock;
}

/** The clock of a client of this store, unless its options name one. */
export function defaultClock(store: Store): Clock {
  return (store as Partial<StoreWithClock>).sharedClock ?? systemClock;
}
