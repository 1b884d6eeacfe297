import type { NotInferred } from "../../runs/no-infer.ts";
import { correctEncoding } from "../fetched-response.ts";
import { checkHandler, createGuard } from "../guard.ts";
import { findInnerRequest, noteAnswer, supersede } from "../nesting.ts";
import type { IdempotentOptions } from "../options.ts";
import { Problem } from "../problem.ts";
import { describeBody } from "../request.ts";
import { setRun } from "../run.ts";
import { platformOf, requestOf, type WithPlainRequest, withRequest } from "./arguments.ts";
import { copyRequest, readBytes } from "./copies.ts";
import { followHandler } from "./follow-handler.ts";

/**
 * Makes a fetch handler run once for each `Idempotency-Key`. The handler keeps its arguments, of which the first is a
 * `Request`, as in Workers, Next.js, Deno and Bun, or has one as `request`, as in SvelteKit and Remix.
 *
 * The first response is stored, and a repeated request gets its status, body and headers, with
 * `Idempotent-Replayed: true`. A response that says that nothing was done frees the key: see {@link isFinal}. A handler
 * that was cut off or has thrown an error does not run again, unless `remember` allows it. What it throws reaches the
 * framework unchanged. A redirect or an HTTP error that it throws in its framework's way counts as its response.
 * After `commit()` of its {@link IdempotentRun}, nothing frees the key.
 *
 * The caller may get a problem (RFC 9457) in place of the response, whose `code` is one of these:
 *
 * - 400 `key-missing`, or `key-malformed` unless the header has 1 to 255 characters, quoted or bare
 * - 401 `caller-unknown` without an Authorization header, or if `scope` returns nothing
 * - 409 `in-progress`, with Retry-After, while the first request runs
 * - 409 `answer-not-kept` if the first request was cut off, or its response was too large or a stream. Streams are
 *   server-sent events, lines of JSON, and responses for which the handler sets `Transfer-Encoding`
 * - 413 `body-too-large`
 * - 422 `key-reused` if the key was used for another request
 * - 503 `unavailable` or `lost`, with Retry-After, if the store does not answer or the lease was lost
 * - 504 `timeout` after `timeoutMs`
 *
 * @throws HoldfastError `invalid-argument` for invalid options. The wrapped handler rejects with it if the body has
 * been read before.
 * @example
 * ```ts
 * export const POST = idempotent(async (request: Request) => Response.json(await createOrder(await request.json())));
 * ```
 */
export function idempotent<
  // biome-ignore lint/suspicious/noExplicitAny: a handler without parameters gets these, and is called with a request
  Args extends [any, ...any[]] = [request: Request],
  Result extends Response | Promise<Response> = Response,
  This = unknown,
>(
  handler: (this: This, ...args: Args) => Result,
  options: NotInferred<IdempotentOptions<Args, WithPlainRequest<Args>>> = {},
): (this: This, ...args: Args) => Promise<Awaited<Result> | Response> {
  checkHandler(handler);
  const guard = createGuard("idempotent", options as IdempotentOptions<Args>);

  return async function (...args) {
    const request = requestOf(args);
    const callHandler = async () => (await handler.apply(this, args)) as Response;
    let ownResponse: Promise<Response> | undefined;

    const outcome = await guard({
      request,
      args,
      platform: platformOf(args),
      readBody: async ({ unread }) => describeBody(request, await readBytes(request, unread)),
      argsWithCopy: async (maxBytes) => withRequest(args, await copyRequest(request, maxBytes)),
      start(run, rules, hold) {
        setRun(request, run);
        ownResponse = callHandler();
        return followHandler(ownResponse, rules, run.signal, (answer) => {
          const inner = findInnerRequest(answer, guard, request);
          if (inner === "a copy") supersede(hold);
          return inner !== undefined;
        });
      },
    }).catch((error: unknown) => {
      if (error instanceof Problem) return error.toResponse();
      throw error;
    });
    if (outcome === "unguarded") return callHandler();
    const response =
      outcome === "answered"
        ? (ownResponse ?? callHandler()).then((own) => correctEncoding(own, request.signal))
        : Promise.resolve(outcome);
    const note = (answer: unknown) => noteAnswer(answer, guard, request);
    response.then(note, note);
    return response;
  };
}
