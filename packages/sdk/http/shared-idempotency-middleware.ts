import { createBackgroundRunner } from "../core/background-work.ts";
import { invalid } from "../core/errors.ts";
import { createOnceFor, namespaceOf } from "../once/create-once.ts";
import type { OnceCall } from "../once/options.ts";
import { createClientResolver, type PlatformContext } from "./client-for-request.ts";
import { hashCallerAndKey, scopedKeyOf } from "./derive-once-key.ts";
import {
  activeKeyClaims,
  type Claim,
  type GrantedKeyClaim,
  getKeyClaim,
  releaseKeyClaims,
} from "./idempotency-key-claim.ts";
import { checkOptions, type IdempotentOptions } from "./idempotency-options.ts";
import { type IdempotentRun, idempotentRun } from "./idempotent-handler-context.ts";
import { deferToOuter, nestedOnceKey } from "./nested-wrappers.ts";
import { Problem } from "./problem-details.ts";
import { computeFingerprints } from "./request-fingerprint.ts";
import { type BodyLimits, declaresBody, type RequestBody } from "./request-head-and-body.ts";
import { type HandleResult, handleOnce, type RequestHandler } from "./run-handler-or-replay.ts";
import { checkCaller, checkCustomKey, parseIdempotencyKey } from "./validate-key-and-caller.ts";

// Framework-independent implementation of the Idempotency-Key header (draft-ietf-httpapi-idempotency-key-header). This
// file identifies a request, and run-handler-or-replay.ts runs it. Adapters only describe the request and start the
// handler.

export interface AdaptedRequest<Args> extends RequestHandler {
  /** The handler's arguments, passed to option callbacks. */
  readonly args: Args;
  readonly platform: PlatformContext;
  /** The run this request already belongs to, if the framework has per-request storage for it. */
  readonly enclosingRun?: IdempotentRun | undefined;
  /**
   * Reads the body, leaving it readable for the handler.
   *
   * @throws Problem 413 if the body exceeds its limit.
   */
  readBody(limits: BodyLimits): Promise<RequestBody>;
  /** Returns the arguments for the `key` option. Only for adapters whose request can be read just once. */
  argsWithCopy?(maxBytes: number): Promise<Args>;
}

/**
 * Runs a request under its key. Resolves to `unguarded` if the request doesn't need a key or is already running under
 * that key. The adapter then calls its handler normally.
 *
 * @throws Problem to send to the client.
 */
export type Guard<Args> = (adaptedRequest: AdaptedRequest<Args>) => Promise<HandleResult | "unguarded">;

const SAFE_METHODS = ["GET", "HEAD", "OPTIONS", "TRACE"];
const METHODS_NEEDING_KEY = ["POST", "PATCH"];
const IGNORED_BODY: RequestBody = { bytes: /* @__PURE__ */ new Uint8Array(), fields: [] };

/**
 * @param apiName - The public function that was called.
 * @throws HoldfastError `invalid-argument` for invalid options.
 */
export function createGuard<Args extends readonly unknown[]>(
  apiName: string,
  // Untyped callers can omit the options, and must still learn that `scope` is required.
  options = {} as IdempotentOptions<Args>,
): Guard<Args> {
  const settings = checkOptions(apiName, options);
  const { scope } = options;
  const getOnceClient = createOnceResolver(apiName, options);
  const { required, bodyLimits } = settings;

  async function hasBody({ request, readBody }: AdaptedRequest<Args>): Promise<boolean> {
    if (declaresBody(request)) return true;
    // In HTTP/2, a body can arrive without a header that announces it. `request.body` isn't enough either, because some
    // servers give preflight requests an empty body.
    return Boolean(request.body) && (await readBody(bodyLimits)).bytes.length > 0;
  }

  async function findKey(adaptedRequest: AdaptedRequest<Args>): Promise<string | undefined> {
    const { request, args, argsWithCopy } = adaptedRequest;
    // Safe methods normally need no key. But a `key` function may verify signatures, so it must see every request that
    // has a body.
    if (SAFE_METHODS.includes(request.method) && !(options.key && (await hasBody(adaptedRequest))))
      return undefined;
    if (options.key) {
      const key = checkCustomKey(await options.key(...((await argsWithCopy?.(bodyLimits.unread)) ?? args)));
      // Unlike a missing header, this is an error for every method, because `key` may have rejected a signature.
      if (key === undefined && required)
        throw new Problem("key-missing", "The request's idempotency key is missing or was rejected.");
      return key;
    }
    const header = request.headers.get("idempotency-key");
    if (header !== null) return parseIdempotencyKey(header);
    if (!required || !METHODS_NEEDING_KEY.includes(request.method)) return undefined;
    const detail = "This operation needs an Idempotency-Key header, such as a new UUID.";
    throw new Problem("key-missing", detail);
  }

  function findOuterKeyClaim({ request, enclosingRun }: AdaptedRequest<Args>): GrantedKeyClaim | undefined {
    const enclosingClaims = activeKeyClaims(getKeyClaim(enclosingRun ?? idempotentRun(request)));
    // If this wrapper is already running for this request object, the object is being sent twice.
    const isReused = !enclosingRun && enclosingClaims.some(({ wrapper }) => wrapper === guard);
    return isReused ? undefined : enclosingClaims[0];
  }

  /** A nested wrapper inherits the outer key unless its own `key` function returns one. */
  async function identifyKeyAndCaller(adaptedRequest: AdaptedRequest<Args>, outerKey: string | undefined) {
    const key =
      outerKey !== undefined && !options.key ? outerKey : ((await findKey(adaptedRequest)) ?? outerKey);
    return key === undefined ? undefined : { key, caller: checkCaller(await scope(...adaptedRequest.args)) };
  }

  async function runUnderKey(adaptedRequest: AdaptedRequest<Args>, identity: Omit<Claim, "name">) {
    const { request, args, platform } = adaptedRequest;
    const hash = await hashCallerAndKey(identity.caller, identity.key);
    const claim = { ...identity, name: nestedOnceKey(hash, identity.key, identity.outer) };
    const body = settings.compareBody ? await adaptedRequest.readBody(bodyLimits) : IGNORED_BODY;
    const fingerprints = await computeFingerprints(request, settings.fingerprintHeaders, body);
    const background = createBackgroundRunner(apiName, options.waitUntil ?? platform.waitUntil);
    const once = getOnceClient(args, platform);
    const scopedKey = await scopedKeyOf(hash, namespaceOf(once) ?? options.namespace);
    return handleOnce({ claim, scopedKey, fingerprints }, adaptedRequest, { once, background, settings });
  }

  async function guard(adaptedRequest: AdaptedRequest<Args>): Promise<HandleResult | "unguarded"> {
    const outer = findOuterKeyClaim(adaptedRequest);
    const keyAndCaller = await identifyKeyAndCaller(adaptedRequest, outer?.key).catch((error: unknown) => {
      // Stop the outer wrapper from storing this rejection, or it could be replayed to other callers.
      releaseKeyClaims(outer);
      throw error;
    });
    if (!keyAndCaller) return "unguarded";
    const { key, caller } = keyAndCaller;
    if (key === outer?.key && scope === outer.scope && caller === outer.caller)
      return deferToOuter(outer, settings.remember, adaptedRequest.request);
    releaseKeyClaims(outer);
    return runUnderKey(adaptedRequest, { key, caller, scope, outer, wrapper: guard });
  }

  return (adaptedRequest) =>
    guard(adaptedRequest).catch((error: unknown) => {
      throw error instanceof Problem
        ? error.describedBy(settings.documentation, { hasOwnKey: Boolean(options.key) })
        : error;
    });
}

function createOnceResolver<Args extends readonly unknown[]>(
  apiName: string,
  options: IdempotentOptions<Args>,
): (args: Args, platform: PlatformContext) => OnceCall {
  if (options.store !== undefined || !("once" in options))
    return createClientResolver(apiName, options, createOnceFor);
  const { once } = options;
  const invalidOnceError = () =>
    invalid('"once" must be a function that returns the client: { once: () => once }.');
  if (typeof once !== "function") throw invalidOnceError();
  return (args) => {
    const client = once(...args);
    if (typeof client === "function") return client;
    // The user passed `{ once }` instead of `{ once: () => once }`. So the call above ran the `once` client itself, and
    // `client` is the promise it returned. Catch the rejection, which would otherwise crash the process.
    Promise.resolve(client).catch(() => {});
    throw invalidOnceError();
  };
}

/** @throws HoldfastError `invalid-argument`, such as when a wrapper is used as middleware. */
export function checkHandler(handler: unknown): void {
  if (typeof handler !== "function")
    throw invalid("idempotent needs the handler as its first argument: idempotent(handler, options).");
}
