import type { FindScriptFault } from "../scripts/fault-injector.ts";
import type { ScriptRun } from "../scripts/lua-fault-wrapper.ts";
import { FAULT_ACTIONS, type Fault, type FaultAction, type FaultRequest } from "./fault.ts";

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
