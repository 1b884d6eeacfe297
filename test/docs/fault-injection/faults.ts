import { expect, vi } from "vitest";
import { DAY_MS } from "../../../packages/sdk/runs/limits-and-validation.ts";
import { sleep } from "../../support/virtual-time/sleep.ts";
import { sourcesAt } from "./code-samples.ts";
import { PROVIDER_ERROR_MESSAGE, type Provider } from "./mock-external-service.ts";
import type { RecipeSpec } from "./recipes/recipe-spec.ts";
import { Caller } from "./simulated-callers.ts";

export type DatabaseState = "up" | "50 ms away" | "down" | "out of quota";

/** A running recipe that starts with an empty database. */
export interface Scenario {
  readonly row: RecipeSpec;
  readonly provider: Provider;
  /** IDs of the operations that callers requested. */
  readonly ids: ReadonlySet<string>;
  /** Sends SIGTERM, and resolves when the process exits. */
  terminate(): Promise<void>;
  /** Resolves to whether the caller saw a success. */
  call(caller?: Caller): Promise<boolean>;
  /** Everything logged, thrown, or sent in a response. */
  reports(): string;
  setDatabase(state: DatabaseState): void;
  keys(pattern: string): Promise<unknown>;
}

type Fault = (scenario: Scenario) => Promise<void>;

/** Longer than any recipe's lease, unless it's still being renewed. */
const LONGEST_LEASE_MS = 11 * 60_000;

const failingWork =
  (fault: Provider["fault"]): Fault =>
  async ({ row, provider, call, reports }) => {
    provider.fault = fault;
    expect(await call(), "failed work is answered as a success").toBe(false);
    if (fault === "throw") expect(reports(), "the cause is swallowed").toContain(PROVIDER_ERROR_MESSAGE);
    await sleep(1000);
    await call();
    expect(provider.done, "the work of the next try").toBe(row.neverRetries ? 0 : 1);
  };

const outageBefore =
  (state: DatabaseState): Fault =>
  async ({ row, provider, call, reports, setDatabase }) => {
    setDatabase(state);
    expect([await call(), provider.done]).toEqual(row.runsUnlocked ? [true, 1] : [false, 0]);
    expect(reports(), "the outage is swallowed").not.toBe("");
    setDatabase("up");
    if (row.runsUnlocked) return;
    await sleep(10_000);
    expect([await call(), provider.done], "the next try").toEqual([true, 1]);
  };

const outageAfter =
  (state: DatabaseState): Fault =>
  async ({ row, provider, call, setDatabase }) => {
    provider.afterWork = () => setDatabase(state);
    expect([await call(), provider.done], "the answer to finished work").toEqual([!row.writesLast, 1]);
    setDatabase("up");
    await sleep(LONGEST_LEASE_MS);
  };

const corruptedReply =
  (body: string, status: number): Fault =>
  async ({ provider, call }) => {
    provider.afterWork = () => {
      const send = fetch;
      const corruptingFetch: typeof fetch = (...request) =>
        send(...request).then(() => new Response(body, { status }));
      vi.stubGlobal("fetch", vi.fn(send).mockImplementationOnce(corruptingFetch));
    };
    expect([await call(), provider.done]).toEqual([true, 1]);
  };

async function callConcurrently({ row, provider, call }: Scenario, callerCount: number): Promise<void> {
  const doneAtSuccess: number[] = [];
  await Promise.all(
    Array.from({ length: callerCount }, async () => (await call()) && doneAtSuccess.push(provider.done)),
  );
  expect(doneAtSuccess).not.toEqual([]);
  expect(provider.done).toBe(row.runs === "once" || row.skipsDuplicates ? 1 : doneAtSuccess.length);
  if (!row.skipsDuplicates) expect(doneAtSuccess, "a success before the work is done").not.toContain(0);
  if (row.permits) expect(provider.peakConcurrency, "peak concurrency").toBeLessThanOrEqual(row.permits);
}

/** Fault scenarios. After each, the runner checks for overlapping or duplicate work and leaked locks. */
export const FAULTS = {
  "the work throws": failingWork("throw"),
  "the provider refuses the first request": failingWork("refuse-any"),
  "the provider refuses the work": failingWork("refuse-work"),

  async "the work is slow"({ row, provider, call }) {
    provider.workMs = 45_000;
    // The second caller arrives after an unrenewed lease would have expired.
    const [first] = await Promise.all([call(), sleep(35_000).then(() => call()), sleep(provider.workMs)]);
    expect(first, "the answer to slow work").toBe(!row.timesOut);
  },

  async "the caller leaves"({ provider, call }) {
    const caller = new Caller();
    const first = call(caller);
    await sleep(provider.workMs / 2);
    caller.disconnect();
    await Promise.all([first, call(), sleep(provider.workMs)]);
    expect(provider.done).toBeGreaterThan(0);
  },

  "three come at once": (scenario) => callConcurrently(scenario, 3),

  async "100 callers arrive at once"(scenario) {
    scenario.setDatabase("50 ms away");
    scenario.provider.workMs = 200;
    await callConcurrently(scenario, 100);
    // Many recipes turn away part of a burst, but those callers must be able to retry.
    await sleep(2000);
    expect(await scenario.call(), "the retry after the burst").toBe(true);
  },

  async "callers outnumber the permits"({ row: { permits = 0 }, provider, call }) {
    const callers = Array.from({ length: 2 * permits + 1 }, (_, index) => new Caller(`caller-${index}`));
    expect(await Promise.all(callers.map((caller) => call(caller)))).not.toContain(false);
    expect(provider.done).toBe(callers.length);
    expect(provider.peakConcurrency, "peak concurrency").toBe(permits);
  },

  async "two events arrive for one customer"({ provider, call }) {
    // The IDs differ, so deduplication alone would let both run concurrently.
    expect([...(await Promise.all([call(), call(new Caller("43"))])), provider.done]).toEqual([
      true,
      true,
      2,
    ]);
    expect(provider.peakConcurrency, "peak concurrency").toBe(1);
  },

  async "another id"({ row, provider, call }) {
    await call();
    if (row.isScheduled) await sleep(DAY_MS);
    expect([await call(new Caller("43")), provider.done]).toEqual([true, 2]);
  },

  async "a late duplicate"({ row, provider, call }) {
    await call();
    await sleep(row.duplicateAfterMs ?? DAY_MS - 60_000);
    expect([await call(), provider.done]).toEqual([true, 1]);
  },

  async "the id is missing"({ provider, call }) {
    expect([await call(new Caller("")), provider.done]).toEqual([false, 0]);
  },

  async "the next occurrence comes during the run"({ provider, call }) {
    provider.workMs = 10_000;
    await sleep(55_000);
    const next = sleep(5000).then(() => call(new Caller("43", new Date())));
    expect([await call(), await next, provider.done]).toEqual([true, true, 2]);
  },

  async "the server is asked to stop"({ provider, call, terminate }) {
    provider.workMs = 20_000;
    const pendingCall = call();
    await sleep(1000);
    await terminate();
    expect([provider.done, await pendingCall]).toEqual([1, true]);
  },

  "a reply is cut off": corruptedReply('{"r', 200),
  "the database answers 429": corruptedReply('{"message":"Too Many Requests"}', 429),
  "the database is down before the work": outageBefore("down"),
  "the quota is used up before the work": outageBefore("out of quota"),
  "the database is down after the work": outageAfter("down"),
  "the quota is used up after the work": outageAfter("out of quota"),

  async "the database is briefly down after the work"({ provider, call, setDatabase }) {
    provider.afterWork = () => {
      provider.afterWork = () => {};
      setDatabase("down");
      setTimeout(() => setDatabase("up"), 8000);
    };
    const [first] = await Promise.all([call(), sleep(20_000)]);
    expect([first, await call()]).toEqual([true, true]);
  },

  async "a namespace is set"({ provider, call, keys }) {
    expect([await call(), provider.done]).toEqual([true, 1]);
    expect(await keys("holdfast*"), "production's keys").toEqual([]);
    expect(await keys("staging*")).not.toEqual([]);
  },

  async "the namespace is empty"({ provider, call }) {
    expect([await call(), provider.done]).toEqual([true, 1]);
  },
} satisfies Record<string, Fault>;

/** Some scenarios test guarantees that not every recipe makes. */
export function faultApplies(fault: string, row: RecipeSpec, address: string): boolean {
  const contains = (text: string) => sourcesAt(address).some(({ code }) => code.includes(text));
  const conditions: Record<string, boolean> = {
    "100 callers arrive at once": row.call !== undefined,
    "callers outnumber the permits": row.permits !== undefined,
    "two events arrive for one customer": row.serializesEvents === true,
    "another id": row.runs === "once",
    "a late duplicate": row.runs === "once",
    "the id is missing": row.requiresId === true,
    "the next occurrence comes during the run": row.queuesRuns === true,
    "the server is asked to stop": contains("SIGTERM"),
    "a reply is cut off": contains("createStore"),
    "the database answers 429": contains("createStore"),
    "the namespace is empty": contains("HOLDFAST_NAMESPACE"),
  } satisfies Partial<Record<keyof typeof FAULTS, boolean>>;
  return (conditions[fault] ?? true) && !(fault in (row.skippedFaults ?? {}));
}
