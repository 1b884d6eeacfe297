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

interface ChannelSubscription {
  readonly subscribed: Promise<unknown>;
  readonly listeners: Set<{ onMessage(message: string): void; end(): void }>;
}

interface SharedConnection {
  readonly subscriber: Promise<Subscriber>;
  readonly channels: Map<string, ChannelSubscription>;
}

/** Shares one connection among a store's subscriptions. It opens with the first and closes after the last. */
export function createSharedSubscriber(openSubscriber: OpenSubscriber): Listen {
  let currentConnection: SharedConnection | undefined;

  function openConnection(): SharedConnection {
    const channels: SharedConnection["channels"] = new Map();
    const subscriber = openSubscriber({
      onMessage(channelName, message) {
        for (const listener of [...(channels.get(channelName)?.listeners ?? [])]) listener.onMessage(message);
      },
      onClose() {
        if (currentConnection === newConnection) currentConnection = undefined;
        for (const { listeners } of [...channels.values()]) for (const { end } of [...listeners]) end();
      },
    });
    subscriber.catch(() => {});
    const newConnection = { subscriber, channels };
    return newConnection;
  }

  function joinChannel({ subscriber, channels }: SharedConnection, channelName: string): ChannelSubscription {
    const existingChannel = channels.get(channelName);
    if (existingChannel) return existingChannel;
    const subscribed = subscriber.then((client) => client.subscribe(channelName));
    subscribed.catch(() => {});
    const channel = { subscribed, listeners: new Set<never>() };
    channels.set(channelName, channel);
    return channel;
  }

  function leaveChannel(connection: SharedConnection, channelName: string): void {
    const { subscriber, channels } = connection;
    channels.delete(channelName);
    if (channels.size > 0) {
      subscriber.then((client) => client.unsubscribe(channelName)).catch(() => {});
      return;
    }
    if (currentConnection === connection) currentConnection = undefined;
    subscriber.then((client) => client.close()).catch(() => {});
  }

  return (channelName, { ready, heard }, signal) =>
    new Promise<void>((resolve) => {
      currentConnection ??= openConnection();
      const connection = currentConnection;
      const channel = joinChannel(connection, channelName);
      const endListening = () => {
        if (channel.listeners.delete(listener) && channel.listeners.size === 0)
          leaveChannel(connection, channelName);
        resolve();
      };
      const listener = { onMessage: heard, end: endListening };
      channel.listeners.add(listener);
      signal.addEventListener("abort", endListening, { once: true });
      channel.subscribed.then(ready, endListening);
    });
}

export async function connectToAnyServer<Server, T>(
  servers: readonly Server[],
  connectTo: (server: Server) => Promise<T>,
): Promise<T> {
  const startIndex = Math.floor(Math.random() * servers.length);
  let lastError: unknown = new Error("no server is available");
  for (let i = 0; i < servers.length; i++)
    try {
      return await connectTo(servers[(startIndex + i) % servers.length] as Server);
    } catch (error) {
      lastError = error;
    }
  throw lastError;
}
