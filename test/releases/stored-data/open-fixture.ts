import { readFileSync } from "node:fs";
import { afterAll, afterEach, beforeAll, beforeEach, describe, vi } from "vitest";
import { createLocks, type Locks, restStore, type Store } from "../../../packages/sdk/core/index.ts";
import { TOKEN } from "../../support/fixture.ts";
import { type LockGateway, startVirtualGateway } from "../../support/virtual-time/socketless-gateway.ts";
import { type FixtureFile, fixtureUrl, type Recording, type StoredKey } from "./fixture-file.ts";
import { FORMAT_COMMITS, type FormatCommit } from "./formats.ts";
import { appliesTo } from "./recorder/scenario.ts";
import { SCENARIOS } from "./recorder/scenarios/index.ts";

type ScenarioName = keyof typeof SCENARIOS;
type ExpectedOf<Name extends ScenarioName> = Awaited<ReturnType<(typeof SCENARIOS)[Name]["record"]>>;

/** The current code's clients. While a test runs, their servers start with the recorded keys and time. */
export interface OpenedFixture<Expected> {
  readonly commit: FormatCommit;
  readonly expected: Expected;
  /** The first server's URL, store, lock client, and raw commands. */
  readonly url: string;
  readonly store: Store;
  readonly locks: Locks;
  readonly command: LockGateway["command"];
  /** A store for each server. */
  readonly stores: readonly Store[];
  /** Replaces the servers' keys and time with the recorded ones again. */
  reload(): Promise<void>;
}

const FIXTURES = FORMAT_COMMITS.map((commit) => {
  const recordings: FixtureFile = JSON.parse(readFileSync(fixtureUrl(commit), "utf8"));
  return { commit, recordings };
});

/** Defines the tests once for each commit that can run the scenario. */
export function forEachFixture<Name extends ScenarioName>(
  name: Name,
  title: string,
  defineTests: (fixture: OpenedFixture<ExpectedOf<Name>>) => void,
): void {
  const fixtures = FIXTURES.filter(({ commit }) => appliesTo(SCENARIOS[name], commit));
  describe(title, () => {
    const gateways: LockGateway[] = [];
    beforeAll(async () => {
      for (const _ of fixtures[0]?.recordings[name]?.servers ?? [])
        gateways.push(await startVirtualGateway(TOKEN));
    });
    afterAll(async () => {
      for (const gateway of gateways) await gateway.close();
    });
    // One test's background work must not write to the next one's keys.
    afterEach(() => void vi.clearAllTimers());

    for (const { commit, recordings } of fixtures) {
      const recording = recordings[name] as Recording<ExpectedOf<Name>> | undefined;
      if (!recording)
        throw new Error(`The fixture of ${commit} lacks the scenario ${name}. Record it again.`);
      describe(`stored by ${commit}`, () => {
        const reload = () => load(recording, gateways);
        const fixture = { commit, expected: recording.expected, reload } as OpenedFixture<ExpectedOf<Name>>;
        beforeEach(async () => {
          await reload();
          Object.assign(fixture, connect(gateways));
        });
        defineTests(fixture);
      });
    }
  });
}

/** Moves the clock forward without running timers, as if every process had been down. */
export function skipTime(ms: number): void {
  vi.setSystemTime(Date.now() + ms);
}

function connect(gateways: readonly LockGateway[]) {
  const stores = gateways.map(({ url }) => restStore({ url, token: TOKEN }));
  const store = stores[0] as Store;
  return {
    url: gateways[0]?.url,
    command: gateways[0]?.command,
    store,
    stores,
    locks: createLocks({ store }),
  };
}

async function load({ now, servers }: Recording, gateways: readonly LockGateway[]): Promise<void> {
  await Promise.all(gateways.map((gateway) => gateway.command("FLUSHALL")));
  vi.setSystemTime(now);
  const writes = gateways.flatMap((gateway, i) =>
    (servers[i] ?? []).map(async (stored) => {
      for (const [command, ...args] of writeCommands(stored))
        await gateway.command(command, stored.key, ...args);
      if (stored.ttlMs !== null) await gateway.command("PEXPIREAT", stored.key, now + stored.ttlMs);
    }),
  );
  await Promise.all(writes);
}

/** Returns the commands that create a key, without the key's name. */
function writeCommands({ type, value }: StoredKey): [string, ...string[]][] {
  switch (type) {
    case "string":
      return [["SET", value]];
    case "list":
      return [["RPUSH", ...value]];
    case "set":
      return [["SADD", ...value]];
    case "hash":
      return [["HSET", ...Object.entries(value).flat()]];
    case "zset":
      return [["ZADD", ...Object.entries(value).flatMap(([member, score]) => [score, member])]];
    case "stream":
      return value.map(([id, fields]) => ["XADD", id, ...fields]);
  }
}
