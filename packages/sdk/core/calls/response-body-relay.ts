import { onAbort } from "../abort-signals.ts";
import { raceTimeout, systemClock } from "../clock.ts";
import { BodyBufferBudget } from "./body-buffer-budget.ts";
import { ChunkQueue } from "./body-chunk-queue.ts";

// Chunks that no reader is waiting for are read in batches, with a pause after each. Otherwise, a source that's always
// ready would keep the server from sending anything, and would starve all timers, including lease renewal. Time alone
// can't limit a batch, because a Worker's clock doesn't advance during a computation.
const MAX_BATCH_BYTES = 65_536;
const MAX_BATCH_CHUNKS = 128;
const MAX_BATCH_DURATION_MS = 5;
/** A full relay polls for room, because a Worker's requests can't wake each other. */
const POLL_INTERVAL_MS = 1000;

export interface RelayOptions {
  /** The request's signal. If it has aborted, an unread body that's too large to buffer is discarded. */
  readonly signal?: AbortSignal | undefined;
  /** Called when the body loses its reader. The reader's `cancel()` waits for the result, which must not reject. */
  readonly onCancel: (reason: unknown) => Promise<void> | undefined;
}

/**
 * Forwards a body but delays the end of the stream, so that a lock can be released first. Canceling `body` doesn't
 * cancel the source. If it did, the code that produces the source might keep running, and we couldn't tell when it had
 * finished.
 */
export class BodyRelay {
  readonly body: ReadableStream<Uint8Array<ArrayBuffer>>;
  /** Set once the source is canceled. Resolves when its `cancel()` has settled. */
  sourceCleanup: Promise<void> | undefined;
  readonly #sourceReader: ReadableStreamDefaultReader<Uint8Array>;
  readonly #options: RelayOptions;
  /** `undefined` once the body has been canceled or discarded. */
  #outputController: ReadableStreamDefaultController<Uint8Array> | undefined;
  #unreadChunks = new ChunkQueue();
  readonly #bufferBudget = new BodyBufferBudget();
  /** Set once the source has nothing left to read, even if `read()` hasn't reported that yet. */
  #hasSourceEnded = false;
  #isReaderWaiting = false;
  #resolveWakeUp = () => {};
  #remainingBytes: number;
  /**
   * The chunk that completes the Content-Length. It's held back, because an HTTP client treats it as the end of the
   * body.
   */
  #lastChunk: Uint8Array | undefined;

  constructor(sourceBody: ReadableStream<Uint8Array>, headers: Headers, options: RelayOptions) {
    this.#sourceReader = sourceBody.getReader();
    const markSourceEnded = () => {
      this.#hasSourceEnded = true;
      this.#resolveWakeUp();
    };
    this.#sourceReader.closed.then(markSourceEnded, markSourceEnded);
    this.#options = options;
    this.#remainingBytes = Number(headers.get("content-length") ?? Number.POSITIVE_INFINITY);
    this.body = new ReadableStream<Uint8Array<ArrayBuffer>>(
      {
        start: (streamController) => {
          this.#outputController = streamController;
        },
        pull: () => {
          this.#isReaderWaiting = this.#unreadChunks.bytes === 0;
          if (!this.#isReaderWaiting) this.#sendUnreadChunk();
        },
        cancel: (reason) => this.#dropReader(reason),
      },
      { highWaterMark: 0 },
    );
  }

  /**
   * Aborting `stopSignal` cancels the source.
   *
   * @throws The source's error, or the abort reason of `stopSignal`.
   */
  async readSource(stopSignal: AbortSignal): Promise<void> {
    const cancelSource = () => {
      this.sourceCleanup = this.#sourceReader.cancel(stopSignal.reason).catch(() => {});
    };
    if (stopSignal.aborted) cancelSource();
    const stopListening = onAbort(stopSignal, cancelSource);
    try {
      do await this.#waitForBufferSpace(stopSignal);
      while (await this.#readBatch(stopSignal));
    } catch (error) {
      // In workerd, canceling a fetched body rejects the pending read with an unrelated AbortError.
      throw stopSignal.aborted ? stopSignal.reason : error;
    } finally {
      this.#bufferBudget.end();
      stopListening();
    }
  }

  /** Ends the body once its reader has all the chunks. */
  async close(): Promise<void> {
    this.#flushLastChunk();
    while (this.#unreadChunks.bytes > 0) await this.#nextWakeUp();
    this.#outputController?.close();
  }

  /** Ends the body with an error, after the unread chunks. Returns false if there's no reader left to receive it. */
  async fail(error: unknown): Promise<boolean> {
    while (this.#unreadChunks.bytes > 0) await this.#nextWakeUp();
    this.#outputController?.error(error);
    return this.#outputController !== undefined;
  }

  /** Returns false at the end of the source. */
  async #readBatch(stopSignal: AbortSignal): Promise<boolean> {
    const [maxBytes, deadline] = [
      this.#unreadChunks.bytes + MAX_BATCH_BYTES,
      systemClock.now() + MAX_BATCH_DURATION_MS,
    ];
    for (let chunkCount = 0; chunkCount < MAX_BATCH_CHUNKS; chunkCount++) {
      const { done, value } = await this.#sourceReader.read();
      stopSignal.throwIfAborted();
      if (done) return false;
      if (this.#outputController) this.#forward(value);
      if (this.#unreadChunks.bytes >= maxBytes || systemClock.now() >= deadline) break;
    }
    return true;
  }

  /** Pauses until the reader has caught up, or there's room to read further ahead of it. */
  async #waitForBufferSpace(stopSignal: AbortSignal): Promise<void> {
    const { signal } = this.#options;
    for (
      let delayMs = 0;
      !this.#outputController || this.#unreadChunks.bytes > 0;
      delayMs = POLL_INTERVAL_MS
    ) {
      if (delayMs > 0 || !this.#hasSourceEnded)
        await raceTimeout(systemClock, delayMs, this.#nextWakeUp(), stopSignal, delayMs > 0);
      const isUnclaimed = this.#bufferBudget.isUnclaimed(this.body);
      if (
        this.#bufferBudget.hasRoom(this.#unreadChunks, isUnclaimed) ||
        (isUnclaimed && this.#hasSourceEnded)
      )
        return;
      if (isUnclaimed && signal?.aborted) return this.#discard(signal.reason);
    }
  }

  #forward(chunk: Uint8Array): void {
    if (this.#lastChunk && chunk.byteLength === 0) return;
    // If a chunk was held back as the last one, it wasn't the last after all, so send it now. A body that `fetch` has
    // decompressed can be longer than its Content-Length.
    this.#flushLastChunk();
    this.#remainingBytes -= chunk.byteLength;
    if (this.#remainingBytes === 0) this.#lastChunk = chunk;
    else this.#send(chunk);
  }

  #flushLastChunk(): void {
    if (this.#lastChunk) this.#send(this.#lastChunk);
    this.#lastChunk = undefined;
  }

  #send(chunk: Uint8Array): void {
    const hasWaitingReader = this.#isReaderWaiting;
    // Clear the flag before `enqueue`, which may call `pull` and set it again.
    this.#isReaderWaiting = false;
    if (hasWaitingReader) this.#outputController?.enqueue(chunk);
    else if (this.#outputController) this.#unreadChunks.push(chunk);
  }

  #sendUnreadChunk(): void {
    const chunk = this.#unreadChunks.shift();
    if (this.#unreadChunks.bytes === 0) this.#markQueueEmpty();
    this.#outputController?.enqueue(chunk);
  }

  #discard(reason: unknown): void {
    this.#outputController?.error(reason);
    void this.#dropReader(reason);
  }

  #dropReader(reason: unknown): Promise<void> | undefined {
    this.#outputController = undefined;
    this.#unreadChunks = new ChunkQueue();
    this.#markQueueEmpty();
    return this.#options.onCancel(reason);
  }

  /** Resolves when the queue becomes empty or the source ends. */
  #nextWakeUp(): Promise<void> {
    return new Promise((resolve) => {
      this.#resolveWakeUp = resolve;
    });
  }

  #markQueueEmpty(): void {
    this.#bufferBudget.clear();
    this.#resolveWakeUp();
  }
}
