import type { Fault } from "../../packages/dev/testing/history/index.ts";
import type { FaultKind, InjectedFault } from "../../packages/dev/testing/simulation/index.ts";

type Effect = Partial<Pick<Fault, "breaks" | "until" | "only" | "feltMs" | "delaysMs" | "clockStopped">>;

const REQUESTS: Effect = { only: "requests" };

/** Which guarantees each fault suspends. All others must still hold. */
const EFFECTS: Record<FaultKind, Effect> = {
  delay: { ...REQUESTS, delaysMs: 4000 },
  "lose-request": REQUESTS,
  "lose-reply": REQUESTS,
  repeat: REQUESTS,
  status: REQUESTS,
  garbage: REQUESTS,
  "lose-wake-up": { only: "notifications" },
  "repeat-wake-up": { only: "notifications", delaysMs: 3000 },
  // Clients detect a broken stream immediately. Waiters then poll or open another stream.
  "cut-stream": { only: "notifications", feltMs: 1000 },
  // A stalled stream goes undetected.
  "stall-stream": { only: "notifications", breaks: "listening", until: Number.POSITIVE_INFINITY },
  partition: REQUESTS,
  freeze: { breaks: "client" },
  suspend: { breaks: "client", clockStopped: true },
  kill: { breaks: "client" },
  "step-clock": {},
  "flush-scripts": REQUESTS,
  restart: REQUESTS,
  "lose-data": { breaks: "exclusion" },
  failover: { breaks: "exclusion" },
  "step-server-clock": { breaks: "exclusion" },
  "out-of-memory": REQUESTS,
  "pause-server": REQUESTS,
  "isolate-server": REQUESTS,
  "slow-server": REQUESTS,
  "stop-script": REQUESTS,
  // These are routine on platforms, so they excuse nothing once they end.
  compute: { breaks: "client", feltMs: 0 },
  "freeze-idle": { breaks: "client", feltMs: 0 },
};

/** After its timers were suspended, a machine detects lost leases on its next wall clock check. */
const LOOKS_EVERY_MS = 1020;

export function asHistory({ id, kind, atMs, untilMs, client }: InjectedFault): Fault {
  const noticedAfterMs = kind === "suspend" ? LOOKS_EVERY_MS : 0;
  // An interrupted script also affects the waiter it should have notified.
  const hit = kind === "stop-script" ? undefined : client;
  return {
    type: "fault",
    at: atMs,
    ...(untilMs !== undefined && { until: untilMs + noticedAfterMs }),
    what: id,
    breaks: "nothing",
    ...(hit !== undefined && { client: hit }),
    ...EFFECTS[kind],
  };
}
