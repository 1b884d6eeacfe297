import type { OutgoingHttpHeaders, ServerResponse } from "node:http";
import { overlay, showSpare, spareOf } from "./override-members.ts";

/** The methods that all response output passes through. Middleware may also override them on the response object. */
export type Output = Record<"writeHead" | "write" | "end", (...args: unknown[]) => unknown>;

export function outputOf(target: ServerResponse): Output {
  const { writeHead, write, end } = target as unknown as Output;
  return { writeHead: writeHead.bind(target), write: write.bind(target), end: end.bind(target) };
}

/** A fully buffered Holdfast response: a replay or a problem. */
export interface NodeResponseData {
  readonly status: number;
  readonly headers: OutgoingHttpHeaders;
  readonly body: Buffer;
}

/** @param added - Headers the framework collected for every response, such as CORS headers. */
export async function bufferResponse(
  response: Response,
  added: OutgoingHttpHeaders,
): Promise<NodeResponseData> {
  const body = Buffer.from(await response.arrayBuffer());
  const length = body.length > 0 && { "content-length": body.length };
  return {
    status: response.status,
    headers: { ...added, ...Object.fromEntries(response.headers), ...length },
    body,
  };
}

export function send(
  target: ServerResponse,
  output: Output,
  { status, headers, body }: NodeResponseData,
): void {
  for (const [name, value] of Object.entries(headers)) if (value !== undefined) target.setHeader(name, value);
  target.statusCode = status;
  output.writeHead(status);
  output.end(body);
}

/**
 * Responds to the client while the handler keeps running. The handler sees an unsent response and writes to it as
 * usual. That output is only recorded, so a retry can replay it.
 */
export function sendInstead(target: ServerResponse, output: Output, answer: NodeResponseData): void {
  const spare = spareOf(target);
  for (const name of target.getHeaderNames()) target.removeHeader(name);
  send(target, output, answer);

  showSpare(target, spare);
  const emit = target.emit.bind(target) as (...args: unknown[]) => boolean;
  overlay(target, {
    finished: false,
    // Loggers read the status on `finish` or `close`. Show them the status that was sent, not the handler's.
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
