import type { Fault } from "../../packages/dev/testing/history/index.ts";
import type { FaultKind, InjectedFault } from "../../packages/dev/testing/simulation/index.ts";

type Effect = Partial<Pick<Fault, "breaks" | "until" | "only" | "feltMs" | "delaysMs" | "clockStopped">>;

const AFFECTS_REQUESTS: Effect = { only: "requests" };

/** Which guarantees each fault suspends. All others must still hold. */
const EFFECTS: Record<FaultKind, Effect> = {
  delay: { ...AFFECTS_REQUESTS, delaysMs: 4000 },
  "lose-request": AFFECTS_REQUESTS,
  "lose-reply": AFFECTS_REQUESTS,
  repeat: AFFECTS_REQUESTS,
  status: AFFECTS_REQUESTS,
  garbage: AFFECTS_REQUESTS,
  "lose-wake-up": { only: "notifications" },
  "repeat-wake-up": { only: "notifications", delaysMs: 3000 },
  // Clients detect a broken stream immediately. Waiters then poll or open another stream.
  "cut-stream": { only: "notifications", feltMs: 1000 },
  // A stalled stream goes undetected.
  "stall-stream": { only: "notifications", breaks: "listening", until: Number.POSITIVE_INFINITY },
  partition: AFFECTS_REQUESTS,
  freeze: { breaks: "client" },
  suspend: { breaks: "client", clockStopped: true },
  kill: { breaks: "client" },
  "step-clock": {},
  "flush-scripts": AFFECTS_REQUESTS,
  restart: AFFECTS_REQUESTS,
  "lose-data": { breaks: "exclusion" },
  failover: { breaks: "exclusion" },
  "step-server-clock": { breaks: "exclusion" },
  "out-of-memory": AFFECTS_REQUESTS,
  "pause-server": AFFECTS_REQUESTS,
  "isolate-server": AFFECTS_REQUESTS,
  "slow-server": AFFECTS_REQUESTS,
  "stop-script": AFFECTS_REQUESTS,
  // These are routine on platforms, so they excuse nothing once they end.
  compute: { breaks: "client", feltMs: 0 },
  "freeze-idle": { breaks: "client", feltMs: 0 },
};

/** After its timers were suspended, a machine detects lost leases on its next wall clock check. */
const CLOCK_CHECK_INTERVAL_MS = 1020;

export function toHistoryFault({ id, kind, atMs, untilMs, client }: InjectedFault): Fault {
  const detectionDelayMs = kind === "suspend" ? CLOCK_CHECK_INTERVAL_MS : 0;
  // An interrupted script also affects the waiter it should have notified.
  const affectedClient = kind === "stop-script" ? undefined : client;
  return {
    type: "fault",
    at: atMs,
    ...(untilMs !== undefined && { until: untilMs + detectionDelayMs }),
    what: id,
    breaks: "nothing",
    ...(affectedClient !== undefined && { client: affectedClient }),
    ...EFFECTS[kind],
  };
}
