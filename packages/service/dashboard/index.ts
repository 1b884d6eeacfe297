import { type Context, type Env, Hono } from "hono";

/**
 * Restricts scripts and requests to this origin, because lock names and metadata come from untrusted clients. Even if a
 * page rendered one as markup, the markup couldn't run code or send data elsewhere.
 */
const CONTENT_SECURITY_POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";

const PAGE_HEADERS: Readonly<Record<string, string>> = {
  "content-security-policy": CONTENT_SECURITY_POLICY,
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "permissions-policy": "camera=(), geolocation=(), microphone=(), payment=(), usb=()",
  "referrer-policy": "no-referrer",
  "x-content-type-options": "nosniff",
  "x-frame-options": "DENY",
  "cache-control": "no-store",
};

/** Scripts, styles, and images have content-hashed filenames. */
const ASSET_HEADERS: Readonly<Record<string, string>> = {
  ...PAGE_HEADERS,
  "cache-control": "public, max-age=31536000, immutable",
};

/**
 * Returns one of the dashboard's static files, or a 404 for unknown paths. The request path is relative to
 * `holdfast/dashboard/site/`, such as `/index.html`. `c` is the page request's context, including the platform
 * bindings.
 */
export type FetchAsset<E extends Env = Env> = (
  request: Request,
  c: Context<E>,
) => Response | Promise<Response>;

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  css: "text/css; charset=utf-8",
  html: "text/html; charset=utf-8",
  js: "text/javascript; charset=utf-8",
  svg: "image/svg+xml",
};

/**
 * Serves the dashboard at `/` and the API reference at `/docs`. Mount it at the root alongside the lock service,
 * because the pages call the same origin. Its Content-Security-Policy allows only this site's own files, and blocks
 * inline code and framing. Pages are never cached, and assets, whose names are content-hashed, are cached forever. Other
 * paths fall through to your app.
 *
 * For the example's `ASSETS` binding, set `assets` in `wrangler.jsonc` to
 * `{ "directory": "node_modules/holdfast/dist/site", "binding": "ASSETS", "html_handling": "none", "run_worker_first": true }`.
 *
 * @param fetchAsset - Returns the site's files, from static assets on Workers or from the package directory elsewhere.
 * @example
 * ```ts
 * app.route("/", pages((request, c) => c.env.ASSETS.fetch(request)));
 * ```
 */
export function pages<E extends Env = Env>(fetchAsset: FetchAsset<E>): Hono<E> {
  const app = new Hono<E>();
  const serveFile = (path: string, headers: Readonly<Record<string, string>>) => async (c: Context<E>) => {
    const response = await fetchAsset(new Request(new URL(path, c.req.url)), c);
    if (!response.ok) {
      await response.body?.cancel();
      return c.notFound();
    }
    const contentType = CONTENT_TYPES[path.slice(path.lastIndexOf(".") + 1)];
    // Discard any headers that the asset server added.
    return new Response(response.body, {
      headers: contentType === undefined ? headers : { ...headers, "content-type": contentType },
    });
  };

  app.get("/", serveFile("/index.html", PAGE_HEADERS));
  app.get("/docs", serveFile("/docs.html", PAGE_HEADERS));
  app.get("/assets/:file{[\\w.-]+}", (c) => serveFile(`/assets/${c.req.param("file")}`, ASSET_HEADERS)(c));
  return app;
}
