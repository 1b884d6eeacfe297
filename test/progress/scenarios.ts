import { describe, expect, it, vi } from "vitest";
import { createRandom } from "../../packages/dev/testing/seeded-random.ts";
import { PROPERTY_SEED } from "../support/property-seed.ts";
import { sleep } from "../support/virtual-time/sleep.ts";
import { CALLS, type Call, type Clients, type Work } from "./calls.ts";
import { Link } from "./link.ts";

// If a function never started, a retry can run it. Tests of "at most once" also pass when nothing runs, so these check
// that the work does run.

export interface Backend {
  connect(link: Link): Clients | Promise<Clients>;
  /** Set if a withdrawal and its release are separate requests, so a very slow withdrawal looks like a crash. */
  readonly withdrawsSeparately?: true;
}

const RACE_COUNT = 20;
/** Either side of the 500 ms for which a release waits for a separate withdrawal. */
const SLOW_MS = 300;
const VERY_SLOW_MS = 800;
/** Well below the TTL, so a lock that was left to expire fails the test. */
const POLLING = { timeout: 15_000, interval: 25 };

/** The callers of one lock or key. */
class Callers {
  readonly runs: ("ran" | "ran as interrupted")[] = [];
  readonly #name = crypto.randomUUID();
  readonly #backend: Backend;
  readonly #call: Call;
  readonly #pickLatencyMs: () => number;

  constructor(backend: Backend, call: Call, label: string) {
    const random = createRandom(PROPERTY_SEED, label);
    this.#backend = backend;
    this.#call = call;
    this.#pickLatencyMs = () => random.whole(1, 30);
  }

  async add(duringWork: () => unknown = () => {}) {
    const link = new Link(this.#pickLatencyMs);
    const clients = await this.#backend.connect(link);
    const controller = new AbortController();
    const work: Work = async (run) => {
      this.runs.push(run?.interrupted ? "ran as interrupted" : "ran");
      await duringWork();
    };
    return { link, controller, send: () => this.#call.send(clients, this.#name, work, controller.signal) };
  }
}

async function race(backend: Backend, call: Call, raceNumber: number): Promise<void> {
  const label = `race ${raceNumber}`;
  const callers = new Callers(backend, call, label);
  const racers = await Promise.all([1, 2, 3].map(() => callers.add(() => sleep(raceNumber * 10))));
  await Promise.all(racers.map(({ send }) => send()));
  // A lock can be acquired again after short work.
  expect(call.deduplicates ? callers.runs : callers.runs.slice(0, 1), label).toEqual(["ran"]);
}

/** Aborts the first caller during one request, and delays that request or a later one. Returns how many it sent. */
async function abortAndRetry(backend: Backend, call: Call, aborted: number, slow?: number): Promise<number> {
  const label = `aborted during request ${aborted}, slow request: ${slow ?? "none"}`;
  const callers = new Callers(backend, call, `abort ${aborted}`);
  const [first, retry] = [await callers.add(), await callers.add()];
  const { signal } = first.controller;
  first.link.onSend = (requestNumber) => {
    if (requestNumber !== slow) return 0;
    if (slow === aborted) first.controller.abort();
    return backend.withdrawsSeparately ? SLOW_MS : VERY_SLOW_MS;
  };
  first.link.onExecuted = (requestNumber) => requestNumber === aborted && first.controller.abort();

  const firstCall = first.send().catch((error: unknown) => expect(error, label).toBe(signal.reason));
  // Pruning the job list takes a varying number of requests, so this call may never send the one that aborts it.
  await vi.waitUntil(() => signal.aborted || callers.runs.length > 0, POLLING);
  await vi.waitFor(async () => {
    // A quorum can grant the lock before a request reaches its most distant node, so the first caller may have run.
    if (callers.runs.length === 0) await retry.send();
    expect(callers.runs, label).not.toEqual([]);
  }, POLLING);
  await firstCall;
  await vi.waitUntil(() => first.link.inFlightCount === 0, POLLING);
  expect(signal.aborted, label).toBe(first.link.requestCount >= aborted);
  if (call.deduplicates) await retry.send();
  expect(callers.runs, label).toEqual(["ran"]);
  return first.link.requestCount;
}

async function countRequestsBeforeWork(backend: Backend, call: Call): Promise<number> {
  let count = 0;
  const caller = await new Callers(backend, call, "count").add(() => {
    count = caller.link.requestCount;
  });
  await caller.send();
  return count;
}

const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, i) => first + i);

export function testProgress(backends: Readonly<Record<string, Backend>>): void {
  describe.each(Object.entries(backends))("on %s", (_, backend) => {
    describe.each(Object.entries(CALLS))("%s", (_, call) => {
      it("runs the work if three callers race over links with different latencies", async () => {
        await Promise.all(range(1, RACE_COUNT).map((raceNumber) => race(backend, call, raceNumber)));
      });

      it("runs the work exactly once if the first caller aborts before it starts, whichever request is slow", async () => {
        // Take the lowest count, because loading the scripts or pruning the job list takes extra requests.
        let countBeforeWork = Number.POSITIVE_INFINITY;
        for (let i = 0; i < 3; i++)
          countBeforeWork = Math.min(countBeforeWork, await countRequestsBeforeWork(backend, call));
        expect(countBeforeWork).toBeGreaterThan(0);
        const abortDuring = async (aborted: number) => {
          const total = await abortAndRetry(backend, call, aborted);
          await Promise.all(range(aborted, total).map((slow) => abortAndRetry(backend, call, aborted, slow)));
        };
        await Promise.all(range(1, countBeforeWork).map(abortDuring));
      });
    });
  });
}
