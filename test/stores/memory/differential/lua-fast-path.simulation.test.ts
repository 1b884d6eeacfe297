import { createHash } from "node:crypto";
import { beforeAll, describe, expect, it } from "vitest";
import * as scripts from "../../../../packages/sdk/core/commands/scripts.generated.ts";
import type { Script } from "../../../../packages/sdk/core/index.ts";
import * as ofCron from "../../../../packages/sdk/cron/commands/scripts.generated.ts";
import * as ofOnce from "../../../../packages/sdk/once/commands/scripts.generated.ts";
import { readFile } from "../../../../scripts/lua/source-files.ts";
import { MUTANTS } from "../../../../tools/simulation/mutants/list/index.ts";
import { type FastPathPair, replaceOnce, startFastPathPair } from "./compare-lua-fast-path.ts";

// The differential test (register-seed-tests.ts) compares the fast and general paths in random states. This file adds
// edge cases that random moves rarely hit and records that only other versions write. Each differs from a plain record
// in one field.

const RECEIPT = "{n}:receipt:mine";
const KEYS = ["{n}", "{n}:queue", "{n}:holders", "{n}:expiries", "{n}:gone"];
const FENCE = 1_800_000_000_000_001;

function listRecords(now: number): string[] {
  const free = {
    kind: "mutex 1",
    used: 0,
    fence: FENCE,
    oldestFence: 5,
    time: 0,
    holder: "- -",
    lockDelayMs: 0,
    metadata: "-",
    released: "earlier",
    broken: "-",
    cancelledUntil: 0,
    closedUntil: 0,
    keysUntil: 0,
    waitersBehind: 0,
    lastTicket: 7,
    first: "-",
  };
  const held = { ...free, used: 1, time: now + 500, holder: "owner mine" };
  const changes = [
    {},
    ...["unused 1", "mutex 2", "semaphore 1", "v2 1"].map((kind) => ({ kind })),
    ...[now - 1, now, now + 1, now + 1000, now + 5000].map((time) => ({ time })),
    ...["other mine", "owner other"].map((holder) => ({ holder })),
    ...[now - 1, now, now + 1, now + 90_000].map((cancelledUntil) => ({ cancelledUntil })),
    ...[now - 1, now + 1].map((closedUntil) => ({ closedUntil })),
    ...["-", "mine", "a,mine,b", "mine2", [..."abcdefghijklmnop"].join()].map((released) => ({ released })),
    { broken: "a,mine" },
    { fence: (now + 9000) * 1000 + 1 },
    { oldestFence: 0 },
    { lockDelayMs: 50 },
    { metadata: '{"é":"%1"}' },
    { keysUntil: now + 1000 },
    { first: `${now * 1000} next next 1000 1 exclusive 0 100 0 - nonce -` },
    ...[`renewed ${FENCE}:${now}`, `renewed 3:${now}`, `writing ${FENCE}`, "of_a_later_version 1"].map(
      (field) => ({ first: `-\t${field}` }),
    ),
  ];
  return [free, held].flatMap((plain) =>
    changes.map((change) => Object.values({ ...plain, ...change }).join(" ")),
  );
}

type Request = readonly [script: Script, moreKeys: string[], args: unknown[]];

function acquire({ terms = "1 exclusive 0", tag = "nonce", metadata = "-", kind = "mutex", mode = "wait" }) {
  return [kind, 1, `mine owner 1000 ${terms} 100 0 channel ${tag} ${metadata}`, mode, 0];
}

const DIGEST = createHash("sha1").update("old").digest("hex");
const write = (fence: number, digest: string) => ["mine", "owner", fence, digest, "set", "new", 0];
const finish = (fence: number) => [
  "mine",
  "owner",
  fence,
  "succeeded",
  1,
  1,
  "1",
  "",
  1,
  "",
  1000,
  "channel",
];

const JOB_KEYS = ["task", "job", "order", "runs"];
const ARRIVAL = [0, 1, "job", 0, 1000, 0, 1000, "-", "", "", "{}", "", "call", 0, 1, 1, "a", 1000, 0, 0];
const JOB_END = [FENCE, 1, "succeeded", "1", 1, "", 1000, "{}", 1000, ""];

const REQUESTS: readonly Request[] = [
  ...[
    {},
    { mode: "barge-steal" },
    { kind: "semaphore" },
    { terms: "2 exclusive 0" },
    { terms: "1 exclusive 50" },
    { tag: "nonce~0" },
    { tag: "nonce~!", metadata: '{"a":"\\u0020é"}' },
  ].map((change): Request => [scripts.acquireScript, ["{n}:gone:mine"], acquire(change)]),
  [scripts.acquireAndReadScript, ["value", "{n}:gone:mine"], acquire({})],
  [scripts.extendScript, [], ["mine", "owner", 1000, 0, 0, 0, 0]],
  [scripts.extendScript, [], ["mine", "owner", 1000, 0, 0, 0, FENCE]],
  [scripts.extendScript, [], ["mine", "owner", 1000, 0, 0, 0, FENCE - 1]],
  [scripts.extendScript, [], ["mine", "owner", 1000, 0, FENCE + 5, 0, 0]],
  [scripts.extendScript, [], ["mine", "owner", 1000, 0, 0, FENCE - 1, 0]],
  [scripts.extendScript, [], ["mine", "owner", 1000, 1, 0, 0, FENCE]],
  [scripts.releaseScript, [], ["mine", "owner", FENCE]],
  [scripts.releaseScript, [], ["-", "-", FENCE]],
  [scripts.writeAndReleaseScript, ["value", RECEIPT], write(FENCE, DIGEST)],
  [scripts.writeAndReleaseScript, ["value", RECEIPT], write(FENCE, "")],
  [scripts.writeAndReleaseScript, ["value", RECEIPT], write(FENCE - 1, DIGEST)],
  [scripts.beginTransactionScript, ["value", "{n}:gone:mine"], [...acquire({}), "ak", "GET", ""]],
  [
    scripts.commitTransactionScript,
    ["value", RECEIPT],
    ["mine", "owner", FENCE, 1, "aka", "APPEND", "", "new"],
  ],
  [scripts.commitTransactionScript, ["value", RECEIPT], ["mine", "owner", FENCE, 1, "ak", "INCR", ""]],
  [scripts.commitTransactionScript, ["value", RECEIPT], ["mine", "owner", FENCE - 1, 1, "ak", "DEL", ""]],
  [ofOnce.acquireAndBeginScript, ["task", "{n}:gone:mine"], [...acquire({}), "call", 1000, 1000, "", 0, 0]],
  [ofOnce.finishAndReleaseScript, ["task"], finish(FENCE)],
  [ofOnce.finishAndReleaseScript, ["task"], finish(FENCE - 1)],
  [ofCron.acquireAndBeginJobScript, [...JOB_KEYS, "{n}:gone:mine"], [...acquire({}), ...ARRIVAL]],
  [ofCron.finishAndReleaseJobScript, JOB_KEYS, ["mine", "owner", FENCE, ...JOB_END]],
];

/** Runs every request against every record, including a missing one. Rejects if the two paths differ. */
async function tryAll({ emptySides }: FastPathPair): Promise<void> {
  for (const record of [undefined, ...listRecords(emptySides().now)])
    for (const [script, moreKeys, args] of REQUESTS) {
      const { call, server } = emptySides();
      call("SET", "value", "old");
      if (record) call("SET", "{n}", record, "PX", "70000");
      await server.store.run(script, [...KEYS, ...moreKeys], args.map(String));
    }
}

let build: Awaited<ReturnType<typeof startFastPathPair>>;
beforeAll(async () => {
  build = await startFastPathPair();
});

describe("the Lua scripts' fast path", () => {
  it("is used by each tested script, and produces the same commands and reply as the general path", async () => {
    const bothWays = build();
    await tryAll(bothWays);
    for (const [{ name }] of REQUESTS) expect(bothWays.fastPathHits.get(name), name).toBeGreaterThan(3);
  });

  it("is used again after a lock delay has passed", async () => {
    const { emptySides, fastPathHits: answered } = build();
    const { call, server, now } = emptySides();
    call("SET", "{n}", `mutex 1 0 ${FENCE} 5 0 - - 0 - - expired 0 ${now - 1} 0 0 0 -`);
    await server.store.run(scripts.acquireScript, [...KEYS, "{n}:gone:mine"], acquire({}).map(String));
    await server.store.run(scripts.releaseScript, KEYS, ["mine", "owner", "0"]);
    expect(answered.get("release")).toBe(1);
  });

  it.each(MUTANTS.filter(({ file }) => file.endsWith("uncontended-mutex-path.lua")))(
    "differs detectably from the general path with the injected bug $name",
    async ({ file, find, replace }) => {
      const read = (path: string) =>
        path === file ? replaceOnce(readFile(path), find, replace) : readFile(path);
      await expect(tryAll(build(read))).rejects.toThrow(/The two ways of .* differ/);
    },
  );
});
