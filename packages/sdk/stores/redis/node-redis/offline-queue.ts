export interface ReconnectingClient {
  readonly isOpen: boolean;
  readonly isReady: boolean;
  /** Node's table of listeners, which all views of one client share. */
  readonly _events?: object;
  on(event: string, listener: (...args: never[]) => void): unknown;
  off(event: string, listener: () => void): unknown;
}

/** Sends a command or a batch. */
type Send<Command, GetSignal, Reply> = (command: Command, getSignal: GetSignal) => Promise<Reply>;

/** Resolves when the client connects or closes, or the signal aborts. Callers resume in the order they arrived. */
type WaitInQueue = (signal: AbortSignal) => Promise<void>;

const queuesByClient = new WeakMap<object, WaitInQueue>();

/**
 * Holds commands back while the client connects, and drops those that time out. They would pile up in the client's own
 * queue if it can't abort them.
 */
export function withOfflineQueue<Command, GetSignal extends (index: number) => AbortSignal, Reply>(
  client: ReconnectingClient,
  send: Send<Command, GetSignal, Reply>,
): Send<Command, GetSignal, Reply> {
  const key = client._events ?? client;
  const waitInQueue = queuesByClient.get(key) ?? createQueue(client);
  queuesByClient.set(key, waitInQueue);
  return async (command, getSignal) => {
    if (client.isOpen && !client.isReady) {
      const signal = getSignal(0);
      if (!signal.aborted) await waitInQueue(signal);
      signal.throwIfAborted();
    }
    return send(command, getSignal);
  };
}

function createQueue(client: ReconnectingClient): WaitInQueue {
  const waiters = new Set<() => void>();
  const wakeAll = (): void => {
    for (const wake of waiters) wake();
  };
  const listeners = Object.entries({
    // The client sends its own queue with the handshake, so the app could get a reply and close it before `ready`.
    connect: wakeAll,
    ready: wakeAll,
    end: wakeAll,
    // A client that gives up reconnecting doesn't emit `end`.
    error() {
      if (!client.isOpen) wakeAll();
    },
  });
  return (signal) =>
    new Promise((resolve) => {
      const wake = (): void => {
        signal.removeEventListener("abort", wake);
        waiters.delete(wake);
        if (waiters.size === 0) for (const [event, listener] of listeners) client.off(event, listener);
        resolve();
      };
      if (waiters.size === 0) for (const [event, listener] of listeners) client.on(event, listener);
      waiters.add(wake);
      signal.addEventListener("abort", wake);
    });
}
