import { describe } from "vitest";
import * as clientCron from "../../packages/sdk/client/cron/index.ts";
import * as client from "../../packages/sdk/client/index.ts";
import * as commands from "../../packages/sdk/core/commands/index.ts";
import * as core from "../../packages/sdk/core/index.ts";
import * as cron from "../../packages/sdk/cron/index.ts";
import * as middleware from "../../packages/sdk/http/hono/index.ts";
import * as hono from "../../packages/service/server/index.ts";
import type { ReleaseName } from "../releases/commits.ts";
import { RELEASES } from "../releases/tested-releases.ts";
import { importFromRelease } from "./build-releases.ts";
import { type Fixture, onEveryEngine, TOKEN } from "./fixture.ts";

/** One version's packages, as an app imports them. */
export interface PackageVersion {
  readonly name: ReleaseName | "current";
  readonly core: typeof core & typeof commands;
  readonly cron: typeof cron;
  readonly client: typeof client & typeof clientCron;
  readonly hono: typeof hono & typeof middleware;
}

export const currentVersion: PackageVersion = {
  name: "current",
  core: { ...core, ...commands },
  cron,
  client: { ...client, ...clientCron },
  hono: { ...hono, ...middleware },
};

/**
 * Prerelease 2 accesses undeclared keys, which the gateway's key locking rejects. Disable key locking so it runs as it
 * would on Redis and Valkey.
 */
function withoutKeyLocking(releasedCore: PackageVersion["core"]): PackageVersion["core"] {
  const restStore: typeof core.restStore = (options) => {
    const store = releasedCore.restStore(options);
    return { ...store, run: (script, ...runArgs) => store.run({ ...script, plain: true }, ...runArgs) };
  };
  return { ...releasedCore, restStore };
}

/** Importing this file builds each of these releases, so quick tests must not import it. */
export const releases: readonly PackageVersion[] = await Promise.all(
  RELEASES.map(async ({ name, commit }) => {
    const [core, cron, client, hono] = await Promise.all(
      ["core", "cron", "client", "hono"].map((moduleName) => importFromRelease(commit, moduleName)),
    );
    return { name, core: name === "prerelease 2" ? withoutKeyLocking(core) : core, cron, client, hono };
  }),
);

/** Finds the release that a test depends on. Throws if this run doesn't include it, so the test can't go missing. */
export function releaseNamed(name: ReleaseName): PackageVersion {
  const release = releases.find((one) => one.name === name);
  if (!release) throw new Error(`A test needs ${name}. Add it to RELEASES_WITH_NEW_FORMATS in commits.ts.`);
  return release;
}

/** Two versions on one database, where `first` wrote before `second` started. */
export interface VersionPair {
  readonly first: PackageVersion;
  readonly second: PackageVersion;
  /**
   * Whether the second version may wait despite free capacity. A release may wait for the current version's permits or
   * read locks to end.
   */
  readonly mayWait: boolean;
}

/** Pairs each release with the current version in both upgrade and rollback order. */
export const versionPairs: readonly (readonly [title: string, VersionPair])[] = releases.flatMap((release) =>
  [
    { first: release, second: currentVersion, mayWait: false },
    { first: currentVersion, second: release, mayWait: true },
  ].map(
    (versionPair) => [`${versionPair.first.name}, then ${versionPair.second.name}`, versionPair] as const,
  ),
);

/** Runs the tests for each upgrade and rollback pair. */
export function forEachVersionPair(
  title: string,
  defineTests: (fixture: Fixture, versionPair: VersionPair) => void,
): void {
  onEveryEngine(title, (fixture) => {
    for (const [pairTitle, versionPair] of versionPairs)
      describe(pairTitle, () => defineTests(fixture, versionPair));
  });
}

/** Runs the tests for each release alongside the current version. */
export function forEachRelease(
  title: string,
  defineTests: (
    fixture: Fixture,
    versions: readonly [release: PackageVersion, current: PackageVersion],
  ) => void,
): void {
  onEveryEngine(title, (fixture) => {
    for (const release of releases)
      describe(release.name, () => defineTests(fixture, [release, currentVersion]));
  });
}

/**
 * Prerelease 1's scripts fail on the extra fields that the current version can add to a lock record, so tests of
 * contention allow that error. No other release may reject the current version's data.
 */
export function isKnownRejection({ name }: PackageVersion, error: unknown): boolean {
  return name === "prerelease 1" && (error as { readonly code?: unknown }).code === "refused";
}

export function createStoreForVersion({ core }: PackageVersion, fixture: Fixture): core.Store {
  return core.restStore({ url: fixture.gateway.url, token: TOKEN, timeoutMs: 10_000 });
}

/** Creates a client for `version` that behaves like another process. */
export function createLocksForVersion(version: PackageVersion, fixture: Fixture): core.Locks {
  return version.core.createLocks({ store: createStoreForVersion(version, fixture) });
}
