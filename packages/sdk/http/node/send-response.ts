import type { OutgoingHttpHeaders, ServerResponse } from "node:http";
import {
  createScratchResponse,
  overrideMembers,
  redirectToScratchResponse,
} from "./patch-response-object.ts";

/** The methods that all response output passes through. Middleware may also override them on the response object. */
export type OutputMethods = Record<"writeHead" | "write" | "end", (...args: unknown[]) => unknown>;

export function bindOutputMethods(nodeResponse: ServerResponse): OutputMethods {
  const { writeHead, write, end } = nodeResponse as unknown as OutputMethods;
  return {
    writeHead: writeHead.bind(nodeResponse),
    write: write.bind(nodeResponse),
    end: end.bind(nodeResponse),
  };
}

/** A fully buffered Holdfast response: a replay or a problem. */
export interface NodeResponseData {
  readonly status: number;
  readonly headers: OutgoingHttpHeaders;
  readonly body: Buffer;
}

/** @param frameworkHeaders - Headers the framework collected for every response, such as CORS headers. */
export async function bufferResponse(
  response: Response,
  frameworkHeaders: OutgoingHttpHeaders,
): Promise<NodeResponseData> {
  const body = Buffer.from(await response.arrayBuffer());
  const lengthHeader = body.length > 0 && { "content-length": body.length };
  return {
    status: response.status,
    headers: { ...frameworkHeaders, ...Object.fromEntries(response.headers), ...lengthHeader },
    body,
  };
}

export function sendResponse(
  nodeResponse: ServerResponse,
  outputMethods: OutputMethods,
  { status, headers, body }: NodeResponseData,
): void {
  for (const [name, value] of Object.entries(headers))
    if (value !== undefined) nodeResponse.setHeader(name, value);
  nodeResponse.statusCode = status;
  outputMethods.writeHead(status);
  outputMethods.end(body);
}

/**
 * Responds to the client while the handler keeps running. The handler sees an unsent response and writes to it as
 * usual. That output is only recorded, so a retry can replay it.
 */
export function sendInsteadOfHandler(
  nodeResponse: ServerResponse,
  outputMethods: OutputMethods,
  responseData: NodeResponseData,
): void {
  const scratchResponse = createScratchResponse(nodeResponse);
  for (const name of nodeResponse.getHeaderNames()) nodeResponse.removeHeader(name);
  sendResponse(nodeResponse, outputMethods, responseData);

  redirectToScratchResponse(nodeResponse, scratchResponse);
  const emit = nodeResponse.emit.bind(nodeResponse) as (...args: unknown[]) => boolean;
  overrideMembers(nodeResponse, {
    finished: false,
    // Loggers read the status on `finish` or `close`. Show them the status that was sent, not the handler's.
    emit(event: string, ...args: unknown[]) {
      if (event !== "finish" && event !== "close") return emit(event, ...args);
      const restore = overrideMembers(nodeResponse, { statusCode: responseData.status });
      const hadListeners = emit(event, ...args);
      restore();
      return hadListeners;
    },
  });
  outputMethods.writeHead = (...args) =>
    Reflect.apply(scratchResponse.writeHead, scratchResponse, args) && nodeResponse;
  outputMethods.write = (...args) => {
    if (!scratchResponse.headersSent) scratchResponse.writeHead(scratchResponse.statusCode);
    scheduleCallback(args);
    return true;
  };
  outputMethods.end = (...args) => {
    scratchResponse.end();
    scheduleCallback(args);
    return nodeResponse;
  };
}

export function scheduleCallback(args: readonly unknown[]): void {
  const callback = args.find((argument) => typeof argument === "function");
  if (callback) setImmediate(() => callback());
}

export function withoutCallback(args: readonly unknown[]): unknown[] {
  return args.filter((argument) => typeof argument !== "function");
}
