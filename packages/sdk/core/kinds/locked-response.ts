import { BodyRelay } from "../calls/body-relay.ts";
import type { LockVerbs } from "../calls/calls.ts";
import { checkObject } from "../check.ts";
import { invalid } from "../errors.ts";
import type { Lease } from "../lease/lease.ts";
import { type RequestOptions, USUAL_HOLD_MS } from "../lease/options.ts";
import { trueLoss } from "../lease/true-loss.ts";
import type { Mutexes } from "./mutexes.ts";
import type { Weight } from "./semaphore.ts";

/** How long a response holds its lock by default. It needs a limit, since a body may never end. */
const RESPONSE_HOLD_MS = 300_000;

const USAGE = "lockedResponse(locks, name, options, fn)";

/**
 * Like `locks.request`, for a function that returns a `Response`. The caller gets its status, headers and stream at once.
 * The lock is held until the body has ended, also after its reader has left, and is released before the reader sees the
 * end. About 1 MB is read ahead, so a shorter body frees the lock even if nobody reads it.
 *
 * A lost lease ends the body with a LockLostError. If the reader has left, an error of the body is logged.
 *
 * @param options - Those of `request`. Without `renew`, the lease is lost after five minutes, or after a longer `ttlMs`.
 * The client's `defaults.release` does not apply.
 * @throws The errors of `request`; LockLostError if the lease was lost before `fn` returned; HoldfastError
 * `invalid-argument` if `fn` returns no `Response`, or one whose body has been read.
 * @example
 * ```ts
 * const response = await lockedResponse(locks, "export", { waitMs: 0 }, ({ signal }) => fetch(url, { signal }));
 * ```
 */
export function lockedResponse(
  locks: Pick<Mutexes, "request">,
  name: string,
  options: RequestOptions,
  fn: (lease: Lease) => Response | Promise<Response>,
): Promise<Response>;
/** The same with the default options. */
export function lockedResponse(
  locks: Pick<Mutexes, "request">,
  name: string,
  fn: (lease: Lease) => Response | Promise<Response>,
): Promise<Response>;
/** The same for a semaphore, or one side of a read/write lock. */
export function lockedResponse(
  lock: Pick<LockVerbs, "request">,
  options: RequestOptions & Weight,
  fn: (lease: Lease) => Response | Promise<Response>,
): Promise<Response>;
export async function lockedResponse(
  locks: { request(...args: unknown[]): Promise<unknown> },
  ...args: unknown[]
): Promise<Response> {
  if (typeof locks?.request !== "function")
    throw invalid(`lockedResponse needs locks, such as createLocks(), as its first argument: ${USAGE}.`);
  const fn = args.pop();
  if (typeof fn !== "function")
    throw invalid(`lockedResponse needs a function as its last argument: ${USAGE}.`);
  const type = args[0] === null ? "null" : typeof args[0];
  if (args.length > 0 && type !== "string" && type !== "object")
    throw invalid(
      `lockedResponse needs a string as the name, not ${type}: ${USAGE}. ` +
        "A semaphore or a side of a read/write lock takes its options in that place.",
    );
  const options = withDefaults(typeof args.at(-1) === "string" ? {} : (args.pop() as RequestOptions));
  return await respondUnder((work) => locks.request(...args, options, work), fn as Respond);
}

type Respond = (lease: Lease) => Response | Promise<Response>;

function withDefaults(options: RequestOptions = {}): object {
  checkObject(options, "option");
  // After a release in the background, the reader's next request could find the lock still held.
  const { release = "await" } = options;
  return { ...options, release, [USUAL_HOLD_MS]: RESPONSE_HOLD_MS };
}

/** The body is read inside `request`, which renews the lease, releases it, and tells `waitUntil` and `close()` of the work. */
function respondUnder(
  request: (work: (lease: Lease) => Promise<void>) => Promise<unknown>,
  fn: Respond,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    let response: Response;
    let relay: BodyRelay | undefined;

    async function work(lease: Lease): Promise<void> {
      response = checkResponse(await fn(lease));
      const lost = trueLoss(lease);
      if (lost.aborted) response.body?.cancel(lost.reason).catch(() => {});
      lost.throwIfAborted();
      if (!response.body) return;
      const started = new BodyRelay(response.body, response.headers);
      resolve(new Response(started.body, response));
      relay = started;
      await relay.readSource(lost);
    }

    async function fail(error: unknown): Promise<void> {
      if (!relay) reject(error);
      else if (!(await relay.fail(error)))
        console.error("holdfast: the body of a lockedResponse failed after its reader had left.", error);
    }

    request(work).then(() => (relay ? relay.close() : resolve(response)), fail);
  });
}

/** Checks the shape, since some servers replace the global class. */
function checkResponse(response: Response): Response {
  // Bun forgets the Content-Type of a Blob or a form unless the headers are read before the body.
  const { headers, body }: Partial<Response> = Object(response);
  if (!headers || (body !== null && typeof body?.getReader !== "function"))
    throw invalid(
      "the function of lockedResponse must return a Response. For any other result, use request.",
    );
  if (response.bodyUsed || body?.locked)
    throw invalid(
      "the function of lockedResponse returned a Response whose body has been read. Read a clone() of it.",
    );
  return response;
}
