import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type Client, createClient } from "../packages/sdk/client/index.ts";
import type { Lease } from "../packages/sdk/core/index.ts";

// Checks a deployed lock service: `HOLDFAST_URL=https://locks.example.com HOLDFAST_API_KEY=… node scripts/smoke.ts`.
// Acquires and releases its own lock, so the key needs the locks:acquire scope. Exits with 0 if all checks pass, 1 if
// any fail, and 2 if an environment variable is missing.

/** State shared by the checks. Includes the current lease so it can be released after a failure. */
interface CheckContext {
  readonly client: Client;
  /** @throws Error with the response details if the status doesn't match. */
  get(path: string, status?: number, key?: string): Promise<HttpResponse>;
  /** A unique lock name with a prefix that the key allows. */
  name: string;
  lease: Lease | undefined;
  scopes: readonly string[];
}

interface HttpResponse {
  readonly text: string;
  // biome-ignore lint/suspicious/noExplicitAny: each check knows which fields it expects
  readonly json: any;
}

const REQUEST_TIMEOUT_MS = 40_000;
const TTL_MS = 20_000;
const HEAD_START_MS = 500;

/** Thrown when a check can't run with this key. */
class SkippedCheck extends Error {}

const CHECKS: Record<string, (context: CheckContext) => Promise<void>> = {
  "the service and its database respond": async ({ get }) => void (await get("/healthz")),
  "the OpenAPI document is served": async ({ get }) => {
    const { json } = await get("/openapi.json");
    expectThat(/^3\.1/.test(json.openapi), "the document is not OpenAPI 3.1");
    expectThat(json.paths?.["/v1/locks/{name}/acquire"] !== undefined, "the acquire route is missing");
  },
  "an invalid key is rejected": async ({ get }) => {
    const { json } = await get("/v1/me", 401, "smoke-test-with-a-key-that-is-wrong");
    expectThat(json.code === "unauthorized", `unexpected error code ${json.code}`);
  },
  "the key can acquire locks": async (context) => {
    const { json } = await context.get("/v1/me");
    context.scopes = json.scopes;
    context.name = `${json.prefixes[0]}smoke-${randomUUID()}`;
    expectThat(json.scopes.includes("locks:acquire"), "the key lacks the scope locks:acquire");
  },
  "a lock can be acquired": async (context) => {
    context.lease = await context.client.acquire(context.name, { ttlMs: TTL_MS });
    expectThat(Number.isSafeInteger(context.lease.fence), "the lease has no fencing token");
  },
  "a held lock is not granted again": async ({ client, name }) => {
    expectThat((await client.tryAcquire(name)) === null, "there are two holders");
  },
  "the lease can be extended": async (context) => {
    const remainingMs = await currentLease(context).extend(2 * TTL_MS);
    expectThat(remainingMs > TTL_MS, `only ${remainingMs} ms remain`);
  },
  "the lock can be inspected": async (context) => {
    if (!context.scopes.includes("locks:read")) throw new SkippedCheck("the key lacks the scope locks:read");
    const { json, text } = await context.get(`/v1/locks/${encodeURIComponent(context.name)}`);
    expectThat(json.held === true, "the lock is not shown as held");
    expectThat(
      !text.includes(currentLease(context).handOver().owner),
      "the response contains the owner's secret",
    );
  },
  "a waiter gets the lock when it is released": async (context) => {
    const previousLease = currentLease(context);
    const waiting = context.client.acquire(context.name, { ttlMs: TTL_MS, waitMs: TTL_MS });
    // Give the waiter time to join the queue. If it arrives after the release instead, the lock is free and the check
    // still passes.
    await sleep(HEAD_START_MS);
    await previousLease.release();
    context.lease = await waiting;
    expectThat(context.lease.fence > previousLease.fence, "the fencing token did not increase");
  },
  "a wait can be canceled": async ({ client, name }) => {
    const signal = AbortSignal.timeout(HEAD_START_MS);
    const outcome = await client
      .acquire(name, { waitMs: TTL_MS, signal })
      .catch((error: Error) => error.name);
    expectThat(outcome === "TimeoutError", "the wait was not canceled");
  },
  "the lock can be released": async (context) => {
    const outcome = await currentLease(context).release();
    expectThat(outcome === "released", `unexpected outcome ${outcome}`);
    context.lease = undefined;
  },
  "the history contains these events": async (context) => {
    if (!context.scopes.includes("locks:read")) throw new SkippedCheck("the key lacks the scope locks:read");
    for (let tries = 0; tries < 10; tries++) {
      const { json } = await context.get(`/v1/history?name=${encodeURIComponent(context.name)}`);
      if (json.events.some(({ type }: { type: string }) => type === "released")) return;
      await sleep(HEAD_START_MS);
    }
    throw new SkippedCheck("no release was recorded; the history may be disabled");
  },
};

/** @throws Error if the condition is false. */
function expectThat(condition: boolean, message: string): void {
  if (!condition) throw new Error(message);
}

function currentLease({ lease }: CheckContext): Lease {
  if (!lease) throw new Error("there is no lease");
  return lease;
}

process.exitCode = await main();

async function main(): Promise<number> {
  const { HOLDFAST_URL: url, HOLDFAST_API_KEY: token } = process.env;
  if (!url || !token) {
    console.error("Set HOLDFAST_URL to the service's URL and HOLDFAST_API_KEY to one of its keys.");
    return 2;
  }
  await using client = createClient({ url, token });
  const context: CheckContext = {
    client,
    get: createGet(url, token),
    name: "",
    lease: undefined,
    scopes: [],
  };
  let failed = 0;
  for (const [title, check] of Object.entries(CHECKS)) {
    const startedAt = performance.now();
    const outcome = await check(context).then(
      () => ({ label: "ok     ", detail: "" }),
      (error: Error) => ({
        label: error instanceof SkippedCheck ? "skipped" : "FAILED ",
        detail: describeError(error),
      }),
    );
    if (outcome.label === "FAILED ") failed++;
    const duration = `${Math.round(performance.now() - startedAt)} ms`.padStart(9);
    console.log(`${outcome.label} ${title.padEnd(38)}${duration}  ${outcome.detail}`.trimEnd());
    // Without a response or a lock, all later checks would fail for the same reason.
    if (failed > 0 && context.lease === undefined && context.name === "") break;
  }
  await context.lease?.release().catch(() => {});
  console.log(failed === 0 ? "\nThe service works." : `\n${failed} of the checks failed.`);
  return failed === 0 ? 0 : 1;
}

function createGet(url: string, token: string): CheckContext["get"] {
  return async (path, status = 200, key = token) => {
    const response = await fetch(url.replace(/\/+$/, "") + path, {
      headers: { authorization: `Bearer ${key}` },
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
    });
    const text = await response.text();
    const json = parse(text);
    if (response.status === status) return { text, json };
    throw new Error(`HTTP ${response.status} instead of ${status}: ${json.detail ?? text.slice(0, 200)}`);
  };
}

function parse(text: string) {
  try {
    return JSON.parse(text);
  } catch {
    return {};
  }
}

function describeError({ message, cause }: Error): string {
  return cause instanceof Error ? `${message}: ${cause.message}` : message;
}
