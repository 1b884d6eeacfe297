import type { IncomingMessage, ServerResponse } from "node:http";
import type { Readable } from "node:stream";
import { withResolvers } from "../../runs/with-resolvers.ts";
import type { Bytes } from "../bodies.ts";
import { keepOpen } from "./keep-response-open.ts";
import { overlay, showSpare, spareOf } from "./override-members.ts";
import { type Head, readHead } from "./response-head.ts";
import { callBack, type Output, withoutCallback } from "./send.ts";
import { followStream } from "./track-stream.ts";

// Node handlers write their response, whereas fetch handlers return one. Each call is forwarded unchanged, and whatever
// Node accepts is recorded. Only the call that ends the response is delayed until the response is stored.

export interface Recorded extends Head {
  /** Errors if the response is interrupted. */
  readonly body: ReadableStream<Bytes>;
}

export interface Recording {
  /** Resolves when the response starts, or to `undefined` if it's interrupted first. */
  readonly begun: Promise<Recorded | undefined>;
  /** Marks the handler as failed. A response that already started won't be completed. */
  fail(): void;
  stop(): void;
  /** Lets the response end. */
  release(): void;
  /** Calls the function immediately, or after the response ends if its end is being delayed. */
  afterEnd(call: () => void): void;
}

/**
 * @param output - Where calls are forwarded. Its methods may be replaced later.
 * @param maxBytes - The largest body that can be stored.
 */
export function record(
  request: IncomingMessage,
  target: ServerResponse,
  output: Output,
  maxBytes: number,
): Recording {
  const begun = withResolvers<Recorded | undefined>();
  const callerGone = withResolvers<void>();
  const connection = keepOpen(target, callerGone.resolve);
  const stream = followStream(request, target, connection, callerGone.promise, stop);
  const destroy = target.destroy.bind(target);
  let copy: ReadableStreamDefaultController<Bytes> | undefined;
  const body = new ReadableStream<Bytes>({
    start(controller) {
      copy = controller;
    },
  });
  let length = 0;
  let hasBegun = false;
  let hasEnded = false;
  let isReleased = false;
  let heldCalls: (() => void)[] | undefined;

  /**
   * @param head - The status and headers, read before the write is forwarded. Upstream middleware changes them during
   * the write, and will make the same changes again on replay.
   */
  function add(head: Head | undefined, [chunk, encoding]: readonly unknown[] = []): void {
    if (head) begun.resolve({ ...head, body });
    hasBegun = true;
    if (!copy || !(typeof chunk === "string" || chunk instanceof Uint8Array)) return;
    const charset = typeof encoding === "string" ? (encoding as BufferEncoding) : "utf8";
    // Copy the chunk, because the handler may reuse its buffer.
    const bytes = new Uint8Array(typeof chunk === "string" ? Buffer.from(chunk, charset) : chunk);
    length += bytes.length;
    copy.enqueue(bytes);
  }
  const headIfFirst = (args?: unknown[]) => (hasBegun ? undefined : readHead(target, args));

  /** Has no effect once the response has ended. */
  function cutOff(): void {
    begun.resolve(undefined);
    copy?.error(new Error("the response was interrupted."));
    copy = undefined;
  }

  function stop(): void {
    cutOff();
    connection.stop();
    stream.stop();
  }

  overlay(target, {
    writeHead(...args: unknown[]) {
      const head = headIfFirst(args);
      const result = output.writeHead(...args);
      add(head);
      return result;
    },
    write(...args: unknown[]) {
      if (heldCalls) return heldCalls.push(() => output.write(...args)) > 0;
      // In HTTP/2, `end` writes its chunk through this method.
      if (hasEnded) return output.write(...args);
      const head = headIfFirst();
      const isGone = connection.isCallerGone();
      const hasRoom = stream.write(() => output.write(...(isGone ? withoutCallback(args) : args)));
      add(head, args);
      if (!isGone) return hasRoom;
      // A closed connection never runs the write callback or emits `drain`, so run the callback here. Report
      // backpressure only once the body is too large to store.
      callBack(args);
      return length <= maxBytes;
    },
    end(...args: unknown[]) {
      if (heldCalls) return heldCalls.push(() => output.end(...args)) && target;
      const head = headIfFirst();
      hasEnded = isReleased;
      const result = isReleased ? stream.write(() => output.end(...args)) : holdEnd(args);
      add(head, args);
      copy?.close();
      copy = undefined;
      return result;
    },
    destroy(error?: Error) {
      cutOff();
      return destroy(error);
    },
  });

  /**
   * Delays the real `end` but makes the response look ended to the app, by ending a detached copy. The copy throws the
   * same errors that Node would, both for this call and for later changes.
   */
  function holdEnd(args: unknown[]): ServerResponse {
    const spare = spareOf(target);
    Reflect.apply(spare.end, spare, withoutCallback(args));
    const uncover = [showSpare(target, spare), overlay(target, { writeHead: spare.writeHead.bind(spare) })];
    heldCalls = [...uncover, () => output.end(...args)];
    return target;
  }

  // If a piped source closes early and the client has disconnected, no error handler will complete the response.
  target.on("pipe", (source: Readable) =>
    source.once("close", () => source.readableEnded === false && callerGone.promise.then(cutOff)),
  );

  return {
    begun: begun.promise,
    fail: () => void (hasBegun && cutOff()),
    stop,
    release() {
      const calls = heldCalls ?? [];
      heldCalls = undefined;
      isReleased = true;
      for (const call of calls) call();
    },
    afterEnd: (call) => void (heldCalls ? heldCalls.push(call) : call()),
  };
}
