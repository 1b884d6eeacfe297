// The `holdfast/commands` entry point. Internal code imports the individual files directly.

export type { ClientOptions } from "../calls/context.ts";
export { createLocksOver } from "../create-locks.ts";
export { CrossSlotError, UnacknowledgedError } from "../errors.ts";
export type { EventListener } from "../events.ts";
export { LIMITS, type Range, READ_WRITE_CAPACITY, TOKEN_PATTERN } from "../limits.ts";
export { checkName, checkNamespace, decodeName, encodeName } from "../names.ts";
export type { RunOptions, Subscribe, Subscription } from "../store/store.ts";
export type { AcquireMode } from "./acquire-arguments.ts";
export { isChannel, latchChannel, latchNameOf } from "./channels.ts";
export type { Connection } from "./connection.ts";
export * from "./deprecated.ts";
export type { LeaseCommands } from "./lease-commands.ts";
export { type ListedPage, type ListLocksOptions, listLocks } from "./list-locks.ts";
export type { LatchAsk, LockCommands, NamePage, NameQuery } from "./lock-commands.ts";
export {
  type ListedHolder,
  type ListedLock,
  type RecordedHolder,
  type RecordedLock,
  readRecord,
  recordPattern,
} from "./records.ts";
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
export type { AttemptTerms, Claim, LockKind, Target } from "./target.ts";
