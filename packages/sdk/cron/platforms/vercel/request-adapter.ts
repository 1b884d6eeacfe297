import { invalid } from "../../../core/errors.ts";
import {
  type NodeRequest,
  type NodeResponse,
  toWebRequest,
  waitForNodeClose,
  waitForNodeEnd,
  writeResponse,
} from "./node-request-adapter.ts";

// Each framework passes requests to routes differently. None is imported here, so they're detected by shape.

/** The part of a `Request` that identifies a delivery. */
export interface WebRequest {
  readonly url: string;
  readonly method?: string | undefined;
  readonly headers: Headers;
}

/** The first argument of a route that returns a `Response`. */
type ResponseRouteInput =
  | WebRequest // Next.js App Router and plain Vercel functions
  | { readonly request: WebRequest } // SvelteKit, Astro, React Router
  | { readonly req: WebRequest } // h3 2
  | { readonly req: { readonly raw: WebRequest } } // Hono
  | { readonly node: { readonly req: NodeRequest } }; // h3 1

/** The first argument of any route. Next.js Pages Router and Express routes take `(req, res)`. */
export type RouteInput = ResponseRouteInput | NodeRequest;

/** What a route returns when Holdfast responds. `(req, res)` routes write to `res` and return nothing. */
export type RouteResponse<Input> = [Input] extends [ResponseRouteInput]
  ? Response
  : [Input] extends [NodeRequest]
    ? undefined
    : Response;

export interface RequestAdapter {
  readonly request: WebRequest;
  /** The status the handler set on the framework's response object. */
  status(): number | undefined;
  /** Whether the handler has started sending that response. */
  hasResponded(): boolean;
  /** Resolves when a `(req, res)` handler has responded, which may be after it returns. Call it before the handler. */
  ended(): Promise<void>;
  /** Resolves when a `(req, res)` handler's connection closes. */
  closed(): Promise<void>;
  /** Sends the response and returns what the route must return. */
  answer(response: Response): Promise<Response | undefined>;
}

/** Properties these arguments might have. Each is checked before use. */
interface RouteArgumentFields {
  readonly headers?: unknown;
  readonly request?: unknown;
  readonly req?: { readonly raw?: unknown };
  readonly res?: { readonly status?: number };
  readonly node?: { readonly req?: NodeRequest; readonly res?: unknown };
}

/** @throws HoldfastError `invalid-argument` if these aren't a route's arguments. */
export function createRequestAdapter(
  apiName: string,
  [firstArg, secondArg]: readonly unknown[],
): RequestAdapter {
  const routeArgument = (firstArg ?? {}) as RouteArgumentFields;
  if (isWebRequest(routeArgument)) return createFetchAdapter(routeArgument);
  if (isWebRequest(routeArgument.request)) return createFetchAdapter(routeArgument.request);
  if (isWebRequest(routeArgument.req))
    return { ...createFetchAdapter(routeArgument.req), status: () => routeArgument.res?.status };
  if (isWebRequest(routeArgument.req?.raw)) return createFetchAdapter(routeArgument.req.raw);
  const { req, res } = routeArgument.node ?? {};
  if (req && isNodeResponse(res)) return createNodeAdapter(req, res);
  if (routeArgument.headers && isNodeResponse(secondArg))
    return {
      ...createNodeAdapter(routeArgument as NodeRequest, secondArg),
      ended: () => waitForNodeEnd(secondArg),
      closed: () => waitForNodeClose(secondArg),
      answer: (response) => writeResponse(response, secondArg),
    };
  throw invalid(
    `the ${apiName} route was called without a request. It accepts a Request, Node's (req, res), or an event from ` +
      "SvelteKit, Astro, Nuxt, or Hono. In other frameworks, call it with a Request and send the Response it returns.",
  );
}

function createFetchAdapter(request: WebRequest): RequestAdapter {
  return {
    request,
    status: () => undefined,
    hasResponded: () => false,
    ended: async () => {},
    closed: async () => {},
    answer: async (response) => response,
  };
}

/** A route whose handler can also reach Node's response. */
function createNodeAdapter(req: NodeRequest, res: NodeResponse): RequestAdapter {
  return {
    ...createFetchAdapter(toWebRequest(req)),
    status: () => res.statusCode,
    hasResponded: () => res.headersSent,
  };
}

function isWebRequest(value: unknown): value is WebRequest {
  const { url, headers } = (value ?? {}) as Partial<WebRequest>;
  return typeof url === "string" && typeof headers?.get === "function";
}

function isNodeResponse(value: unknown): value is NodeResponse {
  const { setHeader, end } = (value ?? {}) as Partial<NodeResponse>;
  return typeof setHeader === "function" && typeof end === "function";
}
