import type { OutgoingHttpHeaders, ServerResponse } from "node:http";
import { overlay, showSpare, spareOf } from "./overlay.ts";

/** The methods through which all of a response passes. Middleware replaces them on the object, too. */
export type Output = Record<"writeHead" | "write" | "end", (...args: unknown[]) => unknown>;

/** Returns the methods that a response has now. */
export function outputOf(target: ServerResponse): Output {
  const { writeHead, write, end } = target as unknown as Output;
  return { writeHead: writeHead.bind(target), write: write.bind(target), end: end.bind(target) };
}

/** A response of ours, read to its end: a replay or a problem. */
export interface Answer {
  readonly status: number;
  readonly headers: OutgoingHttpHeaders;
  readonly body: Buffer;
}

/** @param added - Headers that the framework has collected for any response, such as those of CORS. */
export async function readAnswer(response: Response, added: OutgoingHttpHeaders): Promise<Answer> {
  const body = Buffer.from(await response.arrayBuffer());
  const length = body.length > 0 && { "content-length": body.length };
  return {
    status: response.status,
    headers: { ...added, ...Object.fromEntries(response.headers), ...length },
    body,
  };
}

export function send(target: ServerResponse, output: Output, { status, headers, body }: Answer): void {
  for (const [name, value] of Object.entries(headers)) if (value !== undefined) target.setHeader(name, value);
  target.statusCode = status;
  output.writeHead(status);
  output.end(body);
}

/**
 * Answers the caller while the handler goes on. To the handler nothing has been sent, so it gives its response as usual,
 * and a retry gets that. It goes nowhere but into the recording.
 */
export function sendInstead(target: ServerResponse, output: Output, answer: Answer): void {
  const spare = spareOf(target);
  for (const name of target.getHeaderNames()) target.removeHeader(name);
  send(target, output, answer);

  showSpare(target, spare);
  const emit = target.emit.bind(target) as (...args: unknown[]) => boolean;
  overlay(target, {
    finished: false,
    // Loggers read the status when the answer has left, and must not see the handler's.
    emit(event: string, ...args: unknown[]) {
      if (event !== "finish" && event !== "close") return emit(event, ...args);
      const uncover = overlay(target, { statusCode: answer.status });
      const hadListeners = emit(event, ...args);
      uncover();
      return hadListeners;
    },
  });
  output.writeHead = (...args) => Reflect.apply(spare.writeHead, spare, args) && target;
  output.write = (...args) => {
    if (!spare.headersSent) spare.writeHead(spare.statusCode);
    callBack(args);
    return true;
  };
  output.end = (...args) => {
    spare.end();
    callBack(args);
    return target;
  };
}

export function callBack(args: readonly unknown[]): void {
  const callback = args.find((argument) => typeof argument === "function");
  if (callback) setImmediate(() => callback());
}

export function withoutCallback(args: readonly unknown[]): unknown[] {
  return args.filter((argument) => typeof argument !== "function");
}
