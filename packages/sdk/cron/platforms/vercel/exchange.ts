import { invalid } from "../../../core/errors.ts";
import {
  type NodeRequest,
  type NodeResponse,
  nodeClosed,
  nodeEnded,
  toWebRequest,
  writeAnswer,
} from "./node-exchange.ts";

// Frameworks pass a request to their routes in different ways. They are recognized by their shape, since none is
// imported here.

/** The part of a `Request` that identifies a delivery. */
export interface WebRequest {
  readonly url: string;
  readonly headers: Headers;
}

/** The first argument of a route that answers by returning a `Response`. */
type ReturningInput =
  | WebRequest // the app router of Next.js, and Vercel's own functions
  | { readonly request: WebRequest } // SvelteKit, Astro, React Router
  | { readonly req: WebRequest } // h3 2
  | { readonly req: { readonly raw: WebRequest } } // Hono
  | { readonly node: { readonly req: NodeRequest } }; // h3 1

/** The first argument of any route. Those of the pages router of Next.js and of Express are `(req, res)`. */
export type RouteInput = ReturningInput | NodeRequest;

/** What a route returns for an answer of ours: nothing if it is `(req, res)`, where the answer is written to `res`. */
export type RouteAnswer<Input> = [Input] extends [ReturningInput]
  ? Response
  : [Input] extends [NodeRequest]
    ? undefined
    : Response;

/** One call of a route, whatever its framework. */
export interface Exchange {
  readonly request: WebRequest;
  /** The status that the handler has set on a response that its framework has passed to it. */
  status(): number | undefined;
  /** Whether the handler has begun to send such a response. */
  hasAnswered(): boolean;
  /** A `(req, res)` handler may return before its work is done. Called before it, this resolves when it has answered. */
  ended(): Promise<void>;
  /** Resolves when the connection of a `(req, res)` handler has closed. */
  closed(): Promise<void>;
  /** Answers with this response. Returns what the route must return. */
  answer(response: Response): Promise<Response | undefined>;
}

/** What any of these arguments may have. Nothing is read from it unchecked. */
interface Shapes {
  readonly headers?: unknown;
  readonly request?: unknown;
  readonly req?: { readonly raw?: unknown };
  readonly res?: { readonly status?: number };
  readonly node?: { readonly req?: NodeRequest; readonly res?: unknown };
}

/** @throws HoldfastError `invalid-argument` if the arguments are not those of a route. */
export function readExchange(maker: string, [first, second]: readonly unknown[]): Exchange {
  const input = (first ?? {}) as Shapes;
  if (isWebRequest(input)) return returning(input);
  if (isWebRequest(input.request)) return returning(input.request);
  if (isWebRequest(input.req)) return { ...returning(input.req), status: () => input.res?.status };
  if (isWebRequest(input.req?.raw)) return returning(input.req.raw);
  const { req, res } = input.node ?? {};
  if (req && isNodeResponse(res)) return sharing(req, res);
  if (input.headers && isNodeResponse(second))
    return {
      ...sharing(input as NodeRequest, second),
      ended: () => nodeEnded(second),
      closed: () => nodeClosed(second),
      answer: (response) => writeAnswer(response, second),
    };
  throw invalid(
    `the route of ${maker} was called without a request. It takes a Request, (req, res) of Node, or the event of ` +
      "SvelteKit, Astro, Nuxt or Hono. In another framework, call it with a Request, and send the Response that it returns.",
  );
}

/** A route that answers by returning a `Response`. */
function returning(request: WebRequest): Exchange {
  return {
    request,
    status: () => undefined,
    hasAnswered: () => false,
    ended: async () => {},
    closed: async () => {},
    answer: async (response) => response,
  };
}

/** A route whose handler can also reach Node's response. */
function sharing(req: NodeRequest, res: NodeResponse): Exchange {
  return {
    ...returning(toWebRequest(req)),
    status: () => res.statusCode,
    hasAnswered: () => res.headersSent,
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
