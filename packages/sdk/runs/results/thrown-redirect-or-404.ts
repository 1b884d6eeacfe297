// Web frameworks implement `redirect()` and `notFound()` by throwing. Thrown values are recognized by shape because
// this module doesn't import any framework.

/** A redirect or 404 thrown by a function. */
export interface ThrownAnswer {
  readonly status: number;
  /** The redirect URL. */
  readonly location?: string;
}

/** A stored redirect or 404, with everything needed to throw an equivalent value on replay. */
export type StoredRedirectOr404 = ThrownAnswer &
  (
    | { readonly form: "next"; readonly digest: string }
    /** React Router and Remix. */
    | { readonly form: "response"; readonly headers?: Readonly<Record<string, string>> }
    | { readonly form: "sveltekit" }
  );

export class ThrownRedirectOr404 {
  readonly thrown: unknown;
  readonly stored: StoredRedirectOr404;

  constructor(thrown: unknown, stored: StoredRedirectOr404) {
    this.thrown = thrown;
    this.stored = stored;
  }
}

const NOT_FOUND_STATUS = 404;
const NEXT_REDIRECT_PATTERN = /^NEXT_REDIRECT;\w+;(.*);(3\d\d);$/s;
/**
 * The digests that `notFound()` throws: the first in Next.js 15+, the second in earlier versions. `unauthorized()` and
 * `forbidden()` are excluded because they mean nothing was done.
 */
const NEXT_NOT_FOUND_DIGESTS: readonly unknown[] = ["NEXT_HTTP_ERROR_FALLBACK;404", "NEXT_NOT_FOUND"];
/** Set by React Router's `redirectDocument()` and `replace()`. Other headers, such as cookies, aren't stored. */
const NAVIGATION_HEADERS = ["x-remix-reload-document", "x-remix-replace"];

export function asRedirectOr404(thrownValue: unknown): ThrownRedirectOr404 | undefined {
  if (typeof thrownValue !== "object" || thrownValue === null) return undefined;
  const storedThrow =
    describeNextJsThrow(thrownValue) ??
    describeResponseThrow(thrownValue) ??
    describeSvelteKitThrow(thrownValue);
  return storedThrow && new ThrownRedirectOr404(thrownValue, storedThrow);
}

function describeNextJsThrow({ digest }: { digest?: unknown }): StoredRedirectOr404 | undefined {
  if (typeof digest !== "string") return undefined;
  if (NEXT_NOT_FOUND_DIGESTS.includes(digest)) return { form: "next", digest, status: NOT_FOUND_STATUS };
  if (!digest.startsWith("NEXT_REDIRECT;")) return undefined;
  const [, location, status = 307] = NEXT_REDIRECT_PATTERN.exec(digest) ?? [];
  return { form: "next", digest, status: Number(status), ...(location !== undefined && { location }) };
}

function describeResponseThrow(thrownValue: {
  type?: unknown;
  init?: ResponseInit | null;
}): StoredRedirectOr404 | undefined {
  // React Router's `data(…, { status: 404 })`.
  if (thrownValue.type === "DataWithResponseInit" && thrownValue.init?.status === NOT_FOUND_STATUS)
    return { form: "response", status: NOT_FOUND_STATUS };
  // A response with a URL came from `fetch`. Throwing one means that an outgoing request failed, so it isn't a success.
  if (!(thrownValue instanceof Response) || thrownValue.url !== "") return undefined;
  const { status, headers } = thrownValue;
  const location = headers.get("location");
  if (isRedirect(status) && location !== null) {
    const navigationHeaders = [...headers].filter(([name]) => NAVIGATION_HEADERS.includes(name));
    return { form: "response", status, location, headers: Object.fromEntries(navigationHeaders) };
  }
  return status === NOT_FOUND_STATUS ? { form: "response", status } : undefined;
}

/**
 * Recognizes SvelteKit's thrown objects by shape, because minification changes their class names. They don't extend
 * Error, and they have exactly the fields checked below.
 */
function describeSvelteKitThrow(thrownValue: {
  status?: unknown;
  location?: unknown;
}): StoredRedirectOr404 | undefined {
  if (thrownValue instanceof Error) return undefined;
  const { status, location } = thrownValue;
  // Check this first, because listing the keys of a buffer allocates a string per byte.
  if (typeof status !== "number") return undefined;
  const fieldNames = Object.keys(thrownValue).sort().join();
  if (fieldNames === "location,status" && isRedirect(status) && typeof location === "string")
    return { form: "sveltekit", status, location };
  const isClassInstance = Object.getPrototypeOf(thrownValue) !== Object.prototype;
  if (fieldNames === "body,status" && status === NOT_FOUND_STATUS && isClassInstance)
    return { form: "sveltekit", status };
  return undefined;
}

function isRedirect(status: unknown): status is number {
  return typeof status === "number" && status >= 300 && status <= 308;
}

export function toThrownResponse({ status, location }: StoredRedirectOr404): ThrownAnswer {
  return { status, ...(location !== undefined && { location }) };
}

/** Returns the value to throw on replay, so later callers get the same redirect or 404. */
export function recreateThrow(storedThrow: StoredRedirectOr404): unknown {
  const { status, location } = storedThrow;
  if (storedThrow.form === "next") {
    const message = location === undefined ? storedThrow.digest : "NEXT_REDIRECT";
    return Object.assign(new Error(message), { digest: storedThrow.digest });
  }
  if (storedThrow.form === "response")
    return new Response(null, {
      status,
      headers: location === undefined ? {} : { ...storedThrow.headers, location },
    });
  const message =
    'An earlier call with this key ended with SvelteKit\'s redirect() or error(). Pass the "rethrow" option to ' +
    "once() so SvelteKit recognizes the replay.";
  return Object.assign(new Error(message), { status, location });
}
