import type { OutgoingHttpHeaders, ServerResponse } from "node:http";
import type { Bytes } from "../bodies.ts";

// Node's handlers write their response, where fetch handlers return one. A recording turns what is written into a
// `Response`. Everything reaches the caller at once, except for the end, which waits until the response is stored.

export interface Recording {
  /** Lets the response end. */
  release(): void;
  /** Calls the function at once, unless the end is held back: then after that. */
  afterEnd(call: () => void): void;
  /** Says that no more will be written, if the body has begun and not ended. */
  cutOff(): void;
}

/** The methods through which all of a response passes. Middleware replaces them on the object, too. */
export type Output = Record<"writeHead" | "write" | "end", (...args: unknown[]) => unknown>;

/** Returns the methods that a response has now. */
export function outputOf(target: ServerResponse): Output {
  const { writeHead, write, end } = target as unknown as Output;
  return { writeHead: writeHead.bind(target), write: write.bind(target), end: end.bind(target) };
}

const WITHOUT_BODY = [204, 205, 304];

/**
 * @param output - Where the calls go on to. Its methods may be exchanged later.
 * @param onBegin - Called when the response begins, within the call that begins it.
 */
export function record(
  target: ServerResponse,
  output: Output,
  onBegin: (response: Response) => void,
): Recording {
  const methods = target as unknown as Output;
  let body: ReadableStreamDefaultController<Bytes> | undefined;
  let hasBegun = false;
  let isReleased = false;
  let heldCalls: (() => void)[] | undefined;

  /** Middleware in front, such as compression, has not changed the headers yet, and will get the replay too. */
  function begin(status = target.statusCode, given?: unknown): void {
    if (hasBegun) return;
    const stream = new ReadableStream<Bytes>({
      start(controller) {
        body = controller;
      },
      cancel() {
        body = undefined;
      },
    });
    hasBegun = true;
    const headers = headersOf(target, given);
    onBegin(new Response(WITHOUT_BODY.includes(status) ? null : stream, { status, headers }));
  }

  function add(chunk: unknown, encoding: unknown): void {
    begin();
    // Copies, since the handler may use its buffer again.
    if (chunk instanceof Uint8Array) body?.enqueue(new Uint8Array(chunk));
    if (typeof chunk !== "string") return;
    const bytes = Buffer.from(chunk, typeof encoding === "string" ? (encoding as BufferEncoding) : "utf8");
    body?.enqueue(new Uint8Array(bytes));
  }

  methods.writeHead = (...args) => {
    const headers = args.find((argument) => typeof argument === "object");
    begin(args[0] as number, headers);
    return output.writeHead(...args);
  };
  methods.write = (...args) => {
    if (heldCalls) return heldCalls.push(() => output.write(...args)) > 0;
    add(args[0], args[1]);
    return output.write(...args);
  };
  methods.end = (...args) => {
    add(args[0], args[1]);
    body?.close();
    body = undefined;
    if (isReleased) return output.end(...args);
    // To the app the response has been sent, and it must not be changed any more.
    if (!target.headersSent) target.writeHead(target.statusCode);
    Object.defineProperty(target, "writableEnded", { value: true, configurable: true });
    heldCalls = [...(heldCalls ?? []), () => output.end(...args)];
    return target;
  };

  return {
    release() {
      const calls = heldCalls ?? [];
      if (heldCalls) Reflect.deleteProperty(target, "writableEnded");
      heldCalls = undefined;
      isReleased = true;
      for (const call of calls) call();
    },
    afterEnd: (call) => void (heldCalls ? heldCalls.push(call) : call()),
    cutOff() {
      body?.error(new Error("the connection was closed before the response had ended."));
      body = undefined;
    },
  };
}

/** @param given - The headers of `writeHead`: an object, a list of pairs, or names and values in turn. */
function headersOf(target: ServerResponse, given: unknown): Headers {
  const list = Array.isArray(given) && !Array.isArray(given[0]) ? inPairs(given) : given;
  const added = Array.isArray(list) ? list : Object.entries((list ?? {}) as OutgoingHttpHeaders);
  const headers = new Headers();
  for (const [name, value] of [...Object.entries(target.getHeaders()), ...added])
    if (value !== undefined) headers.set(name, [value].flat().join(", "));
  return headers;
}

function inPairs(list: readonly unknown[]): unknown[][] {
  return list.flatMap((name, i) => (i % 2 === 0 ? [[name, list[i + 1]]] : []));
}
