import type { FindScriptFault } from "../scripts/fault-injector.ts";
import type { ScriptRun } from "../scripts/lua-fault-wrapper.ts";

const FAULT_ACTIONS = [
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

/** Injects faults into a gateway started with `faults: true`. */
export interface FaultControl {
  /** Adds a fault. @throws Error unless the gateway was started with `faults: true`. */
  inject(fault: Fault): void;
  /** Delays every request, response, and stream line, in milliseconds. @throws Error if faults are disabled. */
  latency(ms: { requestMs: number; replyMs: number }): void;
  /** Removes all faults and the latency. */
  clear(): void;
  /** The number of faults triggered so far. */
  readonly injected: number;
  /** The latest script with a "stop-script" fault, and how far it ran. */
  readonly lastScript: ScriptRun | undefined;
}

interface ActiveFault {
  readonly fault: Fault;
  /** Remaining requests or scripts to affect. */
  left: number;
  /** Matched requests or scripts whose outcome is pending. */
  running: number;
}

/** These faults select scripts instead of requests. */
const SCRIPT_FAULT_ACTIONS: ReadonlySet<FaultAction> = new Set(["stop-script", "refuse-publish"]);

/** Checks for a valid timer delay. HTTP input can be any type. */
const isValidDelay = (value: unknown): boolean => typeof value === "number" && value >= 0 && value < 2 ** 31;

interface OpenStream {
  request: FaultRequest;
  cut(): void;
}

export class FaultRegistry implements FaultControl {
  readonly isEnabled: boolean;
  requestMs: number;
  replyMs: number;
  injected = 0;
  lastScript: ScriptRun | undefined;
  #activeFaults: ActiveFault[] = [];
  readonly #openStreams = new Set<OpenStream>();

  constructor(isEnabled: boolean, latencyMs: number) {
    this.isEnabled = isEnabled;
    this.requestMs = latencyMs;
    this.replyMs = latencyMs;
  }

  inject(fault: Fault): void {
    this.#assertEnabled();
    const { action, times = 1, delayMs = 0, status = 503, afterCalls = 0 } = fault;
    if (!FAULT_ACTIONS.includes(action)) throw new TypeError(`unknown fault action: ${String(action)}`);
    if (!(times > 0)) throw new TypeError("times: must be greater than 0");
    if (!isValidDelay(delayMs)) throw new TypeError("delayMs: must be at least 0 ms and less than 24 days");
    if (!(status >= 200 && status <= 599)) throw new TypeError("status: must be from 200 to 599");
    if (!(afterCalls >= 0)) throw new TypeError("afterCalls: must be at least 0");
    const activeFault = { fault, left: times, running: 0 };
    this.#activeFaults.push(activeFault);
    if (action !== "cut-stream") return;
    for (const { request, cut } of this.#openStreams) {
      if (!this.#tryReserveFault(activeFault, request)) continue;
      this.#endFaultReservation(activeFault, true, true);
      cut();
    }
  }

  latency({ requestMs, replyMs }: { requestMs: number; replyMs: number }): void {
    this.#assertEnabled();
    if (![requestMs, replyMs].every(isValidDelay))
      throw new TypeError("latency: requestMs and replyMs must be at least 0 ms and less than 24 days");
    this.requestMs = requestMs;
    this.replyMs = replyMs;
  }

  clear(): void {
    this.#activeFaults = [];
    this.requestMs = 0;
    this.replyMs = 0;
  }

  /** Consumes and returns this request's faults, in the order they were added. */
  take(getRequest: () => FaultRequest, isStream: boolean): readonly Fault[] {
    if (this.#activeFaults.length === 0) return [];
    const faultRequest = getRequest();
    const matchedFaults = this.#activeFaults.filter((activeFault) => {
      const { action } = activeFault.fault;
      return (
        !SCRIPT_FAULT_ACTIONS.has(action) &&
        (action !== "cut-stream" || isStream) &&
        this.#tryReserveFault(activeFault, faultRequest)
      );
    });
    for (const activeFault of matchedFaults) this.#endFaultReservation(activeFault, true, true);
    return matchedFaults.map(({ fault }) => fault);
  }

  /** Returns a fault lookup for the request's scripts, or `undefined` if there are no script faults. */
  inScripts(path: string): FindScriptFault | undefined {
    if (!this.#activeFaults.some(({ fault, left }) => SCRIPT_FAULT_ACTIONS.has(fault.action) && left > 0))
      return undefined;
    return (scriptCommand) => {
      const request = { path, commands: [[...scriptCommand]] };
      const reserveFault = (action: FaultAction) =>
        this.#activeFaults.find(
          (activeFault) => activeFault.fault.action === action && this.#tryReserveFault(activeFault, request),
        );
      const [stopScriptFault, publishFault] = [reserveFault("stop-script"), reserveFault("refuse-publish")];
      if (!stopScriptFault && !publishFault) return undefined;
      return {
        afterCalls: stopScriptFault ? (stopScriptFault.fault.afterCalls ?? 0) : Number.POSITIVE_INFINITY,
        refusesPublish: publishFault !== undefined,
        ended: (outcome) => {
          if (stopScriptFault && outcome)
            this.lastScript = { calls: outcome.calls, stopped: outcome.stopped };
          if (stopScriptFault)
            this.#endFaultReservation(stopScriptFault, outcome !== undefined, outcome?.stopped);
          if (publishFault) this.#endFaultReservation(publishFault, outcome?.refused, outcome?.refused);
        },
      };
    };
  }

  get streams(): number {
    return this.#openStreams.size;
  }

  /** Registers a stream for "cut-stream". Returns a function that removes it. */
  register(stream: OpenStream): () => void {
    this.#openStreams.add(stream);
    return () => this.#openStreams.delete(stream);
  }

  /** Returns whether the fault matches. If so, reserves one use until `#endFaultReservation`. */
  #tryReserveFault(activeFault: ActiveFault, request: FaultRequest): boolean {
    if (activeFault.left <= 0 || !(activeFault.fault.when?.(request) ?? true)) return false;
    activeFault.left--;
    activeFault.running++;
    return true;
  }

  /**
   * Ends a reservation made by `#tryReserveFault`.
   *
   * @param wasUsed - Whether the reservation counts toward the fault's `times`. If not, it's added back to the fault's
   * remaining uses.
   */
  #endFaultReservation(activeFault: ActiveFault, wasUsed = false, wasTriggered = false): void {
    activeFault.running--;
    if (!wasUsed) activeFault.left++;
    if (wasTriggered) this.injected++;
    this.#activeFaults = this.#activeFaults.filter(({ left, running }) => left + running > 0);
  }

  #assertEnabled(): void {
    if (!this.isEnabled) throw new Error("fault injection is disabled: start the gateway with faults: true");
  }
}
