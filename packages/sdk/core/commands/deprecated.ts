// Names that `holdfast/commands` has exported, and that programs may still import.

export {
  /** @deprecated An internal helper, without a successor. */
  guardSignal,
  /** @deprecated An internal helper, without a successor. */
  onAbort,
} from "../abort.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  checkFlag,
  /** @deprecated An internal helper, without a successor. */
  checkKnown,
  /** @deprecated An internal helper, without a successor. */
  checkMetadata,
  /** @deprecated An internal helper, without a successor. */
  checkMs,
  /** @deprecated An internal helper, without a successor. */
  checkSignal,
  /** @deprecated An internal helper, without a successor. */
  checkWhole,
} from "../check.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  checkClock,
  /** @deprecated An internal helper, without a successor. */
  randomFraction as chance,
  /** @deprecated An internal helper, without a successor. */
  sleep,
} from "../clock.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  notify,
} from "../events.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  type CleanUp,
  /** @deprecated An internal helper, without a successor. */
  type CleanUpContext,
  /** @deprecated An internal helper, without a successor. */
  createCleanUp,
} from "../lease/clean-up.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  keepAlive,
} from "../lease/held-lease.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  perRequest,
} from "../request-scope.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  checkKeepsValues,
} from "../store/adapters.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  parseTiming,
} from "../store/create-store.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  platformFetch,
} from "../store/exchange.ts";
export type {
  /** @deprecated Use `AcquireMode`. */
  AcquireMode as Manner,
} from "./acquire-arguments.ts";
export {
  /** @deprecated An internal helper, without a successor. */
  checkStore,
} from "./connection.ts";
export type {
  /** @deprecated An internal helper, without a successor. */
  Leftover,
} from "./lease-commands.ts";
export {
  /** @deprecated Use `ListedPage`. */
  type ListedPage as SurveyPage,
  /** @deprecated Use `ListLocksOptions`. */
  type ListLocksOptions as SurveyOptions,
  /** @deprecated Use `listLocks`. */
  listLocks as survey,
} from "./list-locks.ts";
export type {
  /** @deprecated Use `ListedHolder`. */
  ListedHolder as SurveyedHolder,
  /** @deprecated Use `ListedLock`. */
  ListedLock as SurveyedLock,
} from "./records.ts";
export {
  /** @deprecated Use `AttemptTerms`. */
  type AttemptTerms as Wish,
  /** @deprecated An internal helper, without a successor. */
  randomToken as token,
} from "./target.ts";
