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

// The protocol of the Idempotency-Key header (draft-ietf-httpapi-idempotency-key-header), for all frameworks. This file
// identifies a request, and handle-once.ts runs it. An adapter only describes its request and starts its handler.

/** One request, as an adapter describes it. */
export interface Exchange<Args> extends Handler {
  /** The arguments of the handler, for the functions among the options. */
  readonly args: Args;
  readonly platform: Platform;
  /** The run that this request is already part of, if the framework has a place for it that lasts for one request. */
  readonly enclosing?: IdempotentRun | undefined;
  /**
   * Reads the body, so that the handler can still read it.
   *
   * @throws Problem 413 if it exceeds its limit.
   */
  readBody(limits: BodyLimits): Promise<RequestBody>;
  /** Returns the arguments for the option `key`. Only for adapters whose request can be read once. */
  argsWithCopy?(maxBytes: number): Promise<Args>;
}

/**
 * `unguarded`: the request needs no key or runs under it already, and the adapter calls its handler as usual.
 *
 * @throws Problem for the caller.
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
    // In HTTP/2 no header has to announce a body, and some servers give a preflight an empty one.
    return Boolean(request.body) && (await readBody(bodyLimits)).bytes.length > 0;
  }

  async function findKey(exchange: Exchange<Args>): Promise<string | undefined> {
    const { request, args, argsWithCopy } = exchange;
    // Whatever the method, no body may get past a `key` that checks signatures.
    if (SAFE_METHODS.includes(request.method) && !(options.key && (await hasBody(exchange))))
      return undefined;
    if (options.key) {
      const key = checkOwnKey(await options.key(...((await argsWithCopy?.(bodyLimits.unread)) ?? args)));
      // With any method: the function may have refused a signature.
      if (key === undefined && required)
        throw new Problem(
          "key-missing",
          "This route has found no key in the request, or has not accepted it.",
        );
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
    // A request object that is sent again still has its first run, which does not enclose the second.
    return withOuter(hold).some(({ wrapper }) => wrapper === guard) ? undefined : hold;
  }

  /** A wrapper that finds no key or no Authorization header takes the key or the caller of the one around it. */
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
      // This refusal is not meant for other callers either.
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
  const mistake = () => invalid("once must be a function that returns the client: { once: () => once }.");
  if (typeof once !== "function") throw mistake();
  return (args) => {
    const client = once(...args);
    if (typeof client === "function") return client;
    // `{ once }` has called `once` itself with a request, and that rejection would end the process.
    Promise.resolve(client).catch(() => {});
    throw mistake();
  };
}

/** @throws HoldfastError `invalid-argument`, as when a wrapper is used like a middleware. */
export function checkHandler(handler: unknown): void {
  if (typeof handler !== "function")
    throw invalid("idempotent needs the handler as its first argument: idempotent(handler, options).");
}
