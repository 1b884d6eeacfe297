import type { Context, Env } from "hono";
import { checkKnown, checkWhole } from "../../../sdk/core/check.ts";
import { invalid } from "../../../sdk/core/errors.ts";
import type { OnceCall, OnceOptions } from "../../../sdk/cron/once/options.ts";
import type { DefaultStoreOptions, StoreOptions } from "./connection.ts";
import { callerOf } from "./fingerprint.ts";
import type { StoreRules } from "./remember.ts";
import { checkTimeout } from "./time-limit.ts";

interface Settings<E extends Env> {
  /**
   * Whether POST and PATCH need a key. Without one they get a 400, or if this is false, they run unprotected. Default
   * true.
   */
  readonly required?: boolean;
  /**
   * Identifies the caller, who sees only responses to their own keys. Default: the `Authorization` header, and an
   * error without one. If that changes between two tries, use the user's id instead.
   */
  readonly scope?: (c: Context<E>) => string | Promise<string>;
  /** Request headers that distinguish requests, besides method, path, query and body. Default `content-type`. */
  readonly fingerprintHeaders?: readonly string[];
  /** Response headers to store, besides those that describe the body. Default `location`. Never `set-cookie`. */
  readonly keepHeaders?: readonly string[];
  /**
   * Whether to store the handler's response. Otherwise the key is free and the next try runs the handler again, so
   * return `false` only if nothing was done. Responses below 400 are always stored. It gets status and headers. A handler
   * that was cut off, or threw anything but an `HTTPException`, counts as a 500. Default {@link isFinal}.
   */
  readonly remember?: (response: Response) => boolean;
  /**
   * The page that describes how your API uses the header: a URL or a path. Errors name it in `Link` and as their
   * `type`. Default: a link to the IETF draft.
   */
  readonly documentation?: string;
  /** The largest body of a request with a key. 0 to 104,857,600 bytes; default 1,048,576. It is read into memory. */
  readonly maxRequestBytes?: number;
  /** The largest response to store. 0 to 524,288 bytes; default 65,536. A larger one reaches only the first caller. */
  readonly maxAnswerBytes?: number;
  /** How long to wait for the first request with the key. Default 0: 409 at once, with Retry-After. */
  readonly waitMs?: number;
  /** How long to store a response. 1,000 to 31,622,400,000 ms (366 days); default 86,400,000 (24 h). */
  readonly keepForMs?: number;
  /**
   * How long a crashed request still counts as running. Renewed while the handler runs. 100 ms to `lockAtMostForMs`;
   * default 30,000.
   */
  readonly ttlMs?: number;
  /**
   * How long the caller waits for the handler. Then it gets a 504, the handler goes on, and a retry gets its response.
   * 1 to 86,400,000 ms; default no limit.
   */
  readonly timeoutMs?: number;
  /**
   * The longest time for a handler. Then `c.var.idempotency.signal` aborts, and the request counts as cut off. Default
   * 300,000 ms.
   */
  readonly lockAtMostForMs?: number;
}

/** The store for responses, and how requests are identified. */
export type IdempotencyOptions<E extends Env = Env> = Settings<E> &
  (
    | StoreOptions<E>
    | DefaultStoreOptions
    | {
        /** An existing `once` of `holdfast/cron` instead of a store. */
        readonly once: (c: Context<E>) => OnceCall;
        readonly store?: undefined;
      }
  );

/** The options, with their defaults. */
export interface CheckedOptions<E extends Env> extends StoreRules {
  readonly required: boolean;
  readonly scope: NonNullable<Settings<E>["scope"]>;
  readonly documentation: string | undefined;
  readonly maxRequestBytes: number;
  readonly fingerprintHeaders: readonly string[];
  readonly timeoutMs: number | undefined;
  readonly times: Pick<OnceOptions, "waitMs" | "ttlMs" | "lockAtMostForMs" | "graceMs"> & {
    keepForMs: number;
  };
}

const KNOWN = [
  ...[
    "store",
    "namespace",
    "timeoutMs",
    "once",
    "required",
    "scope",
    "fingerprintHeaders",
    "keepHeaders",
    "remember",
  ],
  ...["maxRequestBytes", "maxAnswerBytes", "waitMs", "keepForMs", "ttlMs", "lockAtMostForMs"],
  "documentation",
];
const MAX_REQUEST_BYTES = 104_857_600;
const MAX_ANSWER_BYTES = 524_288;

/** How long a handler has to stop after its time limit. Its caller waits meanwhile. */
const GRACE_MS = 1000;

/** Errors that are returned before anything was done. A retry can succeed, for example later or with other rights. */
const NOTHING_DONE = [401, 403, 408, 409, 421, 423, 425, 429];

/**
 * The default of `remember`: stores all responses except 401, 403, 408, 409, 421, 423, 425, 429 and errors with
 * Retry-After. A 500 is stored too, as Stripe does, since nobody knows what the handler did before it failed.
 */
export function isFinal({ status, headers }: Response): boolean {
  if (status < 400) return true;
  return !NOTHING_DONE.includes(status) && !headers.has("retry-after");
}

/** @throws HoldfastError `invalid-argument`. Durations are checked where they are used. */
export function checkIdempotency<E extends Env>(options: IdempotencyOptions<E>): CheckedOptions<E> {
  checkKnown(options, KNOWN, "idempotency option");
  const { required = true, remember = isFinal, documentation } = options;
  const scope = options.scope ?? callerOf;
  const { fingerprintHeaders = ["content-type"], keepHeaders = ["location"] } = options;
  const { maxRequestBytes = 1_048_576, maxAnswerBytes = 65_536 } = options;
  const { waitMs = 0, keepForMs = 86_400_000, ttlMs = 30_000, lockAtMostForMs = 300_000 } = options;
  checkWhole("maxRequestBytes", maxRequestBytes, 0, MAX_REQUEST_BYTES);
  checkWhole("maxAnswerBytes", maxAnswerBytes, 0, MAX_ANSWER_BYTES);
  if (documentation !== undefined && !isLink(documentation))
    throw invalid("documentation must be a URL, such as https://example.com/api#retries, or a path.");
  if (keepHeaders.some((name) => /^set-cookie2?$/i.test(name)))
    throw invalid("keepHeaders: cookies are never stored.");
  return {
    required,
    scope,
    remember,
    documentation,
    maxRequestBytes,
    maxAnswerBytes,
    timeoutMs: checkTimeout(options.timeoutMs),
    fingerprintHeaders: fingerprintHeaders.map((name) => name.toLowerCase()).sort(),
    keepHeaders: keepHeaders.map((name) => name.toLowerCase()),
    times: { waitMs, keepForMs, ttlMs: Math.min(ttlMs, lockAtMostForMs), lockAtMostForMs, graceMs: GRACE_MS },
  };
}

function isLink(text: string): boolean {
  return /^(https?:\/\/|\/)[^\s<>"]*$/.test(text) && URL.canParse(text, "https://example.com");
}
