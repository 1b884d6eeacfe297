import { fail } from "node:assert";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { createClient } from "../../packages/sdk/client/index.ts";
import { LocksProvider, useLock } from "../../packages/sdk/client/react/index.ts";
import { Redlock } from "../../packages/sdk/compat/redlock/index.ts";
import Redlock4 from "../../packages/sdk/compat/redlock-4/index.ts";
import { createLocks, restStore } from "../../packages/sdk/core/index.ts";
import { createCron } from "../../packages/sdk/cron/index.ts";
import { answerFor } from "../../packages/sdk/cron/platforms/index.ts";
import { createOnce } from "../../packages/sdk/once/index.ts";
import { memoryStore } from "../../packages/sdk/stores/memory/index.ts";

// Passes oversized input to the calls in one group, and prints how each ended. Run it with a small heap and
// `--expose-gc`.

const SIZE = 50_000_000;
const MAX_HEAP_BYTES = 256 * 2 ** 20;
const bytes = Buffer.alloc(SIZE);
const store = memoryStore();
const [locks, once, cron] = [createLocks({ store }), createOnce({ store }), createCron({ store })];
const fetch = () => Promise.reject(new Error("no request is expected"));
const offlineStore = restStore({ url: "https://db.invalid", token: "token", fetch });

/** Copying this text takes 300 MB as JSON, and 100 MB otherwise. It takes no memory until it's read. */
const text = () => "\0€".repeat(SIZE / 2);
const VALUES: Record<string, () => unknown> = {
  Buffer: () => bytes,
  "nested Buffer": () => ({ files: [{ bytes }] }),
  "Buffer from toJSON": () => ({ toJSON: () => ({ bytes }) }),
  Float32Array: () => new Float32Array(bytes.buffer),
  string: text,
  "property name": () => ({ [text()]: new Date() }),
  "sparse array": () => new Array(20 * SIZE),
};
const forEachValue = (call: (value: never) => unknown) =>
  Object.entries(VALUES).map(([name, create]) => [name, () => call(create() as never)] as const);
/** A long list that throws a different error if anything starts to copy it. */
const unreadableList = (): never[] => Object.defineProperty(new Array<never>(SIZE), 0, { get: () => fail() });
const newJob = () => ({ job: crypto.randomUUID(), occurrence: "1" });

function render(metadata: never): string {
  const Editor = () => useLock("name", { metadata }) && "rendered";
  const client = createClient({ url: "https://locks.invalid", getToken: () => "token", fetch });
  return renderToString(createElement(LocksProvider, { client, children: createElement(Editor) }));
}

async function storeError(error: Error): Promise<string> {
  const thrown = await once(crypto.randomUUID(), () => Promise.reject(error)).catch((thrown) => thrown);
  return thrown === error ? "rethrown" : "replaced";
}

const GROUPS: Record<string, readonly (readonly [string, () => unknown])[]> = {
  "lock metadata": forEachValue((metadata) => locks.acquire("name", { metadata })),
  "job metadata": forEachValue((metadata) => cron.run({ ...newJob(), metadata }, () => {})),
  "useLock metadata": forEachValue(render),
  "once results": forEachValue(async (result) => {
    const key = crypto.randomUUID();
    await once(key, () => result);
    return (await once(key, () => result)).result;
  }),
  "job results": forEachValue(async (result) => (await cron.run(newJob(), () => result)).outcome),
  "job responses": forEachValue(async (result) => {
    const response = answerFor(await cron.run(newJob(), () => result));
    return `${response.status} ${(await response.text()).match(/omitted/)}`;
  }),
  // The array fills most of the heap, so it gets its own process.
  "arrays of functions": [
    ["result", async () => (await cron.run(newJob(), () => new Array(SIZE / 2.5).fill(text))).outcome],
  ],
  errors: [
    ["message", () => storeError(new Error("token=a ".repeat(SIZE / 8)))],
    ["cause", () => storeError(new Error("failed", { cause: new Error("a b ".repeat(SIZE / 4)) }))],
  ],
  "names and lists": [
    ["lock name", () => locks.acquire(text())],
    ["lock names", () => locks.acquireAll(unreadableList())],
    ["resources", () => new Redlock([store]).acquire(unreadableList(), 1000)],
    ["version 4 resources", () => new Redlock4([store]).lock(unreadableList(), 1000)],
    ["lock prefix", () => locks.list({ prefix: text() })],
    ["once key", () => once(text(), () => {})],
    ["job", () => cron.run({ ...newJob(), job: "e\u0301\u0323".repeat(SIZE) }, () => {})],
    ["job prefix", () => cron.status({ prefix: "e\u0301\u0323".repeat(SIZE) })],
    ["occurrence", () => cron.run({ ...newJob(), occurrence: text() }, () => {})],
    ["schedule", () => cron.run({ job: "job", schedule: text() }, () => {})],
    [
      "time zone",
      () => cron.run({ job: "job", schedule: "@daily", timeZone: "\ufdfa".repeat(SIZE) }, () => {}),
    ],
    ["commands", () => createLocks({ store: offlineStore }).transaction("name", unreadableList(), () => [])],
  ],
};

for (const [name, call] of GROUPS[process.argv[2] ?? ""] ?? []) {
  gc?.();
  const outcome = await Promise.resolve()
    .then(call)
    .catch((error) => error.code ?? error.name);
  // One large allocation may exceed the limit, and crashes the process only if a collection happens to follow.
  console.log(`${name}: ${process.memoryUsage().heapUsed > MAX_HEAP_BYTES ? "heap exceeded" : outcome}`);
}
