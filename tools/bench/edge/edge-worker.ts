import { fileURLToPath } from "node:url";
import { bundleApp } from "../../../test/support/bundle.ts";
import { startWorkerd } from "../../../test/support/workerd.ts";
import type { Network } from "../network.ts";
import { withVersion } from "../peers/peer.ts";
import type { Timing, Use } from "./workers/worker.ts";

/** The Worker of each library, by its name in the tables. */
const ENTRIES = {
  holdfast: new URL("./workers/holdfast.ts", import.meta.url),
  [withVersion("@upstash/lock")]: new URL("./workers/upstash-lock.ts", import.meta.url),
  "by hand": new URL("./workers/by-hand.ts", import.meta.url),
};

/** A library with the code of its Worker. */
export interface EdgeLibrary {
  readonly name: string;
  readonly code: string;
}

export function bundleLibraries(): Promise<EdgeLibrary[]> {
  return Promise.all(
    Object.entries(ENTRIES).map(async ([name, entry]) => ({
      name,
      code: await bundleApp(fileURLToPath(entry), "neutral", "build"),
    })),
  );
}

export interface EdgeWorker extends AsyncDisposable {
  /** Sends one request to the Worker. `workMs`: how long the function of `once` takes. */
  call(use: Use, name?: string, workMs?: number): Promise<Timing>;
}

/** Starts a new workerd with the library's Worker. */
export async function startEdgeWorker({ url, token }: Network, { code }: EdgeLibrary): Promise<EdgeWorker> {
  const running = await startWorkerd({
    name: "bench",
    modules: new Map([["worker.js", code]]),
    compatibility: { compatibilityDate: "2026-11-02", compatibilityFlags: [] },
    env: { url, token },
  });
  return {
    async call(use, name = "", workMs = 0) {
      const response = await fetch(`${running.url}/${use}?name=${name}&workMs=${workMs}`);
      if (!response.ok) throw new Error(`the Worker failed at ${use}: ${await response.text()}`);
      return (await response.json()) as Timing;
    },
    [Symbol.asyncDispose]: () => running.stop(),
  };
}
