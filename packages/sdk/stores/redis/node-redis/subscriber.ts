import type { Subscriber, SubscriberEvents } from "../store/shared-subscriber.ts";

export interface SubscriberClient {
  readonly options?: { readonly socket?: object } | undefined;
  duplicate(overrides?: object): SubscriberClient;
  connect(): Promise<unknown>;
  subscribe(channel: string, listener: (message: string, channel: string) => void): Promise<unknown>;
  unsubscribe(channel: string, listener: (message: string, channel: string) => void): Promise<unknown>;
  on(event: string, listener: (...args: never[]) => void): unknown;
  unref(): void;
  destroy(): void;
}

export async function openNodeRedisSubscriber(
  connect: () => Promise<SubscriberClient>,
  { onMessage, onClose }: SubscriberEvents,
): Promise<Subscriber> {
  const connection = await connect();
  // With `reconnectStrategy: false`, every error closes the connection.
  connection.on("error", onClose);
  connection.on("end", onClose);
  const listener = (message: string, channel: string) => onMessage(channel, message);
  return {
    subscribe: (channel) => connection.subscribe(channel, listener),
    // Pass `listener`, or node-redis would also drop any new subscription to this channel made while the UNSUBSCRIBE is
    // pending.
    unsubscribe: (channel) => void connection.unsubscribe(channel, listener).catch(() => {}),
    close: () => connection.destroy(),
  };
}

export async function openSubscriberConnection(client: SubscriberClient): Promise<SubscriberClient> {
  const connection = client.duplicate({
    socket: { ...client.options?.socket, reconnectStrategy: false },
    clientSideCache: undefined,
    commandOptions: undefined,
    disableOfflineQueue: false,
    readonly: false,
  });
  // Without this listener, an error would crash the process.
  connection.on("error", () => {});
  // Don't let this connection keep the process alive. A waiter's timer does that.
  connection.unref();
  try {
    await connection.connect();
    return connection;
  } catch (error) {
    connection.destroy();
    throw error;
  }
}
