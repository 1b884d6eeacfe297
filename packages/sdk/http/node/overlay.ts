import { ServerResponse } from "node:http";

/** Covers members of an object, also getters. Returns the function that uncovers them. */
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

/** Returns a response without a connection, which has the status and the headers of this one. */
export function spareOf(target: ServerResponse): ServerResponse {
  const spare = new ServerResponse(target.req);
  spare.statusCode = target.statusCode;
  for (const [name, value] of headersOf(target)) spare.setHeader(name, value);
  return spare;
}

/** Without the pseudo-headers of HTTP/2. */
export function headersOf(target: ServerResponse) {
  return Object.entries(target.getHeaders()).flatMap(([name, value]) =>
    value === undefined || name.startsWith(":") ? [] : [[name, value] as const],
  );
}

const HEADER_METHODS = [
  ...["setHeader", "setHeaders", "appendHeader", "removeHeader"],
  ...["getHeader", "getHeaders", "getHeaderNames", "hasHeader"],
] as const;

/** Lets the app see and change the spare's status and headers. Returns the function that ends this. */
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
