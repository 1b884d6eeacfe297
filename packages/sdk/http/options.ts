import { checkFlag, checkKnown, checkWhole } from "../core/check.ts";
import { invalid } from "../core/errors.ts";
import { parseUrl } from "../core/parse-url.ts";
import { type OnceCall, type OnceOptions, parseOnce } from "../once/options.ts";
import { checkFunction } from "../runs/check.ts";
import type { ConnectionOptions } from "./connection.ts";
import { isFinal, type StoreRules } from "./remember.ts";
import type { BodyLimits } from "./request.ts";
import { checkTimeout } from "./time-limit.ts";

type OwnKey = string | number | null | undefined;
type Caller = string | number | null | undefined;

/**
 * How requests are identified, and what is stored for them. `Args` are the arguments of the handler, which the functions
 * among these options get too.
 */
export interface RequestRules<Args extends readonly unknown[], KeyArgs extends readonly unknown[] = Args> {
  /**
   * Returns the key of a request, such as the id of a webhook's event or a hidden field of a form. It may read the body,
   * and the handler can read that again. It runs before the database is asked, so it is the place to check a signature:
   * a request for which it returns nothing gets a 400, and one for which it throws fails with that error. A key that
   * was made from a missing value, such as `order:null` or `order:undefined`, gets a 400 too. Default: the
   * `Idempotency-Key` header.
   */
  readonly key?: (...args: KeyArgs) => OwnKey | Promise<OwnKey>;
  /**
   * Whether POST and PATCH need a key, and with the option `key` also PUT and DELETE. Without one they get a 400, or if
   * this is false, they run unprotected. GET, HEAD and OPTIONS need none. Default true.
   */
  readonly required?: boolean;
  /**
   * Identifies the caller, who sees only responses to their own keys. Default: the `Authorization` header. If that
   * changes between two tries, use the user's id instead. A request gets a 401 if it has no caller, one that is neither
   * a string nor a number, or one that was made from a missing value, such as `user:undefined`. Keys and callers are stored as SHA-256.
   */
  readonly scope?: (...args: Args) => Caller | Promise<Caller>;
  /**
   * Whether a request that has the key of an earlier one, but another body, gets a 422. Set it to false for webhooks,
   * whose senders may change the body between two deliveries of one event. Default true.
   */
  readonly compareBody?: boolean;
  /** Request headers that distinguish requests, besides method, path, query and body. Default `content-type`. */
  readonly fingerprintHeaders?: readonly string[];
  /** @deprecated Not needed: a replay has all headers of the handler, except cookies and those of one transfer. */
  readonly keepHeaders?: readonly string[];
  /**
   * Whether to store the handler's response. Otherwise the key is free and the next try runs the handler again, so
   * return `false` only if nothing was done. Responses below 400 are always stored. It gets status and headers. A handler
   * that was cut off, or threw anything but a response or its framework's HTTP error, counts as a 500. If the handler
   * can safely run again, use `({ ok }) => ok`. If wrappers are nested, a response is stored if one of them says so.
   * Default {@link isFinal}.
   */
  readonly remember?: (response: Response) => boolean;
  /**
   * The page that describes how your API uses the header: a URL or a path. Errors name it in `Link` and as their
   * `type`. Default: a link to the IETF draft.
   */
  readonly documentation?: string;
  /**
   * The largest body of a request with a key. 0 to 104,857,600 bytes; default 1,048,576. The default applies only to
   * bodies that Holdfast reads into memory itself. A limit that you set also applies to bodies that a parser has already
   * read, except a form that Hono has cached only as `FormData`.
   */
  readonly maxRequestBytes?: number;
  /** The largest response to store. 0 to 524,288 bytes; default 65,536. A larger one reaches only the first caller. */
  readonly maxAnswerBytes?: number;
  /**
   * How long to wait for the first request with the key. At most 2,147,483,647 ms. Default 0: 409 at once, with
   * Retry-After.
   */
  readonly waitMs?: number;
  /** How long to store a response. 1,000 to 31,622,400,000 ms (366 days); default 86,400,000 (24 h). */
  readonly keepForMs?: number;
  /**
   * How long a crashed request still counts as running. Renewed while the handler runs. At least 100 ms; default
   * 30,000. A time above `lockAtMostForMs` is shortened to that.
   */
  readonly ttlMs?: number;
  /**
   * How long the caller waits for the handler. Then it gets a 504, the handler goes on, and a retry gets its response.
   * Cloudflare ends the handler 30 seconds after that 504. 1 to 86,400,000 ms; default no limit.
   */
  readonly timeoutMs?: number;
  /**
   * The longest time for a handler. Then the `signal` of its run aborts, and the request counts as cut off. 1,000 to
   * 86,400,000 ms (24 h); default 300,000 (5 min).
   */
  readonly lockAtMostForMs?: number;
}

/** The options of `idempotent`. The functions among them get the arguments of the handler. */
export interface IdempotentOptions<Args extends readonly unknown[], KeyArgs extends readonly unknown[] = Args>
  extends RequestRules<Args, KeyArgs>,
    ConnectionOptions<Args> {
  /**
   * Returns an existing `once` to use instead of a store, such as that of the lock service. Its API key also needs
   * `locks:read`, or a corrected request cannot use the key of one that was answered with 400, 422, 307 or 308.
   */
  readonly once?: (...args: Args) => OnceCall;
}

/** The options, with their defaults. */
export interface CheckedOptions extends StoreRules {
  readonly required: boolean;
  readonly compareBody: boolean;
  readonly documentation: string | undefined;
  readonly bodyLimits: BodyLimits;
  readonly fingerprintHeaders: readonly string[];
  readonly timeoutMs: number | undefined;
  readonly times: Pick<OnceOptions, "waitMs" | "ttlMs" | "lockAtMostForMs" | "graceMs"> & {
    keepForMs: number;
  };
}

const KNOWN = [
  ...["store", "env", "namespace", "waitUntil", "once"],
  ...["key", "required", "scope", "compareBody", "fingerprintHeaders", "keepHeaders", "remember"],
  ...["documentation", "maxRequestBytes", "maxAnswerBytes"],
  ...["waitMs", "keepForMs", "ttlMs", "timeoutMs", "lockAtMostForMs"],
];
const MAX_REQUEST_BYTES = 104_857_600;
const MAX_ANSWER_BYTES = 524_288;

/** How long a handler has to stop after its time limit. Its caller waits meanwhile. */
const GRACE_MS = 1000;

/** @throws HoldfastError `invalid-argument`. */
export function checkOptions(maker: string, options: IdempotentOptions<never>): CheckedOptions {
  checkKnown(options, KNOWN, `${maker} option`);
  const { required = true, remember = isFinal, documentation } = options;
  const { key, scope, compareBody = true } = options;
  for (const [name, value] of Object.entries({ key, scope, remember })) checkFunction(name, value);
  const { fingerprintHeaders = ["content-type"], keepHeaders = [] } = options;
  const { maxRequestBytes = 1_048_576, maxAnswerBytes = 65_536 } = options;
  const { waitMs = 0, keepForMs = 86_400_000, ttlMs = 30_000, lockAtMostForMs = 300_000 } = options;
  checkWhole("maxRequestBytes", maxRequestBytes, 0, MAX_REQUEST_BYTES);
  checkWhole("maxAnswerBytes", maxAnswerBytes, 0, MAX_ANSWER_BYTES);
  if (documentation !== undefined && !isLink(documentation))
    throw invalid("documentation must be a URL, such as https://example.com/api#retries, or a path.");
  if (keepHeaders.some((name) => /^set-cookie2?$/i.test(name)))
    throw invalid("keepHeaders: cookies are never stored.");
  const times = {
    waitMs,
    keepForMs,
    ttlMs: Math.min(ttlMs, lockAtMostForMs),
    lockAtMostForMs,
    graceMs: GRACE_MS,
  };
  // `once` would refuse these times only at the first request with a key.
  parseOnce(maker, times);
  return {
    required,
    compareBody: checkFlag("compareBody", compareBody),
    remember,
    documentation,
    bodyLimits: { unread: maxRequestBytes, parsed: options.maxRequestBytes ?? Number.POSITIVE_INFINITY },
    maxAnswerBytes,
    timeoutMs: checkTimeout(options.timeoutMs),
    fingerprintHeaders: fingerprintHeaders.map((name) => name.toLowerCase()).sort(),
    times,
  };
}

function isLink(text: string): boolean {
  return /^(https?:\/\/|\/)[^\s<>"]*$/.test(text) && parseUrl(text, "https://example.com") !== undefined;
}
