import { routes, scopeOf } from "../../protocol/index.ts";
import { listAudit } from "../accounts/audit.ts";
import { createKey, listKeys, me, revokeKey } from "../accounts/key-routes.ts";
import { checkName, needScope } from "../accounts/permissions.ts";
import { history } from "../history/find-events.ts";
import { events } from "../history/live-stream.ts";
import type { Handler, Handlers, Route, ServiceApp, ServiceContext } from "../instance/context.ts";
import { jobHandlers } from "../jobs/routes.ts";
import * as acquiring from "../locks/acquire.ts";
import { breakLock, resize } from "../locks/admin.ts";
import { inspect, nodes } from "../locks/inspect.ts";
import * as holding from "../locks/leases.ts";
import { list } from "../locks/list.ts";
import { wakeUps } from "../locks/wake-ups.ts";
import { watch, watchOnce } from "../locks/watch.ts";
import { metrics } from "../overview/metrics.ts";
import { overview } from "../overview/overview.ts";
import { stuck } from "../overview/stuck.ts";
import { Problem } from "../problem.ts";
import { check, readBody, readQuery } from "../validate.ts";
import { health } from "./health.ts";

export function mountRoutes(app: ServiceApp): void {
  const handlers: Handlers = {
    ...acquiring,
    ...holding,
    inspect,
    list,
    nodes,
    health,
    wakeUps,
    watch,
    watchOnce,
    ...jobHandlers,
    break: breakLock,
    resize,
    alive: (c) => c.json({ status: "ok" }),
    me,
    createKey,
    keys: listKeys,
    revokeKey,
    audit: listAudit,
    history,
    events,
    overview,
    metrics,
    stuck,
  };
  for (const [name, route] of Object.entries(routes))
    mount(app, route, handlers[name as keyof Handlers] as Handler<never>);
}

type Params = Readonly<Record<string, string>>;
type Answer = (c: ServiceContext, params: Params) => Promise<Response>;

/**
 * Handlers by method and path. `answerUnknown` uses this to route a request when a proxy has decoded the slashes in its
 * lock or job name.
 */
const answers = /* @__PURE__ */ new Map<string, Answer>();

function mount(app: ServiceApp, route: Route, handler: Handler<never>): void {
  const { params, query, body } = route.request ?? {};
  const schema = body?.content["application/json"]?.schema;
  app.openAPIRegistry.registerPath(route);
  const answer: Answer = async (c, inPath) => {
    needScope(c, scopeOf(route));
    const { given, url } = givenNames(c.req.url, inPath);
    const input = {
      params: params && check(params, given, "path"),
      query: query && readQuery(url, query),
    };
    const { name } = (input.params ?? {}) as { name?: string };
    if (name !== undefined) {
      c.set("name", name);
      checkName(c, name);
    }
    return handler(c, { ...input, body: schema && (await readBody(c.req.raw, schema)) } as never);
  };
  answers.set(`${route.method} ${route.path}`, answer);
  // Use plain `:name` parameters. A regex on even one of them would stop Hono from using its fast router for any route.
  app.on(route.method, route.path.replace(/\{(\w+)\}/, ":$1"), (c) => answer(c, c.req.param()));
}

/**
 * Returns the path parameters and URL. If the name in the path is `-`, moves the real name out of the query. Clients
 * use that form because proxies may rewrite paths but not queries.
 */
function givenNames(url: string, inPath: Params): { readonly given: Params; readonly url: string } {
  const [parameter] = Object.keys(inPath);
  if (parameter === undefined || inPath[parameter] !== "-") return { given: inPath, url };
  const rest = new URL(url);
  const name = rest.searchParams.get(parameter);
  if (name === null) return { given: inPath, url };
  rest.searchParams.delete(parameter);
  return { given: { ...inPath, [parameter]: name }, url: rest.href };
}

/**
 * Handles requests that matched no route, either because a proxy decoded the slashes in a name or because the name is
 * empty. Identifies the intended route from the method and the path suffix, and calls that route's handler. If the name
 * is empty, the handler rejects it as invalid.
 */
export async function answerUnknown(c: ServiceContext): Promise<Response> {
  const method = c.req.method === "HEAD" ? "get" : c.req.method.toLowerCase();
  const { pathname } = new URL(c.req.url);
  for (const route of Object.values(routes) as Route[]) {
    const [before = "", parameter = "", after = ""] = route.path.split(/\{(name|job)\}/);
    const start = pathname.indexOf(before) + before.length;
    const name = pathname.slice(start, pathname.length - after.length);
    const isMeant =
      route.method === method && parameter !== "" && pathname.includes(before) && pathname.endsWith(after);
    const isName = name === "" ? after !== "" : /^[^/]+(\/[^/]+)+$/.test(name);
    if (!isMeant || !isName) continue;
    c.set("route", route.path);
    const answer = answers.get(`${method} ${route.path}`);
    if (answer) return answer(c, { [parameter]: decodeURIComponent(name) });
  }
  return refuseUnknown();
}

export function refuseUnknown(): never {
  throw new Problem("not-found", "No route matches this path. GET /openapi.json lists all routes.");
}
