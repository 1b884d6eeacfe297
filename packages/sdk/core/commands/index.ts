export { guardSignal, onAbort } from "../abort.ts";
export { checkFlag, checkKnown, checkMetadata, checkMs, checkSignal, checkWhole } from "../check.ts";
export type { ClientOptions } from "../client/context.ts";
export { chance, checkClock, sleep } from "../clock.ts";
export { createLocksOver } from "../create-locks.ts";
export { CrossSlotError, UnacknowledgedError } from "../errors.ts";
export { type EventListener, notify } from "../events.ts";
export { type CleanUp, type CleanUpContext, createCleanUp } from "../lease/clean-up.ts";
export { keepAlive } from "../lease/held-lease.ts";
export { LIMITS, type Range, READ_WRITE_CAPACITY, TOKEN_PATTERN } from "../limits.ts";
export { checkName, checkNamespace, decodeName, encodeName } from "../names.ts";
export { perRequest } from "../request-scope.ts";
export { checkKeepsValues } from "../store/adapters.ts";
export { parseTiming } from "../store/create-store.ts";
export { platformFetch } from "../store/exchange.ts";
export type { RunOptions, Subscribe, Subscription } from "../store/store.ts";
export { isChannel, latchChannel, latchNameOf } from "./channels.ts";
export { type Connection, checkStore } from "./connection.ts";
export type {
  AcquireMode,
  /** @deprecated Use `AcquireMode`. */
  AcquireMode as Manner,
  LeaseCommands,
  Leftover,
} from "./lease-commands.ts";
export type { LatchAsk, LockCommands, NamePage, NameQuery } from "./lock-commands.ts";
export { type RecordedHolder, type RecordedLock, readRecord, recordPattern } from "./records.ts";
export type {
  AcquireAllReply,
  AcquireReply,
  Busy,
  ConvertReply,
  HolderReply,
  InspectReply,
  WaiterReply,
} from "./replies.ts";
export type { SlotOf } from "./slots.ts";
export { type StoreConnection, type StoreConnectionOptions, storeConnection } from "./store-connection.ts";
export {
  type SurveyedHolder,
  type SurveyedLock,
  type SurveyOptions,
  type SurveyPage,
  survey,
} from "./survey.ts";
export type {
  AttemptTerms,
  /** @deprecated Use `AttemptTerms`. */
  AttemptTerms as Wish,
  Claim,
  LockKind,
  Target,
} from "./target.ts";
export { token } from "./target.ts";
