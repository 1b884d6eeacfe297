import { createLocks, type Locks, type LocksOptions, restStore, type Store } from "holdfast";

/** A behavior that must work in every runtime. */
export interface Scenario {
  readonly name: string;
  /** Throws on failure. */
  run(context: ScenarioContext): Promise<void>;
}

/** Thrown when the runtime lacks a feature the scenario needs. The test decides whether that's expected. */
class UnsupportedError extends Error {}

/** A scenario in a module that some runtimes cannot load. */
export function lazyScenario(name: string, load: () => Promise<Scenario["run"]>): Scenario {
  return {
    name,
    async run(context) {
      const run = await load().catch((error: unknown) => {
        throw new UnsupportedError(String(error));
      });
      await run(context);
    },
  };
}

// A minimal assertion library that all runtimes can load.

const DEADLINE_MS = 10_000;
const POLL_INTERVAL_MS = 20;

export function check(condition: boolean, label: string): asserts condition {
  if (!condition) throw new Error(label);
}

/** Compares values as JSON, which also works across realms. */
export function equal(actual: unknown, expected: unknown, label: string): void {
  const [actualJson, expectedJson] = [actual, expected].map(
    (value) => JSON.stringify(value) ?? String(value),
  );
  if (actualJson !== expectedJson) throw new Error(`${label}: ${actualJson}, not ${expectedJson}`);
}

export async function rejection(promise: Promise<unknown>, label: string): Promise<unknown> {
  try {
    await promise;
  } catch (error) {
    return error;
  }
  throw new Error(`${label} did not reject`);
}

export async function until(condition: () => boolean | Promise<boolean>, label: string): Promise<void> {
  for (let remainingPolls = DEADLINE_MS / POLL_INTERVAL_MS; remainingPolls > 0; remainingPolls--) {
    if (await condition()) return;
    await pause(POLL_INTERVAL_MS);
  }
  throw new Error(`timed out after ${DEADLINE_MS} ms: ${label}`);
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

export interface ScenarioConfig {
  /** Isolates the runtimes, which share one gateway. */
  readonly namespace: string;
  readonly gatewayUrl: string;
  /** The same gateway, with replies that take over a second. */
  readonly slowGatewayUrl: string;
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
  readonly traffic: ReturnType<typeof countingFetch>;
}

/** The context passed to a scenario. */
export interface ScenarioContext extends ScenarioConfig {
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

export function createContext(
  config: ScenarioConfig,
  platform: Pick<LocksOptions, "waitUntil"> = {},
): Omit<ScenarioContext, "name"> {
  const client = (): Client => {
    const traffic = countingFetch();
    const { gatewayUrl: url, token, namespace } = config;
    const store = restStore({ url, token, fetch: traffic.fetch });
    return { store, traffic, locks: createLocks({ store, namespace, ...platform }) };
  };
  return { ...config, platform, client, first: client(), second: client() };
}

/** The result of one scenario in one runtime. */
export interface Report {
  readonly name: string;
  readonly outcome: "ok" | "failed" | "skipped";
  readonly ms: number;
  readonly detail?: string;
}

const TIMEOUT_MS = 30_000;

/** Runs a scenario and returns its result. Never rejects. */
export async function runScenario(
  { name, run }: Scenario,
  context: Omit<ScenarioContext, "name">,
): Promise<Report> {
  const startedAt = Date.now();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`timed out after ${TIMEOUT_MS} ms`)), TIMEOUT_MS);
  });
  try {
    await Promise.race([run({ ...context, name }), timeout]);
    return { name, outcome: "ok", ms: Date.now() - startedAt };
  } catch (error) {
    const outcome = error instanceof UnsupportedError ? "skipped" : "failed";
    return { name, outcome, ms: Date.now() - startedAt, detail: describeError(error) };
  } finally {
    clearTimeout(timer);
  }
}

function describeError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const [stackFrame = ""] = /at .*$/m.exec(error.stack ?? "") ?? [];
  return `${error.name}: ${error.message}${stackFrame && ` (${stackFrame.trim()})`}`;
}

/** Counts one client's total requests, pending requests, and event streams. */
function countingFetch() {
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
