import type { VirtualTime } from "./virtual-time.ts";

/** Simulated network faults, applied per message. */
export const NETWORK_FAULTS = {
  delay: "a message is delayed by up to a few seconds, so later messages arrive first",
  "lose-request": "a request is lost before the server sees it",
  "lose-reply": "the server acts on a request, and the reply is lost",
  repeat: "a request is executed again, later",
  status: "a proxy returns 429, 500, or 503, before or after the server handles the request",
  garbage: "a proxy returns 200 with an invalid body",
  "lose-wake-up": "an event stream message is lost",
  "repeat-wake-up": "an event stream message arrives twice, and the duplicate is late",
} as const;

/** Client and server faults that happen at scheduled times. */
export const DISASTERS = {
  "cut-stream": "an event stream breaks",
  "stall-stream": "an event stream stays open but delivers nothing",
  partition: "one client and the server cannot reach each other for a while",
  freeze: "a client is frozen, possibly for longer than its leases last",
  suspend: "a client is frozen, and its monotonic clock stops too",
  kill: "a client crashes and never restarts",
  "step-clock": "a client's wall clock is set forward",
  "flush-scripts": "the server's script cache is emptied",
  restart: "the server restarts with its data",
  "lose-data": "the server restarts empty",
  failover: "a replica that is missing the latest writes takes over",
  "step-server-clock": "the server's clock is set forward or back",
  "out-of-memory": "the server's memory is full for a while, so it rejects writes",
} as const;

/** Additional faults for one server in a multi-server simulation. */
export const NODE_FAULTS = {
  "pause-server": "one of the servers freezes for a while, then executes the requests that arrived meanwhile",
  "isolate-server":
    "for a while, one server is disconnected from all clients, or one client from some of the servers",
  "slow-server": "one of the servers takes up to a few seconds longer for each request",
} as const;

/** Faults during script execution. */
export const SCRIPT_FAULTS = {
  "stop-script": "the server stops a script partway through without rolling back its writes",
} as const;

/** Serverless platform faults that occur between a caller's steps. */
export const PLATFORM_FAULTS = {
  compute: "a Worker computes for up to 30 s, and its clock does not advance until the next I/O",
  "freeze-idle": "a Lambda is frozen between two invocations, and its event streams are silently dropped",
} as const;

export type PlatformFault = keyof typeof PLATFORM_FAULTS;
/** The name of a fault in `SCRIPT_FAULTS`. */
export type ScriptFault = keyof typeof SCRIPT_FAULTS;
/** The name of a fault in `NETWORK_FAULTS`. */
export type NetworkFault = keyof typeof NETWORK_FAULTS;
/** The name of a fault in `DISASTERS`. */
export type Disaster = keyof typeof DISASTERS;
/** The name of a fault in `NODE_FAULTS`. */
export type NodeFault = keyof typeof NODE_FAULTS;
/** The name of a fault that a simulation can cause. */
export type FaultKind = NetworkFault | Disaster | NodeFault | ScriptFault | PlatformFault;

/** The names of all faults that a simulation can cause. */
export const FAULT_KINDS: readonly FaultKind[] = Object.keys({
  ...NETWORK_FAULTS,
  ...DISASTERS,
  ...NODE_FAULTS,
  ...SCRIPT_FAULTS,
  ...PLATFORM_FAULTS,
}) as FaultKind[];

/** An injected fault. */
export interface InjectedFault {
  /** Stable across reruns, so the fault can be excluded. */
  readonly id: string;
  readonly kind: FaultKind;
  readonly atMs: number;
  readonly untilMs?: number;
  /** The affected client. Omitted for server faults. */
  readonly client?: string;
  /** The affected server, if there are several. */
  readonly server?: string;
}

export interface FaultInjector {
  readonly injected: readonly InjectedFault[];
  /** A fault's probability per message, or 0 if the run excludes it or faults have ended. */
  rate(kind: FaultKind): number;
  /** Whether a planned fault happens. Records it if so. */
  inject(kind: FaultKind, id: string, client?: string, durationMs?: number, server?: string): boolean;
  end(): void;
  onFault(listener: (fault: InjectedFault) => void): void;
}

export function createInjector(
  time: VirtualTime,
  faultRates: ReadonlyMap<FaultKind, number>,
  excludedFaultIds: ReadonlySet<string>,
): FaultInjector {
  const injected: InjectedFault[] = [];
  const listeners: ((fault: InjectedFault) => void)[] = [];
  let hasInjectionEnded = false;
  return {
    injected,
    rate: (kind) => (hasInjectionEnded ? 0 : (faultRates.get(kind) ?? 0)),
    inject(kind, id, client, durationMs, server) {
      const fullFaultId = `${kind} ${id}`;
      if (hasInjectionEnded || excludedFaultIds.has(fullFaultId)) return false;
      const fault: InjectedFault = {
        id: fullFaultId,
        kind,
        atMs: time.nowMs,
        ...(durationMs !== undefined && { untilMs: time.nowMs + durationMs }),
        ...(client !== undefined && { client }),
        ...(server !== undefined && { server }),
      };
      injected.push(fault);
      for (const listener of listeners) listener(fault);
      return true;
    },
    end() {
      hasInjectionEnded = true;
    },
    onFault: (listener) => void listeners.push(listener),
  };
}
