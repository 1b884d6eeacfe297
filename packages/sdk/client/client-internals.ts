import type { Clock } from "../core/index.ts";
import type { Subscribe } from "../core/store/store.ts";
import type { AttemptListener, OpenAttempt } from "./open-attempt-tracker.ts";
import type { SharedStream } from "./shared-event-stream.ts";
import type { Transport } from "./transport/transport.ts";

/**
 * Tells a worker's client that the page is unloading. Returns the worker's attempts, which the page must release.
 *
 * @param page - `persisted` is true if the page may be restored later. `isLeft` is true if the worker must stop
 * requesting locks for now.
 */
export type WorkerUnloadHandler = (page: {
  readonly persisted: boolean;
  readonly isLeft: boolean;
}) => readonly OpenAttempt[];

export interface ClientInternals {
  readonly transport: Transport;
  readonly subscribe: Subscribe;
  readonly stream: SharedStream;
  readonly clock: Clock;
  isClosed(): boolean;
  /** Calls `listener` when the client is closed, after its leases were marked as lost. */
  onClose(listener: () => void): void;
  readonly workers: Set<WorkerUnloadHandler>;
  removeWorker(worker: WorkerUnloadHandler): void;
  /** Asks the service to end these attempts, giving up their leases and queue positions. */
  send(openAttempts: readonly OpenAttempt[]): Promise<void>;
  /** Prefetches the token, because there's no time when the page unloads. */
  prefetchToken(): void;
  /** Resolves to true on success. */
  replaceToken(): Promise<boolean>;
  /** Returns an unsubscribe function. */
  watchAttempt(attempt: string, listener: AttemptListener): () => void;
}

export const clientInternals: WeakMap<object, ClientInternals> = new WeakMap();
