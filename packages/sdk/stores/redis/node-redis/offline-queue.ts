import { onAbort } from "../../../core/abort-signals.ts";
import { clientIdentity } from "../store/client-identity.ts";

export interface ReconnectingClient {
  readonly isOpen: boolean;
  readonly isReady: boolean;
  on(event: string, listener: (...args: never[]) => void): unknown;
  off(event: string, listener: () => void): unknown;
}

/** Sends a command or a batch. */
type Send<Command, GetSignal, Reply> = (command: Command, getSignal: GetSignal) => Promise<Reply>;

/**
 * Resolves when the client connects or closes, or the signal aborts. Callers resume in the order they arrived. Returns
 * `undefined` if the command can be sent now.
 */
type WaitInQueue = (signal: AbortSignal) => Promise<void> | undefined;

const queuesByClient = new WeakMap<object, WaitInQueue>();

/**
 * Holds commands back while the client connects, and drops those that time out. They would pile up in the client's own
 * queue if it can't abort them.
 */
export function withOfflineQueue<Command, GetSignal extends (index: number) => AbortSignal, Reply>(
  client: ReconnectingClient,
  send: Send<Command, GetSignal, Reply>,
): Send<Command, GetSignal, Reply> {
  const key = clientIdentity(client);
  const waitInQueue = queuesByClient.get(key) ?? createQueue(client);
  queuesByClient.set(key, waitInQueue);
  return async (command, getSignal) => {
    if (client.isOpen && !client.isReady) {
      const signal = getSignal(0);
      const turn = signal.aborted ? undefined : waitInQueue(signal);
      if (turn) await turn;
      signal.throwIfAborted();
    }
    return send(command, getSignal);
  };
}

function createQueue(client: ReconnectingClient): WaitInQueue {
  const waiters = new Set<() => void>();
  let isHandshaking = false;
  const wakeAll = (): void => {
    for (const wake of waiters) wake();
  };
  // A client that gives up reconnecting doesn't emit `end`.
  const onError = (): void => {
    if (!client.isOpen) wakeAll();
  };
  for (const event of ["connect", "ready", "end"])
    client.on(event, () => {
      isHandshaking = event === "connect";
      wakeAll();
    });

  return (signal) => {
    // The client sends commands during its handshake, so the app could get a reply and close it before `ready`.
    if (isHandshaking) {
      // A timeout means that the handshake has stalled or failed.
      onAbort(signal, () => (isHandshaking = false));
      return undefined;
    }
    return new Promise((resolve) => {
      const wake = (): void => {
        unsubscribe();
        waiters.delete(wake);
        if (waiters.size === 0) client.off("error", onError);
        resolve();
      };
      const unsubscribe = onAbort(signal, wake);
      // A permanent listener would hide the app's unhandled errors.
      if (waiters.size === 0) client.on("error", onError);
      waiters.add(wake);
    });
  };
}
