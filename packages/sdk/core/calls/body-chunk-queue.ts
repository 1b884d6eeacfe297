/** Some servers also accept strings as chunks. An empty chunk counts as one byte because it still uses memory. */
export const chunkBytes = (chunk: Uint8Array): number => chunk.byteLength || chunk.length || 1;

/** A Node Buffer's own `slice` doesn't copy. */
const copyBytes = (data: Uint8Array, start?: number, end?: number) =>
  Uint8Array.prototype.slice.call(data, start, end);

/** The memory that V8 needs for an entry and its typed array, in addition to the content. */
const ENTRY_OVERHEAD_BYTES = 400;
const SHORT_CHUNK_BYTES = 1024;
/** Packing starts after this many consecutive short chunks, so that a few of them don't take up a whole block. */
const MAX_UNPACKED_CHUNKS = 32;
const BLOCK_BYTES = 8192;

/** One chunk, or a block of short chunks that each follow their two-byte length. */
interface ChunkEntry {
  readonly data: Uint8Array;
  readonly size: number;
  /** The part of a block that hasn't been read. */
  readonly unread: { start: number; end: number } | undefined;
  next: ChunkEntry | undefined;
}

/**
 * A queue of unread chunks that knows how much memory it uses. `ReadableStream`'s own queue needs about ten times the
 * content's size for CSV rows or chat tokens, and Node takes quadratic time to empty it.
 */
export class ChunkQueue {
  /** The size of the content. */
  bytes = 0;
  memoryBytes = 0;
  #firstEntry: ChunkEntry | undefined;
  #lastEntry: ChunkEntry | undefined;
  #shortChunkCount = 0;

  get newestEntryBytes(): number {
    return this.#lastEntry?.size ?? 0;
  }

  push(chunk: Uint8Array): void {
    const isByteArray = chunk.BYTES_PER_ELEMENT === 1;
    this.bytes += chunkBytes(chunk);
    const isSameType = chunk.constructor === this.#lastEntry?.data.constructor;
    this.#shortChunkCount =
      isByteArray && isSameType && chunk.length <= SHORT_CHUNK_BYTES ? this.#shortChunkCount + 1 : 0;
    if (this.#shortChunkCount > MAX_UNPACKED_CHUNKS) this.#packIntoBlock(chunk);
    // A view would keep its whole buffer alive.
    else if (isByteArray && chunk.length < chunk.buffer.byteLength) this.#addEntry(copyBytes(chunk));
    else this.#addEntry(chunk);
  }

  /** The queue must not be empty. */
  shift(): Uint8Array {
    const { data, size, unread, next } = this.#firstEntry as ChunkEntry;
    let chunk = data;
    if (unread) {
      const [lengthHighByte, lengthLowByte] = [
        data[unread.start++] as number,
        data[unread.start++] as number,
      ];
      chunk = copyBytes(data, unread.start, unread.start + lengthHighByte * 256 + lengthLowByte);
      unread.start += chunk.length;
    }
    this.bytes -= unread ? chunkBytes(chunk) : size;
    if (unread && unread.start < unread.end) return chunk;
    this.memoryBytes -= size + ENTRY_OVERHEAD_BYTES;
    this.#firstEntry = next;
    if (!next) [this.#lastEntry, this.#shortChunkCount] = [undefined, 0];
    return chunk;
  }

  #packIntoBlock(chunk: Uint8Array): void {
    let unread = this.#lastEntry?.unread;
    if (!unread || unread.end + 2 + chunk.length > BLOCK_BYTES) {
      unread = { start: 0, end: 0 };
      // With the chunks' prototype, Node Buffers come out as Buffers.
      this.#addEntry(
        Object.setPrototypeOf(new Uint8Array(BLOCK_BYTES), Object.getPrototypeOf(chunk)),
        unread,
      );
    }
    const { data } = this.#lastEntry as ChunkEntry;
    data[unread.end++] = chunk.length >> 8;
    data[unread.end++] = chunk.length;
    data.set(chunk, unread.end);
    unread.end += chunk.length;
  }

  #addEntry(data: Uint8Array, unread?: ChunkEntry["unread"]): void {
    const chunkEntry: ChunkEntry = { data, size: chunkBytes(data), unread, next: undefined };
    if (this.#lastEntry) this.#lastEntry.next = chunkEntry;
    else this.#firstEntry = chunkEntry;
    this.#lastEntry = chunkEntry;
    this.memoryBytes += chunkEntry.size + ENTRY_OVERHEAD_BYTES;
  }
}
