import { setTimeout as sleep } from "node:timers/promises";
import { freePort } from "../../../packages/dev/testing/node/free-port.ts";
import { inWorkerd, onNode } from "../../../test/runtimes/servers.ts";
import type { UnreadBodyOptions } from "../../../test/support/unread-response-app.ts";
import { getInspectorUrl, heapUsage } from "../../support/v8-inspector.ts";
import { type Bench, beginMeasurement } from "../benchmark-runner.ts";

const APP = new URL("../../../test/support/unread-response-app.ts", import.meta.url);
const RUNTIMES = { Node: onNode, workerd: inWorkerd };
const BODY_COUNT = 20;
/** An unread body starts buffering again after 10 seconds. */
const UNCLAIMED_MS = 10_000;
/** Longer than the interval at which a full body checks for room. */
const SETTLE_MS = 2500;

export const BACKLOGS: readonly UnreadBodyOptions[] = (["lockedResponse", "lockRoute"] as const).flatMap(
  (wrapper) =>
    (["unread", "stalled"] as const).flatMap((reader) =>
      [32, 65_536, 1_048_576].map((chunkBytes) => ({ wrapper, reader, chunkBytes })),
    ),
);

/** Measures the memory that concurrent endless bodies use once they've stopped buffering. */
export async function streamMemory(bench: Bench, backlogs: readonly UnreadBodyOptions[]): Promise<void> {
  for (const backlog of backlogs) {
    const peer = `${backlog.wrapper}, ${backlog.reader}, ${backlog.chunkBytes.toLocaleString("en")}-byte chunks`;
    const add = beginMeasurement(bench, `memory of ${BODY_COUNT} concurrent bodies`, peer);
    const bytesByRuntime = await Promise.all(
      Object.entries(RUNTIMES).map(async ([name, start]) => [name, await measure(start, backlog)] as const),
    );
    for (const [runtime, bytes] of bytesByRuntime) add(runtime, "MB", bytes / 2 ** 20);
  }
}

async function measure(start: typeof onNode, backlog: UnreadBodyOptions): Promise<number> {
  await using stack = new AsyncDisposableStack();
  const inspectorPort = await freePort();
  const url = await start(inspectorPort)(stack, APP);
  const inspector = (await getInspectorUrl(inspectorPort)) ?? "";
  const progress = async () =>
    (await (await fetch(`${url}/progress`)).json()) as { bodies: number; chunks: number };
  async function usedBytes(): Promise<number> {
    const { usedSize, backingStorageSize } = await heapUsage(inspector, `${url}/progress`);
    return usedSize + backingStorageSize;
  }

  const before = await usedBytes();
  const controller = new AbortController();
  stack.defer(() => controller.abort());
  const failure = Promise.race(
    Array.from({ length: BODY_COUNT }, async (): Promise<never> => {
      const init = { method: "POST", body: JSON.stringify(backlog), signal: controller.signal };
      throw new Error(`a body ended early with status ${(await fetch(`${url}/backlog`, init)).status}.`);
    }),
  );
  const wait = (ms: number) => Promise.race([sleep(ms), failure]);
  while ((await progress()).bodies < BODY_COUNT) await wait(100);
  if (backlog.reader === "unread") await wait(UNCLAIMED_MS);
  for (let last = -1, chunks = 0; chunks !== last;) {
    await wait(SETTLE_MS);
    [last, { chunks }] = [chunks, await progress()];
  }
  return (await usedBytes()) - before;
}
