interface Entry {
  readonly chunk: Uint8Array;
  readonly size: number;
  next: Entry | undefined;
}

/** Some servers also accept strings as chunks. An empty chunk counts as one byte because it still uses memory. */
export const sizeOf = (chunk: Uint8Array): number => chunk.byteLength || chunk.length || 1;

/**
 * A linked list of unread chunks. Node's `ReadableStream` keeps its queue in an array and shifts it on every read,
 * which takes quadratic time when the queue holds tens of thousands of short chunks.
 */
export class ChunkQueue {
  bytes = 0;
  #first: Entry | undefined;
  #last: Entry | undefined;

  push(chunk: Uint8Array): void {
    const entry: Entry = { chunk, size: sizeOf(chunk), next: undefined };
    if (this.#last) this.#last.next = entry;
    else this.#first = entry;
    this.#last = entry;
    this.bytes += entry.size;
  }

  shift(): Uint8Array | undefined {
    const entry = this.#first;
    this.#first = entry?.next;
    if (!this.#first) this.#last = undefined;
    this.bytes -= entry?.size ?? 0;
    return entry?.chunk;
  }
}
