import { ServerResponse } from "node:http";

/** Overrides an object's members, including getters. Returns a function that restores them. */
export function overrideMembers(target: object, overrides: object): () => void {
  const originalDescriptors = Object.keys(overrides).map(
    (key) => [key, Object.getOwnPropertyDescriptor(target, key)] as const,
  );
  Object.defineProperties(target, Object.getOwnPropertyDescriptors(overrides));
  return () => {
    for (const [key, descriptor] of originalDescriptors)
      if (descriptor) Object.defineProperty(target, key, descriptor);
      else Reflect.deleteProperty(target, key);
  };
}

export function createScratchResponse(target: ServerResponse): ServerResponse {
  const scratchResponse = new ServerResponse(target.req);
  scratchResponse.statusCode = target.statusCode;
  for (const [name, value] of headersOf(target)) scratchResponse.setHeader(name, value);
  return scratchResponse;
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

/** Redirects the app's status and header access to `scratchResponse`. Returns an undo function. */
export function redirectToScratchResponse(
  target: ServerResponse,
  scratchResponse: ServerResponse,
): () => void {
  return overrideMembers(target, {
    ...Object.fromEntries(
      HEADER_METHODS.map((name) => [name, Reflect.get(scratchResponse, name).bind(scratchResponse)]),
    ),
    get headersSent() {
      return scratchResponse.headersSent;
    },
    get writableEnded() {
      return scratchResponse.writableEnded;
    },
    get statusCode() {
      return scratchResponse.statusCode;
    },
    set statusCode(status) {
      scratchResponse.statusCode = status;
    },
  });
}
