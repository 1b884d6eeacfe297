import type { Subscribe } from "../../../core/store/store.ts";

/** Redis-style pub/sub: messages only reach current subscribers. */
export interface Channels {
  readonly subscribe: Subscribe;
  publish(channel: string, message: string): void;
  hasSubscriber(channel: string): boolean;
}

interface Subscriber {
  readonly channel: string;
  readonly onMessage: (message: string) => void;
}

export function createChannels(): Channels {
  const subscribers = new Set<Subscriber>();
  const findSubscribers = (channel: string) =>
    [...subscribers].filter((subscriber) => subscriber.channel === channel);
  return {
    async subscribe(channel, onMessage, signal) {
      if (signal.aborted) throw signal.reason;
      const subscriber = { channel, onMessage };
      subscribers.add(subscriber);
      const closed = new Promise<void>((resolve) => {
        const close = () => {
          subscribers.delete(subscriber);
          resolve();
        };
        signal.addEventListener("abort", close, { once: true });
      });
      return { closed };
    },
    publish(channel, message) {
      // Deliver after the command finishes. Use a promise, because fake timers may intercept `queueMicrotask` and
      // timers, but not promises.
      for (const { onMessage } of findSubscribers(channel)) void Promise.resolve(message).then(onMessage);
    },
    hasSubscriber: (channel) => findSubscribers(channel).length > 0,
  };
}
