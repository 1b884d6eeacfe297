import { onAbort } from "../core/abort-signals.ts";
import type { ListenEvents } from "../core/store/subscribe.ts";
import type { OnEvent, ReadStream } from "./event-stream.ts";

interface StreamConsumer {
  readonly onEvent: OnEvent;
  readonly onEnd: () => void;
}

/**
 * A client's single stream, carrying both wake-ups and watched lock states. When either consumer subscribes, the stream
 * is reopened to serve both.
 */
export class SharedStream {
  readonly #readStream: ReadStream;
  #wakeUpConsumer: (StreamConsumer & { readonly channel: string }) | undefined;
  #watchConsumer: (StreamConsumer & { readonly names: readonly string[] }) | undefined;
  #streamController: AbortController | undefined;
  /** Resolves once the latest stream has ended and freed its slot. */
  #streamEndPromise: Promise<void> = Promise.resolve();

  constructor(readStream: ReadStream) {
    this.#readStream = readStream;
  }

  /** Resolves when listening stops, which tells the caller that it may now miss messages. */
  listen(channel: string, { ready, heard }: ListenEvents, signal: AbortSignal): Promise<void> {
    let wasOpen = false;
    const onEvent: OnEvent = (type, data) => {
      if (type === "wake-up") heard(data);
      if (type !== "open") return;
      // The stream reconnected and may have missed a wake-up, so tell the waiters to poll.
      if (wasOpen) heard("ask");
      wasOpen = true;
      ready();
    };
    // The shared stream carries only one `wake:` channel, so open a separate stream for any other channel. Latches have
    // their own channels, and so do the waiters in each Worker request.
    if (this.#wakeUpConsumer || !channel.startsWith("wake:"))
      return this.#readStream({ path: "v1/wake-ups", body: { channel } }, onEvent, signal);
    return this.#addConsumer(signal, (onEnd) => {
      this.#wakeUpConsumer = onEnd && { channel, onEvent, onEnd };
    });
  }

  /** Passes `POST /v1/watch` events to `onEvent` until the stream ends. Only one `watch` can be active at a time. */
  watch(names: readonly string[], onEvent: OnEvent, signal: AbortSignal): Promise<void> {
    return this.#addConsumer(signal, (onEnd) => {
      this.#watchConsumer = onEnd && { names, onEvent, onEnd };
    });
  }

  /** @param setConsumer - Adds the consumer, or removes it when called without an argument. */
  #addConsumer(signal: AbortSignal, setConsumer: (onEnd?: () => void) => void): Promise<void> {
    return new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const onEnd = () => {
        unsubscribe();
        setConsumer();
        if (!this.#wakeUpConsumer && !this.#watchConsumer) this.#stop();
        resolve();
      };
      const unsubscribe = onAbort(signal, onEnd);
      setConsumer(onEnd);
      this.#reopen();
    });
  }

  #stop(): void {
    this.#streamController?.abort();
    this.#streamController = undefined;
  }

  #reopen(): void {
    const previousEndPromise = this.#streamController && this.#streamEndPromise;
    this.#stop();
    this.#streamController = new AbortController();
    this.#streamEndPromise = this.#runStream(this.#streamController.signal, previousEndPromise);
  }

  async #runStream(signal: AbortSignal, previousEndPromise: Promise<void> | undefined): Promise<void> {
    if (previousEndPromise) await previousEndPromise;
    if (signal.aborted) return;
    const { channel } = this.#wakeUpConsumer ?? {};
    const { names } = this.#watchConsumer ?? {};
    let wasOpen = false;
    const onEvent: OnEvent = (type, data) => {
      if (signal.aborted) return;
      wasOpen ||= type === "open";
      // The stream opened without our channel, so the service doesn't support wake-ups (as with a quorum).
      if (names && type === "open" && data !== channel) this.#wakeUpConsumer?.onEnd();
      this.#wakeUpConsumer?.onEvent(type, data);
      this.#watchConsumer?.onEvent(type, data);
    };
    await this.#readStream(
      { path: names ? "v1/watch" : "v1/wake-ups", body: { names, channel } },
      onEvent,
      signal,
    );
    if (signal.aborted) return;
    this.#watchConsumer?.onEnd();
    // If the watch stream never opened, reconnect for wake-ups only. The service may offer them even though it rejected
    // the watch.
    if (names && !wasOpen && this.#wakeUpConsumer) this.#reopen();
    else this.#wakeUpConsumer?.onEnd();
  }
}
