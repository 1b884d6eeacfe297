import { afterAll, afterEach, beforeAll, describe, inject } from "vitest";
import { type Gateway, startGateway } from "../../packages/dev/gateway/index.ts";
import { type FaultyFetch, faultyFetch, type RecordedRequest } from "../../packages/dev/testing/index.ts";
import { engines, type TestEngine } from "../../packages/dev/testing/node/index.ts";
import {
  type Clock,
  createLocks,
  type LockEvent,
  type Locks,
  type LocksOptions,
  restStore,
  systemClock,
} from "../../packages/sdk/core/index.ts";
import { onAttemptFailure } from "./isolate-failed-test-attempts.ts";
import { type LockGateway, startVirtualGateway } from "./virtual-time/socketless-gateway.ts";

declare module "vitest" {
  interface ProvidedContext {
    /** Whether lock tests use virtual or real time. Set by the Vitest project. */
    time: "virtual" | "real";
  }
}

/** An engine behind a fault-injecting gateway, shared by a test file. */
export interface Fixture<G extends LockGateway = LockGateway> {
  readonly gateway: G;
  /** Creates a client that behaves like another process. */
  client(options?: ClientOptions): Client;
  /**
   * Creates a client that has already contacted the server and loaded the scripts, so each call takes one request. Its
   * request log starts empty.
   */
  warmClient(options?: ClientOptions): Promise<Client>;
  /** Returns a lock name that no other test uses. */
  name(): string;
  /** Resends a request to simulate a delayed duplicate. Resolves after it executes. */
  deliver(request: RecordedRequest): Promise<void>;
  /** Restarts the engine without its data. */
  restartEngine(): Promise<void>;
}

export type ClientOptions = Partial<LocksOptions> & { fetch?: typeof fetch; timeoutMs?: number };

export interface Client {
  readonly locks: Locks;
  readonly events: LockEvent[];
  /** Records this client's requests and injects faults that don't affect other clients. */
  readonly network: FaultyFetch;
}

export const TOKEN = "test-token";
let nameCounter = 0;

export interface TestBackend<G> {
  readonly gateway: G;
  /** Restarts the engine without its data. */
  restart(): Promise<void>;
  stop(): Promise<void>;
}

/** Runs lock tests on a real engine, using virtual or real time depending on the Vitest project. */
export function onEveryEngine(title: string, defineTests: (fixture: Fixture) => void): void {
  if (inject("time") === "virtual")
    describeOnBackend(`${title} [virtual time]`, startVirtualBackend, defineTests);
  else onRealEngine(title, defineTests);
}

/** Runs tests that need sockets, processes or real time, on redis-server if it is installed. */
export function onRealEngine(title: string, defineTests: (fixture: Fixture<Gateway>) => void): void {
  // `npm test` installs redis-server or warns that these tests can't run. In CI, they fail without it.
  for (const engine of engines())
    describeOnBackend(`${title} [${engine.name}]`, () => startRealBackend(engine), defineTests);
}

async function startVirtualBackend(): Promise<TestBackend<LockGateway>> {
  const gateway = await startVirtualGateway(TOKEN);
  return { gateway, restart: () => gateway.engine.restart(), stop: () => gateway.close() };
}

export async function startRealBackend(engine: TestEngine): Promise<TestBackend<Gateway>> {
  const { redisUrl, restart, stop } = await engine.start();
  const gateway = await startGateway({
    port: 0,
    tokens: TOKEN,
    faults: true,
    adminToken: "test-admin",
    ...(redisUrl && { redisUrl }),
  });
  return {
    gateway,
    restart: async () => {
      await restart?.();
      await gateway.engine.restart();
    },
    stop: async () => {
      await gateway.close();
      await stop();
    },
  };
}

function describeOnBackend<G extends LockGateway>(
  title: string,
  startBackend: () => Promise<TestBackend<G>>,
  defineTests: (fixture: Fixture<G>) => void,
): void {
  describe(title, () => {
    let backend: TestBackend<G> | undefined;
    beforeAll(async () => {
      backend = await startBackend();
    });
    afterEach(() => backend?.gateway.faults.clear());
    afterAll(() => backend?.stop());
    const requireBackend = () => {
      if (!backend) throw new Error("the gateway exists only while tests run");
      return backend;
    };
    const client = (options?: ClientOptions) => createClient(requireBackend().gateway, options);
    const name = () => `name-${++nameCounter}`;
    defineTests({
      get gateway() {
        return requireBackend().gateway;
      },
      client,
      warmClient: async (options) => warmUpClient(client(options), name()),
      name,
      deliver: ({ url, method, body }) => resendRequest(url, method, body),
      restartEngine: () => requireBackend().restart(),
    });
  });
}

function createClient(
  gateway: LockGateway,
  { fetch, timeoutMs = 2000, clock = systemClock, ...options }: ClientOptions = {},
): Client {
  const events: LockEvent[] = [];
  const network = faultyFetch(fetch);
  const store = restStore({ url: gateway.url, token: TOKEN, clock, timeoutMs, fetch: network.fetch });
  const onEvent = (event: LockEvent) => {
    events.push(event);
    options.onEvent?.(event);
  };
  const locks = createLocks({ store, clock, ...options, onEvent });
  onAttemptFailure(() => {
    disconnect(network);
    // `close` rejects because the client can no longer release its leases.
    locks.close({ until: AbortSignal.abort() }).catch(() => {});
  });
  return { locks, events, network };
}

/** Drops all subsequent requests so they don't consume injected faults or affect the gateway's counters. */
export function disconnect(network: FaultyFetch): void {
  network.fail({ action: "drop-request", times: Number.POSITIVE_INFINITY });
}

async function warmUpClient(client: Client, name: string): Promise<Client> {
  const lease = await client.locks.acquire(name);
  await lease.extend();
  await client.locks.inspect(name);
  await lease.release();
  await client.locks.forceRelease(name);
  client.events.length = 0;
  client.network.clear();
  return client;
}

async function resendRequest(url: string, method: string, body: string): Promise<void> {
  const headers = { authorization: `Bearer ${TOKEN}`, "content-type": "application/json" };
  const response = await fetch(url, { method, headers, body });
  const text = await response.text();
  if (response.status !== 200)
    throw new Error(`the repeated request was answered ${response.status}: ${text}`);
}

/** The system clocks with an offset, to simulate a paused process or a changed wall clock. */
export function adjustableClock(): Clock & { freeze(ms: number): void; jumpWall(ms: number): void } {
  let pausedMs = 0;
  let wallOffsetMs = 0;
  return {
    ...systemClock,
    now: () => systemClock.now() + pausedMs,
    wall: () => systemClock.wall() + pausedMs + wallOffsetMs,
    freeze: (ms) => {
      pausedMs += ms;
    },
    jumpWall: (ms) => {
      wallOffsetMs += ms;
    },
  };
}
