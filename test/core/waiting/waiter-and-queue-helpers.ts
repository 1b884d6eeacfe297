import { describe, expect, vi } from "vitest";
import { type FaultyFetch, faultyFetch, type RecordedRequest } from "../../../packages/dev/testing/index.ts";
import { type Inspection, type Lease, restStore } from "../../../packages/sdk/core/index.ts";
import {
  type Client,
  type ClientOptions,
  type Fixture,
  onEveryEngine,
  TOKEN,
} from "../../support/fixture.ts";

/** How waiters learn that they acquired the lock. */
export type WaitMode = "woken" | "polling";

/**
 * Like `onEveryEngine`, but runs the tests with notified waiters and polling waiters concurrently. Don't use it for
 * tests that change gateway-wide state, such as faults, latency, or data.
 */
export function onEveryWaitMode(
  title: string,
  tests: (fixture: Fixture, client: ClientFactory, waitMode: WaitMode) => void,
): void {
  const clients = { woken: (fixture: Fixture, options?: ClientOptions) => fixture.client(options), polling };
  describe.concurrent(title, () =>
    onEveryEngine("backend", (fixture) => {
      for (const waitMode of ["woken", "polling"] as const)
        describe(waitMode, () => {
          describe("run sequentially", { concurrent: false }, () => {
            tests(fixture, (options) => clients[waitMode](fixture, options), waitMode);
          });
        });
    }),
  );
}

export type ClientFactory = (options?: ClientOptions) => Client;

/** Creates a client that polls because its store lacks notifications. */
export function polling(fixture: Fixture, { fetch, ...options }: ClientOptions = {}): Client {
  const network = faultyFetch(fetch);
  const { run } = restStore({ ...restOptions(fixture), fetch: network.fetch });
  return { ...fixture.client({ ...options, store: { run } }), network };
}

export function restOptions({ gateway }: Fixture) {
  return { url: gateway.url, token: TOKEN, timeoutMs: 2000 };
}

/** Creates a lock held by another client. */
export async function createHeldLock(fixture: Fixture): Promise<{ name: string; holder: Lease }> {
  const name = fixture.name();
  return { name, holder: await fixture.client().locks.acquire(name) };
}

/** Reads the server's state without using the clients under test. */
export function readState(fixture: Fixture, name: string): Promise<Inspection> {
  return fixture.client().locks.inspect(name);
}

export async function untilWaiting(fixture: Fixture, name: string, count: number): Promise<void> {
  await vi.waitFor(async () => expect((await readState(fixture, name)).waiting).toBe(count), WAIT_OPTIONS);
}

/** Polls until `read` returns `expected`, which can be a matcher such as `expect.stringContaining`. */
export async function eventually(read: () => unknown, expected: unknown): Promise<void> {
  await vi.waitFor(async () => expect(await read()).toEqual(expected), WAIT_OPTIONS);
}

export const WAIT_OPTIONS = { timeout: 8000, interval: 5 };

/** Starts each wait for `name` after the previous one joins the queue. Returns their promises. */
export async function enqueue<const Waits extends readonly (() => Promise<unknown>)[]>(
  fixture: Fixture,
  name: string,
  waits: Waits,
): Promise<{ -readonly [I in keyof Waits]: ReturnType<Waits[I]> }> {
  const initialCount = (await readState(fixture, name)).waiting;
  const started: Promise<unknown>[] = [];
  for (const [i, wait] of waits.entries()) {
    const promise = wait();
    promise.catch(() => {});
    started.push(promise);
    await untilWaiting(fixture, name, initialCount + i + 1);
  }
  return started as never;
}

/**
 * Creates a client that keeps its stream open by waiting on another lock, so later waits receive notifications from the
 * start. Its request log starts empty.
 */
export async function listeningClient(fixture: Fixture, options?: ClientOptions): Promise<Client> {
  const client = await fixture.warmClient(options);
  const { name } = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 3_600_000 });
  client.locks.acquire(name, { waitMs: 3_600_000 }).catch(() => {});
  // The waiter polls once when its stream opens.
  await vi.waitFor(() => expect(scriptRequests(client.network)).toHaveLength(2), WAIT_OPTIONS);
  client.network.clear();
  client.events.length = 0;
  return client;
}

/** Simulates a process crash: after `die`, nothing is sent or received. */
export function killableNetwork(): { readonly fetch: typeof fetch; die(): void } {
  let dead = false;
  const abortController = new AbortController();
  return {
    fetch: (input, init) => {
      if (dead) return new Promise<Response>(() => {});
      const signal = AbortSignal.any([abortController.signal, ...(init?.signal ? [init.signal] : [])]);
      return fetch(input, { ...init, signal });
    },
    die() {
      dead = true;
      abortController.abort();
    },
  };
}

/** Returns script requests, excluding subscriptions. */
export function scriptRequests(network: FaultyFetch): readonly RecordedRequest[] {
  return network.requests.filter(({ url }) => !url.includes("/subscribe/"));
}

/** Like `scriptRequests`, but excludes requests that upload a script's source. */
export function digestRequests(network: FaultyFetch): readonly RecordedRequest[] {
  return network.requests.filter(({ commands: [command] }) => command?.[0] === "EVALSHA");
}

/** Returns a client's last request so a test can redeliver it. */
export function lastRequest({ network }: { readonly network: FaultyFetch }): RecordedRequest {
  const request = network.requests.at(-1);
  if (!request) throw new Error("nothing was sent");
  return request;
}

export function subscriptions(network: FaultyFetch): readonly RecordedRequest[] {
  return network.requests.filter(({ url }) => url.includes("/subscribe/"));
}

/** Extracts the client's channel and latest nonce from its requests. */
export function wakeUpAddress(network: FaultyFetch): { channel: string; nonce: string } {
  const waiterArg = scriptRequests(network)
    .flatMap(({ commands }) => commands.flat())
    .findLast((argument) => argument.includes(":wake:"));
  const [, channel = "", nonce = ""] = waiterArg?.match(/ (\S+:wake:\S+) (\S+) /) ?? [];
  if (!nonce) throw new Error("this client has not waited");
  return { channel, nonce };
}

/** When the lease was granted, in milliseconds of server time. */
export function grantedAt(lease: Pick<Lease, "fence">): number {
  return lease.fence / 1000;
}
