import type { LockEventBody, ProblemCode } from "../../protocol/index.ts";

/**
 * An event for `onEvent`, from which logs, traces and alerts are made. Times are in milliseconds since the epoch,
 * durations in milliseconds. Events contain no keys, tokens, owners, attempt ids or bodies. `name` is a lock's name,
 * which a caller chose, so treat it as untrusted text.
 */
export type ServiceEvent = RequestEvent | RefusedEvent | LockHappened | TroubleEvent;

interface RequestInfo {
  readonly at: number;
  readonly method: string;
  /** The pattern of the route, such as `/v1/locks/{name}/acquire`. */
  readonly route: string;
  /** The key's id, the JWT's subject, or `operator`. Missing without valid credentials. */
  readonly principal?: string | undefined;
  /** Missing for the operator's own names. */
  readonly tenant?: string | undefined;
}

/** A request was answered, or its stream has begun. */
export interface RequestEvent extends RequestInfo {
  readonly type: "request";
  /** `http` or `https`, as the runtime reports it. */
  readonly scheme: string;
  readonly status: number;
  /** The code of the problem, if the response was one. */
  readonly code?: ProblemCode | undefined;
  readonly durationMs: number;
  /** The name of the lock or latch, if the path has one. */
  readonly name?: string | undefined;
  /** The header (W3C Trace Context), if it was valid. */
  readonly traceparent?: string | undefined;
}

/** What both events of a failed request have. */
interface Failed {
  /** What went wrong, without secrets. */
  readonly reason?: string | undefined;
  readonly status?: number | undefined;
  readonly durationMs?: number | undefined;
  readonly name?: string | undefined;
}

/**
 * A request was refused: invalid credentials, missing rights, or too many requests. The request also has its own event.
 */
export interface RefusedEvent extends RequestInfo, Failed {
  readonly type: "refused";
  readonly code: "unauthorized" | "forbidden" | "rate-limited";
}

/** An event in the history of a lock. */
export interface LockHappened {
  readonly type: "lock";
  readonly at: number;
  readonly tenant?: string | undefined;
  readonly event: Omit<LockEventBody, "id">;
}

/**
 * The service failed, mostly because its database did. `during` says what was affected: a request, which got a 503 or
 * 500; the history, which is then incomplete; or `alerting`, which is retried.
 */
export interface TroubleEvent extends Partial<Omit<RequestInfo, "at">>, Failed {
  readonly type: "trouble";
  readonly at: number;
  readonly during: "request" | "recording" | "following" | "alerting";
  /** For a request. */
  readonly code?: ProblemCode | undefined;
}

/** Failed requests have a second event with the reason, which then is their only line. */
const isExplained = ({ status, code }: { status: number; code?: string | undefined }) =>
  code !== undefined && (status >= 500 || ["unauthorized", "forbidden", "rate-limited"].includes(code));

/**
 * Writes one line of JSON for each request, lock event and failure, which log services can parse. Failures of the service
 * go to `console.error`.
 *
 * @param write - Writes a line. Default: the console.
 * @example
 * lockService({ redis, operatorKey, onEvent: jsonLogs() });
 */
export function jsonLogs(write?: (line: string, event: ServiceEvent) => void): (event: ServiceEvent) => void {
  return (event) => {
    if (event.type === "request" && isExplained(event)) return;
    const line = JSON.stringify({ time: new Date(event.at).toISOString(), ...event });
    if (write) write(line, event);
    else if (event.type === "trouble") console.error(line);
    else console.log(line);
  };
}
