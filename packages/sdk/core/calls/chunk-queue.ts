/** Some servers also accept strings as chunks. An empty chunk counts as one byte because it still uses memory. */
export const sizeOf = (chunk: Uint8Array): number => chunk.byteLength || chunk.length || 1;

/** A Node Buffer's own `slice` doesn't copy. */
const copy = (data: Uint8Array, start?: number, end?: number) =>
  Uint8Array.prototype.slice.call(data, start, end);

/** The memory that V8 needs for an entry and its typed array, in addition to the content. */
const ENTRY_OVERHEAD_BYTES = 400;
const SHORT_CHUNK_BYTES = 1024;
/** Packing starts after this many consecutive short chunks, so that a few of them don't take up a whole block. */
const MAX_UNPACKED_CHUNKS = 32;
const BLOCK_BYTES = 8192;

/** One chunk, or a block of short chunks that each follow their two-byte length. */
interface Entry {
  readonly data: Uint8Array;
  readonly size: number;
  /** The part of a block that hasn't been read. */
  readonly unread: { start: number; end: number } | undefined;
  next: Entry | undefined;
}

/**
 * A queue of unread chunks that knows how much memory it uses. `ReadableStream`'s own queue needs about ten times the
 * content's size for CSV rows or chat tokens, and Node takes quadratic time to empty it.
 */
export class ChunkQueue {
  /** The size of the content. */
  bytes = 0;
  memoryBytes = 0;
  #first: Entry | undefined;
  #last: Entry | undefined;
  #shortChunks = 0;

  get newestSize(): number {
    return this.#last?.size ?? 0;
  }

  push(chunk: Uint8Array): void {
    const isBytes = chunk.BYTES_PER_ELEMENT === 1;
    this.bytes += sizeOf(chunk);
    const isSameType = chunk.constructor === this.#last?.data.constructor;
    this.#shortChunks =
      isBytes && isSameType && chunk.length <= SHORT_CHUNK_BYTES ? this.#shortChunks + 1 : 0;
    if (this.#shortChunks > MAX_UNPACKED_CHUNKS) this.#pack(chunk);
    // A view would keep its whole buffer alive.
    else if (isBytes && chunk.length < chunk.buffer.byteLength) this.#add(copy(chunk));
    else this.#add(chunk);
  }

  /** The queue must not be empty. */
  shift(): Uint8Array {
    const { data, size, unread, next } = this.#first as Entry;
    let chunk = data;
    if (unread) {
      const [high, low] = [data[unread.start++] as number, data[unread.start++] as number];
      chunk = copy(data, unread.start, unread.start + high * 256 + low);
      unread.start += chunk.length;
    }
    this.bytes -= unread ? sizeOf(chunk) : size;
    if (unread && unread.start < unread.end) return chunk;
    this.memoryBytes -= size + ENTRY_OVERHEAD_BYTES;
    this.#first = next;
    if (!next) [this.#last, this.#shortChunks] = [undefined, 0];
    return chunk;
  }

  #pack(chunk: Uint8Array): void {
    let unread = this.#last?.unread;
    if (!unread || unread.end + 2 + chunk.length > BLOCK_BYTES) {
      unread = { start: 0, end: 0 };
      // With the chunks' prototype, Node Buffers come out as Buffers.
      this.#add(Object.setPrototypeOf(new Uint8Array(BLOCK_BYTES), Object.getPrototypeOf(chunk)), unread);
    }
    const { data } = this.#last as Entry;
    data[unread.end++] = chunk.length >> 8;
    data[unread.end++] = chunk.length;
    data.set(chunk, unread.end);
    unread.end += chunk.length;
  }

  #add(data: Uint8Array, unread?: Entry["unread"]): void {
    const entry: Entry = { data, size: sizeOf(data), unread, next: undefined };
    if (this.#last) this.#last.next = entry;
    else this.#first = entry;
    this.#last = entry;
    this.memoryBytes += entry.size + ENTRY_OVERHEAD_BYTES;
  }
}
