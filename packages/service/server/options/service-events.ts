import type { LockEventBody, ProblemCode } from "../../protocol/index.ts";

/**
 * An event passed to `onEvent` for logs, traces, and alerts. Timestamps are in milliseconds since the epoch, and
 * durations are in milliseconds. Events never contain keys, tokens, owners, attempt IDs, or bodies. `name` is a
 * caller-supplied lock name, so treat it as untrusted input.
 */
export type ServiceEvent = RequestEvent | RefusedEvent | LockHappened | TroubleEvent;

interface RequestInfo {
  readonly at: number;
  readonly method: string;
  /** The route pattern, such as `/v1/locks/{name}/acquire`. */
  readonly route: string;
  /** The API key ID, the JWT subject, or `operator`. Absent without valid credentials. */
  readonly principal?: string | undefined;
  /** Absent for the operator's own locks. */
  readonly tenant?: string | undefined;
}

/** Emitted when a response is sent or starts streaming. */
export interface RequestEvent extends RequestInfo {
  readonly type: "request";
  /** `http` or `https`, as reported by the runtime. */
  readonly scheme: string;
  readonly status: number;
  /** The error code, for problem responses. */
  readonly code?: ProblemCode | undefined;
  readonly durationMs: number;
  /** The lock or latch name in the path, if any. */
  readonly name?: string | undefined;
  /** The W3C Trace Context header, if valid. */
  readonly traceparent?: string | undefined;
}

/** Fields shared by both failure events. */
interface FailureFields {
  /** What went wrong, without secrets. */
  readonly reason?: string | undefined;
  readonly status?: number | undefined;
  readonly durationMs?: number | undefined;
  readonly name?: string | undefined;
}

/**
 * Emitted when a request is rejected for invalid credentials, missing permissions, or rate limiting. A `request` event
 * is also emitted.
 */
export interface RefusedEvent extends RequestInfo, FailureFields {
  readonly type: "refused";
  readonly code: "unauthorized" | "forbidden" | "rate-limited";
}

/** An event in a lock's history. */
export interface LockHappened {
  readonly type: "lock";
  readonly at: number;
  readonly tenant?: string | undefined;
  readonly event: Omit<LockEventBody, "id">;
}

/**
 * Emitted when the service fails, usually because of its database. `during` identifies what was affected: a `request`
 * (which returned 503 or 500), `recording` the history (now incomplete), `following` events for a stream, or `alerting`
 * (which is retried).
 */
export interface TroubleEvent extends Partial<Omit<RequestInfo, "at">>, FailureFields {
  readonly type: "trouble";
  readonly at: number;
  readonly during: "request" | "recording" | "following" | "alerting";
  /** The error code, if a request failed. */
  readonly code?: ProblemCode | undefined;
}

/**
 * Whether to skip logging a `request` event because a `refused` or `trouble` event already logs the request and the
 * reason. A request that fails with `stopping` emits neither of those events.
 */
const hasFailureEvent = ({ status, code }: { status: number; code?: string | undefined }) =>
  code !== undefined &&
  code !== "stopping" &&
  (status >= 500 || ["unauthorized", "forbidden", "rate-limited"].includes(code));

/**
 * Logs one line of JSON per request, lock event, and failure. Service failures go to `console.error`. Each line
 * is a {@link ServiceEvent} plus its `time` in UTC. A request that's logged as `refused` or `trouble` has no `request`
 * line.
 *
 * @param write - Writes a line. Default: the console.
 * @example
 * ```ts
 * lockService({ redis, operatorKey, onEvent: jsonLogs() });
 * ```
 */
export function jsonLogs(write?: (line: string, event: ServiceEvent) => void): (event: ServiceEvent) => void {
  return (event) => {
    if (event.type === "request" && hasFailureEvent(event)) return;
    const line = JSON.stringify({ time: new Date(event.at).toISOString(), ...event });
    if (write) write(line, event);
    else if (event.type === "trouble") console.error(line);
    else console.log(line);
  };
}
