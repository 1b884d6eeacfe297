import { routes, scopeOf } from "../../protocol/index.ts";
import { createKey, listKeys, me, revokeKey, withdrawKey } from "../accounts/api-key-routes.ts";
import { listAudit } from "../accounts/audit-log.ts";
import { checkName, requireScope } from "../accounts/permissions.ts";
import { oncePerRequest } from "../accounts/repeated-requests.ts";
import { history } from "../history/find-events.ts";
import { streamEvents } from "../history/live-event-stream.ts";
import type { Handler, Handlers, Route, ServiceApp, ServiceContext } from "../instance/handler-types.ts";
import { jobHandlers } from "../jobs/routes.ts";
import * as acquiring from "../locks/acquire.ts";
import { capDefaultTtl } from "../locks/default-ttl.ts";
import { breakLock, resize } from "../locks/force-release-and-resize.ts";
import { inspect, listNodes } from "../locks/inspect.ts";
import * as holding from "../locks/lease-handlers.ts";
import { listLocks } from "../locks/list.ts";
import { wakeUps } from "../locks/wake-up-stream.ts";
import { watch, watchOnce } from "../locks/watch.ts";
import { getOverview } from "../overview/lock-stats-endpoint.ts";
import { getMetrics } from "../overview/metrics-endpoint.ts";
import { listStuck } from "../overview/stuck-locks-and-jobs.ts";
import { Problem } from "../problem-response.ts";
import { parseOrThrow, readBody, readQuery } from "../validate-input.ts";
import { checkHealth } from "./health-check.ts";

export function mountRoutes(app: ServiceApp): void {
  const handlers: Handlers = {
    ...acquiring,
    ...holding,
    inspect,
    list: listLocks,
    nodes: listNodes,
    health: checkHealth,
    wakeUps,
    watch,
    watchOnce,
    ...jobHandlers,
    forgetKey: oncePerRequest(jobHandlers.forgetKey),
    removeJob: oncePerRequest(jobHandlers.removeJob),
    runAgain: oncePerRequest(jobHandlers.runAgain),
    runManyAgain: oncePerRequest(jobHandlers.runManyAgain),
    break: oncePerRequest(breakLock),
    resize: oncePerRequest(resize),
    alive: (c) => c.json({ status: "ok" }),
    me,
    createKey,
    keys: listKeys,
    withdrawKey: oncePerRequest(withdrawKey),
    revokeKey: oncePerRequest(revokeKey),
    audit: listAudit,
    history,
    events: streamEvents,
    overview: getOverview,
    metrics: getMetrics,
    stuck: listStuck,
  };
  for (const [name, route] of Object.entries(routes))
    mountRoute(app, route, handlers[name as keyof Handlers] as Handler<never>);
}

type PathParams = Readonly<Record<string, string>>;
type RouteHandler = (c: ServiceContext, params: PathParams) => Promise<Response>;

/**
 * Handlers by method and path. `handleUnmatchedRoute` uses this to route a request when a proxy has decoded the slashes
 * in its lock or job name.
 */
const routeHandlers = /* @__PURE__ */ new Map<string, RouteHandler>();

function mountRoute(app: ServiceApp, route: Route, handler: Handler<never>): void {
  const { params, query, body } = route.request ?? {};
  const bodySchema = body?.content["application/json"]?.schema;
  app.openAPIRegistry.registerPath(route);
  const routeHandler: RouteHandler = async (c, pathParams) => {
    requireScope(c, scopeOf(route));
    const { rawParams, url } = resolvePathParams(c.req.url, pathParams);
    const input = {
      params: params && parseOrThrow(params, rawParams, "path"),
      query: query && readQuery(url, query),
    };
    const { name } = (input.params ?? {}) as { name?: string };
    if (name !== undefined) {
      c.set("name", name);
      checkName(c, name);
    }
    const parsedBody = bodySchema && (await readBody(c.req.raw, capDefaultTtl(bodySchema, c.var.principal)));
    return handler(c, { ...input, body: parsedBody } as never);
  };
  routeHandlers.set(`${route.method} ${route.path}`, routeHandler);
  // Use plain `:name` parameters. A regex on even one of them would stop Hono from using its fast router for any route.
  app.on(route.method, route.path.replace(/\{(\w+)\}/, ":$1"), (c) => routeHandler(c, c.req.param()));
}

/**
 * Returns the path parameters and URL. If the name in the path is `-`, moves the real name out of the query. Clients
 * use that form because proxies may rewrite paths but not queries.
 */
function resolvePathParams(
  url: string,
  pathParams: PathParams,
): { readonly rawParams: PathParams; readonly url: string } {
  const [paramName] = Object.keys(pathParams);
  if (paramName === undefined || pathParams[paramName] !== "-") return { rawParams: pathParams, url };
  const parsedUrl = new URL(url);
  const name = parsedUrl.searchParams.get(paramName);
  if (name === null) return { rawParams: pathParams, url };
  parsedUrl.searchParams.delete(paramName);
  return { rawParams: { ...pathParams, [paramName]: name }, url: parsedUrl.href };
}

/**
 * Handles requests that matched no route, either because a proxy decoded the slashes in a name or because the name is
 * empty. Identifies the intended route from the method and the path suffix, and calls that route's handler. If the name
 * is empty, the handler rejects it as invalid.
 */
export async function handleUnmatchedRoute(c: ServiceContext): Promise<Response> {
  const method = c.req.method === "HEAD" ? "get" : c.req.method.toLowerCase();
  const { pathname } = new URL(c.req.url);
  for (const route of Object.values(routes) as Route[]) {
    const [pathPrefix = "", paramName = "", pathSuffix = ""] = route.path.split(/\{(name|job)\}/);
    const nameStart = pathname.indexOf(pathPrefix) + pathPrefix.length;
    const name = pathname.slice(nameStart, pathname.length - pathSuffix.length);
    const matchesRoute =
      route.method === method &&
      paramName !== "" &&
      pathname.includes(pathPrefix) &&
      pathname.endsWith(pathSuffix);
    const couldBeName = name === "" ? pathSuffix !== "" : /^[^/]+(\/[^/]+)+$/.test(name);
    if (!matchesRoute || !couldBeName) continue;
    c.set("route", route.path);
    const routeHandler = routeHandlers.get(`${method} ${route.path}`);
    if (routeHandler) return routeHandler(c, { [paramName]: decodeURIComponent(name) });
  }
  return throwNotFound();
}

export function throwNotFound(): never {
  throw new Problem("not-found", "No route matches this path. GET /openapi.json lists all routes.");
}
