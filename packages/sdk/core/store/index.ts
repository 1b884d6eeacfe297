/** For custom stores, and for other code that sends requests with `fetch`. */
export type { Clock } from "../clock.ts";
export { type ErrorCode, HoldfastError } from "../errors.ts";
export type { RetryReason, StoreNotice } from "../events.ts";
export type { AcksOptions } from "./acks.ts";
export { wrongClient } from "./adapters.ts";
export type { StoreTiming } from "./create-store.ts";
export { type Ask, createStore, scanBy, type Transport } from "./create-store.ts";
export { checkEncrypted } from "./credentials.ts";
export { type Heard, within } from "./deprecated.ts";
export { type Answer, exchange, retryAfterMs } from "./exchange.ts";
export { fetchFailure, type Sent } from "./fetch-failure.ts";
export type { CommandReply, SendOutcome } from "./replies.ts";
export { restListen, restReplies } from "./rest-protocol.ts";
export {
  parseRetryPolicy,
  type RetryPolicy,
  type TryFailure,
  type TryOutcome,
  withRetries,
} from "./retry.ts";
export { serverError } from "./server-error.ts";
export type { Reply, RetryInfo, RunOptions, Store, Subscribe, Subscription } from "./store.ts";
export { KEY_LOCKING, type Script } from "./store.ts";
export type { Listen, ListenEvents } from "./subscribe.ts";
export type { ServerTraits } from "./traits.ts";
export { traitsOf } from "./traits.ts";
