import type { IncomingMessage, ServerResponse } from "node:http";
import type { Readable } from "node:stream";
import { withResolvers } from "../../core/promise-with-resolvers.ts";
import type { Bytes } from "../body-streams.ts";
import { keepResponseOpen } from "./keep-response-open.ts";
import {
  createScratchResponse,
  overrideMembers,
  redirectToScratchResponse,
} from "./patch-response-object.ts";
import { type ResponseHead, readResponseHead } from "./response-status-and-headers.ts";
import { type OutputMethods, scheduleCallback, withoutCallback } from "./send-response.ts";
import { trackStreamingDisconnect } from "./track-streaming-disconnect.ts";

// Node handlers write their response, whereas fetch handlers return one. Each call is forwarded unchanged, and whatever
// Node accepts is recorded. Only the call that ends the response is delayed until the response is stored.

export interface RecordedResponse extends ResponseHead {
  /** Errors if the response is interrupted. */
  readonly body: ReadableStream<Bytes>;
}

export interface ResponseRecording {
  /** Resolves when the response starts, or to `undefined` if it's interrupted first. */
  readonly started: Promise<RecordedResponse | undefined>;
  /** Marks the handler as failed. A response that already started won't be completed. */
  fail(): void;
  stop(): void;
  /** Lets the response end. */
  release(): void;
  /** Calls the function immediately, or after the response ends if its end is being delayed. */
  afterEnd(callback: () => void): void;
}

/**
 * @param outputMethods - Where calls are forwarded. Its methods may be replaced later.
 * @param maxBytes - The largest body that can be stored.
 */
export function startRecording(
  request: IncomingMessage,
  response: ServerResponse,
  outputMethods: OutputMethods,
  maxBytes: number,
): ResponseRecording {
  const responseStarted = withResolvers<RecordedResponse | undefined>();
  const clientDisconnected = withResolvers<void>();
  const keptOpenResponse = keepResponseOpen(response, clientDisconnected.resolve);
  const streamTracker = trackStreamingDisconnect(
    request,
    response,
    keptOpenResponse,
    clientDisconnected.promise,
    stop,
  );
  const destroy = response.destroy.bind(response);
  let bodyController: ReadableStreamDefaultController<Bytes> | undefined;
  const body = new ReadableStream<Bytes>({
    start(controller) {
      bodyController = controller;
    },
  });
  let recordedByteCount = 0;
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
    if (responseHead) responseStarted.resolve({ ...responseHead, body });
    hasResponseStarted = true;
    if (!bodyController || !(typeof chunk === "string" || chunk instanceof Uint8Array)) return;
    const charset = typeof encoding === "string" ? (encoding as BufferEncoding) : "utf8";
    // Copy the chunk, because the handler may reuse its buffer.
    const bytes = new Uint8Array(typeof chunk === "string" ? Buffer.from(chunk, charset) : chunk);
    recordedByteCount += bytes.length;
    bodyController.enqueue(bytes);
  }
  const headIfFirstWrite = (args?: unknown[]) =>
    hasResponseStarted ? undefined : readResponseHead(response, args);

  /** Has no effect once the response has ended. */
  function interruptBody(): void {
    responseStarted.resolve(undefined);
    bodyController?.error(new Error("the response was interrupted."));
    bodyController = undefined;
  }

  function stop(): void {
    interruptBody();
    keptOpenResponse.stop();
    streamTracker.stop();
  }

  overrideMembers(response, {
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
      const isDisconnected = keptOpenResponse.isDisconnected();
      const canWriteMore = streamTracker.write(() =>
        outputMethods.write(...(isDisconnected ? withoutCallback(args) : args)),
      );
      recordWrite(responseHead, args);
      if (!isDisconnected) return canWriteMore;
      // A closed connection never runs the write callback or emits `drain`, so run the callback here. Report
      // backpressure only once the body is too large to store.
      scheduleCallback(args);
      return recordedByteCount <= maxBytes;
    },
    end(...args: unknown[]) {
      if (deferredCalls) return deferredCalls.push(() => outputMethods.end(...args)) && response;
      const responseHead = headIfFirstWrite();
      hasResponseEnded = isEndAllowed;
      const result = isEndAllowed ? streamTracker.write(() => outputMethods.end(...args)) : deferEnd(args);
      recordWrite(responseHead, args);
      bodyController?.close();
      bodyController = undefined;
      return result;
    },
    destroy(error?: Error) {
      interruptBody();
      return destroy(error);
    },
  });

  /**
   * Delays the real `end` but makes the response look ended to the app, by ending a detached copy. The copy throws the
   * same errors that Node would, both for this call and for later changes.
   */
  function deferEnd(args: unknown[]): ServerResponse {
    const scratchResponse = createScratchResponse(response);
    Reflect.apply(scratchResponse.end, scratchResponse, withoutCallback(args));
    const restoreFns = [
      redirectToScratchResponse(response, scratchResponse),
      overrideMembers(response, { writeHead: scratchResponse.writeHead.bind(scratchResponse) }),
    ];
    deferredCalls = [...restoreFns, () => outputMethods.end(...args)];
    return response;
  }

  // If a piped source closes early and the client has disconnected, no error handler will complete the response.
  response.on("pipe", (sourceStream: Readable) =>
    sourceStream.once(
      "close",
      () => sourceStream.readableEnded === false && clientDisconnected.promise.then(interruptBody),
    ),
  );

  return {
    started: responseStarted.promise,
    fail: () => void (hasResponseStarted && interruptBody()),
    stop,
    release() {
      const callsToFlush = deferredCalls ?? [];
      deferredCalls = undefined;
      isEndAllowed = true;
      for (const deferredCall of callsToFlush) deferredCall();
    },
    afterEnd: (callback) => void (deferredCalls ? deferredCalls.push(callback) : callback()),
  };
}
