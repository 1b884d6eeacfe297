import type { Reply } from "../encode-reply.ts";

/** A command name or argument. Strings are sent as UTF-8, and buffers unchanged. */
export type CommandArgument = string | Buffer;

/** An error reply from the engine. The message omits the leading "-". */
export class ErrorReply extends Error {
  override readonly name = "ErrorReply";
}

const CR = 13;
const [ARRAY_PREFIX, BULK_PREFIX, ERROR_PREFIX, INTEGER_PREFIX, STATUS_PREFIX] = Buffer.from(
  "*$-:+",
) as unknown as number[];

/** Parses a connection's RESP2 replies. Each byte is read once, regardless of chunk boundaries. */
export class ReplyReader {
  readonly #onReply: (reply: Reply) => void;
  #chunks: Buffer[] = [];
  #bufferedBytes = 0;
  /** Bytes needed to parse the next part of a reply. */
  #bytesNeeded = 0;
  /** Incomplete arrays, outermost first. */
  readonly #incompleteArrays: { readonly items: Reply[]; readonly length: number }[] = [];

  constructor(onReply: (reply: Reply) => void) {
    this.#onReply = onReply;
  }

  /** @throws Error if these bytes are not RESP2. */
  read(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#bufferedBytes += chunk.length;
    if (this.#bufferedBytes < this.#bytesNeeded) return;
    const bytes = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    this.#bytesNeeded = 0;
    let offset = 0;
    while (this.#bytesNeeded === 0 && offset < bytes.length) offset = this.#readElement(bytes, offset);
    const unreadBytes = bytes.subarray(offset);
    this.#chunks = unreadBytes.length === 0 ? [] : [unreadBytes];
    this.#bufferedBytes = unreadBytes.length;
  }

  /** Reads the part that starts at `offset`, and returns where the next one starts. */
  #readElement(bytes: Buffer, offset: number): number {
    const lineEnd = bytes.indexOf(CR, offset);
    if (lineEnd === -1 || lineEnd + 1 === bytes.length)
      return this.#waitForBytes(offset, bytes.length - offset + 1);
    const line = bytes.subarray(offset + 1, lineEnd);
    const nextOffset = lineEnd + 2;
    switch (bytes[offset]) {
      case STATUS_PREFIX:
        this.#addValue(line.toString());
        return nextOffset;
      case ERROR_PREFIX:
        this.#addValue(new ErrorReply(line.toString()));
        return nextOffset;
      case INTEGER_PREFIX:
        this.#addValue(BigInt(line.toString()));
        return nextOffset;
      case BULK_PREFIX: {
        const length = Number(line);
        if (length < 0) {
          this.#addValue(null);
          return nextOffset;
        }
        const bulkEnd = nextOffset + length + 2;
        if (bulkEnd > bytes.length) return this.#waitForBytes(offset, bulkEnd - offset);
        this.#addValue(bytes.subarray(nextOffset, nextOffset + length));
        return bulkEnd;
      }
      case ARRAY_PREFIX: {
        const length = Number(line);
        if (length > 0) this.#incompleteArrays.push({ items: [], length });
        else this.#addValue(length < 0 ? null : []);
        return nextOffset;
      }
      default:
        throw new Error("the reply is not in the Redis protocol");
    }
  }

  #waitForBytes(offset: number, bytesNeeded: number): number {
    this.#bytesNeeded = bytesNeeded;
    return offset;
  }

  #addValue(reply: Reply): void {
    let completedReply = reply;
    for (
      let openArray = this.#incompleteArrays.at(-1);
      openArray;
      openArray = this.#incompleteArrays.at(-1)
    ) {
      openArray.items.push(completedReply);
      if (openArray.items.length < openArray.length) return;
      this.#incompleteArrays.pop();
      completedReply = openArray.items;
    }
    this.#onReply(completedReply);
  }
}

export const encodeCommands = (commands: readonly (readonly CommandArgument[])[]): Buffer => {
  const chunks: Buffer[] = [];
  let pendingText = "";
  for (const args of commands) {
    pendingText += `*${args.length}\r\n`;
    for (const arg of args) {
      pendingText += `$${Buffer.byteLength(arg)}\r\n`;
      if (typeof arg === "string") pendingText += arg;
      else {
        chunks.push(Buffer.from(pendingText), arg);
        pendingText = "";
      }
      pendingText += "\r\n";
    }
  }
  chunks.push(Buffer.from(pendingText));
  // Skip the copy if there's only one chunk, which is the usual case because most commands contain only strings.
  return chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks);
};
