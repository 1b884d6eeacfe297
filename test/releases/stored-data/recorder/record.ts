import { writeFileSync } from "node:fs";
import { it } from "vitest";
import { TOKEN } from "../../../support/fixture.ts";
import { type LockGateway, startVirtualGateway } from "../../../support/virtual-time/socketless-gateway.ts";
import { fixtureUrl, type Recording } from "../fixture-file.ts";
import { type FormatCommit, isAtOrAfter } from "../formats.ts";
import { type Build, importCommit } from "./import-commit.ts";
import { readKeys } from "./read-keys.ts";
import { recordDurableObject } from "./record-durable-object.ts";
import { advance, appliesTo, type Scenario } from "./scenario.ts";
import { SCENARIOS } from "./scenarios/index.ts";

// run.ts runs this file in Vitest.

/** Far from the tests' seeds, which would otherwise generate the recorded attempt IDs again. */
const FIRST_SEED = 1_600_000_000;
/** Time for background writes to finish. */
const SETTLE_MS = 100;

const commits = (process.env.COMMITS_TO_RECORD ?? "").split(" ") as FormatCommit[];
const oldestBuild = await importCommit("b1fa972");
let scenarioCount = 0;

it.each(commits)("records %s", async (commit) => {
  const build = commit === "b1fa972" ? oldestBuild : await importCommit(commit);
  const sections: string[] = [];
  for (const [name, scenario] of Object.entries<Scenario>(SCENARIOS)) {
    if (!appliesTo(scenario, commit)) continue;
    const recording = await record(build, scenario).catch((cause) => {
      throw new Error(`The scenario ${name} failed.`, { cause });
    });
    sections.push(formatRecording(name, recording));
  }
  writeFileSync(fixtureUrl(commit), `{\n${sections.join(",\n")}\n}\n`);
  if (isAtOrAfter(commit, "0b54be75")) await recordDurableObject(commit, build, FIRST_SEED);
});

async function record(build: Build, scenario: Scenario): Promise<Recording> {
  const seed = FIRST_SEED + scenarioCount++;
  const first = await startVirtualGateway(TOKEN, seed);
  const gateways: LockGateway[] = [first];
  try {
    while (gateways.length < (scenario.serverCount ?? 1)) gateways.push(await startVirtualGateway(TOKEN));
    const connect = ({ url }: LockGateway) => build.restStore({ url, token: TOKEN });
    const store = connect(first);
    const clients = { store, locks: build.createLocks({ store }), stores: gateways.map(connect) };
    const expected = await scenario.record({ build, oldestBuild, url: first.url, ...clients });
    await advance(SETTLE_MS);
    // Waiters and renewals must not change keys while they're being read.
    globalThis.fetch = () => new Promise(() => {});
    await advance(1);
    const now = Date.now();
    const servers = await Promise.all(gateways.map((gateway) => readKeys(gateway, now)));
    return { now, expected: expected ?? null, servers };
  } finally {
    for (const gateway of gateways) await gateway.close();
  }
}

/** Puts each key on its own line. */
function formatRecording(name: string, { now, expected, servers }: Recording): string {
  const keyLists = servers.map((keys) => keys.map((key) => `    ${JSON.stringify(key)}`).join(",\n"));
  const header = `"${name}": {"now":${now},"expected":${JSON.stringify(expected)},"servers":[[`;
  return `  ${header}\n${keyLists.join("\n  ],[\n")}\n  ]]}`;
}
