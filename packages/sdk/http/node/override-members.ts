import { ServerResponse } from "node:http";

/** Overrides an object's members, including getters. Returns a function that restores them. */
export function overlay(target: object, members: object): () => void {
  const covered = Object.keys(members).map(
    (key) => [key, Object.getOwnPropertyDescriptor(target, key)] as const,
  );
  Object.defineProperties(target, Object.getOwnPropertyDescriptors(members));
  return () => {
    for (const [key, before] of covered)
      if (before) Object.defineProperty(target, key, before);
      else Reflect.deleteProperty(target, key);
  };
}

export function spareOf(target: ServerResponse): ServerResponse {
  const spare = new ServerResponse(target.req);
  spare.statusCode = target.statusCode;
  for (const [name, value] of headersOf(target)) spare.setHeader(name, value);
  return spare;
}

export function headersOf(target: ServerResponse) {
  return Object.entries(target.getHeaders()).flatMap(([name, value]) =>
    value === undefined || name.startsWith(":") ? [] : [[name, value] as const],
  );
}

const HEADER_METHODS = [
  ...["setHeader", "setHeaders", "appendHeader", "removeHeader"],
  ...["getHeader", "getHeaders", "getHeaderNames", "hasHeader"],
] as const;

/** Redirects the app's status and header access to `spare`. Returns an undo function. */
export function showSpare(target: ServerResponse, spare: ServerResponse): () => void {
  return overlay(target, {
    ...Object.fromEntries(HEADER_METHODS.map((name) => [name, Reflect.get(spare, name).bind(spare)])),
    get headersSent() {
      return spare.headersSent;
    },
    get writableEnded() {
      return spare.writableEnded;
    },
    get statusCode() {
      return spare.statusCode;
    },
    set statusCode(status) {
      spare.statusCode = status;
    },
  });
}
