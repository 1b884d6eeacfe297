import type { ServerResponse } from "node:http";
import type { Readable } from "node:stream";
import { withResolvers } from "../../core/promise-with-resolvers.ts";
import type { Bytes } from "../body-streams.ts";
import { finishPipedBody } from "./finish-piped-body.ts";
import {
  createScratchResponse,
  overrideMembers,
  redirectToScratchResponse,
} from "./patch-response-object.ts";
import { contentLengthOf, type ResponseHead, readResponseHead } from "./response-status-and-headers.ts";
import type { OutputMethods } from "./send-response.ts";

// Node handlers write their response, whereas fetch handlers return one. Each call is forwarded unchanged, and whatever
// Node accepts is recorded. Only the call that ends the response is delayed until the response is stored.

export interface RecordedResponse extends ResponseHead {
  /** Errors if the response is interrupted. */
  readonly body: ReadableStream<Bytes>;
}

export interface ResponseRecording {
  /** Resolves when the response starts, or to `undefined` if it's interrupted first. */
  readonly started: Promise<RecordedResponse | undefined>;
  /** Marks the body as a stream, which a disconnect interrupts. */
  markStreaming(): void;
  /** Marks the handler as failed. A response that already started won't be completed. */
  fail(): void;
  /** Stops recording. Has no effect once the response has ended. */
  interrupt(): void;
  /** Lets the response end. */
  allowEnd(): void;
  /** Calls the function immediately, or after the response ends if its end is being delayed. */
  afterEnd(callback: () => void): void;
}

/**
 * @param outputMethods - Where calls are forwarded.
 * @param maxBytes - If the body is longer, the recorded one is too, but its contents are meaningless.
 * @param hasWholeBody - Whether the handler gave the framework a body that isn't a stream.
 */
export function startRecording(
  response: ServerResponse,
  outputMethods: OutputMethods,
  maxBytes: number,
  hasWholeBody?: () => boolean,
): ResponseRecording {
  const responseStarted = withResolvers<RecordedResponse | undefined>();
  const destroy = response.destroy.bind(response);
  let bodyController: ReadableStreamDefaultController<Bytes> | undefined;
  const body = new ReadableStream<Bytes>({
    start(controller) {
      bodyController = controller;
    },
    cancel() {
      bodyController = undefined;
    },
  });
  let isStreaming = false;
  /** A stream that a hook made from a whole body. */
  let wholeSource: Readable | undefined;
  let releaseSource: (() => void) | undefined;
  // An HTTP/2 response has no `closed`.
  let isClosed = Boolean(response.closed ?? Object(response).stream?.destroyed);
  /** How much of the Content-Length is left to write. */
  let remainingBytes = Number.NaN;
  let writtenBytes = 0;
  let status: number | undefined;
  let hasResponseStarted = false;
  let hasResponseEnded = false;
  let isEndAllowed = false;
  let deferredCalls: (() => void)[] | undefined;

  /**
   * @param responseHead - The status and headers, read before the write is forwarded. Upstream middleware changes them
   * during the write, and will make the same changes again on replay.
   */
  function recordWrite(
    responseHead: ResponseHead | undefined,
    [chunk, encoding]: readonly unknown[] = [],
  ): void {
    if (responseHead) {
      responseStarted.resolve({ ...responseHead, body });
      remainingBytes = contentLengthOf(responseHead);
      status = responseHead.status;
    }
    hasResponseStarted = true;
    if (!bodyController || !(typeof chunk === "string" || chunk instanceof Uint8Array)) return;
    const charset = typeof encoding === "string" ? (encoding as BufferEncoding) : "utf8";
    // Copy the chunk, because the handler may reuse its buffer.
    const byteLength = Buffer.byteLength(chunk, charset);
    const roomBytes = maxBytes - writtenBytes;
    remainingBytes -= byteLength;
    writtenBytes += byteLength;
    if (byteLength <= roomBytes)
      bodyController.enqueue(new Uint8Array(typeof chunk === "string" ? Buffer.from(chunk, charset) : chunk));
    // A longer body isn't stored, so don't copy it. The reader only needs to see that it's over the limit.
    else if (roomBytes >= 0) bodyController.enqueue(new Uint8Array(roomBytes + 1));
  }
  const headIfFirstWrite = (args?: unknown[]) =>
    hasResponseStarted ? undefined : readResponseHead(response, args);

  function interrupt(): void {
    responseStarted.resolve(undefined);
    bodyController?.error(new Error("the response was interrupted."));
    bodyController = undefined;
    releaseSource?.();
  }

  // A stream may stop early when its client leaves, and still end normally. A body passed to `end` is always whole.
  function markStreaming(): void {
    isStreaming = true;
    if (isClosed) interrupt();
  }
  response.once("pipe", (source: Readable) => {
    if (isStreaming || !bodyController || !hasWholeBody?.() || !source.destroy) return markStreaming();
    wholeSource = source;
    releaseSource = finishPipedBody(source, response, () => isClosed);
  });
  // This must come before any listener that ends the response.
  response.prependOnceListener("close", () => {
    isClosed = true;
    // If an outer wrapper or timeout ended the response without these methods, the end will never be recorded.
    if (isStreaming || response.writableEnded) interrupt();
  });

  const flushHeaders = response.flushHeaders?.bind(response);
  overrideMembers(response, {
    flushHeaders() {
      flushHeaders();
      markStreaming();
    },
    writeHead(...args: unknown[]) {
      const responseHead = headIfFirstWrite(args);
      const result = outputMethods.writeHead(...args);
      recordWrite(responseHead);
      return result;
    },
    write(...args: unknown[]) {
      if (deferredCalls) return deferredCalls.push(() => outputMethods.write(...args)) > 0;
      // In HTTP/2, `end` writes its chunk through this method.
      if (hasResponseEnded) return outputMethods.write(...args);
      const responseHead = headIfFirstWrite();
      if (wholeSource && isClosed) {
        // Node would never drain, and HTTP/2 would destroy the response.
        recordWrite(responseHead, args);
        return true;
      }
      const canWriteMore = outputMethods.write(...args);
      recordWrite(responseHead, args);
      // A chunk that fills the Content-Length is whole. Older Fastify versions send every body this way.
      if (remainingBytes !== 0 && !wholeSource) markStreaming();
      return canWriteMore;
    },
    end(...args: unknown[]) {
      if (deferredCalls) return deferredCalls.push(() => outputMethods.end(...args)) && response;
      const responseHead = headIfFirstWrite();
      hasResponseEnded = isEndAllowed;
      const result = isEndAllowed ? outputMethods.end(...args) : deferEnd(args);
      recordWrite(responseHead, args);
      // A loop that found its client gone ends a 200 without having written anything.
      const isEmptyEnd =
        status === 200 && remainingBytes !== 0 && (!args[0] || typeof args[0] === "function");
      if (wholeSource ? !wholeSource.readableEnded : isEmptyEnd) markStreaming();
      bodyController?.close();
      bodyController = undefined;
      return result;
    },
    destroy(error?: Error) {
      interrupt();
      return destroy(error);
    },
  });

  /**
   * Delays the real `end` but makes the response look ended to the app, by ending a detached copy. The copy throws the
   * same errors that Node would, both for this call and for later changes.
   */
  function deferEnd(args: unknown[]): ServerResponse {
    const scratchResponse = createScratchResponse(response);
    Reflect.apply(
      scratchResponse.end,
      scratchResponse,
      args.filter((argument) => typeof argument !== "function"),
    );
    const restoreFns = [
      redirectToScratchResponse(response, scratchResponse),
      overrideMembers(response, { writeHead: scratchResponse.writeHead.bind(scratchResponse) }),
    ];
    deferredCalls = [...restoreFns, () => outputMethods.end(...args)];
    return response;
  }

  return {
    started: responseStarted.promise,
    markStreaming,
    fail: () => void (hasResponseStarted && interrupt()),
    interrupt,
    allowEnd() {
      const callsToFlush = deferredCalls ?? [];
      deferredCalls = undefined;
      isEndAllowed = true;
      for (const deferredCall of callsToFlush) deferredCall();
    },
    afterEnd: (callback) => void (deferredCalls ? deferredCalls.push(callback) : callback()),
  };
}
