import { onAbort } from "../abort.ts";
import { sleep, systemClock } from "../clock.ts";

/** A shorter body ends although nobody reads it. A longer one goes at the pace of its reader. */
const AHEAD_BYTES = 1_048_576;
/** A body that is always ready would otherwise starve all timers, also those of the lease. */
const DISCARDED_BETWEEN_PAUSES = 64;

/** Some servers also take strings as chunks. An empty chunk counts, since it takes memory too. */
const sizeOf = (chunk: Uint8Array): number => chunk.byteLength || chunk.length || 1;

/**
 * Passes a body on, but not its end, so that a lock can be released in between. A reader that leaves does not cancel the
 * source: the work behind a cancelled body may go on, and nothing would show its end.
 */
export class BodyRelay {
  readonly body: ReadableStream<Uint8Array>;
  readonly #source: ReadableStreamDefaultReader<Uint8Array>;
  /** `undefined` once the reader has left. */
  #output: ReadableStreamDefaultController<Uint8Array> | undefined;
  #wake = () => {};
  #missingBytes: number;
  /** The chunk that completes the Content-Length. To an HTTP client it is the end. */
  #lastChunk: Uint8Array | undefined;

  constructor(source: ReadableStream<Uint8Array>, headers: Headers) {
    this.#source = source.getReader();
    this.#missingBytes = Number(headers.get("content-length") ?? Number.POSITIVE_INFINITY);
    this.body = new ReadableStream<Uint8Array>(
      {
        start: (output) => {
          this.#output = output;
        },
        pull: () => this.#wake(),
        cancel: () => {
          this.#output = undefined;
          this.#wake();
        },
      },
      { highWaterMark: AHEAD_BYTES, size: sizeOf },
    );
  }

  /** Reads the source to its end. @throws Its error, or the reason of `lost`, which cancels it. */
  async readSource(lost: AbortSignal): Promise<void> {
    const stopListening = onAbort(lost, () => {
      this.#source.cancel(lost.reason).catch(() => {});
      this.#wake();
    });
    let discarded = 0;
    try {
      for (;;) {
        const { done, value } = await this.#source.read();
        lost.throwIfAborted();
        if (done) return;
        if (this.#output) this.#pass(value);
        else if (++discarded % DISCARDED_BETWEEN_PAUSES === 0) await sleep(systemClock, 0);
        await this.#until(() => this.#unreadBytes() < AHEAD_BYTES || lost.aborted);
      }
    } finally {
      stopListening();
    }
  }

  close(): void {
    this.#passLastChunk();
    this.#output?.close();
  }

  /** Ends the body with an error. Returns false if its reader has left, and so does not get it. */
  async fail(error: unknown): Promise<boolean> {
    // An error drops the chunks that are still unread.
    await this.#until(() => this.#unreadBytes() === 0);
    this.#output?.error(error);
    return this.#output !== undefined;
  }

  #pass(chunk: Uint8Array): void {
    // A body that `fetch` has decompressed is longer than its header says.
    this.#passLastChunk();
    this.#missingBytes -= chunk.byteLength;
    if (this.#missingBytes === 0) this.#lastChunk = chunk;
    else this.#output?.enqueue(chunk);
  }

  #passLastChunk(): void {
    if (this.#lastChunk) this.#output?.enqueue(this.#lastChunk);
    this.#lastChunk = undefined;
  }

  #unreadBytes(): number {
    return AHEAD_BYTES - (this.#output?.desiredSize ?? AHEAD_BYTES);
  }

  async #until(isMet: () => boolean): Promise<void> {
    while (!isMet())
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
  }
}
