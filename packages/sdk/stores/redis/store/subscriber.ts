import type { Listen } from "../../../core/store/index.ts";

/** A connection for subscriptions. It does not reconnect; the next subscription opens a new one. */
export interface Subscriber {
  /** Resolves when the server has confirmed the subscription. */
  subscribe(channel: string): Promise<unknown>;
  unsubscribe(channel: string): void;
  close(): void;
}

export interface SubscriberEvents {
  onMessage(channel: string, message: string): void;
  /** Called when the connection drops, after which messages may be missed. */
  onClose(): void;
}

export type OpenSubscriber = (events: SubscriberEvents) => Promise<Subscriber>;

interface Channel {
  readonly subscribed: Promise<unknown>;
  readonly listeners: Set<{ onMessage(message: string): void; end(): void }>;
}

interface SharedConnection {
  readonly subscriber: Promise<Subscriber>;
  readonly channels: Map<string, Channel>;
}

/** Shares one connection among a store's subscriptions. It opens with the first and closes after the last. */
export function shareSubscriber(openSubscriber: OpenSubscriber): Listen {
  let current: SharedConnection | undefined;

  function open(): SharedConnection {
    const channels: SharedConnection["channels"] = new Map();
    const subscriber = openSubscriber({
      onMessage(name, message) {
        for (const listener of [...(channels.get(name)?.listeners ?? [])]) listener.onMessage(message);
      },
      onClose() {
        if (current === shared) current = undefined;
        for (const { listeners } of [...channels.values()]) for (const { end } of [...listeners]) end();
      },
    });
    subscriber.catch(() => {});
    const shared = { subscriber, channels };
    return shared;
  }

  function joinChannel({ subscriber, channels }: SharedConnection, name: string): Channel {
    const existing = channels.get(name);
    if (existing) return existing;
    const subscribed = subscriber.then((client) => client.subscribe(name));
    subscribed.catch(() => {});
    const channel = { subscribed, listeners: new Set<never>() };
    channels.set(name, channel);
    return channel;
  }

  function leaveChannel(connection: SharedConnection, name: string): void {
    const { subscriber, channels } = connection;
    channels.delete(name);
    if (channels.size > 0) {
      subscriber.then((client) => client.unsubscribe(name)).catch(() => {});
      return;
    }
    if (current === connection) current = undefined;
    subscriber.then((client) => client.close()).catch(() => {});
  }

  return (name, { ready, heard }, signal) =>
    new Promise<void>((resolve) => {
      current ??= open();
      const connection = current;
      const channel = joinChannel(connection, name);
      const end = () => {
        if (channel.listeners.delete(listener) && channel.listeners.size === 0)
          leaveChannel(connection, name);
        resolve();
      };
      const listener = { onMessage: heard, end };
      channel.listeners.add(listener);
      signal.addEventListener("abort", end, { once: true });
      channel.subscribed.then(ready, end);
    });
}

export async function tryServers<Server, T>(
  servers: readonly Server[],
  attempt: (server: Server) => Promise<T>,
): Promise<T> {
  const start = Math.floor(Math.random() * servers.length);
  let lastError: unknown = new Error("no server is available");
  for (let i = 0; i < servers.length; i++)
    try {
      return await attempt(servers[(start + i) % servers.length] as Server);
    } catch (error) {
      lastError = error;
    }
  throw lastError;
}
