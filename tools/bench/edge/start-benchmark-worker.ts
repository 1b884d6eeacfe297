import { fileURLToPath } from "node:url";
import { bundleApp } from "../../../test/support/bundle-app.ts";
import { startWorkerd } from "../../../test/support/workerd.ts";
import { withVersion } from "../peers/lock-library-interface.ts";
import type { Network } from "../start-simulated-network.ts";
import type { Operation, Timing } from "./workers/create-worker.ts";

export const UPSTASH_LOCK = withVersion("@upstash/lock");

/** Each library's Worker, keyed by its name in the tables. */
const ENTRIES = {
  holdfast: new URL("./workers/holdfast.ts", import.meta.url),
  [UPSTASH_LOCK]: new URL("./workers/upstash-lock.ts", import.meta.url),
  "hand-tuned SET NX": new URL("./workers/handwritten-lock.ts", import.meta.url),
};

/** Workers that each make one kind of call, as documented. */
export const SINGLE_CALL_ENTRIES = {
  isFirst: new URL("./workers/is-first.ts", import.meta.url),
  once: new URL("./workers/once.ts", import.meta.url),
  cloudflareCron: new URL("./workers/cron-job.ts", import.meta.url),
  "lock service": new URL("./workers/lock-service.ts", import.meta.url),
  [UPSTASH_LOCK]: new URL("./workers/upstash-lock-single-call.ts", import.meta.url),
};

export interface EdgeLibrary {
  readonly name: string;
  readonly code: string;
  /** Variables in addition to the database's. */
  readonly env?: Readonly<Record<string, string>>;
}

export function bundleLibraries(entries: Readonly<Record<string, URL>> = ENTRIES): Promise<EdgeLibrary[]> {
  return Promise.all(
    Object.entries(entries).map(async ([name, entry]) => ({
      name,
      code: await bundleApp(fileURLToPath(entry), "neutral", "build"),
    })),
  );
}

export interface EdgeWorker extends AsyncDisposable {
  /** Sends one request to the Worker. `workMs` is how long the `update` or `once` callback takes. */
  call(operation: Operation | "call", name?: string, workMs?: number): Promise<Timing>;
}

/** Starts a new workerd process that loads the library's Worker module `copies` times. */
export async function startEdgeWorker(
  { url, token }: Network,
  { code, env }: EdgeLibrary,
  copies = 1,
): Promise<EdgeWorker> {
  // The comment makes each copy unique, so that V8 can't reuse the compiled code.
  const extraModules = Array.from({ length: copies - 1 }, (_, i) => [`${i}.js`, `${code}\n// ${i}`] as const);
  const imports = extraModules.map(([path]) => `import "./${path}";\n`).join("");
  const workerd = await startWorkerd({
    name: "bench",
    // The lock service logs every request.
    discardsLogs: true,
    modules: new Map([["worker.js", imports + code], ...extraModules]),
    compatibility: { compatibilityDate: "2026-11-02", compatibilityFlags: [] },
    env: { ...env, url, token, UPSTASH_REDIS_REST_URL: url, UPSTASH_REDIS_REST_TOKEN: token },
  });
  return {
    async call(operation, name = "", workMs = 0) {
      const response = await fetch(`${workerd.url}/${operation}?name=${name}&workMs=${workMs}`);
      if (!response.ok) throw new Error(`the Worker failed at ${operation}: ${await response.text()}`);
      return (await response.json()) as Timing;
    },
    [Symbol.asyncDispose]: () => workerd.stop(),
  };
}
