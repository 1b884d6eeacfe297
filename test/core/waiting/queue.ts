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

/** How waiters learn that they have been granted the lock. */
export type Way = "woken" | "polling";

/**
 * Same as `onEveryEngine`, with notified and with polling waiters, also side by side. Not for tests that change the
 * whole gateway, such as its faults, latency or data.
 */
export function onEveryWay(
  title: string,
  tests: (fixture: Fixture, client: MakeClient, way: Way) => void,
): void {
  const clients = { woken: (fixture: Fixture, options?: ClientOptions) => fixture.client(options), polling };
  describe.concurrent(title, () =>
    onEveryEngine("on", (fixture) => {
      for (const way of ["woken", "polling"] as const)
        describe(way, () => {
          describe("in turn", { concurrent: false }, () => {
            tests(fixture, (options) => clients[way](fixture, options), way);
          });
        });
    }),
  );
}

export type MakeClient = (options?: ClientOptions) => Client;

/** A client whose store has no notifications, so that it polls. */
export function polling(fixture: Fixture, { fetch, ...options }: ClientOptions = {}): Client {
  const network = faultyFetch(fetch);
  const { run } = restStore({ ...restOptions(fixture), fetch: network.fetch });
  return { ...fixture.client({ ...options, store: { run } }), network };
}

export function restOptions({ gateway }: Fixture) {
  return { url: gateway.url, token: TOKEN, timeoutMs: 2000 };
}

/** A new name, with the lease of another client. */
export async function heldName(fixture: Fixture): Promise<{ name: string; holder: Lease }> {
  const name = fixture.name();
  return { name, holder: await fixture.client().locks.acquire(name) };
}

/** The state on the server, read without the clients under test. */
export function readState(fixture: Fixture, name: string): Promise<Inspection> {
  return fixture.client().locks.inspect(name);
}

export async function untilWaiting(fixture: Fixture, name: string, count: number): Promise<void> {
  await vi.waitFor(async () => expect((await readState(fixture, name)).waiting).toBe(count), PATIENCE);
}

/** Polls until the value equals the expected one, which may be a matcher such as `expect.stringContaining`. */
export async function eventually(read: () => unknown, expected: unknown): Promise<void> {
  await vi.waitFor(async () => expect(await read()).toEqual(expected), PATIENCE);
}

export const PATIENCE = { timeout: 8000, interval: 5 };

/** Starts waits for `name` one by one, each after the previous one has its place. Returns their promises. */
export async function enqueue<const Waits extends readonly (() => Promise<unknown>)[]>(
  fixture: Fixture,
  name: string,
  waits: Waits,
): Promise<{ -readonly [I in keyof Waits]: ReturnType<Waits[I]> }> {
  const before = (await readState(fixture, name)).waiting;
  const started: Promise<unknown>[] = [];
  for (const [i, wait] of waits.entries()) {
    const promise = wait();
    promise.catch(() => {});
    started.push(promise);
    await untilWaiting(fixture, name, before + i + 1);
  }
  return started as never;
}

/**
 * Creates a client whose stream stays open, since it waits for another name all the time. Its next waits are notified
 * from the start. Its record of requests is empty.
 */
export async function listeningClient(fixture: Fixture, options?: ClientOptions): Promise<Client> {
  const client = await fixture.warmClient(options);
  const { name } = await fixture.client().locks.acquire(fixture.name(), { ttlMs: 3_600_000 });
  client.locks.acquire(name, { waitMs: 3_600_000 }).catch(() => {});
  // It polls once when its stream is open.
  await vi.waitFor(() => expect(scriptRequests(client.network)).toHaveLength(2), PATIENCE);
  client.network.clear();
  client.events.length = 0;
  return client;
}

/** A network that can be cut for good, like that of a process that dies: nothing more is sent or received. */
export function killableNetwork(): { readonly fetch: typeof fetch; die(): void } {
  let dead = false;
  const cut = new AbortController();
  return {
    fetch: (input, init) => {
      if (dead) return new Promise<Response>(() => {});
      const signal = AbortSignal.any([cut.signal, ...(init?.signal ? [init.signal] : [])]);
      return fetch(input, { ...init, signal });
    },
    die() {
      dead = true;
      cut.abort();
    },
  };
}

/** The requests that run scripts, without the subscription. */
export function scriptRequests(network: FaultyFetch): readonly RecordedRequest[] {
  return network.requests.filter(({ url }) => !url.includes("/subscribe/"));
}

/** Same, without the requests that send the source of a script to a server that lacks it. */
export function digestRequests(network: FaultyFetch): readonly RecordedRequest[] {
  return network.requests.filter(({ commands: [command] }) => command?.[0] === "EVALSHA");
}

/** The last request of a client, for a test that delivers it again. */
export function lastRequest({ network }: { readonly network: FaultyFetch }): RecordedRequest {
  const request = network.requests.at(-1);
  if (!request) throw new Error("nothing was sent");
  return request;
}

export function subscriptions(network: FaultyFetch): readonly RecordedRequest[] {
  return network.requests.filter(({ url }) => url.includes("/subscribe/"));
}

/** The channel and the latest nonce of this client, read from its requests. */
export function wakeUpAddress(network: FaultyFetch): { channel: string; nonce: string } {
  const ask = scriptRequests(network)
    .flatMap(({ commands }) => commands.flat())
    .findLast((argument) => argument.includes(":wake:"));
  const [, channel = "", nonce = ""] = ask?.match(/ (\S+:wake:\S+) (\S+) /) ?? [];
  if (!nonce) throw new Error("this client has not waited");
  return { channel, nonce };
}

/** When the server granted the lease, in milliseconds by its clock. */
export function grantedAt(lease: Pick<Lease, "fence">): number {
  return lease.fence / 1000;
}
