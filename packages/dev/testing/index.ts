export {
  type FaultyFetch,
  type FaultyFetchOptions,
  faultyFetch,
  type RecordedRequest,
} from "./faulty-fetch.ts";
export type { FaultAction, FaultTarget, FetchFault, Garbage } from "./fetch-faults.ts";
export { type ManualClock, manualClock } from "./manual-clock.ts";
export { watchListeners } from "./watch-abort-listeners.ts";
