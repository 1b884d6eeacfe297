import { join } from "node:path";
import { bundleApp } from "../../../test/support/bundle-app.ts";
import { startWorkerd } from "../../../test/support/workerd.ts";
import { objectPrice, upstashPrice } from "../../costs/provider-prices.ts";
import type { AddMetric } from "../benchmark-runner.ts";
import type { Network } from "../start-simulated-network.ts";
import type { Usage } from "./worker/billed-usage-meter.ts";
import type { OperationRequest, Operations } from "./worker/index.ts";
import type { StoreName } from "./worker/stores.ts";

/** What a provider bills. Upstash omits `rows`, and Cloudflare omits `commands`. */
interface Bill {
  readonly requests: number;
  readonly commands?: number;
  readonly rows?: number;
  readonly dollars: number;
}

/** The Worker with one of the two stores. */
export interface Backend {
  readonly name: StoreName;
  call<Name extends keyof Operations>(
    use: Name,
    ...args: Parameters<Operations[Name]>
  ): Promise<Awaited<ReturnType<Operations[Name]>>>;
  /** Returns the bill since the last call. The store must have been used. */
  takeBill(): Promise<Bill>;
}

/** Starts a new workerd process with a round-trip time of `rttMs` to both stores. */
export async function startBackends(network: Network, rttMs: number) {
  const entry = join(import.meta.dirname, "worker/index.ts");
  await network.call("setRtt", rttMs);
  const workerd = await startWorkerd({
    name: "bench",
    modules: new Map([["worker.js", await bundleApp(entry, "neutral", "build")]]),
    compatibility: { compatibilityDate: "2026-11-02", compatibilityFlags: [] },
    env: { url: network.url, token: network.token },
    durableObject: { binding: "HOLDFAST", exportName: "MeteredObject" },
  });
  const createCaller =
    (store: StoreName): Backend["call"] =>
    async (use, ...args) => {
      const request: OperationRequest = { store, rttMs, use, args };
      const response = await fetch(workerd.url, { method: "POST", body: JSON.stringify(request) });
      if (!response.ok) throw new Error(`the Worker failed at ${use}: ${await response.text()}`);
      return response.json();
    };
  const redis: Backend = {
    name: "Redis",
    call: createCaller("Redis"),
    async takeBill() {
      const { requests, billedCommands } = await network.call("meter");
      await network.call("resetMeter");
      return { requests, commands: billedCommands, dollars: upstashPrice(billedCommands) };
    },
  };
  const object: Backend = {
    name: "Durable Object",
    call: createCaller("Durable Object"),
    async takeBill() {
      const { requests, writtenRows, addedRows }: Usage = await object.call("takeUsage");
      const rows = writtenRows + addedRows;
      return { requests, rows, dollars: objectPrice(requests, rows) };
    },
  };
  return { backends: [redis, object], [Symbol.asyncDispose]: () => workerd.stop() };
}

/** Records the average cost per call. */
export function addBill(add: AddMetric, bill: Bill, calls: number): void {
  const { requests, commands = Number.NaN, rows = Number.NaN, dollars } = bill;
  add("requests", "requests", requests / calls);
  add("$ per million", "$", (dollars / calls) * 1_000_000);
  add("billed commands", "commands", commands / calls);
  add("rows written", "rows", rows / calls);
}
