import { createBackground } from "../core/background.ts";
import { invalid } from "../core/errors.ts";
import { createOnceFor } from "../once/create-once.ts";
import type { OnceCall } from "../once/options.ts";
import { type Hold, holdOf } from "./claim.ts";
import { clientFor, type Platform } from "./connection.ts";
import { fingerprintsOf } from "./fingerprint.ts";
import { type Handled, type Handler, handleOnce } from "./handle-once.ts";
import { callerByAuthorization, checkCaller, checkOwnKey, parseIdempotencyKey } from "./key.ts";
import { join, nameFor, supersede, withOuter } from "./nesting.ts";
import { checkOptions, type IdempotentOptions } from "./options.ts";
import { Problem } from "./problem.ts";
import { type BodyLimits, declaresBody, type RequestBody } from "./request.ts";
import { hashRequest } from "./request-key.ts";
import { type IdempotentRun, idempotentRun } from "./run.ts";

// Framework-independent implementation of the Idempotency-Key header (draft-ietf-httpapi-idempotency-key-header). This
// file identifies a request, and handle-once.ts runs it. Adapters only describe the request and start the handler.

/** An adapter's description of a request. */
export interface Exchange<Args> extends Handler {
  /** The handler's arguments, passed to option callbacks. */
  readonly args: Args;
  readonly platform: Platform;
  /** The run this request already belongs to, if the framework has per-request storage for it. */
  readonly enclosing?: IdempotentRun | undefined;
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
 * `unguarded` means the request doesn't need a key or is already running under it, so the adapter calls its handler
 * normally.
 *
 * @throws Problem to send to the client.
 */
export type Guard<Args> = (exchange: Exchange<Args>) => Promise<Handled | "unguarded">;

const SAFE_METHODS = ["GET", "HEAD", "OPTIONS", "TRACE"];
const METHODS_NEEDING_KEY = ["POST", "PATCH"];
const NOT_COMPARED: RequestBody = { bytes: /* @__PURE__ */ new Uint8Array(), fields: [] };

/**
 * @param maker - The public function that was called.
 * @throws HoldfastError `invalid-argument` for invalid options.
 */
export function createGuard<Args extends readonly unknown[]>(
  maker: string,
  options: IdempotentOptions<Args>,
): Guard<Args> {
  const settings = checkOptions(maker, options);
  const onceFor = onceClients(maker, options);
  const { required, bodyLimits } = settings;

  async function hasBody({ request, readBody }: Exchange<Args>): Promise<boolean> {
    if (declaresBody(request)) return true;
    // HTTP/2 doesn't require a header to announce a body, and some servers give preflight requests an empty body.
    return Boolean(request.body) && (await readBody(bodyLimits)).bytes.length > 0;
  }

  async function findKey(exchange: Exchange<Args>): Promise<string | undefined> {
    const { request, args, argsWithCopy } = exchange;
    // Regardless of method, a body must never bypass a `key` function that verifies signatures.
    if (SAFE_METHODS.includes(request.method) && !(options.key && (await hasBody(exchange))))
      return undefined;
    if (options.key) {
      const key = checkOwnKey(await options.key(...((await argsWithCopy?.(bodyLimits.unread)) ?? args)));
      // Applies to every method, because the function may have rejected a signature.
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

  function findOuter({ request, enclosing }: Exchange<Args>): Hold | undefined {
    if (enclosing) return holdOf(enclosing);
    const hold = holdOf(idempotentRun(request));
    // A reused request object still has its first run, which doesn't enclose the second.
    return withOuter(hold).some(({ wrapper }) => wrapper === guard) ? undefined : hold;
  }

  /** Without a key or Authorization header, a wrapper inherits the outer wrapper's key or caller. */
  async function identify(exchange: Exchange<Args>, outer: Hold | undefined) {
    const { request, args } = exchange;
    const key = outer && !options.key ? outer.key : ((await findKey(exchange)) ?? outer?.key);
    if (key === undefined) return undefined;
    const { scope } = options;
    if (scope) return { key, scope, caller: checkCaller(await scope(...args)) };
    if (outer && !request.headers.get("authorization"))
      return { key, scope: outer.scope, caller: outer.caller };
    return { key, scope, caller: callerByAuthorization(request.headers) };
  }

  async function guard(exchange: Exchange<Args>): Promise<Handled | "unguarded"> {
    const { request, args, platform } = exchange;
    const outer = findOuter(exchange);
    const found = await identify(exchange, outer).catch((error: unknown) => {
      // This rejection must not be replayed to other callers either.
      supersede(outer);
      throw error;
    });
    if (!found) return "unguarded";
    const { key, scope, caller } = found;
    if (key === outer?.key && scope === outer.scope && caller === outer.caller)
      return join(outer, settings.remember, request);
    supersede(outer);
    const hash = await hashRequest(caller, key);
    const remembers = [settings.remember, ...(outer ? [...outer.remembers, ...outer.joined] : [])];
    const claim = { ...found, wrapper: guard, name: nameFor(hash, key, outer), outer, remembers };
    const body = settings.compareBody ? await exchange.readBody(bodyLimits) : NOT_COMPARED;
    const fingerprints = await fingerprintsOf(request, settings.fingerprintHeaders, body);
    const background = createBackground(maker, options.waitUntil ?? platform.waitUntil);
    const once = onceFor(args, platform);
    return handleOnce({ claim, hash, fingerprints }, exchange, { once, background, settings });
  }

  return (exchange) =>
    guard(exchange).catch((error: unknown) => {
      throw error instanceof Problem
        ? error.describedBy(settings.documentation, { hasOwnKey: Boolean(options.key) })
        : error;
    });
}

function onceClients<Args extends readonly unknown[]>(
  maker: string,
  options: IdempotentOptions<Args>,
): (args: Args, platform: Platform) => OnceCall {
  if (options.store !== undefined || !("once" in options)) return clientFor(maker, options, createOnceFor);
  const { once } = options;
  const mistake = () => invalid('"once" must be a function that returns the client: { once: () => once }.');
  if (typeof once !== "function") throw mistake();
  return (args) => {
    const client = once(...args);
    if (typeof client === "function") return client;
    // Passing `{ once }` made us call `once` itself with a request. Its unhandled rejection would crash the process.
    Promise.resolve(client).catch(() => {});
    throw mistake();
  };
}

/** @throws HoldfastError `invalid-argument`, such as when a wrapper is used as middleware. */
export function checkHandler(handler: unknown): void {
  if (typeof handler !== "function")
    throw invalid("idempotent needs the handler as its first argument: idempotent(handler, options).");
}
