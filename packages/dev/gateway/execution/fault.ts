// `holdfast/testing` also uses this file at the edge, so it must not import the rest of the gateway.

export const FAULT_ACTIONS = [
  "drop-reply",
  "drop-request",
  "delay-request",
  "delay-reply",
  "duplicate",
  "status",
  "cut-stream",
  "flush-scripts",
  "stop-script",
  "refuse-publish",
  "hang",
] as const;

/** The kinds of faults. */
export type FaultAction = (typeof FAULT_ACTIONS)[number];

/** Request details that a fault can match on. */
export interface FaultRequest {
  /** Path without the query, such as "/pipeline". */
  path: string;
  /** Each command and its arguments as strings. Event streams appear as SUBSCRIBE, PSUBSCRIBE, or MONITOR. */
  commands: string[][];
}

/** A fault for the next `times` matching requests. */
export interface Fault {
  /**
   * The failure to simulate.
   *
   * - `drop-request` closes the connection without running the commands, and `drop-reply` after running them.
   * - `hang` keeps the connection open without responding.
   * - `delay-request` waits `delayMs` before running the commands, and `delay-reply` after.
   * - `duplicate` runs the commands twice and returns the first replies.
   * - `status` responds with `status`, `error`, and `headers`.
   * - `flush-scripts` clears the script cache first.
   * - `cut-stream` drops open event streams, or else the next one after `delayMs`.
   * - `stop-script` stops a script after `afterCalls` calls, keeping its writes.
   * - `refuse-publish` makes `PUBLISH` fail inside a script, keeping the script's writes.
   */
  action: FaultAction;
  /**
   * Number of requests to affect. Default: 1. Can be `Infinity`. For "stop-script", it counts scripts, and for
   * "refuse-publish", scripts that publish.
   */
  times?: number;
  /** Delay in milliseconds for the delay actions and "cut-stream". Default: 0. */
  delayMs?: number;
  /** HTTP status for "status", from 200 to 599. Default: 503. */
  status?: number;
  /**
   * Error message for "status". To simulate Upstash's errors, use status 400 with "ERR max requests limit exceeded",
   * "ERR DB capacity quota exceeded", or "READONLY Writes are temporarily rejected due to server upgrade". Default:
   * "ERR injected fault".
   */
  error?: string;
  /** Response headers for "status", such as `{ "retry-after": "1" }`. */
  headers?: Record<string, string>;
  /** For "hang" and "status": run the commands first. Default false. */
  afterExecuting?: boolean;
  /**
   * How many `redis.call` or `redis.pcall` calls "stop-script" allows. A script with fewer calls finishes normally. Use
   * `Infinity` to just count calls. To test every stopping point, count up from 0 until `faults.lastScript.stopped` is
   * `false`. Only scripts loaded through the gateway can be stopped, not Redis functions. Default: 0.
   */
  afterCalls?: number;
  /**
   * Selects the requests to affect. Default: all. "stop-script" and "refuse-publish" match each script separately, as a
   * single-command request.
   */
  when?: (request: FaultRequest) => boolean;
}
