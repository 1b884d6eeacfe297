import type { OutgoingHttpHeaders, ServerResponse } from "node:http";
import { headersOf } from "./override-members.ts";

/** The response status and headers the app set. Node may still reject them. */
export interface ResponseHead {
  readonly status: number;
  readonly headers: readonly (readonly unknown[])[];
}

/** @param writeHeadArgs - Headers can be an object, a list of pairs, or alternating names and values. */
export function readHead(target: ServerResponse, writeHeadArgs: readonly unknown[] = []): ResponseHead {
  const [status = target.statusCode] = writeHeadArgs;
  const headersArg = writeHeadArgs.find((argument) => typeof argument === "object");
  const list = Array.isArray(headersArg) && !Array.isArray(headersArg[0]) ? toPairs(headersArg) : headersArg;
  const addedHeaders = Array.isArray(list) ? list : Object.entries((list ?? {}) as OutgoingHttpHeaders);
  return { status: Number(status), headers: [...headersOf(target), ...addedHeaders] };
}

export function toHeaders(pairs: ResponseHead["headers"]): Headers {
  const headers = new Headers();
  for (const [name, value] of pairs)
    if (name && value !== undefined) headers.set(String(name), [value].flat().join(", "));
  return headers;
}

function toPairs(list: readonly unknown[]): unknown[][] {
  return list.flatMap((name, i) => (i % 2 === 0 ? [[name, list[i + 1]]] : []));
}
