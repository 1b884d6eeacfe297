import { invalid } from "../../core/errors.ts";
import type { Platform } from "../connection.ts";

/** The handler's arguments with a plain copy of the request, without any framework additions. */
export type WithPlainRequest<Args extends unknown[]> = Args extends [{ readonly url: string }, ...infer Rest]
  ? [request: Request, ...Rest]
  : Args;

interface Event {
  readonly request?: unknown;
}

interface ExecutionContext {
  waitUntil(work: Promise<unknown>): void;
}

/** @throws HoldfastError `invalid-argument` if there's no request. */
export function requestOf([first]: readonly unknown[]): Request {
  const request = isRequest(first) ? first : (first as Event | undefined)?.request;
  if (isRequest(request)) return request;
  throw invalid(
    "idempotent: the handler's first argument must be a Request or have a request property. For other handlers, " +
      "import from holdfast/idempotency/express or holdfast/idempotency/fastify. In Hono, pass c.req.raw.",
  );
}

export function withRequest<Args extends unknown[]>([first, ...rest]: Args, request: Request): Args {
  if (isRequest(first)) return [request, ...rest] as Args;
  // Spreading would invoke the event's getters and lose its methods.
  const members = {
    ...Object.getOwnPropertyDescriptors(first),
    request: { value: request, enumerable: true },
  };
  return [Object.create(Object.getPrototypeOf(first), members), ...rest] as Args;
}

/** A Worker passes `(request, env, ctx)`. Other platforms have `waitUntil` in another argument. */
export function platformOf(args: readonly unknown[]): Platform {
  const context = args.find(isExecutionContext);
  const [, env, third] = args;
  return {
    env: isExecutionContext(third) ? (env as object) : undefined,
    waitUntil: context && ((work) => context.waitUntil(work)),
  };
}

/** Avoids `instanceof` because servers use their own classes. */
function isRequest(value: unknown): value is Request {
  return typeof (value as Partial<Request> | undefined)?.clone === "function";
}

function isExecutionContext(value: unknown): value is ExecutionContext {
  return typeof (value as Partial<ExecutionContext> | undefined)?.waitUntil === "function";
}
