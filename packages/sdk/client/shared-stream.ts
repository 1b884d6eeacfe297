import { onAbort } from "../core/abort.ts";
import type { ListenEvents } from "../core/store/subscribe.ts";
import type { OnEvent, ReadStream } from "./streams.ts";

/** One of the two users of the stream. */
interface Use {
  readonly onEvent: OnEvent;
  /** Called when its events have ended. */
  readonly onEnd: () => void;
}

/**
 * The one stream of a client, for the wake-ups of its waiters and the states of the locks that it watches. When either
 * begins, the stream is replaced by one that has both.
 */
export class SharedStream {
  readonly #read: ReadStream;
  #waiters: (Use & { readonly channel: string }) | undefined;
  #watchers: (Use & { readonly names: readonly string[] }) | undefined;
  #current: AbortController | undefined;
  /** Resolves when the latest stream has ended, and has freed its slot for the next. */
  #ended: Promise<void> = Promise.resolve();

  constructor(read: ReadStream) {
    this.#read = read;
  }

  /** Receives the messages of a channel. Resolves as soon as some may be missed. */
  listen(channel: string, { ready, heard }: ListenEvents, signal: AbortSignal): Promise<void> {
    let wasOpen = false;
    const onEvent: OnEvent = (type, data) => {
      if (type === "wake-up") heard(data);
      if (type !== "open") return;
      // Between two streams, a wake-up may have been missed.
      if (wasOpen) heard("ask");
      wasOpen = true;
      ready();
    };
    // A latch has a channel of its own. So have the waiters of each request of a Worker.
    if (this.#waiters || !channel.startsWith("wake:"))
      return this.#read({ path: "v1/wake-ups", body: { channel } }, onEvent, signal);
    return this.#use(signal, (onEnd) => {
      this.#waiters = onEnd && { channel, onEvent, onEnd };
    });
  }

  /** Receives the events of `POST /v1/watch`. Resolves when they have ended. Only one call may be open. */
  watch(names: readonly string[], onEvent: OnEvent, signal: AbortSignal): Promise<void> {
    return this.#use(signal, (onEnd) => {
      this.#watchers = onEnd && { names, onEvent, onEnd };
    });
  }

  /** @param register - Enters the use, or without an argument removes it. */
  #use(signal: AbortSignal, register: (onEnd?: () => void) => void): Promise<void> {
    return new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const onEnd = () => {
        unlisten();
        register();
        if (!this.#waiters && !this.#watchers) this.#stop();
        resolve();
      };
      const unlisten = onAbort(signal, onEnd);
      register(onEnd);
      this.#replace();
    });
  }

  #stop(): void {
    this.#current?.abort();
    this.#current = undefined;
  }

  #replace(): void {
    const previous = this.#current && this.#ended;
    this.#stop();
    this.#current = new AbortController();
    this.#ended = this.#run(this.#current.signal, previous);
  }

  async #run(signal: AbortSignal, previous: Promise<void> | undefined): Promise<void> {
    if (previous) await previous;
    if (signal.aborted) return;
    const { channel } = this.#waiters ?? {};
    const { names } = this.#watchers ?? {};
    let wasOpen = false;
    const onEvent: OnEvent = (type, data) => {
      if (signal.aborted) return;
      wasOpen ||= type === "open";
      // The service has no wake-ups, as with locks on several nodes.
      if (names && type === "open" && data !== channel) this.#waiters?.onEnd();
      this.#waiters?.onEvent(type, data);
      this.#watchers?.onEvent(type, data);
    };
    await this.#read({ path: names ? "v1/watch" : "v1/wake-ups", body: { names, channel } }, onEvent, signal);
    if (signal.aborted) return;
    this.#watchers?.onEnd();
    // The service may refuse to watch, and still have wake-ups.
    if (names && !wasOpen && this.#waiters) this.#replace();
    else this.#waiters?.onEnd();
  }
}
