import type { Reply } from "../reply.ts";

/** A command name or argument. Strings are sent as UTF-8, and buffers unchanged. */
export type Argument = string | Buffer;

/** An error reply from the engine. The message omits the leading "-". */
export class ErrorReply extends Error {
  override readonly name = "ErrorReply";
}

const CR = 13;
const [ARRAY, BULK, ERROR, INTEGER, STATUS] = Buffer.from("*$-:+") as unknown as number[];

/** Parses a connection's RESP2 replies. Each byte is read once, regardless of chunk boundaries. */
export class ReplyReader {
  readonly #onReply: (reply: Reply) => void;
  #chunks: Buffer[] = [];
  #length = 0;
  /** Bytes needed to parse the next part of a reply. */
  #needed = 0;
  /** Incomplete arrays, outermost first. */
  readonly #open: { readonly items: Reply[]; readonly length: number }[] = [];

  constructor(onReply: (reply: Reply) => void) {
    this.#onReply = onReply;
  }

  /** @throws Error if these bytes are not RESP2. */
  read(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#length += chunk.length;
    if (this.#length < this.#needed) return;
    const bytes = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    this.#needed = 0;
    let at = 0;
    while (this.#needed === 0 && at < bytes.length) at = this.#part(bytes, at);
    const rest = bytes.subarray(at);
    this.#chunks = rest.length === 0 ? [] : [rest];
    this.#length = rest.length;
  }

  /** Reads the part that starts at `at`, and returns where the next one starts. */
  #part(bytes: Buffer, at: number): number {
    const end = bytes.indexOf(CR, at);
    if (end === -1 || end + 1 === bytes.length) return this.#wait(at, bytes.length - at + 1);
    const line = bytes.subarray(at + 1, end);
    const next = end + 2;
    switch (bytes[at]) {
      case STATUS:
        this.#add(line.toString());
        return next;
      case ERROR:
        this.#add(new ErrorReply(line.toString()));
        return next;
      case INTEGER:
        this.#add(BigInt(line.toString()));
        return next;
      case BULK: {
        const length = Number(line);
        if (length < 0) {
          this.#add(null);
          return next;
        }
        const after = next + length + 2;
        if (after > bytes.length) return this.#wait(at, after - at);
        this.#add(bytes.subarray(next, next + length));
        return after;
      }
      case ARRAY: {
        const length = Number(line);
        if (length > 0) this.#open.push({ items: [], length });
        else this.#add(length < 0 ? null : []);
        return next;
      }
      default:
        throw new Error("the reply is not in the Redis protocol");
    }
  }

  #wait(at: number, needed: number): number {
    this.#needed = needed;
    return at;
  }

  #add(reply: Reply): void {
    let complete = reply;
    for (let array = this.#open.at(-1); array; array = this.#open.at(-1)) {
      array.items.push(complete);
      if (array.items.length < array.length) return;
      this.#open.pop();
      complete = array.items;
    }
    this.#onReply(complete);
  }
}

export const encodeCommands = (commands: readonly (readonly Argument[])[]): Buffer => {
  const chunks: Buffer[] = [];
  let text = "";
  for (const args of commands) {
    text += `*${args.length}\r\n`;
    for (const arg of args) {
      text += `$${Buffer.byteLength(arg)}\r\n`;
      if (typeof arg === "string") text += arg;
      else {
        chunks.push(Buffer.from(text), arg);
        text = "";
      }
      text += "\r\n";
    }
  }
  chunks.push(Buffer.from(text));
  // Skip the copy if there's only one chunk, which is the usual case because most commands contain only strings.
  return chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks);
};
