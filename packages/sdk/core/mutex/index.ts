export type { LocksOptions } from "../calls/client-context.ts";
export { type Clock, systemClock } from "../clock.ts";
export {
  type ErrorCode,
  HoldfastError,
  LockLostError,
  LockTimeoutError,
  type LossReason,
  type RefusalReason,
  type WaitState,
} from "../errors.ts";
export type { EventListener, LockEvent, NodeVote, RetryReason, StoreNotice } from "../events.ts";
export { createMutexes, type Mutexes } from "../kinds/mutexes.ts";
export type { UpdateFunction, UpdateOptions } from "../kinds/update-value.ts";
export type {
  AcquireOptions,
  DefaultOptions,
  Renewal,
  RequestOptions,
  TryAcquireOptions,
} from "../lease/acquire-options.ts";
export type { Lease, LeaseJSON } from "../lease/lease.ts";
export { type RestStoreOptions, restStore } from "../store/rest-store.ts";
export type { RetryPolicy } from "../store/retry-options.ts";
export type { Reply, RetryInfo, RunOptions, Script, Store, Subscription } from "../store/store.ts";
export type { Json, LeaseMode, ReleaseOutcome } from "../types.ts";
