import { type OutgoingHttpHeaders, ServerResponse } from "node:http";
import type { Output } from "./recording.ts";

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

const HEADER_METHODS = [
  ...["setHeader", "setHeaders", "appendHeader", "removeHeader"],
  ...["getHeader", "getHeaders", "getHeaderNames", "hasHeader"],
] as const;

/**
 * Answers the caller while the handler goes on. To the handler nothing has been sent, so it gives its response as usual,
 * and a retry gets that. It goes nowhere but into the recording.
 */
export function sendInstead(target: ServerResponse, output: Output, answer: Answer): void {
  const spare = new ServerResponse(target.req);
  spare.statusCode = target.statusCode;
  for (const [name, value = ""] of Object.entries(target.getHeaders())) {
    spare.setHeader(name, value);
    target.removeHeader(name);
  }
  send(target, output, answer);

  for (const name of HEADER_METHODS) Reflect.set(target, name, Reflect.get(spare, name).bind(spare));
  for (const name of ["headersSent", "writableEnded"] as const)
    Object.defineProperty(target, name, { get: () => spare[name], configurable: true });
  // Loggers read the status when the answer has left, and must not see the handler's.
  target.statusCode = spare.statusCode;
  target.prependOnceListener("finish", () => {
    spare.statusCode = target.statusCode;
    target.statusCode = answer.status;
  });
  target.once("finish", () => {
    target.statusCode = spare.statusCode;
  });
  output.writeHead = () => (spare.headersSent ? target : spare.writeHead(spare.statusCode) && target);
  output.write = (...args) => {
    callBack(args);
    return true;
  };
  output.end = (...args) => {
    spare.end();
    callBack(args);
    return target;
  };
}

function callBack(args: readonly unknown[]): void {
  const callback = args.at(-1);
  if (typeof callback === "function") queueMicrotask(() => callback());
}
