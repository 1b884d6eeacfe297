import type { AcksOptions, QuorumOptions } from "@holdfast/sdk";
import { parseUrl } from "@holdfast/sdk/internal";
import { z } from "@hono/zod-openapi";
import type { Scope } from "../../protocol/index.ts";
import { misconfigured } from "../problem.ts";
import { checkOption } from "../validate.ts";
import { type AlertsOptions, checkAlerts } from "./alerts.ts";
import type { ServiceEvent } from "./events.ts";
import { type CheckedIssuer, checkIssuers, type JwtIssuer } from "./jwt.ts";

/** Options of a lock service. Requests with equal options share what is created from them. */
export interface LockServiceOptions {
  /** The database, over the Upstash REST protocol. It stores everything, except locks if there are `nodes`. */
  readonly redis: { readonly url: string | undefined; readonly token: string | undefined };
  /**
   * Databases for the locks, so that they survive the loss of a minority: 3 to 9, independent, over the Upstash REST
   * protocol. Exclusive locks only. Accounts, history and jobs stay in `redis`. Default: the locks are in `redis`.
   */
  readonly nodes?: readonly LockNode[];
  /** How the nodes work together. All clients of these nodes must use the same options. */
  readonly quorum?: NodesOptions;
  /**
   * How many replicas of `redis` must have a grant before it counts, as in `restStore` of `holdfast`, with a
   * `timeoutMs` of 5,000. Default: none.
   */
  readonly acks?: AcksOptions;
  /** Separates services that share a database: 1 to 64 of `A-Z a-z 0-9 _ . : -`. Default `holdfast`, as in the SDK. */
  readonly namespace?: string;
  /** The bearer token with all rights. Use at least 16 characters, or better 32 bytes from `openssl rand`. */
  readonly operatorKey?: string;
  /** Issuers of users' tokens. Default: none, so that only API keys are accepted. */
  readonly jwt?: readonly JwtIssuer[];
  /**
   * How long an isolate caches an API key, in milliseconds, which is how long a revoked key may still work elsewhere.
   * 0 asks the database in each request. At most 600,000. Default 30,000.
   */
  readonly keyCacheMs?: number;
  /**
   * Origins whose pages may call the service, such as `https://app.example`. `http://localhost:*` allows every port
   * of the visitor's machine, as do `127.0.0.1` and `[::1]`. Default: none.
   */
  readonly allowedOrigins?: readonly string[];
  /**
   * The size of the lock history. Default: about 10,000 events per tenant, for 7 days. Recording costs requests to the
   * database, sent after the responses and shared by concurrent ones. `false` disables the history and the counters for
   * `/metrics`.
   */
  readonly history?: false | HistoryOptions;
  /**
   * Reports failed and overdue jobs, stuck locks and losses to webhooks, and when they are over. Checked once a minute
   * while requests arrive.
   */
  readonly alerts?: AlertsOptions;
  /**
   * Aborts when the process is about to stop. Requests that wait for a lock then get a 503 at once, so that their
   * clients continue elsewhere, and `/healthz` is 503.
   */
  readonly stopping?: AbortSignal;
  /** Receives events about requests, locks and failures, without secrets. Its errors are ignored. */
  readonly onEvent?: (event: ServiceEvent) => unknown;
}

/** Checked options. */
export interface CheckedOptions extends Omit<LockServiceOptions, "jwt" | "history"> {
  /** Without a history its limits are the defaults, since there may have been one before. */
  readonly history: Required<HistoryOptions>;
  readonly hasHistory: boolean;
  readonly namespace: string;
  readonly jwt: readonly CheckedIssuer[];
  readonly keyCacheMs: number;
}

/** The names of options in error texts, with the Worker's variables. */
export const OPTION_NAMES = {
  url: "redis.url (UPSTASH_REDIS_REST_URL)",
  token: "redis.token (UPSTASH_REDIS_REST_TOKEN)",
  nodes: "nodes (HOLDFAST_NODES)",
  quorum: "quorum (HOLDFAST_QUORUM)",
  acks: "acks (HOLDFAST_ACKS)",
  namespace: "namespace (HOLDFAST_NAMESPACE)",
  operatorKey: "operatorKey (HOLDFAST_API_KEY)",
  jwt: "jwt (HOLDFAST_JWT)",
  keyCacheMs: "keyCacheMs",
  history: "history (HOLDFAST_HISTORY)",
  allowedOrigins: "allowedOrigins (HOLDFAST_ALLOWED_ORIGINS)",
} as const;

const DAY_MS = 86_400_000;
const history = z.strictObject({
  events: z.int().min(100).max(1_000_000).default(10_000),
  keepMs: z
    .int()
    .min(60_000)
    .max(90 * DAY_MS)
    .default(7 * DAY_MS),
});
const keyCacheMs = z.int().min(0).max(600_000).default(30_000);

/** @throws Problem `misconfigured`. It names the missing or invalid option. */
export function checkOptions(options: LockServiceOptions): CheckedOptions {
  const { redis, namespace = "holdfast", operatorKey, allowedOrigins = [] } = options;
  const missing = [
    ...(redis?.url ? [] : [OPTION_NAMES.url]),
    ...(redis?.token ? [] : [OPTION_NAMES.token]),
    ...(operatorKey ? [] : [OPTION_NAMES.operatorKey]),
  ];
  if (missing.length > 0) throw misconfigured(`${missing.join(", ")} must be set.`);
  if (!/^[\x21-\x7e]+$/.test(operatorKey ?? ""))
    throw misconfigured(
      `${OPTION_NAMES.operatorKey} must consist of printable ASCII characters without blanks.`,
    );
  if (!allowedOrigins.every(isOrigin))
    throw misconfigured(
      `${OPTION_NAMES.allowedOrigins} contains an invalid origin. Use the form https://app.example, without a path, * or a slash at the end.`,
    );
  checkAlerts(options.alerts);
  return {
    ...options,
    namespace,
    history: checkOption(history, options.history || {}, OPTION_NAMES.history),
    hasHistory: options.history !== false,
    keyCacheMs: checkOption(keyCacheMs, options.keyCacheMs, OPTION_NAMES.keyCacheMs),
    jwt: checkIssuers(options.jwt ?? [], OPTION_NAMES.jwt, namespace),
  };
}

/** The size of the history. */
export interface HistoryOptions {
  /** The approximate number of events per tenant: 100 to 1,000,000. Default 10,000. */
  readonly events?: number;
  /** How long events are kept, in milliseconds: a minute to 90 days. Default 7 days. */
  readonly keepMs?: number;
}

/** A database for locks, over the Upstash REST protocol. */
export interface LockNode {
  readonly url: string;
  readonly token: string;
  /**
   * The node's name in responses, metrics and the dashboard: 1 to 64 of `A-Z a-z 0-9 _ . : -`. Default `node-1`,
   * `node-2` and so on.
   */
  readonly label?: string;
}

/** Options of the quorum, as for `quorumStore` of `holdfast`. */
export type NodesOptions = Pick<
  QuorumOptions,
  "maxTtlMs" | "nodeTimeoutMs" | "driftFactor" | "writeBack" | "restarts"
>;

/** Any port of the visitor's machine, since development servers choose a free one. */
const ANY_PORT = /^https?:\/\/(?:localhost|127\.0\.0\.1|\[::1\]):\*$/;

/** Whether this can be listed: an origin as browsers send it, or a local host with `*` as its port. */
function isOrigin(text: string): boolean {
  return ANY_PORT.test(text) || parseUrl(text)?.origin === text;
}

/** The caller of a request. */
export interface Principal {
  /** The caller's id in events and the audit: the key's id, the JWT's subject, or `operator`. */
  readonly id: string;
  readonly via: "operator" | "key" | "jwt";
  /** The label of the key. */
  readonly label?: string | undefined;
  /** Missing for the operator's own names. */
  readonly tenant?: string | undefined;
  readonly scopes: readonly Scope[];
  /** The prefixes of the names that it can use. `[""]` allows all names. */
  readonly prefixes: readonly string[];
  /** The exact names that it can use besides those, from the claim `holdfast_names` of the JWT. */
  readonly names?: readonly string[] | undefined;
  readonly maxTtlMs?: number | undefined;
  readonly rateLimit?: { readonly requests: number; readonly windowMs: number } | undefined;
  /** The claim `sub` of the JWT. */
  readonly user?: string | undefined;
  /** When the key or the JWT expires, in ms since the epoch. The keys and streams that it creates end no later. */
  readonly expiresAt?: number | undefined;
}
