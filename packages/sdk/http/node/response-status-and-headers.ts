import type { OutgoingHttpHeaders, ServerResponse } from "node:http";
import { headersOf } from "./patch-response-object.ts";

/** The response status and headers the app set. Node may still reject them. */
export interface ResponseHead {
  readonly status: number;
  readonly headers: readonly (readonly unknown[])[];
}

/** @param writeHeadArgs - Headers can be an object, a list of pairs, or alternating names and values. */
export function readResponseHead(
  response: ServerResponse,
  writeHeadArgs: readonly unknown[] = [],
): ResponseHead {
  const [status = response.statusCode] = writeHeadArgs;
  const headersArg = writeHeadArgs.find((argument) => typeof argument === "object");
  const pairsOrObject =
    Array.isArray(headersArg) && !Array.isArray(headersArg[0]) ? toPairs(headersArg) : headersArg;
  const addedHeaders = Array.isArray(pairsOrObject)
    ? pairsOrObject
    : Object.entries((pairsOrObject ?? {}) as OutgoingHttpHeaders);
  return { status: Number(status), headers: [...headersOf(response), ...addedHeaders] };
}

/** Returns `NaN` if there's no Content-Length. */
export function contentLengthOf({ headers }: ResponseHead): number {
  return Number(headers.filter(([name]) => /^content-length$/i.test(String(name))).at(-1)?.[1]);
}

export function toHeaders(pairs: ResponseHead["headers"]): Headers {
  const headers = new Headers();
  for (const [name, value] of pairs)
    if (name && value !== undefined) headers.set(String(name), [value].flat().join(", "));
  return headers;
}

function toPairs(flatHeaders: readonly unknown[]): unknown[][] {
  return flatHeaders.flatMap((name, i) => (i % 2 === 0 ? [[name, flatHeaders[i + 1]]] : []));
}
