// These types are written by hand so other packages' declarations don't depend on the schema library. Each schema is
// checked against its type.

/** The `code` of an error response. */
export type ProblemCode = keyof typeof PROBLEMS;

/** A validation error for one field. */
export interface FieldError {
  /** The field name. */
  field: string;
  detail: string;
}

/** Details returned when a lock isn't acquired. */
type WaitStateFields = { [Field in keyof typeof WAIT_FIELDS]?: number | undefined };

/** The body of an error response (RFC 9457). */
export interface ProblemBody extends WaitStateFields {
  type: string;
  title: string;
  status: number;
  /** A stable, machine-readable error code. */
  code: ProblemCode;
  detail: string;
  /** Validation errors. Only set for `invalid-argument`. */
  errors?: FieldError[] | undefined;
  /** The caller's lease limit in milliseconds. Only set for `invalid-argument`, if the request exceeded it. */
  maxTtlMs?: number | undefined;
  /** Zero-based index of the contended lock. Only set for `held`. */
  blocked?: number | undefined;
  /** Milliseconds to wait before retrying. Only set for `held` on quorum locks, which have no queue. */
  retryInMs?: number | undefined;
  /** The database's current time. Only set for `held` and `queue-full`. */
  storeTime?: number | undefined;
  /** The cause. Set for `lost`, and for `refused` when applicable. */
  reason?:
    | "expired"
    | "taken"
    | "max-hold"
    | "quota"
    | "out-of-memory"
    | "read-only"
    | "too-large"
    | undefined;
  /** The lease's fencing token, if known. Only set for `lost`. */
  fence?: number | undefined;
}

/**
 * The permissions an API key or JWT can have: `locks:acquire` (acquire and release locks), `locks:read` (inspect and
 * watch them), `locks:take-over` (steal them), and `locks:admin` (force release them and manage keys).
 */
export const SCOPES = ["locks:acquire", "locks:read", "locks:take-over", "locks:admin"] as const;
/** An API key or token permission. */
export type Scope = (typeof SCOPES)[number];

export const EVENT_TYPES = [
  "queued",
  "acquired",
  "timed-out",
  "withdrawn",
  "released",
  "expired",
  "lost",
  "converted",
  "broken",
] as const;

/** A lock history event. Timestamps are in milliseconds since the epoch. */
export interface LockEventBody {
  /** IDs increase over time. */
  id: string;
  at: number;
  type: (typeof EVENT_TYPES)[number];
  name: string;
  /** The caller's API key ID or JWT subject. */
  actor: string;
  /** The key's label. */
  actorLabel?: string | undefined;
  kind?: "mutex" | "readwrite" | "semaphore" | undefined;
  mode?: "exclusive" | "shared" | undefined;
  holder?: string | undefined;
  /**
   * The holder's or waiter's name from its metadata, such as its host. For a force release, falls back to who acquired
   * the lock.
   */
  holderName?: string | undefined;
  fence?: number | undefined;
  waitedMs?: number | undefined;
  heldMs?: number | undefined;
  expiresAt?: number | undefined;
  reason?: string | undefined;
  /** Set if an earlier event reported this lease's loss, such as when a force-released holder finds out. */
  alreadyReported?: true | undefined;
  /** Set in a list of recent losses if this entry stands for several of the lock's leases. */
  leaseCount?: number | undefined;
}

/** The status and title for each error code (RFC 9457). The codes are stable. */
export const PROBLEMS = {
  "malformed-json": { status: 400, title: "The body is not valid JSON" },
  "malformed-path": { status: 400, title: "The path is not percent-encoded UTF-8" },
  unauthorized: { status: 401, title: "A valid API key or token is required" },
  forbidden: { status: 403, title: "The API key or token does not allow this request" },
  "not-found": { status: 404, title: "Nothing was found at this path" },
  "method-not-allowed": { status: 405, title: "The path does not support this method" },
  held: { status: 409, title: "The lock is held" },
  "queue-full": { status: 409, title: "The queue for the lock is full" },
  lost: { status: 409, title: "The lease was lost" },
  "attempt-ended": { status: 409, title: "This attempt's lease has ended" },
  "kind-mismatch": { status: 409, title: "The name is in use by a different kind of lock" },
  "other-readers": { status: 409, title: "The lock has other readers" },
  "body-too-large": { status: 413, title: "The body is too large" },
  "unsupported-media-type": { status: 415, title: "The body must be JSON" },
  "invalid-argument": { status: 422, title: "A value is invalid" },
  "rate-limited": { status: 429, title: "Too many requests" },
  internal: { status: 500, title: "Internal error" },
  unavailable: { status: 503, title: "The lock store is not responding" },
  stopping: { status: 503, title: "The service is shutting down" },
  "under-replicated": { status: 503, title: "Too few replicas acknowledged the write in time" },
  refused: { status: 503, title: "The lock store rejected the request" },
  "newer-format": { status: 503, title: "The data was written by a newer version of Holdfast" },
  misconfigured: { status: 503, title: "The service is not configured correctly" },
} as const;

/**
 * Describes the `LockTimeoutError` fields that error responses include. All are integers. To include another field, you
 * only need to add it here.
 */
export const WAIT_FIELDS = {
  freeInMs:
    "Time until the current lease expires, unless it's extended. Only set for `held` and `queue-full`.",
  heldForMs: "Time since the lock was last granted. Only set for `held` and `queue-full`.",
  position: "The position in the queue, or 0 if not queued. Only set for `held`.",
} as const;

/** Metadata fields that identify a client, most specific first. */
const DISPLAY_NAME_FIELDS = [
  ...["host", "hostname", "worker", "instance", "pod", "machine"],
  ...["user", "actor", "service", "name", "id"],
];
const MAX_DISPLAY_NAME_LENGTH = 60;

/** Returns a readable name for a holder or waiter from its metadata, if there is one. */
export function displayNameFromMetadata(metadata: unknown): string | undefined {
  if (typeof metadata !== "object" || metadata === null) return toDisplayName(metadata);
  const fields = new Map(Object.entries(metadata).map(([name, value]) => [name.toLowerCase(), value]));
  return DISPLAY_NAME_FIELDS.map((name) => toDisplayName(fields.get(name))).find(
    (text) => text !== undefined,
  );
}

function toDisplayName(value: unknown): string | undefined {
  const text = typeof value === "number" ? String(value) : value;
  return typeof text === "string" && text.length <= MAX_DISPLAY_NAME_LENGTH && /^[^\S\n]*\S[^\n]*$/.test(text)
    ? text
    : undefined;
}
