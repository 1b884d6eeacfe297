import { onAbort } from "../abort.ts";
import { backgroundTimer, sleep, systemClock } from "../clock.ts";
import { ChunkQueue, sizeOf } from "./chunk-queue.ts";

/**
 * How far to read ahead of the body's reader. A source shorter than this finishes even if nobody reads the body. A
 * longer source has to wait for the reader.
 */
const AHEAD_BYTES = 1_048_576;
/**
 * If the body has no reader after this long, buffer up to `EXTRA_BYTES` more so the source can finish and the lock can
 * be released. This is needed because Next.js neither reads nor cancels the response when its client has disconnected.
 * A reader that's merely late still gets the whole body.
 */
const UNREAD_MS = 10_000;
const EXTRA_BYTES = 32 * AHEAD_BYTES;
/** Roughly the memory that a chunk needs in addition to its content. */
const CHUNK_OVERHEAD_BYTES = 128;
/**
 * When there's no reader, yield to the event loop after this many chunks. Otherwise, a source that's always ready would
 * starve all timers, including lease renewal.
 */
const CHUNKS_BETWEEN_PAUSES = 64;

export interface RelayOptions {
  /** The request's signal. If it has aborted, an unread body that's too large to buffer is discarded. */
  readonly signal?: AbortSignal | undefined;
  readonly onChunk?: (bytes: number) => void;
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
  readonly #source: ReadableStreamDefaultReader<Uint8Array>;
  readonly #options: RelayOptions;
  /** `undefined` once the body has been canceled or discarded. */
  #output: ReadableStreamDefaultController<Uint8Array> | undefined;
  #unread = new ChunkQueue();
  #isReaderWaiting = false;
  #wake = () => {};
  #missingBytes: number;
  /**
   * The chunk that completes the Content-Length. It's held back, because an HTTP client treats it as the end of the
   * body.
   */
  #lastChunk: Uint8Array | undefined;

  constructor(source: ReadableStream<Uint8Array>, headers: Headers, options: RelayOptions) {
    this.#source = source.getReader();
    this.#options = options;
    this.#missingBytes = Number(headers.get("content-length") ?? Number.POSITIVE_INFINITY);
    this.body = new ReadableStream<Uint8Array<ArrayBuffer>>(
      {
        start: (output) => {
          this.#output = output;
        },
        pull: () => {
          this.#isReaderWaiting = this.#unread.bytes === 0;
          if (!this.#isReaderWaiting) this.#output?.enqueue(this.#unread.shift() as Uint8Array);
          this.#wake();
        },
        cancel: (reason) => this.#dropReader(reason),
      },
      { highWaterMark: 0 },
    );
  }

  /**
   * Aborting `stop` cancels the source.
   *
   * @throws The source's error, or the abort reason of `stop`.
   */
  async readSource(stop: AbortSignal): Promise<void> {
    const { signal, onChunk } = this.#options;
    const cancelSource = () => {
      this.sourceCleanup = this.#source.cancel(stop.reason).catch(() => {});
      this.#wake();
    };
    if (stop.aborted) cancelSource();
    const listeners = [onAbort(stop, cancelSource), onAbort(signal, () => this.#wake())];
    let isOverdue = false;
    let extraBytes = EXTRA_BYTES;
    const markOverdue = () => {
      isOverdue = true;
      this.#wake();
    };
    const timer = backgroundTimer(systemClock, markOverdue, UNREAD_MS);
    const isFull = () => this.#unread.bytes >= AHEAD_BYTES;
    const isUnclaimed = () => isOverdue && !this.body.locked;
    const hasRoom = () => !isFull() || (isUnclaimed() && extraBytes > 0) || stop.aborted;
    const isAbandoned = () => isUnclaimed() && signal?.aborted === true;
    try {
      for (let unthrottled = 0; ; ) {
        const { done, value } = await this.#source.read();
        stop.throwIfAborted();
        if (done) return;
        onChunk?.(sizeOf(value));
        if (isFull()) extraBytes -= sizeOf(value) + CHUNK_OVERHEAD_BYTES;
        if (this.#output) this.#pass(value);
        if ((!this.#output || (isFull() && isUnclaimed())) && ++unthrottled % CHUNKS_BETWEEN_PAUSES === 0)
          await sleep(systemClock, 0);
        if (!hasRoom()) await this.#until(() => hasRoom() || isAbandoned());
        if (!hasRoom() && isAbandoned()) this.#discard(signal?.reason);
      }
    } catch (error) {
      // In workerd, canceling a fetched body rejects the pending read with an unrelated AbortError.
      throw stop.aborted ? stop.reason : error;
    } finally {
      systemClock.clearTimeout(timer);
      for (const stopListening of listeners) stopListening();
    }
  }

  /** Ends the body once its reader has all the chunks. */
  async close(): Promise<void> {
    this.#passLastChunk();
    await this.#until(() => this.#unread.bytes === 0);
    this.#output?.close();
  }

  /** Ends the body with an error, after the unread chunks. Returns false if there's no reader left to receive it. */
  async fail(error: unknown): Promise<boolean> {
    await this.#until(() => this.#unread.bytes === 0);
    this.#output?.error(error);
    return this.#output !== undefined;
  }

  #pass(chunk: Uint8Array): void {
    if (this.#lastChunk && chunk.byteLength === 0) return;
    // If a chunk was held back as the last one, it wasn't the last after all, so send it now. A body that `fetch` has
    // decompressed can be longer than its Content-Length.
    this.#passLastChunk();
    this.#missingBytes -= chunk.byteLength;
    if (this.#missingBytes === 0) this.#lastChunk = chunk;
    else this.#send(chunk);
  }

  #passLastChunk(): void {
    if (this.#lastChunk) this.#send(this.#lastChunk);
    this.#lastChunk = undefined;
  }

  #send(chunk: Uint8Array): void {
    const isWanted = this.#isReaderWaiting;
    // Clear the flag before `enqueue`, which may call `pull` and set it again.
    this.#isReaderWaiting = false;
    if (isWanted) this.#output?.enqueue(chunk);
    else if (this.#output) this.#unread.push(chunk);
  }

  #discard(reason: unknown): void {
    this.#output?.error(reason);
    void this.#dropReader(reason);
  }

  #dropReader(reason: unknown): Promise<void> | undefined {
    this.#output = undefined;
    this.#unread = new ChunkQueue();
    this.#wake();
    return this.#options.onCancel(reason);
  }

  async #until(isMet: () => boolean): Promise<void> {
    while (!isMet())
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
  }
}
