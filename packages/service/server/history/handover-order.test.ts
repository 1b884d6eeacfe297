import { describe, expect, test, vi } from "vitest";
import type { HistoryBody, LeaseBody, LockEventBody } from "../../protocol/index.ts";
import { createTestLockApp, testService, WAIT_OPTIONS } from "../test-service.ts";
import { attemptHash } from "../tokens-and-hashes.ts";

const service = testService();
const PATH = "/v1/locks/report";

interface Handover {
  readonly first?: object;
  readonly next?: object;
  readonly ending: LockEventBody["type"];
  end(lease: LeaseBody): [method: string, path: string, body: object];
}

const release: Handover["end"] = ({ owner, fence }) => ["POST", `${PATH}/release`, { owner, fence }];
const forceRelease: Handover["end"] = () => ["DELETE", PATH, {}];
const withdraw =
  (terms: object): Handover["end"] =>
  ({ owner, attemptId }) => ["POST", `${PATH}/withdraw`, { ...terms, owner, attemptId }];
const permit = { kind: "semaphore", permits: 1 };
const permits = { first: permit, next: permit };

const HANDOVERS: Record<string, Handover> = {
  "a release": { ending: "released", end: release },
  "a release of multiple locks": {
    ending: "released",
    end: ({ name, owner, fence }) => ["POST", "/v1/leases/release", { owner, leases: [{ name, fence }] }],
  },
  "a force release": { ending: "broken", end: forceRelease },
  "a withdrawal": { ending: "withdrawn", end: withdraw({}) },
  "a reader's release": {
    first: { kind: "read" },
    next: { kind: "write" },
    ending: "released",
    end: release,
  },
  "a downgrade": {
    first: { kind: "write" },
    next: { kind: "read" },
    ending: "converted",
    end: ({ owner, fence }) => ["POST", `${PATH}/convert`, { owner, fence, mode: "shared" }],
  },
  "a permit's release": { ...permits, ending: "released", end: release },
  "a permit's force release": { ...permits, ending: "broken", end: forceRelease },
  "a permit's withdrawal": { ...permits, ending: "withdrawn", end: withdraw(permit) },
};

describe("GET /v1/history lists a lease's end before the next grant", () => {
  test.for(Object.entries(HANDOVERS))("after %s", async ([, { first, next, ending, end }]) => {
    const app = createTestLockApp(service.options());
    const history = async () => (await app.call<HistoryBody>("GET", "/v1/history?name=report")).events;
    const lease = await app.acquire("report", { ...first, ttlMs: 60_000 });
    const nextLease = app.acquire("report", { ...next, waitMs: 20_000 });
    await vi.waitFor(
      async () => expect(await app.call("GET", PATH)).toMatchObject({ waiting: 1 }),
      WAIT_OPTIONS,
    );

    // The database hands the lock over well before the service hears that the lease has ended.
    service.gateway.faults.latency({ requestMs: 0, replyMs: 20 });
    await Promise.all([app.call(...end(lease)), nextLease]).finally(() => service.gateway.faults.clear());

    await vi.waitFor(async () => expect(await history()).toHaveLength(3), WAIT_OPTIONS);
    const events = await history();
    const holder = await attemptHash(lease.attemptId ?? "");
    expect(events.map((event) => `${event.holder === holder ? "A" : "B"} ${event.type}`)).toEqual([
      "A acquired",
      `A ${ending}`,
      "B acquired",
    ]);
    expect(events[1]?.at).toBeLessThanOrEqual(events[2]?.at ?? 0);
  });

  test.for([{}, permit])("if the holder of %j releases its lease after it expired", async (terms) => {
    const app = createTestLockApp(service.options());
    const { owner, fence, expiresAt } = await app.acquire("report", { ...terms, ttlMs: 200 });
    await app.acquire("report", { ...terms, waitMs: 20_000 });
    await vi.waitFor(() => expect(Date.now()).toBeGreaterThan(expiresAt + 50), WAIT_OPTIONS);
    await app.call("POST", `${PATH}/release`, { owner, fence, expiresAt: expiresAt - 100 });

    const { events } = await app.call<HistoryBody>("GET", "/v1/history");
    expect(events.map(({ type }) => type)).toEqual(["acquired", "expired", "acquired"]);
  });
});
