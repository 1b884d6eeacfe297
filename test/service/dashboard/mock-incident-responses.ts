import type { Page } from "playwright-core";
import type {
  HistoryBody,
  InspectionBody,
  JobPageBody,
  LockPageBody,
  LockRow,
  StuckBody,
} from "../../../packages/service/protocol/request-response-types.ts";

// An overnight incident: a lock with 246 waiters (60 dead), and jobs that failed hours ago. A real service would take
// hours to reach this state, so its responses are mocked. Everything else is real.

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/** The lock that has been stuck for 7 hours. */
export const STUCK_LOCK = "payments:settle";
const WAITERS = 246;

/** Mocks the service's responses for this page. */
export async function mockIncident(page: Page): Promise<void> {
  const now = Date.now();
  const row = stuckRow(now);
  const otherLocks = ["invoice:1", "cart:2", "import:3"].map((name) => ({
    ...row,
    name,
    waiting: 0,
    gone: 0,
  }));
  const events = history(now);
  const jobs = jobsAt(now);
  const responses: Readonly<Record<string, object>> = {
    "/v1/locks": { locks: [row, ...otherLocks], asOf: now, total: 4, complete: true } satisfies LockPageBody,
    [`/v1/locks/${encodeURIComponent(STUCK_LOCK)}`]: inspection(now, row),
    "/v1/history": { events } satisfies HistoryBody,
    "/v1/jobs": { jobs } satisfies JobPageBody,
    "/v1/jobs/report": {
      ...jobs[1],
      missed: Array.from({ length: 42 }, (_, i) => startOfHour(now) - i * HOUR),
    },
    "/v1/stuck": {
      asOf: now,
      locks: {
        total: 4,
        waiting: WAITERS - 60,
        mostWaited: [row],
        longestHeld: [row, ...otherLocks],
        complete: true,
        readAt: now,
      },
      losses: events.filter(({ type }) => type === "expired"),
      jobs: {
        total: jobs.length,
        inTrouble: jobs.length,
        worst: jobs.map((job) => ({ ...job, occurrence: null, startedAt: null })),
        complete: true,
        readAt: now,
      },
    } satisfies StuckBody,
  };
  await page.route("**/v1/**", async (route) => {
    const json = responses[new URL(route.request().url()).pathname];
    await (json && route.request().method() === "GET" ? route.fulfill({ json }) : route.fallback());
  });
}

const hash = (index: number) => (1000 + index).toString(16).padEnd(40, "0");
const startOfHour = (now: number) => Math.floor(now / HOUR) * HOUR;

function stuckRow(now: number): LockRow & { holder: object } {
  const since = now - 7 * HOUR;
  const holder = { hash: hash(0), mode: "exclusive", metadata: { host: "build-3", run: 8812 }, since };
  return {
    name: STUCK_LOCK,
    kind: "mutex",
    capacity: 1,
    used: 1,
    holders: 1,
    waiting: WAITERS,
    gone: 60,
    lastFence: since * 1000,
    waitingSince: now - 3 * HOUR,
    holder: { ...holder, actor: "settlement", renewedAt: now - 8000, expiresAt: now + 22_000 },
  };
}

function inspection(now: number, row: ReturnType<typeof stuckRow>): InspectionBody {
  const { gone: _, waitingSince, ...lock } = row;
  const waiter = { weight: 1, mode: "exclusive", metadata: { host: "web-1" } };
  return {
    ...lock,
    kind: "mutex",
    held: true,
    holders: [{ ...row.holder, fence: row.lastFence, weight: 1 }],
    waiters: Array.from({ length: 100 }, (_, i) => ({
      ...waiter,
      hash: hash(i + 1),
      position: i + 1,
      since: now - 7 * HOUR + i * MINUTE,
      gone: i < 60,
    })),
    asOf: now,
  };
}

function history(now: number): HistoryBody["events"] {
  const commonFields = {
    name: STUCK_LOCK,
    actor: "4kTq8sYc1LzR",
    actorLabel: "settlement",
    kind: "mutex",
  } as const;
  const acquiredEvent = (at: number, index: number) =>
    ({
      ...commonFields,
      at,
      type: "acquired",
      mode: "exclusive",
      holder: hash(index),
      fence: at * 1000,
    }) as const;
  const earlierEvents = [3, 2, 1].flatMap((index) => {
    const acquired = acquiredEvent(now - 7 * HOUR - index * 11 * MINUTE, 1000 + index);
    const type = index === 2 ? "expired" : "released";
    return [acquired, { ...acquired, type, at: acquired.at + 3 * MINUTE, heldMs: 3 * MINUTE } as const];
  });
  const queuedEvents = Array.from(
    { length: WAITERS },
    (_, i) =>
      ({
        ...commonFields,
        at: now - 7 * HOUR + (i + 1) * MINUTE,
        type: "queued",
        holder: hash(i + 1),
      }) as const,
  );
  return [...earlierEvents, acquiredEvent(now - 7 * HOUR, 0), ...queuedEvents].map((event, i) => ({
    ...event,
    // Expirations are detected and recorded after the fact.
    id: `${event.type === "expired" ? now : event.at}-${i}`,
  }));
}

type State = "failed" | "succeeded" | "abandoned";

/** `backup` failed, `report` hasn't been delivered since the night before last, and `import` was killed. */
function jobsAt(now: number): JobPageBody["jobs"] {
  const job = (
    name: string,
    latestHoursAgo: number,
    states: readonly [State, ...State[]],
    overrides = {},
  ) => {
    const runs = states.map((state, index) => {
      const at = startOfHour(now) - (latestHoursAgo + index) * HOUR;
      return {
        id: `${name} ${at}`,
        job: name,
        occurrence: new Date(at).toISOString(),
        scheduledAt: at,
        state,
        attempt: 1,
        fence: at * 1000,
        startedAt: at,
        endedAt: state === "abandoned" ? null : at + 4 * MINUTE,
        host: "worker-2",
        metadata: null,
        error:
          state === "failed"
            ? "Error: ENOSPC: no space left on device\n    at backup (backup.ts:12:3)"
            : null,
      };
    });
    return {
      job: name,
      now,
      schedule: "0 * * * *",
      timeZone: "Europe/Berlin",
      lastSucceededAt: runs.find(({ state }) => state === "succeeded")?.endedAt ?? null,
      nextAt: startOfHour(now) + HOUR,
      overdue: true,
      state: states[0],
      error: runs[0]?.error ?? null,
      runs,
      ...overrides,
    };
  };
  return [
    job("backup", 0, ["failed", "failed", "failed", "succeeded"]),
    job("report", 42, ["succeeded", "succeeded"], { state: "missed" }),
    job("import", 16, ["abandoned", "succeeded"], { overdue: false }),
  ];
}
