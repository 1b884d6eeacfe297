import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe } from "vitest";
import * as clientCron from "../../packages/sdk/client/cron/index.ts";
import * as client from "../../packages/sdk/client/index.ts";
import * as commands from "../../packages/sdk/core/commands/index.ts";
import * as core from "../../packages/sdk/core/index.ts";
import * as cron from "../../packages/sdk/cron/index.ts";
import * as middleware from "../../packages/sdk/http/hono/index.ts";
import * as hono from "../../packages/service/server/index.ts";
import { type Fixture, onEveryEngine, TOKEN } from "./fixture.ts";
import { RELEASES, releaseFolder } from "./released.ts";

/** The packages of one version, as a program imports them. */
export interface Version {
  readonly name: string;
  readonly core: typeof core & typeof commands;
  readonly cron: typeof cron;
  readonly client: typeof client & typeof clientCron;
  readonly hono: typeof hono & typeof middleware;
}

export const current: Version = {
  name: "current",
  core: { ...core, ...commands },
  cron,
  client: { ...client, ...clientCron },
  hono: { ...hono, ...middleware },
};

/**
 * 7429ad0 uses keys that it does not name, and fails where key locking refuses them, as on the gateway. So it runs as on
 * Redis and Valkey, which have no key locking.
 */
function withoutKeyLocking(released: Version["core"]): Version["core"] {
  const restStore: typeof core.restStore = (options) => {
    const store = released.restStore(options);
    return { ...store, run: (script, ...call) => store.run({ ...script, plain: true }, ...call) };
  };
  return { ...released, restStore };
}

export const releases: readonly Version[] = await Promise.all(
  RELEASES.map(async (name) => {
    const folder = await releaseFolder(name);
    const load = (part: string) => import(pathToFileURL(join(folder, `${part}.js`)).href);
    const [core, cron, client, hono] = await Promise.all(["core", "cron", "client", "hono"].map(load));
    return { name, core: name === "7429ad0" ? withoutKeyLocking(core) : core, cron, client, hono };
  }),
);

/** Two versions on one database, where `first` wrote before `second` started. */
export interface Meeting {
  readonly first: Version;
  readonly second: Version;
  /**
   * What the second version does with the first one's data. The current version must read a release's data
   * completely. A release may reject the current version's data with a clear error, but must never misread it.
   */
  opens(work: () => Promise<void>): Promise<void>;
  /**
   * Whether the second version may treat a name as busy although it has room. A release may, while the current
   * version holds permits or read locks: it waits until those leases end.
   */
  readonly mayWait: boolean;
}

/** Each release before the current version, and after it, as in a rollback. */
export const meetings: readonly (readonly [title: string, Meeting])[] = releases.flatMap((release) =>
  [
    { first: release, second: current, opens: (work: () => Promise<void>) => work(), mayWait: false },
    { first: current, second: release, opens: unlessRefused, mayWait: true },
  ].map((meeting) => [`${meeting.first.name}, then ${meeting.second.name}`, meeting] as const),
);

async function unlessRefused(work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!isRefusal(error)) throw error;
  }
}

/** Runs the same tests for each pair of versions, on every real engine. */
export function whereVersionsMeet(title: string, tests: (f: Fixture, meeting: Meeting) => void): void {
  onEveryEngine(title, (f) => {
    for (const [order, meeting] of meetings) describe(order, () => tests(f, meeting));
  });
}

/** Runs the same tests for each release beside the current version, on every real engine. */
export function whereVersionsContend(
  title: string,
  tests: (f: Fixture, versions: readonly [release: Version, current: Version]) => void,
): void {
  onEveryEngine(title, (f) => {
    for (const release of releases) describe(release.name, () => tests(f, [release, current]));
  });
}

/** Whether a version rejected the stored data as unknown, which it may do with a newer version's data. */
export function isRefusal(error: unknown): boolean {
  const { code } = error as { readonly code?: unknown };
  return code === "kind-mismatch" || code === "refused";
}

/** A store of that version, for the fixture's gateway. */
export function storeOf({ core }: Version, f: Fixture): core.Store {
  return core.restStore({ url: f.gateway.url, token: TOKEN, timeoutMs: 10_000 });
}

/** A client of that version, which behaves like another process. */
export function locksOf(version: Version, f: Fixture): core.Locks {
  return version.core.createLocks({ store: storeOf(version, f) });
}
