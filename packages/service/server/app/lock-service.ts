import { OpenAPIHono } from "@hono/zod-openapi";
import type { Context, Env, Hono, MiddlewareHandler } from "hono";
import { cors } from "hono/cors";
import { secureHeaders } from "hono/secure-headers";
import { requireAuth } from "../accounts/authenticate.ts";
import { formatUnexpectedError, toProblem } from "../instance/error-to-problem-details.ts";
import type { ServiceApp, ServiceEnv } from "../instance/handler-types.ts";
import { getService } from "../instance/service-state.ts";
import { clientClosedResponse } from "../locks/send-lease-or-release.ts";
import { checkNamespaceVariable, type LockServiceOptions } from "../options/options.ts";
import { Problem } from "../problem-response.ts";
import { bodyLimit, drainRejectedBody } from "../validate-input.ts";
import { observeRequest } from "./after-request-middleware.ts";
import { handleUnmatchedRoute, mountRoutes, throwNotFound } from "./mount-routes.ts";
import { mountOpenApiDocument } from "./openapi.ts";

/** Paths the service handles. All others belong to the parent app. */
const SERVICE_PATHS = ["/v1/*", "/healthz", "/metrics", "/openapi.json"];
const AUTHENTICATED_PATHS = ["/v1/*", "/metrics"];

/**
 * Creates the lock service as a Hono app with all API routes. Serve it standalone, or mount it:
 * `app.route("/", lockService(options))`.
 *
 * On Workers, the service needs the `enable_request_signal` compatibility flag to detect disconnects. It's on by default
 * with a `compatibility_date` of 2026-11-17 or later.
 *
 * @param options - The options, or a function that returns them from the request context. Use a function on Workers,
 * where bindings arrive with each request. Requests with equal options share service state.
 * @throws Problem `misconfigured` if the options are invalid. If `options` is a function, each request returns this
 * error as a 503 instead.
 */
export function lockService<E extends Env = Env>(
  options: LockServiceOptions | ((c: Context<E>) => LockServiceOptions),
): Hono<E> {
  const getOptions = typeof options === "function" ? options : () => options;
  if (typeof options !== "function") getService(options);

  const app = new OpenAPIHono<ServiceEnv>();
  app.onError((error, c) => {
    const problem = toProblem(error);
    if (problem.code === "internal" && c.req.raw.signal.aborted) {
      // The client disconnected while sending its body, which isn't a service failure.
      c.error = undefined;
      return clientClosedResponse();
    }
    // If `onEvent` is set, it receives the error in a `trouble` event, so don't log it here.
    if (problem.code === "internal" && !c.get("options")?.onEvent)
      console.error(`${new Date().toISOString()} ${formatUnexpectedError(error)}`);
    return problem.toResponse();
  });
  app.notFound(throwNotFound);
  const setRequestContext: MiddlewareHandler<ServiceEnv> = async (c, next) => {
    c.set("arrivedAt", performance.now());
    const serviceOptions = getOptions(c as unknown as Context<E>);
    c.set("options", serviceOptions);
    checkNamespaceVariable(serviceOptions, c.env as object | undefined);
    c.set("service", getService(serviceOptions));
    await next();
  };
  for (const path of SERVICE_PATHS)
    app.use(
      path,
      drainRejectedBody,
      securityHeaders(),
      disableCaching,
      setRequestContext,
      observeRequest,
      allowListedOrigins(),
      rejectMalformedPath,
    );
  app.use("/livez", securityHeaders(), disableCaching);
  for (const path of AUTHENTICATED_PATHS) app.use(path, requireAuth, bodyLimit);

  mountRoutes(app);
  mountOpenApiDocument(app);

  rejectUnsupportedMethods(app);
  for (const path of SERVICE_PATHS) app.all(path, handleUnmatchedRoute);
  return app as unknown as Hono<E>;
}

const disableCaching: MiddlewareHandler = async (c, next) => {
  await next();
  c.res.headers.set("cache-control", "no-store");
};

/** Rejects paths that aren't valid UTF-8. Decoding them would map multiple URLs to the same name. */
const rejectMalformedPath: MiddlewareHandler = async (c, next) => {
  try {
    if (c.req.url.includes("%")) decodeURIComponent(new URL(c.req.url).pathname);
  } catch {
    throw new Problem(
      "malformed-path",
      "Percent-encode the name as UTF-8, for example with encodeURIComponent.",
    );
  }
  await next();
};

const YEAR_SECONDS = 31_536_000;

/** If a browser displays an API response, it must not load, run, or embed anything. */
const COMMON_SECURITY_HEADERS = {
  contentSecurityPolicy: { defaultSrc: ["'none'"], frameAncestors: ["'none'"] },
  xFrameOptions: "DENY",
  overwrite: false,
};

function securityHeaders(): MiddlewareHandler {
  // HSTS applies to this host only, not its subdomains.
  const httpsHeaders = secureHeaders({
    ...COMMON_SECURITY_HEADERS,
    strictTransportSecurity: `max-age=${YEAR_SECONDS}`,
  });
  const httpHeaders = secureHeaders({ ...COMMON_SECURITY_HEADERS, strictTransportSecurity: false });
  return (c, next) => (c.req.url.startsWith("https:") ? httpsHeaders : httpHeaders)(c, next);
}

/** Returns 405 for unsupported methods on every path registered so far. */
function rejectUnsupportedMethods(app: ServiceApp): void {
  const methodsByPath = new Map<string, Set<string>>();
  for (const { method, path } of app.routes) {
    if (method === "ALL") continue;
    const allowedMethods = methodsByPath.get(path) ?? new Set();
    methodsByPath.set(path, allowedMethods.add(method));
    if (method === "GET") allowedMethods.add("HEAD");
  }
  for (const [path, allowedMethods] of methodsByPath) {
    const allow = [...allowedMethods].join(", ");
    app.all(path, () => {
      throw new Problem("method-not-allowed", `This path supports ${allow}.`, { headers: { allow } });
    });
  }
}

const DAY_SECONDS = 86_400;

function allowListedOrigins(): MiddlewareHandler<ServiceEnv> {
  return (c, next) => {
    const allowedOrigins = c.get("service").options.allowedOrigins ?? [];
    if (allowedOrigins.length === 0) return next();
    const isAllowed = (origin: string) =>
      allowedOrigins.includes(origin) || allowedOrigins.includes(`${origin.replace(/:\d+$/, "")}:*`);
    // This header lets a page detect HTTP/2. Over HTTP/2, browser tabs don't need to limit how many streams they open.
    const origin = c.req.header("origin");
    if (origin !== undefined && isAllowed(origin)) c.res.headers.set("timing-allow-origin", origin);
    // Allow all request headers. Tracing adds many different ones, and none grants permissions.
    return cors({
      origin: (origin) => (isAllowed(origin) ? origin : undefined),
      allowMethods: ["GET", "HEAD", "POST", "DELETE"],
      // Pages need these headers for retry delays and the reason a key was rejected. Everything else is in the body.
      exposeHeaders: ["Retry-After", "WWW-Authenticate", "RateLimit", "RateLimit-Policy"],
      maxAge: DAY_SECONDS,
    })(c, next);
  };
}
