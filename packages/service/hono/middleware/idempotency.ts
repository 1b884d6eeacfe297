import type { Context, Env, MiddlewareHandler, Next } from "hono";
import { abortedBy } from "../../../sdk/core/abort.ts";
import { hasCode, invalid } from "../../../sdk/core/errors.ts";
import { createOnce, type OnceOutcome, type OnceRun } from "../../../sdk/cron/index.ts";
import type { OnceCall, OnceOptions } from "../../../sdk/cron/once/options.ts";
import { waitUntilOf, withResolvers } from "../context.ts";
import { INTERRUPTED, maxStoredLength, replay, type StoredResponse } from "./answer.ts";
import { briefly, clientFor } from "./connection.ts";
import { digest, type Fingerprint, fingerprintOf, parseIdempotencyKey } from "./fingerprint.ts";
import { type Handling, startHandling } from "./follow/handling.ts";
import { realContext } from "./follow/mounted.ts";
import { type CheckedOptions, checkIdempotency, type IdempotencyOptions } from "./idempotency-options.ts";
import { dropAnswer, Refusal, refusalFor, responseToDisconnected } from "./refusal.ts";
import { chooseWhatToStore, repeatsAfterCutOff, type Verdict } from "./remember.ts";
import { withTimeout } from "./time-limit.ts";

/** The current run, for the handler: `c.var.idempotency`. */
export interface IdempotentRun extends OnceRun {
  /** The key that the caller chose. */
  readonly key: string;
}

/** The variables in `c.var` for handlers behind {@link idempotency}. */
export interface IdempotencyVariables {
  /** `undefined` for requests without a key. */
  idempotency: IdempotentRun | undefined;
}

const SAFE_METHODS = ["GET", "HEAD", "OPTIONS", "TRACE"];
const METHODS_NEEDING_KEY = ["POST", "PATCH"];

/**
 * Runs each request with an `Idempotency-Key` once (draft-ietf-httpapi-idempotency-key-header). Repeated requests get
 * the status, body and selected headers of the first response, with `Idempotent-Replayed: true`. Once the handler has
 * begun, only its own response can free the key. A request that was cut off, as by a crash, is not repeated.
 *
 * Add it after the middleware that authenticates the caller. GET, HEAD and OPTIONS are passed on unchanged; for PUT and
 * DELETE the key is optional.
 *
 * It throws a {@link Refusal}, which Hono returns as a problem (RFC 9457) unless `app.onError` changes that:
 *
 * - 400 without a valid key
 * - 409 with Retry-After while the first request runs, and 409 if its response was not stored
 * - 413 if the request is too large
 * - 422 if the key was used for another request
 * - 503 if the store is unavailable or the lease was lost
 * - 504 after `timeoutMs`
 *
 * @throws HoldfastError `invalid-argument` for invalid options.
 * @example
 * ```ts
 * app.post("/payments", idempotency({ store, scope: (c) => c.var.userId }), (c) => pay(c));
 * ```
 */
export function idempotency<E extends Env = Env>(
  options: IdempotencyOptions<E> = {},
): MiddlewareHandler<E & { Variables: IdempotencyVariables }> {
  const settings = checkIdempotency(options);
  const onceFor = onceClients(options);

  return async (given, next) => {
    const c = realContext(given) as unknown as Context<E>;
    // If the middleware is registered twice, for all routes and for this one, the first one handles the key.
    if (SAFE_METHODS.includes(c.req.method) || given.get("idempotency") !== undefined) return next();
    try {
      const header = c.req.header("idempotency-key");
      if (header !== undefined)
        return await handleOnce(c, next, parseIdempotencyKey(header), onceFor, settings);
      if (settings.required && METHODS_NEEDING_KEY.includes(c.req.method))
        throw new Refusal(
          "key-missing",
          "This operation needs an Idempotency-Key header, such as a new UUID in double quotes.",
        );
      return await next();
    } catch (error) {
      throw error instanceof Refusal ? error.describedBy(settings.documentation) : error;
    }
  };
}

function onceClients<E extends Env>(options: IdempotencyOptions<E>): (c: Context<E>) => OnceCall {
  if (options.store !== undefined || !("once" in options))
    return clientFor("idempotency", options, createOnce);
  if (typeof options.once !== "function") throw invalid("once must be a function: (c) => once.");
  return options.once;
}

/** Thrown inside `once` to free the key. */
class NothingDone extends Error {}

/** A request whose key was free, and whose handler has been started. */
interface Started {
  readonly handling: Handling;
  readonly verdict: Promise<Verdict>;
}

async function handleOnce<E extends Env>(
  c: Context<E>,
  next: Next,
  key: string,
  onceFor: (c: Context<E>) => OnceCall,
  settings: CheckedOptions<E>,
): Promise<Response | undefined> {
  const wasAnswered = c.finalized;
  const name = `http:${await digest([await identifyCaller(c, settings), key])}`;
  const fingerprint = await fingerprintOf(c, settings.fingerprintHeaders, settings.maxRequestBytes);
  // A disconnect cancels a wait, but not a run that has started.
  const waiting = abortedBy(c.req.raw.signal);
  const started = withResolvers<Started>();

  async function handle(run: OnceRun): Promise<StoredResponse> {
    waiting.stop();
    if (run.interrupted && !repeatsAfterCutOff(settings)) return INTERRUPTED;
    // A timeout in front has answered while this request waited. The caller will try again.
    if (c.finalized && !wasAnswered) throw new NothingDone();
    (c as unknown as Context<{ Variables: IdempotencyVariables }>).set("idempotency", { ...run, key });
    const handling = startHandling(c, next);
    const verdict = handling.ended.then((end) => chooseWhatToStore(c, end, settings, run.signal));
    started.resolve({ handling, verdict });
    const { stored } = await verdict;
    if (stored === undefined) throw new NothingDone();
    return stored;
  }

  const maxResultLength = maxStoredLength(settings.maxAnswerBytes);
  const onceOptions = { ...settings.times, maxResultLength, signal: waiting.signal };
  const outcome = callOnce(onceFor(c), name, fingerprint, handle, onceOptions).finally(waiting.stop);
  // The handler may outlast the response, and a retry needs what it stores.
  waitUntilOf(c)?.(outcome.catch(() => {}));

  let first: Started | OnceOutcome<StoredResponse>;
  try {
    first = await Promise.race([started.promise, outcome]);
  } catch (error) {
    if (error instanceof NothingDone) return undefined;
    const response = responseToDisconnected(c, error);
    if (response) return response;
    throw refusalFor(error, "in-progress");
  }
  if ("handling" in first) return awaitResponse(c, first, outcome, settings.timeoutMs);
  return replay(first.resultDropped ? TOO_LARGE : first.result);
}

/** @throws HoldfastError `invalid-argument` without a caller: all such requests would get each other's responses. */
async function identifyCaller<E extends Env>(c: Context<E>, { scope }: CheckedOptions<E>): Promise<string> {
  const caller: string | null | undefined = await scope(c);
  if (caller !== undefined && caller !== null) return caller;
  throw invalid(
    `idempotency: scope returned ${caller}. Add idempotency after the middleware that authenticates the caller, or ` +
      "return a constant if all callers may see all responses.",
  );
}

/** Stands for a response that the lock service could not take. Its status is not known. */
const TOO_LARGE: StoredResponse = { status: 0, notKept: "too-large" };

/** Resolves when `c.res` can be sent. The handler, or storing its response, may go on. */
async function awaitResponse(
  c: Context,
  { handling, verdict }: Started,
  outcome: Promise<unknown>,
  timeoutMs: number | undefined,
): Promise<undefined> {
  // `once` gives up before the verdict only if the lease is lost.
  const lost = outcome.catch((error: unknown) => Promise.reject(refusalFor(error, "in-progress")));
  try {
    await withTimeout(timeoutMs, Promise.race([handling.answeredEarly, verdict, lost]));
  } catch (error) {
    dropAnswer(c);
    throw error;
  }
  const known = await Promise.race([handling.answeredEarly, verdict]);
  if (known) await briefly(outcome);
  await handling.returned;
  if (known && "bodyError" in known) throw known.bodyError;
  return undefined;
}

/** @throws Refusal 422 if the key belongs to another request. */
async function callOnce(
  once: OnceCall,
  name: string,
  { now, before }: Fingerprint,
  handle: (run: OnceRun) => Promise<StoredResponse>,
  options: OnceOptions,
): Promise<OnceOutcome<StoredResponse>> {
  const fingerprints = before === undefined ? [now] : [now, before];
  for (const fingerprint of fingerprints) {
    try {
      const outcome = await once(name, handle, { ...options, fingerprint });
      if (fingerprints.includes(outcome.result?.request ?? now)) return outcome;
    } catch (error) {
      if (!hasCode(error, "kind-mismatch")) throw error;
    }
  }
  throw new Refusal(
    "key-reused",
    "This key was used for a request with another method, path or body. Use a new key.",
  );
}
