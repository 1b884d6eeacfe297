import { createLocks, type Locks, type LocksOptions, restStore, type Store } from "holdfast";

/** A behavior that must work in every runtime. */
export interface Scenario {
  readonly name: string;
  /** Throws on failure. */
  run(world: World): Promise<void>;
}

/** Thrown when the runtime lacks a feature the scenario needs. The test decides whether that's expected. */
class Unsupported extends Error {}

/** A scenario in a module that some runtimes cannot load. */
export function lazy(name: string, load: () => Promise<Scenario["run"]>): Scenario {
  return {
    name,
    async run(world) {
      const run = await load().catch((error: unknown) => {
        throw new Unsupported(String(error));
      });
      await run(world);
    },
  };
}

// A minimal assertion library that all runtimes can load.

const DEADLINE_MS = 10_000;
const LOOK_MS = 20;

export function check(holds: boolean, what: string): asserts holds {
  if (!holds) throw new Error(what);
}

/** Compares values as JSON, which also works across realms. */
export function equal(actual: unknown, expected: unknown, what: string): void {
  const [is, should] = [actual, expected].map((value) => JSON.stringify(value) ?? String(value));
  if (is !== should) throw new Error(`${what}: ${is}, not ${should}`);
}

export async function rejection(work: Promise<unknown>, what: string): Promise<unknown> {
  try {
    await work;
  } catch (error) {
    return error;
  }
  throw new Error(`${what} did not reject`);
}

export async function until(holds: () => boolean | Promise<boolean>, what: string): Promise<void> {
  for (let left = DEADLINE_MS / LOOK_MS; left > 0; left--) {
    if (await holds()) return;
    await pause(LOOK_MS);
  }
  throw new Error(`timed out after ${DEADLINE_MS} ms: ${what}`);
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

export interface Setting {
  /** Isolates the runtimes, which share one gateway. */
  readonly namespace: string;
  readonly gatewayUrl: string;
  readonly token: string;
  /** The lock service and its API key. */
  readonly workerUrl: string;
  readonly apiKey: string;
  /** Points to a closed port. */
  readonly closedUrl: string;
  /** A redis-server with its own gateway. */
  readonly redis?: { readonly url: string; readonly gatewayUrl: string };
}

/** A client that competes for locks as if on a separate machine. */
interface Client {
  readonly locks: Locks;
  readonly store: Store;
  readonly traffic: ReturnType<typeof countedFetch>;
}

/** The context passed to a scenario. */
export interface World extends Setting {
  /** A lock name unique to this scenario. */
  readonly name: string;
  /** All scenarios share these two clients because each may keep a streaming connection open. */
  readonly first: Client;
  readonly second: Client;
  /** Creates another client. */
  client(): Client;
  /** Lock options this platform requires. */
  readonly platform: Pick<LocksOptions, "waitUntil">;
}

export function createWorld(
  setting: Setting,
  platform: Pick<LocksOptions, "waitUntil"> = {},
): Omit<World, "name"> {
  const client = (): Client => {
    const traffic = countedFetch();
    const { gatewayUrl: url, token, namespace } = setting;
    const store = restStore({ url, token, fetch: traffic.fetch });
    return { store, traffic, locks: createLocks({ store, namespace, ...platform }) };
  };
  return { ...setting, platform, client, first: client(), second: client() };
}

/** The result of one scenario in one runtime. */
export interface Report {
  readonly name: string;
  readonly outcome: "ok" | "failed" | "skipped";
  readonly ms: number;
  readonly detail?: string;
}

const LIMIT_MS = 30_000;

/** Runs a scenario and returns its result. Never rejects. */
export async function runScenario({ name, run }: Scenario, world: Omit<World, "name">): Promise<Report> {
  const started = Date.now();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const limit = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`timed out after ${LIMIT_MS} ms`)), LIMIT_MS);
  });
  try {
    await Promise.race([run({ ...world, name }), limit]);
    return { name, outcome: "ok", ms: Date.now() - started };
  } catch (error) {
    const outcome = error instanceof Unsupported ? "skipped" : "failed";
    return { name, outcome, ms: Date.now() - started, detail: describe(error) };
  } finally {
    clearTimeout(timer);
  }
}

function describe(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const [where = ""] = /at .*$/m.exec(error.stack ?? "") ?? [];
  return `${error.name}: ${error.message}${where && ` (${where.trim()})`}`;
}

/** Counts one client's total requests, pending requests, and event streams. */
function countedFetch() {
  const traffic = { requests: 0, pending: 0, streams: 0 };
  const send: typeof fetch = async (input, init) => {
    if (String(input).includes("/subscribe/")) {
      const response = await fetch(input, init);
      traffic.streams++;
      return response;
    }
    traffic.requests++;
    traffic.pending++;
    try {
      return await fetch(input, init);
    } finally {
      traffic.pending--;
    }
  };
  return Object.assign(traffic, { fetch: send });
}
