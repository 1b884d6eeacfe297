// Former `holdfast/commands` exports that apps may still import.

export {
  /** @deprecated Internal helper with no replacement. */
  guardSignal,
  /** @deprecated Internal helper with no replacement. */
  onAbort,
} from "../abort-signals.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  checkClock,
  /** @deprecated Internal helper with no replacement. */
  randomFraction as chance,
  /** @deprecated Internal helper with no replacement. */
  sleep,
} from "../clock.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  notify,
} from "../events.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  keepAlive,
} from "../lease/held-lease.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  type CleanUp,
  /** @deprecated Internal helper with no replacement. */
  type CleanUpContext,
  /** @deprecated Internal helper with no replacement. */
  createCleanUp,
} from "../lease/orphan-cleanup.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  randomToken as token,
} from "../random-token.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  perRequest,
} from "../request-scope.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  parseTiming,
} from "../store/create-store.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  platformFetch,
} from "../store/http-request.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  checkKeepsValues,
} from "../store/wrong-redis-client-error.ts";
export {
  /** @deprecated Internal helper with no replacement. */
  checkFlag,
  /** @deprecated Internal helper with no replacement. */
  checkKnown,
  /** @deprecated Internal helper with no replacement. */
  checkMetadata,
  /** @deprecated Internal helper with no replacement. */
  checkMs,
  /** @deprecated Internal helper with no replacement. */
  checkSignal,
  /** @deprecated Internal helper with no replacement. */
  checkWhole,
} from "../validate-arguments.ts";
export type {
  /** @deprecated Use `AcquireMode`. */
  AcquireMode as Manner,
} from "./acquire-arguments.ts";
export type {
  /** @deprecated Use `AttemptTerms`. */
  AttemptTerms as Wish,
} from "./acquire-attempt-fields.ts";
export type {
  /** @deprecated Internal helper with no replacement. */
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
export {
  /** @deprecated Internal helper with no replacement. */
  checkStore,
} from "./lock-client-connection.ts";
export type {
  /** @deprecated Use `ListedHolder`. */
  ListedHolder as SurveyedHolder,
  /** @deprecated Use `ListedLock`. */
  ListedLock as SurveyedLock,
} from "./read-lock-records.ts";
