// Transparent middleware reads the response but never withholds it, so it doesn't prevent a replay.

export interface Middleware {
  readonly name: string;
  /** The original, if Hono wrapped it for a mounted app's `onError`. */
  readonly __COMPOSED_HANDLER?: Middleware;
}

/** Hono's middleware can only be recognized by name, so minified ones are missed, and an app's namesakes match. */
const HONO_MIDDLEWARE_NAMES = [
  ...["appendTrailingSlash", "bodyLimit", "cache", "compress", "cors", "etag", "logger", "methodNotAllowed"],
  ...["poweredBy", "prettyJSON", "secureHeaders", "timeout", "timing", "trimTrailingSlash"],
];
/** Bundlers make names unique, as in `cors2` or `cors$1`. */
const BUNDLER_SUFFIX = /\$?\d+$/;

const ownMiddleware = new WeakSet<Middleware>();

export function markTransparent<M extends Middleware>(middleware: M): M {
  ownMiddleware.add(middleware);
  return middleware;
}

export function isTransparent(middleware: Middleware): boolean {
  return (
    ownMiddleware.has(middleware) ||
    HONO_MIDDLEWARE_NAMES.includes(middleware.name.replace(BUNDLER_SUFFIX, ""))
  );
}
