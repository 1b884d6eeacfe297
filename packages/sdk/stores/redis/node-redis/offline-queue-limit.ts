import { onAbort } from "../../../core/abort-signals.ts";
import { clientIdentity } from "../store/client-identity.ts";
import { canAbortSafely } from "./command-arguments.ts";

const MAX_QUEUED_REQUESTS = 1000;
/** If the app limits its client's queue, this leaves room for the app's own commands. */
const MAX_QUEUE_FRACTION = 0.25;

/** A client with one connection. */
export interface QueuingClient {
  readonly isReady: boolean;
  readonly options?: { readonly commandsQueueMaxLength?: number } | undefined;
}

interface OfflineQueue {
  /** Unsettled requests that were passed to the client during an outage. */
  size: number;
  /** Requests that are waiting for room, oldest first. */
  readonly waiters: Set<() => void>;
}

const queuesByClient = new WeakMap<object, OfflineQueue>();

/**
 * Calls `send` once there's room in a disconnected client's queue. If the client can't remove aborted requests, they
 * would otherwise use more and more memory during an outage. Rejects with the abort reason if aborted while waiting.
 */
export async function limitOfflineQueue<Reply>(
  client: QueuingClient | undefined,
  signal: AbortSignal,
  send: () => Promise<Reply>,
): Promise<Reply> {
  if (!client || canAbortSafely(client)) return send();
  const key = clientIdentity(client);
  const queue = queuesByClient.get(key) ?? { size: 0, waiters: new Set() };
  queuesByClient.set(key, queue);
  if (client.isReady && queue.waiters.size === 0) return send();
  const maxLength = client.options?.commandsQueueMaxLength || Number.POSITIVE_INFINITY;
  if (queue.size < Math.min(MAX_QUEUED_REQUESTS, maxLength * MAX_QUEUE_FRACTION)) queue.size++;
  else await waitForRoom(queue, signal);
  try {
    return await send();
  } finally {
    queue.size--;
    // Once the client is ready, wake every waiter. Otherwise, steady traffic could keep the limit in effect forever.
    for (const wake of queue.waiters) {
      queue.size++;
      wake();
      if (!client.isReady) break;
    }
  }
}

function waitForRoom({ waiters }: OfflineQueue, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  return new Promise((resolve, reject) => {
    const wake = (): void => {
      waiters.delete(wake);
      resolve();
    };
    waiters.add(wake);
    onAbort(signal, () => waiters.delete(wake) && reject(signal.reason));
  });
}
